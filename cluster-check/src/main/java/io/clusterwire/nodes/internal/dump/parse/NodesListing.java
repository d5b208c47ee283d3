package io.clusterwire.nodes.internal.dump.parse;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.Reading;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Trouble;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.nodes.internal.dump.lines.Line;
import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.lines.Omissions;
import io.clusterwire.nodes.internal.dump.notation.TextFault;
import io.clusterwire.nodes.internal.dump.split.Listing;
import io.clusterwire.nodes.internal.dump.syntax.NodeLine;
import io.clusterwire.nodes.internal.dump.syntax.NodeTable;
import io.clusterwire.nodes.internal.dump.syntax.Passwords;
import io.clusterwire.nodes.internal.dump.syntax.SlotText;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.slot.internal.Escaped;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a listing of CLUSTER NODES or nodes.conf. Lines that were wrapped are joined, and remarks and the blanks of aligned columns are removed; then the text is
 * as servers write it, and {@link NodesTextReader} reads it.
 */
final class NodesListing {
    private static final int FIELDS = 8;
    private static final int LONGEST_WORD = 64;
    private static final Pattern BLANKS = Pattern.compile("[ \\t]++");

    private final Listing listing;
    private final Problems problems = Problems.collected();
    private final ByteBuf text;
    /** The numbers of the lines of the text. */
    private final int[] numbers;
    /** Whether a number that may continue a wrapped number, or begin a remark, is read as a slot of its own. */
    private final boolean ownSlots;
    /** Text that is a remark if every slot has an owner, and may be slots otherwise. */
    private final List<Problem> doubtful = new ArrayList<>();

    private int count;
    private boolean conf;
    /** The last line with such a number. */
    private @Nullable Line ambiguous;

    private NodesListing(Listing listing, boolean ownSlots) {
        this.listing = listing;
        this.ownSlots = ownSlots;
        this.text = Unpooled.buffer(128 * listing.size());
        this.numbers = new int[listing.size()];
    }

    /** Reads the view; {@code conf} decides whether it is that of a nodes.conf, null if its last line does. */
    static ClusterView read(Listing listing, @Nullable Boolean conf, Problems problems) {
        NodesListing nodes = new NodesListing(listing, false);
        Reading<ClusterView> reading = nodes.read(conf);
        Line ambiguous = nodes.ambiguous;
        if (ambiguous != null && !hasEachSlotOnce(reading.value())) {
            Reading<ClusterView> other = new NodesListing(listing, true).read(conf);
            if (hasEachSlotOnce(other.value()) || ambiguous.text.startsWith(" ")) {
                return problems.take(other);
            }
            problems.add(
                    Problem.BAD_SLOT,
                    ambiguous.number,
                    "slots",
                    Passwords.quote(ambiguous.text),
                    "slots without a line end or a remark next to a number");
        }
        return problems.take(reading);
    }

    private Reading<ClusterView> read(@Nullable Boolean asConf) {
        reportTraces();
        if (listing.form == Listing.Form.TABLE) {
            addTable();
        } else {
            addLines();
            if (!conf && (asConf == null ? listing.hasAuxFields() : asConf) && endsInsideNode()) {
                conf = true;
                reportTruncated(listing.line(listing.size() - 1).number);
            }
        }
        ClusterView view = parse(asConf == null ? conf : asConf);
        boolean remarks = !doubtful.isEmpty() && hasEachSlotOnce(view);
        doubtful.forEach(problem -> problems.add(remarks ? asRemark(problem) : problem));
        return new Reading<>(view, problems.toList());
    }

    private static boolean hasEachSlotOnce(ClusterView view) {
        SlotSet.Builder covered = SlotSet.builder();
        long claimed = 0;
        for (ClusterNode node : view.nodes()) {
            claimed += node.slotCount();
            for (int i = 0; i < node.slotRangeCount(); i++) {
                covered.addRange(node.firstSlot(i), node.lastSlot(i));
            }
        }
        return claimed == SlotHash.SLOT_COUNT && covered.build().size() == SlotHash.SLOT_COUNT;
    }

    /** Reports signs that the text is not an exact copy. */
    private void reportTraces() {
        Line first = listing.line(0);
        if (listing.hasCarriageReturns()) {
            problems.add(Problem.CARRIAGE_RETURN, 0, "line ends", "\\x0d\\x0a", "LF alone");
        }
        if (first.writtenOut) {
            problems.add(Problem.QUOTED_TEXT, first.number, "", "", "the text without quotes");
        }
        if (first.verbatim) {
            problems.add(Problem.VERBATIM_PREFIX, first.number, "", "txt:", "the text without its format");
        }
    }

