package io.clusterwire.nodes.internal.dump.split;

import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.syntax.NodeLine;
import io.clusterwire.slot.SlotHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What {@link JoinedViews} needs to know about the nodes of a listing. A node is given by its index, from 0. */
final class ViewLines {
    private static final int NONE = -1;
    private static final Pattern BLANKS = Pattern.compile("[ \\t]++");
    private static final Pattern ADDRESS = Pattern.compile("[^@,]{1,255}:[1-9][0-9]*+");
    private static final Pattern SLOTS = Pattern.compile("(?<!\\S)([0-9]{1,5})(?:-([0-9]{1,5}))?(?!\\S)");

    /** Ids and addresses are indexes of {@link #words}, or {@link #NONE}. */
    private record Node(
            int lineIndex,
            int id,
            int address,
            int primary,
            int slots,
            boolean isMyself,
            boolean isHandshake,
            boolean followsVars) {}

    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, Integer> words = new HashMap<>();
    /** For each id and address, the number of the last part that has it. */
    private final int[] listedIn;
    /** For each id, the number of the last part in which a replica names it before it is listed. */
    private final int[] awaitedIn;

    private int parts;

    ViewLines(Listing listing) {
        for (int i = 0; i < listing.size(); i++) {
            if (listing.line(i).kind == LineKind.NODE) {
                nodes.add(read(listing, i));
            }
        }
        listedIn = new int[words.size()];
        awaitedIn = new int[words.size()];
    }

    private Node read(Listing listing, int index) {
        StringBuilder joined = new StringBuilder(listing.line(index).text);
        for (int i = index + 1; i < listing.size() && listing.line(i).kind == LineKind.NODE_REST; i++) {
            joined.append(' ').append(listing.line(i).text);
        }
        String text = joined.toString().strip();
        if (NodeLine.lacksId(text)) {
            text = BLANKS.split(text, 2)[0] + " " + text;
        }
        String[] fields = BLANKS.split(text, NodeLine.LINK_STATE + 2);
        Matcher address = ADDRESS.matcher(field(fields, 1));
        String flags = field(fields, 2);
        String primary = field(fields, 3);
        return new Node(
                index,
                word(fields[0]),
                address.lookingAt() ? word("@" + address.group()) : NONE,
                primary.length() > 1 ? word(primary) : NONE,
                countSlots(field(fields, NodeLine.LINK_STATE + 1)),
                flags.contains("myself"),
                flags.contains("handshake"),
                index > 0 && listing.line(index - 1).kind == LineKind.VARS);
    }

    private static String field(String[] fields, int index) {
        return index < fields.length ? fields[index] : "";
    }

    private int word(String text) {
        return words.computeIfAbsent(text, key -> words.size());
    }

    private static int countSlots(String text) {
        int count = 0;
        for (Matcher range = SLOTS.matcher(text); count <= SlotHash.SLOT_COUNT && range.find(); ) {
            String last = range.group(2);
            count += last == null ? 1 : Math.max(0, Integer.parseInt(last) - Integer.parseInt(range.group(1)) + 1);
        }
        return count;
    }

    int size() {
        return nodes.size();
    }

    /** The index of a node's first line in the listing. */
    int lineIndex(int node) {
        return nodes.get(node).lineIndex;
    }

    boolean isMyself(int node) {
        return nodes.get(node).isMyself;
    }

    boolean isSameNode(int one, int other) {
        return nodes.get(one).id == nodes.get(other).id;
    }

    /** Whether the nodes from {@code first} on and those from {@code second} on are equal, except for handshakes. */
    boolean haveSameMembers(int first, int second, int end) {
        return members(first, second).equals(members(second, end));
    }

    private Set<Integer> members(int from, int to) {
        return nodes.subList(from, to).stream()
                .filter(node -> !node.isHandshake)
                .map(Node::id)
                .collect(Collectors.toSet());
    }

    /** The end of the longest reply that can start at a node. */
    int reach(int first) {
        Part part = part(first, first);
        int end = first;
        while (end < size() && part.accepts(end)) {
            part.add(end++);
        }
        return end;
    }

    /** The first node of the longest run before {@code end} that repeats neither an id nor {@code myself}. */
    int reachBack(int end) {
        Part part = part(end, end);
        int first = end;
        while (first > 0 && !part.repeats(first - 1)) {
            part.add(--first);
        }
        return first;
    }

    /** The nodes of a range. Nodes can be added to it until the next part is made. */
    Part part(int from, int to) {
        Part part = new Part();
        for (int node = from; node < to; node++) {
            part.add(node);
        }
        return part;
    }

    /** Nodes that may be one reply. */
    final class Part {
        private final int number = ++parts;
        private int size;
        private int members;
        private long slots;
        private boolean hasMyself;
        private int repeated;
        private int missingPrimaries;

        private boolean repeats(int index) {
            Node node = nodes.get(index);
            return listedIn[node.id] == number || (hasMyself && node.isMyself);
        }

        /** Whether a reply can continue with a node. */
        boolean accepts(int index) {
            return !repeats(index) && (size == 0 || !nodes.get(index).followsVars);
        }

        void add(int index) {
            Node node = nodes.get(index);
            if (listedIn[node.id] == number || (node.address != NONE && listedIn[node.address] == number)) {
                repeated++;
            }
            if (awaitedIn[node.id] == number && listedIn[node.id] != number) {
                missingPrimaries--;
            }
            slots += listedIn[node.id] == number ? 0 : node.slots;
            listedIn[node.id] = number;
            if (node.address != NONE) {
                listedIn[node.address] = number;
            }
            if (node.primary != NONE && listedIn[node.primary] != number && awaitedIn[node.primary] != number) {
                awaitedIn[node.primary] = number;
                missingPrimaries++;
            }
            size++;
            members += node.isHandshake ? 0 : 1;
            hasMyself |= node.isMyself;
        }

        /** The number of nodes that are not in a handshake. */
        int members() {
            return members;
        }

        long slots() {
            return slots;
        }

        /**
         * Counts what is rare in a reply: each repeated id or address, each primary that is named but not listed, and
         * slots that are neither none nor all.
         */
        int oddities() {
            return repeated + missingPrimaries + (slots == 0 || slots == SlotHash.SLOT_COUNT ? 0 : 1);
        }
    }
}
