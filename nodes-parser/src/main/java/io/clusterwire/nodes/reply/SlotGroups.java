package io.clusterwire.nodes.reply;

import io.clusterwire.nodes.SlotEntry;
import io.clusterwire.slot.internal.Words;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The groups of nodes that entries of CLUSTER SLOTS had, with their bytes: a group is parsed only once, however many entries and replies have it.
 *
 * @param <T> type of the owners
 */
final class SlotGroups<T> {
    /** Groups that are kept, beyond twice the number that the last reply had. */
    private static final int SPARE = 16;
    /** Bytes by which a group is looked up: enough for the endpoint and port of the primary. */
    private static final int KEY_LENGTH = 48;

    private final Function<? super List<SlotEntry.Node>, ? extends T> owners;
    private final Map<List<SlotEntry.Node>, Group<T>> byNodes = new HashMap<>();
    /** The groups whose bytes are known, by a hash of the first of them. */
    private final Map<Long, Group<T>> byKey = new HashMap<>();

    private @Nullable Group<T> previous;
    private int reply;
    private int used;

    /** The nodes of entries, and their owner as of one reply. */
    static final class Group<T> {
        /** Number of nodes. */
        final int size;

        private final List<SlotEntry.Node> nodes;
        /** The nodes as they were in an earlier entry; empty if they are unknown. */
        private byte[] bytes = {};

        private int reply;
        private @Nullable T owner;
        /** The group of the entry after the last one with this group. */
        private @Nullable Group<T> next;

        private Group(List<SlotEntry.Node> nodes) {
            this.nodes = nodes;
            this.size = nodes.size();
        }

        private boolean isAt(byte[] in, int from, int end) {
            int length = bytes.length;
            return length > 0 && end - from >= length && Arrays.equals(bytes, 0, length, in, from, from + length);
        }

        int length() {
            return bytes.length;
        }
    }

    SlotGroups(Function<? super List<SlotEntry.Node>, ? extends T> owners) {
        this.owners = owners;
    }

    /** Starts a new reply. */
    void begin() {
        if (byNodes.size() + byKey.size() > 4 * used + SPARE) {
            byNodes.clear();
            byKey.clear();
            previous = null;
        }
        reply++;
        used = 0;
    }

    /** The group whose bytes are at {@code from}; null if there is none. Most replies have the groups in the order of the previous one. */
    @Nullable
    Group<T> find(byte[] in, int from, int end) {
        Group<T> next = previous == null ? null : previous.next;
        if (next != null && next.isAt(in, from, end)) {
            return next;
        }
        Group<T> group = byKey.get(key(in, from));
        return group != null && group.isAt(in, from, end) ? group : null;
    }

    Group<T> of(List<SlotEntry.Node> nodes) {
        return byNodes.computeIfAbsent(nodes, Group::new);
    }

    /** Notes that {@code in[from..end)} are the bytes of a group. */
    void remember(Group<T> group, byte[] in, int from, int end) {
        group.bytes = Arrays.copyOfRange(in, from, end);
        byKey.put(key(in, from), group);
    }

    /** Notes that the next entry has this group. */
    void use(Group<T> group) {
        if (group.reply != reply) {
            group.owner = null;
            group.reply = reply;
            used++;
        }
        if (previous != null && previous.next != group) {
            previous.next = group;
        }
        previous = group;
    }

    /** The owner of a group that this reply {@linkplain #use uses}. */
    T owner(Group<T> group) {
        T owner = group.owner;
        if (owner == null) {
            owner = Objects.requireNonNull(owners.apply(group.nodes), "owner");
            group.owner = owner;
        }
        return owner;
    }

    private static long key(byte[] in, int from) {
        long key = 0;
        for (int i = from; i < from + KEY_LENGTH && i + Long.BYTES <= in.length; i += Long.BYTES) {
            key = 31 * key + Words.get(in, i);
        }
        return key;
    }
}
