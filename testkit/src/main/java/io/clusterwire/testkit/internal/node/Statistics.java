package io.clusterwire.testkit.internal.node;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** The counters of INFO with which tests see which node was asked. They cover the commands of the store. Not thread-safe. */
final class Statistics {
    private static final long NANOS_PER_MICRO = 1000;

    private static final class Counter {
        long calls;
        long nanos;
    }

    private final Map<String, Counter> commands = new TreeMap<>();
    private long hits;
    private long misses;

    void executed(String command, long nanos) {
        Counter counter = commands.computeIfAbsent(command, name -> new Counter());
        counter.calls++;
        counter.nanos += nanos;
    }

    void read(boolean exists) {
        hits += exists ? 1 : 0;
        misses += exists ? 0 : 1;
    }

    void reset() {
        commands.clear();
        hits = 0;
        misses = 0;
    }

    void info(Map<String, Map<String, Object>> sections) {
        Map<String, Object> stats = sections.computeIfAbsent("Stats", name -> new LinkedHashMap<>());
        stats.put("keyspace_hits", hits);
        stats.put("keyspace_misses", misses);
        Map<String, Object> calls = sections.computeIfAbsent("Commandstats", name -> new LinkedHashMap<>());
        commands.forEach((name, counter) ->
                calls.put("cmdstat_" + name, "calls=" + counter.calls + ",usec=" + counter.nanos / NANOS_PER_MICRO));
    }
}
