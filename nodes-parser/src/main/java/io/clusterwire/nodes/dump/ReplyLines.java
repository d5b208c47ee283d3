package io.clusterwire.nodes.dump;

import io.clusterwire.nodes.dump.Listing.Form;
import io.clusterwire.nodes.internal.notation.FlatTokens;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the end of a reply that has several lines. */
final class ReplyLines {
    /** The greatest number of other lines between two lines of a reply. */
    private static final int MAX_GAP = 3;

    private static final int MAX_LOG_GAP = 8;
    /** Each new name may cost a pass over the reply, so only this many are taken for possible headings. */
    private static final int MAX_NEW_NAMES = 32;

    private final List<Line> section;

    private ReplyLines(List<Line> section) {
        this.section = section;
    }

    /** The index in the section after the last line of the reply that begins at {@code first}; greater than {@code first}. */
    static int end(List<Line> section, int first, Form form) {
        ReplyLines reply = new ReplyLines(section);
        return switch (form) {
            case TTY -> reply.endOfTty(first + 1);
            case JSON -> reply.endOfJson(first);
            case RESP -> RespLines.end(reply::text, first, section.size());
            case RAW -> reply.endOfRaw(first + 1);
            case TABLE -> reply.endOfTable(first + 1);
            case CLIENT -> reply.endOfLog(first + 1);
            default -> first + 1;
        };
    }

    /** Whether lines of a terminal can be the reply of a CLUSTER command: no text or list of texts is. */
    static boolean isTopology(List<Line> section, int from, int end) {
        for (int i = from; i < end; i++) {
            String text = section.get(i).text;
            if (text.contains("(integer) ")
                    || text.contains("(error) ")
                    || text.contains("(nil)")
                    || text.contains("(empty ")) {
                return true;
            }
        }
        return false;
    }

    private LineKind kind(int index) {
        return section.get(index).kind;
    }

    private String text(int index) {
        return section.get(index).text;
    }

    /** Items follow each other; the first of another reply has no blank before it and the index 1. */
    private int endOfTty(int from) {
        int end = from;
        for (int i = from; i < section.size() && i - end <= MAX_GAP; i++) {
            LineKind kind = kind(i);
            if (kind == LineKind.COMMAND
                    || kind == LineKind.NODE
                    || kind == LineKind.REPLICATION
                    || text(i).startsWith("1) ")) {
                break;
            }
            if (kind == LineKind.TTY) {
                end = i + 1;
            }
        }
        return end;
    }

    /** Up to the bracket that closes the first. Strings end on the line on which they begin. */
    private int endOfJson(int first) {
        int depth = 0;
        for (int i = first; i < section.size(); i++) {
            LineKind kind = kind(i);
            boolean other = kind == LineKind.COMMAND || kind == LineKind.NODE || kind == LineKind.MEMBER;
            if (i > first && (other || text(i).startsWith("```"))) {
                return i;
            }
            depth = depthAfter(text(i), depth);
            if (depth <= 0) {
                return i + 1;
            }
        }
        return section.size();
    }

    private static int depthAfter(String line, int before) {
        int depth = before;
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (quote != 0) {
                i += c == '\\' ? 1 : 0;
                quote = c == quote ? 0 : quote;
            } else if (c == '"' || c == '\'') {
                quote = c;
            } else if (c == '[' || c == '{' || c == '(') {
                depth++;
            } else if (c == ']' || c == '}' || c == ')') {
                depth--;
            }
        }
        return depth;
    }

    /** An empty line is an empty element. Other lines with blanks are prose, unless they fit a new field. */
    private int endOfRaw(int from) {
        int end = from;
        boolean resp3 = FlatTokens.showsResp3(text(from - 1).strip(), 0, "");
        Set<String> newNames = new HashSet<>();
        for (int i = from; i < section.size(); i++) {
            String text = text(i).strip();
            if (text.isEmpty()) {
                continue;
            }
            String before = text(i - 1).strip();
            resp3 |= FlatTokens.showsResp3(text, i - from + 1, before);
            boolean newField = resp3
                    ? !before.isEmpty() && FlatTokens.isNewPair(text)
                    : i > from && FlatTokens.expectsNewValue(text(i - 2).strip(), before);
            if (newField && text.indexOf(' ') > 0 && !FlatTokens.isPair(text) && newNames.size() < MAX_NEW_NAMES) {
                // A heading in lower case looks like a new field, but another listing follows it.
                String name = resp3 ? text.substring(0, text.indexOf(' ')) : before;
                newField = !(newNames.add(name) && startsAgain(from - 1, i + 1));
            }
            boolean element = kind(i) == LineKind.TEXT
                    && section.get(i).invocation.line()
                            == section.get(from - 1).invocation.line()
                    && (text.indexOf(' ') < 0 || FlatTokens.isPair(text) || (newField && !isMark(i)));
            if (!element) {
                break;
            }
            end = i + 1;
        }
        return end < section.size() && kind(end) == LineKind.BLANK ? end + 1 : end;
    }

    private boolean isMark(int index) {
        return Omissions.isMark(section.get(index));
    }

    /** Whether the next two lines begin an entry that the raw reply at {@code first} has already. */
    private boolean startsAgain(int first, int next) {
        int at = next < section.size() && kind(next) == LineKind.BLANK ? next + 1 : next;
        if (at + 1 >= section.size() || !FlatTokens.isRaw(text(at), text(at + 1))) {
            return false;
        }
        for (int i = first; i + 1 < next; i++) {
            if (text(i).equals(text(at)) && text(i + 1).equals(text(at + 1))) {
                return true;
            }
        }
        return false;
    }

    private int endOfTable(int from) {
        int end = from;
        while (end < section.size() && kind(end) != LineKind.BLANK && !text(end).startsWith("```")) {
            end++;
        }
        return end;
    }

    /** A node or slot range can have several lines, with other log lines between them. */
    private int endOfLog(int from) {
        int end = from;
        for (int i = from; i < section.size() && i - end <= MAX_LOG_GAP; i++) {
            end = kind(i) == LineKind.CLIENT ? i + 1 : end;
        }
        int last = Math.min(section.size(), end + MAX_LOG_GAP);
        while (end < last && !kind(end).isUnquoted()) {
            end++;
        }
        return end;
    }
}
