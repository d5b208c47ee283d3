package io.clusterwire.nodes.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.slot.internal.Escaped;
import io.clusterwire.slot.internal.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The flags field, compared without case as the servers do where they read it. Nodes with the same flags share one
 * list.
 */
final class FlagWords {
    private static final Set<String> KNOWN = Set.of(
            ClusterNode.MYSELF,
            ClusterNode.MASTER,
            ClusterNode.SLAVE,
            ClusterNode.SUSPECTED,
            ClusterNode.FAIL,
            ClusterNode.HANDSHAKE,
            ClusterNode.NOADDR,
            ClusterNode.NOFAILOVER,
            ClusterNode.NOFLAGS,
            "learner",
            "primary",
            "replica");
    private static final int SHARED = 8;
    private static final String PLACE = "field 3 (flags)";

    private final byte[] in;
    private final Problems problems;
    private final byte[] @Nullable [] texts = new byte[SHARED][];
    /** Up to eight bytes of each text, which is all of most. */
    private final long[] heads = new long[SHARED];

    private final List<List<String>> lists = new ArrayList<>(SHARED);

    FlagWords(byte[] in, Problems problems) {
        this.in = in;
        this.problems = problems;
    }

    List<String> parse(int line, int from, int to) {
        int length = to - from;
        long head = Words.getPadded(in, from) << -(Math.min(length, Long.BYTES) * Byte.SIZE);
        for (int i = 0; i < lists.size(); i++) {
            byte[] text = texts[i];
            if (heads[i] == head
                    && text != null
                    && text.length == length
                    && (length <= Long.BYTES || Arrays.equals(text, 0, length, in, from, to))) {
                return lists.get(i);
            }
        }
        return parseNew(line, from, to, head);
    }

    private List<String> parseNew(int line, int from, int to, long head) {
        List<String> flags = new ArrayList<>(4);
        boolean sound = true;
        boolean primary = false;
        boolean replica = false;
        for (int start = from; start <= to; ) {
            int end = start;
            while (end < to && in[end] != ',') {
                end++;
            }
            String flag = new String(in, start, end - start, UTF_8);
            if (!KNOWN.contains(flag.toLowerCase(Locale.ROOT))) {
                sound = false;
                String found = Escaped.of(in, start, end);
                if (start == end || NodesTextParser.hasControl(in, start, end)) {
                    problems.add(Problem.UNKNOWN_FLAG, line, PLACE, found, "a word");
                } else {
                    problems.addUnknown(Problem.UNKNOWN_FLAG, line, PLACE, found, "a flag of Redis or Valkey");
                }
            }
            primary |= NodeRole.ofFlag(flag) == NodeRole.PRIMARY;
            replica |= NodeRole.ofFlag(flag) == NodeRole.REPLICA;
            if (end > start && !NodesTextParser.hasControl(in, start, end)) {
                flags.add(flag);
            }
            start = end + 1;
        }
        if (primary && replica) {
            sound = false;
            problems.add(Problem.UNKNOWN_FLAG, line, PLACE, Escaped.of(in, from, to), "one of master and slave");
        }
        boolean shared = sound && lists.size() < SHARED;
        if (shared) {
            flags.replaceAll(String::intern); // Comparisons with the constants of ClusterNode then end at once.
        }
        List<String> list = List.copyOf(flags);
        if (shared) {
            texts[lists.size()] = Arrays.copyOfRange(in, from, to);
            heads[lists.size()] = head;
            lists.add(list);
        }
        return list;
    }
}
