package io.clusterwire.nodes.dump;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds signs that a person shortened a listing: an ellipsis, a word such as "snip", or a result of a tool that contradicts its entries. */
final class Omissions {
    private static final int LONGEST = 200;

    /** Three dots, or U+2026 or U+22EE in UTF-8. */
    private static final String DOTS = "\\. ?\\. ?\\.|\\xe2\\x80\\xa6|\\xe2\\x8b\\xae";

    private static final String WORDS =
            "\\b(?:snip(?:ped|pet)?|omitted|elided|truncated|shortened|abridged|trimmed|excerpt|etc\\.?(?!/)"
                    + "|brevity|(?:lines|slots|entries|rest) (?:removed|skipped|hidden)|only the (?:[a-z0-9]+ )?relevant"
                    + "|left out|cut off|and so on|long list|partial (?:output|list)"
                    + "|(?:[0-9]+|many|and) (?:more|other)(?! [a-z])|(?:more|other|many|similar|remaining|lots of) (?:lines|entries|ranges)"
                    + "|(?:[0-9]+|many) (?:more|other) (?:nodes|slots|masters|primaries|slaves|replicas)"
                    + "|(?:some|part|rest|a few) of (?:the )?(?:[0-9]+ )?(?:lines|output|list|listing|entries|file)"
                    + "|(?:first|last|relevant|some|few) (?:[0-9]+ )?(?:lines|part))\\b";

    /** Dots at the end of a sentence omit nothing. */
    private static final Pattern LINE = Pattern.compile("(?:^[^a-z0-9]{0,8}|\\| )(?:" + DOTS
            + ")|^\\.\\.?$|^[^a-z0-9]+(?:cut|skipped|removed|more)[^a-z0-9]*$|" + WORDS);

    private static final Pattern REMARK = Pattern.compile(DOTS + "|" + WORDS + "|\\b(?:more|many|lots of) slots");
    private static final Pattern PART_OF_FILE = Pattern.compile("\\b(?:[ef]?grep|head|tail) [^|]*\\.conf\\b");

    private Omissions() {}

    /** Whether a line that is no part of a listing stands for lines that are left out, or announces an excerpt. */
    static boolean isMark(Line line) {
        Pattern mark = switch (line.kind) {
            case TEXT, FENCE -> LINE;
            case COMMAND -> PART_OF_FILE;
            default -> null;
        };
        return mark != null && matches(mark, line.text);
    }

    /** Whether the text after the slots of a node stands for more slots. */
    static boolean isInRemark(String remark) {
        return matches(REMARK, remark);
    }

    private static boolean matches(Pattern pattern, String text) {
        return text.length() <= LONGEST
                && pattern.matcher(text.strip().toLowerCase(Locale.ROOT)).find();
    }

    static Problem problem(int line, String found) {
        return new Problem(Problem.SHORTENED, line, "", Passwords.quote(found.strip()), "the whole output");
    }

    /** Leaves those omissions in the notes of a listing that concern it, and adds those that its content shows. */
    static void settle(Listing listing, Dump dump, Map<NodeId, Dump.Counts> counts) {
        List<Problem> noted = listing.notes.ignored();
        boolean tool = listing.form == Listing.Form.TOOL;
        for (int i = 0; !tool && listing.form != Listing.Form.NODES && i < listing.size(); i++) {
            if (listing.line(i).kind == LineKind.FENCE && isMark(listing.line(i))) {
                listing.notes.ignore(problem(listing.line(i).number, listing.line(i).text));
            }
        }
        if (!tool && noted.stream().noneMatch(Omissions::isOmission)) {
            return;
        }
        ClusterView view = dump.view().orElse(null);
        if (view == null) {
            noted.removeIf(Omissions::isOmission);
            return;
        }
        long slots = view.format() == TopologyFormat.CLUSTER_SUMMARY
                ? counts.values().stream().mapToLong(Dump.Counts::slots).sum()
                : view.covered().size();
        int first = listing.line(0).number;
        int last = listing.line(listing.size() - 1).number;
        if (slots >= SlotHash.SLOT_COUNT && (tool || hasReplicas(view))) {
            // Next to a listing that lacks nothing, the dots belong to other text.
            noted.removeIf(mark -> isOmission(mark) && (mark.line() < first || mark.line() > last));
        } else if (listing.allCovered) {
            listing.notes.ignore(new Problem(
                    Problem.SHORTENED, last, "", "", "entries for all slots, which the tool found covered"));
        } else if (view.format() == TopologyFormat.CLUSTER_SUMMARY && !isWholeSummary(listing, view)) {
            listing.notes.ignore(
                    new Problem(Problem.SHORTENED, last, "", "", "a line for each primary, then their number"));
        }
    }

    static boolean isOmission(Problem problem) {
        return problem.code().equals(Problem.SHORTENED);
    }

    private static boolean hasReplicas(ClusterView view) {
        Set<NodeId> primaries = new HashSet<>();
        view.nodes().stream()
                .filter(node -> node.slotRangeCount() > 0)
                .map(ClusterNode::id)
                .forEach(primaries::add);
        view.nodes().forEach(node -> primaries.remove(node.primaryId()));
        return primaries.isEmpty();
    }

    private static boolean isWholeSummary(Listing listing, ClusterView view) {
        return listing.primaries >= 0
                ? listing.primaries <= view.nodes().size()
                : listing.notes.troubles().stream().anyMatch(trouble -> trouble.kind() == Trouble.Kind.UNREACHABLE);
    }
}
