package io.clusterwire.simulation;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs a cluster with its faults, and reduces them if a property is violated. */
final class SimulationRun {
    private static final int POLL_MILLIS = 100;

    private final Supplier<Cluster> start;
    private final List<Fault> faults;
    private final List<Property> always;
    private final List<Property> eventually;
    private final long millis;

    SimulationRun(
            Supplier<Cluster> start,
            List<Fault> faults,
            List<Property> always,
            List<Property> eventually,
            long millis) {
        this.start = start;
        this.faults = faults;
        this.always = always;
        this.eventually = eventually;
        this.millis = millis;
    }

    /** Runs with the faults of these numbers. */
    Cluster run(long seed, int[] numbers) {
        try {
            return run(numbers);
        } catch (PropertyViolation violation) {
            int[] needed = reduce(numbers, violation.property());
            String names = Arrays.stream(needed)
                    .mapToObj(i -> faults.get(i).toString())
                    .collect(Collectors.joining("; "));
            String list = Arrays.stream(needed).mapToObj(String::valueOf).collect(Collectors.joining(", "));
            throw violation.replayedBy(
                    "seed(" + seed + "L).only(" + list + ") // " + (needed.length == 0 ? "no fault is needed" : names));
        }
    }

    /** Leaves out one fault after the other, as long as the same property is violated. */
    private int[] reduce(int[] numbers, String property) {
        int[] needed = numbers;
        for (int number : numbers) {
            int[] fewer = Arrays.stream(needed).filter(other -> other != number).toArray();
            try {
                run(fewer);
            } catch (PropertyViolation violation) {
                needed = violation.property().equals(property) ? fewer : needed;
            }
        }
        return needed;
    }

    private Cluster run(int[] numbers) {
        Cluster cluster = start.get();
        long last = 0;
        for (int number : numbers) {
            faults.get(number).schedule(cluster);
            last = Math.max(last, faults.get(number).end());
        }
        advance(cluster, last);
        for (Property property : eventually) {
            while (!property.condition().test(cluster)) {
                if (cluster.elapsed() - last >= property.within()) {
                    throw new PropertyViolation(
                            property.name(), "not within " + property.within() + " ms", cluster.elapsed());
                }
                advance(cluster, cluster.elapsed() + POLL_MILLIS);
            }
        }
        advance(cluster, millis);
        return cluster;
    }

    /** Runs until a time since the start. */
    private void advance(Cluster cluster, long time) {
        while (cluster.step(time)) {
            for (Property property : always) {
                if (!property.condition().test(cluster)) {
                    throw new PropertyViolation(property.name(), "does not hold", cluster.elapsed());
                }
            }
        }
    }
}