    private void addTable() {
        String heading = listing.line(0).text;
        NodeTable table = new NodeTable(heading);
        boolean replicas = false;
        for (int i = 1; i < listing.size(); i++) {
            Line row = listing.line(i);
            if (row.kind == LineKind.FENCE) {
                continue; // A ruler.
            }
            String words = row.text;
            String node = table.toNodeLine(words);
            if (node != null) {
                add(node, row);
                replicas |= node.contains("slave") || node.contains("replica");
            } else {
                String found = Passwords.quote(words.strip());
                boolean member = Stream.of("master", "primary", "slave", "replica", "fail")
                        .anyMatch(words::contains);
                problems.add(
                        member ? Problem.MISSING_FIELDS : Problem.UNKNOWN_LINE,
                        row.number,
                        "",
                        found,
                        "a row with the address of a node");
            }
        }
        if (replicas && !table.hasPrimaries()) {
            problems.add(
                    TextFault.NO_PRIMARY_COLUMN.at(listing.line(0).number, "heading", Escaped.of(heading.strip())));
        }
    }

    private void addLines() {
        int next = 0;
        while (next < listing.size()) {
            Line line = listing.line(next++);
            if (line.kind == LineKind.NODE) {
                int from = next;
                while (next < listing.size() && listing.line(next).kind == LineKind.NODE_REST) {
                    next++;
                }
                add(line.regular && from == next ? line.text : cleaned(joined(line, from, next), line), line);
            } else if (line.kind == LineKind.VARS) {
                conf = true;
                add(line.text.substring(line.text.indexOf("vars")), line);
            } else if (NodeLine.isTruncatedVars(line.text.strip())) {
                conf = true;
                reportTruncated(line.number);
            } else {
                problems.add(
                        Problem.MISSING_FIELDS,
                        line.number,
                        "",
                        Passwords.quote(line.text.strip()),
                        "all fields of a node");
            }
        }
    }

    /** If the line before the last is incomplete too, the copy is at fault and not the file. */
    private boolean endsInsideNode() {
        int last = listing.size() - 1;
        return listing.line(last).kind != LineKind.NODE_REST
                && NodeLine.isTruncatedNode(listing.line(last).text.strip())
                && last > 0
                && listing.line(last - 1).text.contains(ClusterNode.CONNECTED);
    }

    private void reportTruncated(int number) {
        listing.notes.add(new Trouble(
                Trouble.Kind.TRUNCATED, number, "the file ends inside its last line", null, SlotSet.EMPTY, null));
    }

    private void add(String words, Line line) {
        text.writeBytes(words.getBytes(ISO_8859_1));
        text.writeByte('\n');
        numbers[count++] = line.number;
    }

    /** The words with single blanks between them, if that leaves all fields. */
    private static String aligned(String words) {
        String single = BLANKS.matcher(words).replaceAll(" ");
        return single.split(" ", FIELDS + 1).length >= FIELDS ? single : words;
    }

    /** A line with the lines that continue it, between words or inside a word. */
    private String joined(Line line, int from, int to) {
        StringBuilder words = new StringBuilder(line.text);
        for (int i = from; i < to; i++) {
            String rest = listing.line(i).text.strip();
            String end = words.substring(Math.max(0, words.length() - LONGEST_WORD));
            SlotText.Break between = SlotText.between(end.substring(end.lastIndexOf(' ') + 1), rest.split(" ", 2)[0]);
            if (between == SlotText.Break.EITHER) {
                ambiguous = listing.line(i);
                words.append(ownSlots ? " " : "");
            } else if (between == SlotText.Break.BLANK) {
                words.append(' ');
            }
            words.append(rest);
        }
        return words.toString();
    }

    /** The line of a node without a remark, and with its address in the place of a missing id. */
    private String cleaned(String pasted, Line line) {
        String words = aligned(NodeLine.lacksId(pasted) ? pasted.split("[@,\\s]", 2)[0] + " " + pasted : pasted);
        SlotText.Remark remark = SlotText.remark(words);
        if (remark == null) {
            return words;
        }
        ambiguous = remark.number() < 0 ? ambiguous : line;
        int start = remark.number() < 0 || ownSlots ? remark.start() : remark.number();
        String found = Passwords.quote(words.substring(start));
        Problem problem = new Problem(Problem.BAD_SLOT, line.number, "slots", found, "slot or first-last, 0..16383");
        if (start != remark.start() || NodeLine.mayBePart(words.substring(start))) {
            problems.add(problem);
        } else if (remark.marked() && !Omissions.isInRemark(words.substring(start))) {
            problems.add(asRemark(problem));
        } else {
            doubtful.add(problem);
        }
        return words.substring(0, start);
    }

    private static Problem asRemark(Problem slots) {
        return new Problem(Dump.IGNORED_TEXT, slots.line(), "after the slots", slots.detail(), "");
    }

    private ClusterView parse(boolean asConf) {
        NodesTextReader reader = asConf ? NodesTextReader.NODES_CONF : NodesTextReader.NODES;
        Reading<ClusterView> reading = reader.parseLenient(text);
        for (Problem problem : reading.problems()) {
            int number = problem.line() == 0 ? 0 : numbers[Math.min(problem.line(), count) - 1];
            problems.add(problem.atLine(number));
            if (problem.code().equals(Problem.SHORT_VARS)) {
                reportTruncated(number);
            }
        }
        return reading.value();
    }
}
