package io.clusterwire.it.client;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.testkit.TestCluster;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs each disturbance while all clients write at the same rate, and prints a table. Arguments: seconds, then names of clients and disturbances; none for all. */
final class CompareUnderFaults {
    /** At most 500 keys a second, which is 2,500 commands: a rate that every client can keep. */
    private static final long INTERVAL_NANOS = 2_000_000;

    private CompareUnderFaults() {}

    public static void main(String[] arguments) throws Exception {
        int seconds = Integer.parseInt(arguments[0]);
        List<String> chosen = Arrays.asList(arguments).subList(1, arguments.length);
        Map<String, Function<InetSocketAddress, Laws.Client>> clients = new LinkedHashMap<>();
        for (Clients kind : Clients.values()) {
            if (isChosen(kind, Clients.values(), chosen)) {
                clients.put(kind.name(), kind::connect);
            }
        }
        System.out.println("| fault | " + String.join(" | ", clients.keySet()) + " |");
        System.out.println("|---".repeat(clients.size() + 1) + "|");
        for (Disturbance disturbance : Disturbance.values()) {
            // The counts after a crash depend on when a client happens to reconnect. CompareAfterCrash measures that.
            boolean isWanted = disturbance != Disturbance.CRASH || chosen.contains(disturbance.name());
            if (isWanted && isChosen(disturbance, Disturbance.values(), chosen)) {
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
                Map<String, Laws.Result> results = Laws.run(cluster, disturbance, clients, INTERVAL_NANOS, seconds);
                System.out.println(results.values().stream()
                        .map(found -> cell(disturbance, found))
                        .collect(Collectors.joining(" | ", "| " + disturbance + " | ", " |")));
                results.forEach((kind, found) -> {
                    if (found.firstError() != null) {
                        System.err.println("first error of " + kind + ": " + found.firstError());
                    }
                });
            }
        } catch (IllegalStateException e) {
            System.out.println("| " + disturbance + " | " + e.getMessage() + " |");
        }
    }

    /** Where servers lose writes, an old value says nothing about the client's order. */
    private static String cell(Disturbance disturbance, Laws.Result found) {
        return String.format(Locale.ROOT, "%,d sent", found.commands())
                + note(found.errors(), "failed")
                + note(found.twice(), "ran twice")
                + note(disturbance.keepsWrites() ? found.stale() : 0, "out of order")
                + note(found.lost(), "lost");
    }

    private static String note(int count, String what) {
        return count == 0 ? "" : ", " + count + " " + what;
    }

    private static boolean isChosen(Enum<?> one, Enum<?>[] all, List<String> chosen) {
        return chosen.contains(one.name()) || Arrays.stream(all).noneMatch(other -> chosen.contains(other.name()));
    }
}
