package io.clusterwire.it.client;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.testkit.TestCluster;
import java.util.Arrays;
import java.util.List;

/** Runs each disturbance under the load of each client and prints a table. Arguments: seconds, then names of clients and disturbances; none for all. */
final class CompareLaws {
    private CompareLaws() {}

    public static void main(String[] arguments) throws Exception {
        int seconds = Integer.parseInt(arguments[0]);
        List<String> chosen = Arrays.asList(arguments).subList(1, arguments.length);
        System.out.println(
                "| disturbance | client | commands | errors | failed writes | old values | repeated | lost | first error |");
        System.out.println("|---|---|---:|---:|---:|---:|---:|---:|---|");
        for (Disturbance disturbance : Disturbance.values()) {
            for (Clients kind : Clients.values()) {
                if (isChosen(kind, Clients.values(), chosen) && isChosen(disturbance, Disturbance.values(), chosen)) {
                    compare(disturbance, kind, seconds);
                }
            }
        }
        System.exit(0);
    }

    private static void compare(Disturbance disturbance, Clients kind, int seconds) throws Exception {
        try (TestCluster cluster = LiveServers.builder().start()) {
            if (disturbance.isPossible(cluster)) {
                print(disturbance, kind, Laws.run(cluster, disturbance, kind, seconds));
            }
        } catch (IllegalStateException e) {
            System.out.println("| " + disturbance + " | " + kind + " | " + e.getMessage() + " |");
        }
    }

    private static void print(Disturbance disturbance, Clients kind, Laws.Result found) {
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
