package io.clusterwire.it.client;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.testkit.TestCluster;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Runs each disturbance while all clients write at the same rate, and prints a table. Arguments: seconds, then names of clients and disturbances; none for all. */
final class CompareLaws {
    /** At most 500 keys a second, which is 2,500 commands: a rate that every client can keep. */
    private static final long INTERVAL_NANOS = 2_000_000;

    private CompareLaws() {}

    public static void main(String[] arguments) throws Exception {
        int seconds = Integer.parseInt(arguments[0]);
        List<String> chosen = Arrays.asList(arguments).subList(1, arguments.length);
        Map<String, Function<InetSocketAddress, Laws.Client>> clients = new LinkedHashMap<>();
        for (Clients kind : Clients.values()) {
            if (isChosen(kind, Clients.values(), chosen)) {
                clients.put(kind.name(), kind::connect);
            }
        }
        System.out.println(
                "| disturbance | client | commands | errors | failed writes | old values | repeated | lost | first error |");
        System.out.println("|---|---|---:|---:|---:|---:|---:|---:|---|");
        for (Disturbance disturbance : Disturbance.values()) {
            if (isChosen(disturbance, Disturbance.values(), chosen)) {
                compare(disturbance, clients, seconds);
            }
        }
        System.exit(0);
    }

    private static void compare(
            Disturbance disturbance, Map<String, Function<InetSocketAddress, Laws.Client>> clients, int seconds)
            throws Exception {
        try (TestCluster cluster = LiveServers.builder().start()) {
            if (disturbance.isPossible(cluster)) {
                Laws.run(cluster, disturbance, clients, INTERVAL_NANOS, seconds)
                        .forEach((kind, found) -> print(disturbance, kind, found));
            }
        } catch (IllegalStateException e) {
            System.out.println("| " + disturbance + " | " + e.getMessage() + " |");
        }
    }

    private static void print(Disturbance disturbance, String kind, Laws.Result found) {
        String error = String.valueOf(found.firstError()).replaceAll("[\\n|]", " ");
        System.out.printf(
                "| %s | %s | %d | %d | %d | %d | %d | %d | %s |%n",
                disturbance,
                kind,
                found.commands(),
                found.errors(),
                found.failedSets(),
                found.stale(),
                found.twice(),
                found.lost(),
                found.firstError() == null ? "" : error.substring(0, Math.min(90, error.length())));
    }

    private static boolean isChosen(Enum<?> one, Enum<?>[] all, List<String> chosen) {
        return chosen.contains(one.name()) || Arrays.stream(all).noneMatch(other -> chosen.contains(other.name()));
    }
}
