package io.clusterwire.simulation;

import io.clusterwire.node.NodeCommands;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A temporary fault of a cluster.
 *
 * @param name for messages
 * @param start milliseconds since the start of the simulation
 * @param end the same; {@code start} if nothing is undone
 */
record Fault(String name, long start, long end, Consumer<Cluster> begin, Consumer<Cluster> finish) {
    private static final int KINDS = 14;
    private static final long DAY = 86_400_000;
    private static final int OVERLAPPING_COMMANDS = 5;
    private static final int OVERLAP_MILLIS = 300;
    private static final int MOVED_SLOTS = 10;

    static Fault of(String name, long time, Consumer<Cluster> action) {
        return new Fault(name, time, time, action, cluster -> {});
    }

    void schedule(Cluster cluster) {
        long now = cluster.now() - cluster.elapsed();
        cluster.timeline.add(now + start, () -> begin.accept(cluster));
        if (end > start) {
            cluster.timeline.add(now + end, () -> finish.accept(cluster));
        }
    }

    /**
     * Draws faults from a seed: how many there are, how long they last, and what they are. Each is drawn by itself, so that one can be left out without a
     * change to the others.
     */
    static List<Fault> draw(long seed, int nodes, long nodeTimeout, long from, long to) {
        List<Fault> faults = new ArrayList<>();
        long rate = 2 + Seeds.mix(seed, 0) % 14;
        long longest = nodeTimeout / 2 + Seeds.mix(seed, 1) % (4 * nodeTimeout);
        for (int i = 0; i < rate; i++) {
            long start = from + Seeds.mix(seed, 2, i) % (to - from);
            long end = Math.min(to, start + 1 + Seeds.mix(seed, 3, i) % longest);
            int node = (int) (Seeds.mix(seed, 4, i) % nodes);
            int other = (int) (Seeds.mix(seed, 5, i) % nodes);
            faults.add(draw((int) (Seeds.mix(seed, 6, i) % KINDS), node, other, start, end));
        }
        return faults;
    }

    private static Fault draw(int kind, int node, int other, long start, long end) {
        return switch (kind) {
            case 0 -> new Fault("stop " + node, start, end, c -> c.stop(node), c -> c.start(node));
            case 1 -> new Fault("pause " + node, start, end, c -> c.pause(node), c -> c.resume(node));
            case 2 -> new Fault("isolate " + node, start, end, c -> c.isolate(node), Cluster::heal);
            case 3 ->
                new Fault("isolate " + node + ", " + other, start, end, c -> c.isolate(node, other), Cluster::heal);
            case 4 -> new Fault("silence " + node, start, end, c -> silence(c, node), Cluster::heal);
            case 5 -> new Fault("fail over to " + node, start, start, c -> c.failover(node, failover(other)), c -> {});
            case 6 ->
                new Fault("move slots of " + node + " to " + other, start, start, c -> move(c, node, other), c -> {});
            case 7 -> clock(node, end - start, start, end);
            case 8 -> clock(node, Seeds.mix(start, other) % (2 * DAY) - DAY, start, end);
            case 9 ->
                new Fault(
                        "slow disk of " + node,
                        start,
                        end,
                        c -> c.slowDisk(node, (end - start) / 2),
                        c -> c.slowDisk(node, 0));
            case 10 ->
                new Fault(
                        "slow disks of the primaries",
                        start,
                        end,
                        c -> c.nodes().stream()
                                .filter(SimulatedNode::isPrimary)
                                .forEach(each -> c.slowDisk(each.index, (end - start) / 8)),
                        c -> c.nodes().forEach(each -> c.slowDisk(each.index, 0)));
            case 11 -> new Fault("overlapping failovers", start, end, c -> overlap(c, end - start), c -> {});
            case 12 ->
                slowly("slow restart of " + node, node, start, end, c -> {
                    c.stop(node);
                    c.start(node);
                });
            default ->
                slowly("move " + node + " to the shard of " + other, node, start, end, c -> join(c, node, other));
        };
    }

    private static Fault clock(int node, long shift, long start, long end) {
        return new Fault(
                "clock of " + node + " by " + shift,
                start,
                end,
                c -> c.shiftClock(node, shift),
                c -> c.shiftClock(node, -shift));
    }

    /** An action after which a node loads data until the end of the fault. */
    private static Fault slowly(String name, int node, long start, long end, Consumer<Cluster> action) {
        Consumer<Cluster> begin = cluster -> {
            cluster.slowLoading(node, end - start);
            action.accept(cluster);
            cluster.slowLoading(node, 0);
        };
        return new Fault(name, start, end, begin, cluster -> {});
    }

    private static void join(Cluster cluster, int node, int other) {
        SimulatedNode member = cluster.node(other);
        NodeId primary = Objects.requireNonNullElse(member.state().primary(), member.id());
        cluster.command(node, (commands, now) -> commands.replicate(primary, now));
    }

    /** Orders failovers at random nodes, without waiting for the ones before. */
    private static void overlap(Cluster cluster, long millis) {
        for (int i = 0; i < OVERLAPPING_COMMANDS; i++) {
            long seed = Seeds.mix(cluster.seed, cluster.elapsed(), i);
            int node = (int) (Seeds.mix(seed, 0) % cluster.members().size());
            long delay = Seeds.mix(seed, 1) % Math.min(millis, OVERLAP_MILLIS);
            cluster.timeline.add(cluster.now() + delay, () -> cluster.failover(node, failover((int) seed)));
        }
    }

    private static void move(Cluster cluster, int from, int to) {
        SlotSet slots = cluster.node(from).state().slots();
        int first = slots.nextSet(0);
        if (slots.size() > MOVED_SLOTS) {
            cluster.move(slots.intersect(SlotSet.ofRange(first, first + MOVED_SLOTS - 1)), from, to);
        }
    }

    private static NodeCommands.Failover failover(int number) {
        return number % 2 == 0 ? NodeCommands.Failover.PLAIN : NodeCommands.Failover.FORCE;
    }

    /** The node receives frames, but no other node receives its frames. */
    private static void silence(Cluster cluster, int node) {
        for (int i = 0; i < cluster.nodes().size(); i++) {
            if (i != node) {
                cluster.block(node, i);
            }
        }
    }

    @Override
    public String toString() {
        return name + " at " + start + (end > start ? " to " + end : "");
    }
}
