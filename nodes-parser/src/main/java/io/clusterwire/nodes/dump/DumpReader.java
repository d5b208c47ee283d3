package io.clusterwire.nodes.dump;

import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.nodes.internal.notation.TextBlock;
import io.clusterwire.resp.RespException;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.internal.Escaped;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads cluster dumps from files, terminal output, logs and pasted text, and skips the text around them.
 *
 * <pre>
 * listing                               notations
 * CLUSTER NODES, nodes.conf, INFO       text; quoted or written out with {@code \n}; NODES also as a table with headings
 * CLUSTER SLOTS, SHARDS, LINKS          RESP bytes; as redis-cli prints them on a terminal, with --raw, --csv, --json; JavaScript, Python
 * redis-cli --cluster, redis-trib.rb    check, fix, info, create, reshard, rebalance, call; nodes.json of backup
 * client libraries                      Lettuce, ioredis and redis-py
 * </pre>
 *
 * <p>Prefixes of container logs, syslog and journald, Markdown, prompts, progress messages and terminal colours are skipped. Lines that report trouble
 * are returned with their listing. All other lines that are not read are reported as problems. One input may hold several listings. Stateless.
 *
 * <p>Some notations do not contain everything that the reply had:
 *
 * <pre>
 * notation           missing                                            read as
 * terminal           simple or bulk string; which null of RESP2         bulk string; null
 * --raw, --csv       nesting; null, empty string and empty array        what the elements look like; in SLOTS the queried host
 * --json             which null                                         null
 * --cluster check    epochs, flags, where open slots go                 a view of {@link TopologyFormat#CLUSTER_CHECK}
 * --cluster info     also slots, replicas, the rest of the ids          a view of {@link TopologyFormat#CLUSTER_SUMMARY}
 * </pre>
 */
public final class DumpReader {
    /** The names of commands and files in messages. */
    private static final Map<String, String> NAMES = Map.of(
            "nodes", "CLUSTER NODES",
            "nodes.conf", "a nodes.conf",
            "slots", "CLUSTER SLOTS",
            "shards", "CLUSTER SHARDS",
            "links", "CLUSTER LINKS",
            "info", "CLUSTER INFO");

    private final @Nullable String command;
    private final Lines lines;
    private final List<Dump> dumps = new ArrayList<>();
    private @Nullable TopologyException failure;

    /** Notes on listings that could not be read. */
    private Listing.Notes left = new Listing.Notes();

    private DumpReader(Lines lines, @Nullable String command) {
        this.lines = lines;
        this.command = command;
    }

    /**
     * Reads the first listing of an input.
     *
     * @param input not changed, not kept
     * @return the first listing that names nodes, or else the first
     * @throws TopologyException if there is none, as {@link #readAll}
     */
    public static Dump read(byte[] input) {
        return read(input, null);
    }

    /**
     * Reads the first listing of an input that is the output of a command.
     *
     * @param input not changed, not kept
     * @param command as for {@link #readAll}
     * @return the first listing that names nodes, or else the first
     * @throws TopologyException if there is none, as {@link #readAll}
     */
    public static Dump read(byte[] input, @Nullable String command) {
        List<Dump> all = readAll(input, command);
        return all.stream().filter(dump -> dump.view().isPresent()).findFirst().orElse(all.get(0));
    }

    /**
     * Reads every listing of an input.
     *
     * @param input not changed, not kept
     * @param command {@code nodes}, {@code nodes.conf}, {@code slots}, {@code shards}, {@code links} or {@code info} to read only the output of this
     *     command or file; null for all. CLUSTER NODES and nodes.conf can be read as each other
     * @return the listings in their order, at least one; a listing of {@link Dump.Empty} if the input has nothing but lines that report trouble
     * @throws TopologyException if nothing can be read: {@link Problem#EMPTY_INPUT}, {@link Problem#BAD_RESP}, {@link Problem#ENDS_EARLY}, {@link
     *     Problem#ERROR_REPLY}, {@link Problem#UNKNOWN_LINE}, or {@link Problem#BAD_REPLY} for the output of another command
     */
    public static List<Dump> readAll(byte[] input, @Nullable String command) {
        if (command != null && !NAMES.containsKey(command)) {
            throw new IllegalArgumentException(
                    "command: " + command + " (expected: one of " + new TreeSet<>(NAMES.keySet()) + ")");
        }
        if (RespDump.looksLike(input)) {
            try {
                return requireCommand(List.of(RespDump.read(input, command)), command, input);
            } catch (RespException e) {
                throw new TopologyException(new Problem(Problem.BAD_RESP, 0, "", "", String.valueOf(e.getMessage())));
            }
        }
        Lines lines = Lines.of(PlainText.of(input));
        DumpReader reader = new DumpReader(lines, command);
        List<Listing> listings = new ArrayList<>();
        for (Lines.Section section : lines.sections()) {
            listings.addAll(ListingSplitter.split(lines, section, "info".equals(command)));
        }
        listings.sort(Comparator.comparingInt(listing -> listing.size() == 0 ? Integer.MAX_VALUE : listing.line(0)));
        listings.forEach(reader::read);
        List<Dump> dumps = reader.finish();
        if (PlainText.hasMark(input) && dumps.get(0).content() instanceof Dump.Nodes) {
            Problem mark = new Problem(
                    Problem.BAD_NODE_ID, 1, "", "\\xef\\xbb\\xbf", "a node id, found a byte order mark before it");
            dumps.set(0, dumps.get(0).with(List.of(), List.of(mark)));
        }
        return requireCommand(dumps, command, input);
    }

    /**
     * Reads every listing of an input, each with the other replies of its node.
     *
     * @param input read to its end, not closed
     * @param command as for {@link #readAll}
     * @return the observations in their order, at least one
     * @throws IOException if {@code input} throws it
     * @throws TopologyException as {@link #readAll}
     */
    public static List<Observation> observe(InputStream input, @Nullable String command) throws IOException {
        return readAll(input.readAllBytes(), command).stream()
                .map(Observation::of)
                .toList();
    }

    private void read(Listing listing) {
        if (listing.size() == 0) {
            left.addAll(listing.notes);
            return;
        }
        Problems problems = Problems.collected();
        Map<NodeId, Dump.Counts> counts = new HashMap<>();
        Listing.Notes notes = listing.notes;
        try {
            Dump dump = content(listing, counts, problems);
            notes.addAll(left);
            left = new Listing.Notes();
            Problems all = Problems.collected();
            dump.problems().forEach(all::add);
            notes.ignored().forEach(all::add);
            String name = notes.name.isEmpty() && notes.queried != null ? notes.queried.toString() : notes.name;
            Dump.Context context = new Dump.Context(name, notes.queried, null, counts, notes.troubles());
            dumps.add(new Dump(dump.content(), dump.form(), context, all.toList()));
        } catch (TopologyException e) {
            failure = failure == null ? e : failure;
            left.addAll(notes);
            left.ignore(skipped(e.problem(), lines.number(listing.line(0))));
        }
    }

    /** The reply of another command is ignored text; a CLUSTER reply that cannot be read is reported as skipped. */
    private static Problem skipped(Problem problem, int line) {
        boolean other = problem.code().equals(Problem.BAD_REPLY) && problem.line() == 0;
        return new Problem(
                other ? Problem.IGNORED_TEXT : Problem.SKIPPED_REPLY,
                problem.line() == 0 ? line : problem.line(),
                problem.place(),
                problem.detail(),
                problem.expected());
    }

    private Dump content(Listing listing, Map<NodeId, Dump.Counts> counts, Problems problems) {
        switch (listing.form) {
            case NODES, TABLE -> {
                Boolean conf = (command == null || !command.startsWith("nodes")) ? null : command.equals("nodes.conf");
                return nodes(NodesListing.read(lines, listing, conf, problems), problems);
            }
            case TOOL -> {
                return nodes(ToolListing.read(lines, listing, problems, counts), problems);
            }
            case INFO -> {
                return Dump.ofReadable(new Dump.Info(InfoListing.read(lines, listing, problems)), "text", problems);
            }
            default -> {
                // A reply, or the log of a client.
            }
        }
        TextBlock block = new TextBlock();
        for (int i = 0; i < listing.size(); i++) {
            block.add(lines.text(listing.line(i)), lines.number(listing.line(i)));
        }
        block.trim();
        if (listing.form == Listing.Form.CLIENT) {
            ClusterView nodes = ClientLog.nodes(block, counts);
            return nodes != null
                    ? nodes(nodes, problems)
                    : Dump.ofReadable(new Dump.Slots(ClientLog.slots(block)), "log", problems);
        }
        try {
            Dump dump = ReplyListing.read(listing.form, block, command, problems);
            return new Dump(
                    dump.content(),
                    dump.form(),
                    dump.problems().stream().map(block::numbered).toList());
        } catch (TopologyException e) {
            throw new TopologyException(block.numbered(e.problem()));
        }
    }

    private static Dump nodes(ClusterView view, Problems problems) {
        return Dump.ofReadable(new Dump.Nodes(WholeIds.of(view)), "text", problems);
    }

    private List<Dump> finish() {
        if (dumps.isEmpty() && left.troubles().isEmpty()) {
            throw failure == null ? new TopologyException(nothing()) : failure;
        }
        if (dumps.isEmpty()) {
            dumps.add(new Dump(new Dump.Empty(), "text", List.of()));
        }
        int last = dumps.size() - 1;
        dumps.set(last, dumps.get(last).with(left.troubles(), left.ignored()));
        for (int i = 0; i < dumps.size(); i++) {
            if (dumps.get(i).content() instanceof Dump.Info info) {
                join(info.info(), i);
            }
        }
        return dumps;
    }

    /** Adds CLUSTER INFO to the view of the same node: one with the same address, or next to it if an address is unknown. */
    private void join(ClusterInfo info, int index) {
        Dump.Context context = dumps.get(index).context();
        Endpoint queried = context.queried();
        for (int i : new int[] {index - 1, index + 1}) {
            Dump other = i >= 0 && i < dumps.size() ? dumps.get(i) : null;
            if (other == null
                    || !(other.content() instanceof Dump.Nodes)
                    || other.context().info() != null) {
                continue;
            }
            Endpoint otherQueried = other.context().queried();
            if (queried == null || otherQueried == null || queried.equals(otherQueried)) {
                dumps.set(i, other.with(info).with(context.troubles(), List.of()));
                return;
            }
        }
    }

    private static List<Dump> requireCommand(List<Dump> dumps, @Nullable String command, byte[] input) {
        List<Dump> wanted = dumps.stream()
                .filter(dump -> command == null || dump.content().name().equals(command))
                .toList();
        if (wanted.isEmpty()) {
            String found = dumps.get(0).content().name();
            throw new TopologyException(new Problem(
                    Problem.BAD_REPLY,
                    0,
                    "input",
                    Escaped.of(input, 0, input.length),
                    NAMES.get(command) + ", found " + NAMES.getOrDefault(found, "an empty reply")));
        }
        return wanted;
    }

    private Problem nothing() {
        for (int i = 0; i < lines.size(); i++) {
            if (lines.kind(i) != LineKind.BLANK) {
                byte[] text = TextBlock.bytes(lines.text(i).strip());
                String found = Escaped.of(text, 0, text.length);
                return new Problem(Problem.UNKNOWN_LINE, lines.number(i), "", found, "a dump of a cluster");
            }
        }
        return new Problem(Problem.EMPTY_INPUT, 0, "", "", "a dump of a cluster, found nothing but blanks");
    }
}
