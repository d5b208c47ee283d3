package io.clusterwire.node.internal.state;

import java.util.Arrays;

/**
 * Schedules when each node is checked. Servers check all nodes ten times a second; a core does so at the same ticks, but only for the nodes
 * for which an action can be due. A node may be checked too early, never too late.
 */
public final class CheckSchedule {
    public static final int TICK_MILLIS = 100;
    /** Number of ticks after which one random node is pinged. A core never waits longer. */
    public static final int RANDOM_PING_TICKS = 10;

    private static final int NEVER = Integer.MAX_VALUE;

    /** By position of the node: the tick at which it is due. */
    private int[] dueTicks = {};
    /** No node is due before this tick. */
    private int earliest = NEVER;
    /** The number of the last tick. */
    private int tick;
    /** When the next tick is due. */
    private long nextTick;
    /** The tick at which a random node is pinged. */
    private int randomPingTick = RANDOM_PING_TICKS;

    public CheckSchedule(long firstTick) {
        nextTick = firstTick;
    }

    /** Has the node at a position looked at by the first tick that is not before {@code time}. */
    public void check(int index, long time) {
        if (index >= dueTicks.length) {
            int known = dueTicks.length;
            dueTicks = Arrays.copyOf(dueTicks, 2 * index + 1);
            Arrays.fill(dueTicks, known, dueTicks.length, NEVER);
        }
        long ticks = time <= nextTick ? 1 : 1 + Math.ceilDiv(time - nextTick, TICK_MILLIS);
        int wanted = (int) Math.min(tick + ticks, NEVER - 1);
        dueTicks[index] = Math.min(dueTicks[index], wanted);
        earliest = Math.min(earliest, wanted);
    }

    public void forget(int index) {
        if (index < dueTicks.length) {
            dueTicks[index] = NEVER;
        }
    }

    public boolean isTickDue(long now) {
        return now >= nextTick;
    }

    /** Whether a random node is to be pinged at this tick. */
    public boolean takeRandomPing() {
        boolean isDue = tick >= randomPingTick;
        if (isDue) {
            randomPingTick = tick + RANDOM_PING_TICKS;
        }
        return isDue;
    }

    /** Goes to the tick that is due. After a pause of the process there is one, not one for each that was missed. */
    public void advance(long now) {
        int passed = (int) (1 + (now - nextTick) / TICK_MILLIS);
        nextTick += (long) passed * TICK_MILLIS;
        tick += passed;
        if (tick > NEVER / 2) {
            renumber();
        }
    }

    /** Counts from 0 again before the number of a tick overflows. */
    private void renumber() {
        Arrays.setAll(dueTicks, i -> dueTicks[i] == NEVER ? NEVER : dueTicks[i] - tick);
        randomPingTick -= tick;
        earliest = 0;
        tick = 0;
    }

    /**
     * Finds the nodes that are due at this tick, one after the other. The caller schedules each of them again.
     *
     * @param from the position to start at, 0 for the first call
     * @return the position of the next node that is due, -1 if there is none
     */
    public int takeDue(int from) {
        if (from == 0) {
            if (earliest > tick) {
                return -1;
            }
            earliest = NEVER;
        }
        for (int i = from; i < dueTicks.length; i++) {
            int due = dueTicks[i];
            if (due <= tick) {
                dueTicks[i] = NEVER;
                return i;
            }
            earliest = Math.min(earliest, due);
        }
        return -1;
    }

    /** When the next tick is due at which there is something to do. */
    public long deadline(boolean everyTick) {
        int next = everyTick ? tick + 1 : Math.min(earliest, randomPingTick);
        return nextTick + (long) Math.max(0, next - tick - 1) * TICK_MILLIS;
    }
}
