package io.clusterwire.nodes.internal.dump.syntax;

import java.util.ArrayList;
import java.util.List;

/**
 * Divides shell text into pipelines, commands and words. It accepts any text: the words of a prompt or a sentence
 * become words of a command. Keywords and a closing bracket are words too, so loops and groups are not nested.
 */
final class ShellParser {
    /** A quote that is nested more deeply takes the rest of the text. */
    static final int MAX_DEPTH = 8;

    /** The indexes {@code from..to)} of the text. */
    record Span(int from, int to) {}

    /**
     * One command of a pipeline.
     *
     * @param span starts at the {@code |} before the command, if there is one
     * @param words without quotes
     * @param quoted the content of its quotes and command substitutions
     */
    record Command(Span span, List<String> words, List<Span> quoted) {}

    private final String text;
    private final int end;
    private final List<List<Command>> pipelines = new ArrayList<>();
    private final List<Command> pipeline = new ArrayList<>();
    private final List<String> words = new ArrayList<>();
    private final List<Span> quoted = new ArrayList<>();
    private int start;
    private int at;

    private ShellParser(String text, Span span) {
        this.text = text;
        start = span.from;
        at = span.from;
        end = span.to;
    }

    static List<List<Command>> pipelines(String text, Span span) {
        ShellParser parser = new ShellParser(text, span);
        while (parser.at < parser.end) {
            parser.next();
        }
        parser.endPipeline();
        return parser.pipelines;
    }

    private void next() {
        char c = text.charAt(at);
        if (text.startsWith("||", at)) {
            endPipeline();
            at += 2;
        } else if (c == '|') {
            endCommand();
            at += text.startsWith("|&", at) ? 2 : 1;
        } else if (c == ';' || c == '&' || c == ')' || (c == '\n' && !words.isEmpty())) {
            endPipeline();
            at++;
            if (c == ')') {
                words.add(")");
            }
        } else if (c == '#' && !pipeline.isEmpty()) { // Before the first pipe, it can be a prompt.
            int lineEnd = text.indexOf('\n', at);
            at = lineEnd < 0 ? end : lineEnd;
        } else if (text.startsWith("\\\n", at)) {
            at += 2;
        } else if (endsWord() || text.startsWith("\\|", at)) { // ssh passes an escaped pipe to another shell.
            at++;
        } else {
            words.add(word());
        }
    }

    private boolean endsWord() {
        char c = text.charAt(at);
        return c == '&' ? !text.startsWith(">&", at - 1) : " \t\n|;()".indexOf(c) >= 0;
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        while (at < end && !endsWord()) {
            int opener = lengthOfOpener(at);
            if (opener > 0) {
                Span content = new Span(at + opener, closer(at + opener, 0));
                quoted.add(content);
                word.append(text, content.from, content.to);
                at = content.to + 1;
            } else {
                at += text.charAt(at) == '\\' && at + 1 < end ? 1 : 0;
                word.append(text.charAt(at++));
            }
        }
        return word.toString();
    }

    /** The length of the sign that opens a quote or a substitution at an index; 0 if there is none. */
    private int lengthOfOpener(int index) {
        char c = text.charAt(index);
        if (c == '$' || c == '<') {
            return index + 1 < end && text.charAt(index + 1) == '(' ? 2 : 0;
        }
        boolean isApostrophe = c == '\'' && index > 1 && isLetter(index - 2) && isLetter(index - 1);
        return "'\"`".indexOf(c) >= 0 && !isApostrophe && text.indexOf(c, index + 1) > 0 ? 1 : 0;
    }

    private boolean isLetter(int index) {
        return Character.isLetter(text.charAt(index));
    }

    /** The index of the sign that closes the quote or bracket before {@code from}. */
    private int closer(int from, int depth) {
        char opener = text.charAt(from - 1);
        int index = from;
        while (index < end && depth < MAX_DEPTH) {
            char c = text.charAt(index);
            if (c == (opener == '(' ? ')' : opener)) {
                return index;
            }
            int inner = c == '(' ? 1 : lengthOfOpener(index);
            if (inner > 0 && (opener == '(' || (opener == '"' && c == '$'))) {
                index = closer(index + inner, depth + 1);
            }
            index += c == '\\' && opener != '\'' ? 2 : 1;
        }
        return end;
    }

    private void endCommand() {
        pipeline.add(new Command(new Span(start, Math.min(at, end)), List.copyOf(words), List.copyOf(quoted)));
        words.clear();
        quoted.clear();
        start = at;
    }

    private void endPipeline() {
        endCommand();
        pipelines.add(List.copyOf(pipeline));
        pipeline.clear();
    }
}
