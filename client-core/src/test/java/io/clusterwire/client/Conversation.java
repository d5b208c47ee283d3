package io.clusterwire.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.Oracle.Submitted;
import io.clusterwire.resp.RespAggregate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/** One seeded run: commands among random faults, then an {@link Outage}. */
final class Conversation {
    static final int COMMANDS = 60;

    private static final int MOST_CALLS = 200;
    private static final String DIGEST_OF_X = "11f6ad8ec52a2984abaafd7c3b516503785c2072";

    private static final ReadRule[] READ_RULES = {
        ReadRule.PRIMARY, ReadRule.PRIMARY, ReadRule.PRIMARY, ReadRule.REPLICA_PREFERRED, ReadRule.NEAR_NODE
    };

    final SimulatedCluster cluster;
    final Outage outage;
    int scans;
    /** How many threads may wait for a call at a time. */
    int threads;
    /** With threads, the share of the other calls. Awaited calls go without a place only if there are few. */
    int percentOfFutures;

    private final Random random;
    private final boolean breaks;

    private final Set<String> scanned = new HashSet<>();
    /** What each waiting thread does when its call has ended. */
    private final Map<Submitted, Runnable> continuations = new LinkedHashMap<>();

    private Submitted scan;

    Conversation(int seed, boolean ordered) {
        this(seed, ClientOptions.DEFAULT.withOrder(ordered));
    }

    Conversation(int seed, ClientOptions given) {
        random = new Random(new SplittableRandom(seed).nextLong());
        breaks = random.nextInt(4) > 0;
        ClientOptions options = given.withTimeout(Duration.ofMinutes(2))
                .withProtocol(2 + random.nextInt(2))
                .withConnectionsPerNode(1 + random.nextInt(2))
                .withReadRule(READ_RULES[random.nextInt(READ_RULES.length)])
                .withMaxUnfinishedCommands(MOST_CALLS)
                .withMaxUnfinishedPerNode(MOST_CALLS)
                .withMaxUnfinishedBytes(1 << 20);
        cluster = new SimulatedCluster(random, options, random.nextInt(4) > 0);
        outage = new Outage(random, cluster);
    }

    /** Returns the violations. */
    List<String> run() {
        cluster.submit("SCRIPT LOAD x", CallOptions.DEFAULT);
        scan = random.nextInt(4) == 0 ? cluster.submit("SCAN 0", CallOptions.DEFAULT) : null;
        int pace = 10 + random.nextInt(60);
        while (cluster.submitted.size() < COMMANDS) {
            if (random.nextInt(pace) == 0) {
                int slot = anySlot();
                for (int burst = random.nextInt(5); burst >= 0; burst--) {
                    submitAny(slot);
                }
            }
            disturb();
            step();
        }
        settle(0);
        List<String> violations = new ArrayList<>(outage.run(this::submitAny));
        settle(0);
        for (int slot = 0; slot < SimulatedCluster.SLOTS.length; slot++) {
            Map<String, String> data = new HashMap<>(cluster.owner(slot).data);
            String tag = "{" + slot;
            data.keySet().removeIf(key -> !key.startsWith(tag));
            violations.add(new Oracle(slot, cluster.unfenced).judge(cluster.submitted, data));
        }
        for (Submitted call : cluster.submitted) {
            if (!breaks
                    && cluster.submitted.indexOf(call) < COMMANDS
                    && call.failure != null
                    && call.failure.reason() == Reason.TIMEOUT) {
                violations.add("stuck: " + call);
            }
            if (call.isAwaited && call.failure != null && call.failure.reason() == Reason.OVERTAKEN) {
                violations.add("overtaken: " + call);
            }
        }
        violations.removeIf(Objects::isNull);
        return violations;
    }

    /**
     * Submits commands with one to three keys while a slot migrates once, and nothing else happens. Returns the
     * failures.
     */
    List<Submitted> runOneMigration() {
        settle(1_000);
        int calm = random.nextInt(10);
        while (cluster.submitted.size() < COMMANDS / 2) {
            if (random.nextInt(3) == 0) {
                List<String> keys = new ArrayList<>(List.of("{0}0", "{0}1", "{0}2", "{0}3"));
                Collections.shuffle(keys, random);
                int count = 1 + random.nextInt(3);
                String name = random.nextInt(4) == 0 ? "FCALL_RO f " : "FCALL f ";
                cluster.submit(
                        name + count + " " + String.join(" ", keys.subList(0, count)) + " x", CallOptions.DEFAULT);
            }
            if (cluster.submitted.size() > calm && cluster.migrations == 0 && random.nextInt(6) == 0) {
                cluster.migrate(0);
            }
            step();
        }
        settle(0);
        return cluster.submitted.stream().filter(call -> call.failure != null).toList();
    }

    private int anySlot() {
        return random.nextInt(SimulatedCluster.SLOTS.length);
    }

    private void disturb() {
        int action = random.nextInt(400);
        if (action < 40) {
            cluster.migrate(anySlot());
        } else if (action < 70) {
            cluster.refuse(action < 50);
        } else if (action < 72) {
            cluster.failOver();
        } else if (breaks && action < 77) {
            cluster.breakConnection();
        } else if (breaks && action < 80) {
            cluster.stall();
        } else if (breaks && action < 83 && cluster.submitted.size() > 8) {
            cluster.core.cancel(cluster.submitted.get(cluster.submitted.size() - 1 - random.nextInt(8)), cluster.now);
        } else if (action == 83) {
            cluster.core.authenticate("app", "token" + cluster.now, cluster.now);
        } else if (breaks && action == 84 && random.nextInt(4) == 0) {
            cluster.silence(cluster.anyServer(), random.nextInt(3_000));
        } else if (breaks && action == 85 && random.nextInt(16) == 0) {
            cluster.dropPackets();
        } else if (action >= 86 && action < 92) {
            cluster.cancelMigration(anySlot());
        }
    }

    /** Also continues the scan, which must return all lasting keys or fail. */
    private void step() {
        cluster.work();
        cluster.step();
        for (Submitted call : List.copyOf(continuations.keySet())) {
            if (call.hasEnded()) {
                continuations.remove(call).run();
            }
        }
        if (scan != null && scan.reply instanceof RespAggregate page) {
            ((RespAggregate) page.child(1)).children().forEach(key -> scanned.add(key.text()));
            String cursor = page.child(0).text();
            scan = cursor.equals("0") ? null : cluster.submit("SCAN " + cursor, CallOptions.DEFAULT);
            if (scan == null) {
                assertThat(scanned).hasSize(2 * SimulatedCluster.SLOTS.length);
                scans++;
            }
        }
    }

    /** Ends all refusals and migrations, and goes on for at least some time. */
    private void settle(long millis) {
        cluster.refuse(false);
        long end = cluster.now + millis;
        boolean moves = true;
        for (int steps = 0; moves || cluster.now < end || !cluster.isIdle(); steps++) {
            assertTrue(steps < 100_000, () -> "no end: " + cluster.submitted);
            moves = false;
            for (int slot = 0; slot < SimulatedCluster.SLOTS.length; slot++) {
                if (cluster.source(slot) != null) {
                    moves = true;
                    cluster.migrate(slot);
                }
            }
            step();
        }
    }

    /** Each channel has one subscription, at the owner of its slot, or none after it was ended. */
    void checkSubscriptions() {
        settle(8_000);
        Map<String, Submitted> last = new HashMap<>();
        cluster.submitted.stream()
                .filter(call -> call.text.matches("S(UN)?SUBSCRIBE .*"))
                .forEach(call -> last.put(call.commands().get(0).get(1), call));
        last.values().removeIf(call -> call.failure != null);
        last.forEach((channel, call) -> {
            for (SimulatedNode node : cluster.nodes) {
                boolean isWanted = call.text.startsWith("SSUB") && node == cluster.owner(SimulatedData.slotOf(channel));
                long found = node.subscribers.getOrDefault(channel, Set.of()).stream()
                        .filter(wire -> !wire.abandoned)
                        .count();
                assertEquals(isWanted ? 1 : 0, found, () -> "subscriptions at " + node.primary + " after " + call);
            }
        });
    }

    /** Nothing is left of the commands: as many as the limit allows can be submitted again. */
    void checkLimits() {
        Submitted filler = new Submitted("GET x");
        for (int i = 1; i < MOST_CALLS; i++) {
            cluster.core.submit(filler, cluster.now, "GET", "x");
        }
        assertNull(cluster.submit("GET x", CallOptions.DEFAULT).failure);
        assertEquals(
                Reason.OVERLOAD,
                cluster.submit("GET x", CallOptions.DEFAULT).failure.reason());
    }

    private void submit(String command, int session) {
        CallOptions options = CallOptions.DEFAULT;
        boolean isShort = breaks && !outage.hasBegun() && random.nextInt(20) == 0;
        cluster.submit(
                command, isShort ? options.withTimeout(Duration.ofMillis(1 + random.nextInt(20))) : options, session);
    }

    /** A thread sends commands one after the other, and some give up early. */
    private void await(List<String> commands, int session, Runnable end) {
        CallOptions awaited = CallOptions.DEFAULT.withAwaited(true);
        boolean isShort = breaks && random.nextInt(3) == 0;
        Submitted call = cluster.submit(
                commands.getFirst(),
                isShort ? awaited.withTimeout(Duration.ofMillis(1 + random.nextInt(5))) : awaited,
                session);
        if (isShort) {
            cluster.stallAt(call, random.nextBoolean());
        }
        List<String> rest = commands.subList(1, commands.size());
        continuations.put(call, rest.isEmpty() ? end : () -> await(rest, session, end));
    }

    private void submitAny(int slot) {
        boolean waits = threads > 0 && !outage.hasBegun() && random.nextInt(100) >= percentOfFutures;
        if (waits && continuations.size() >= threads) {
            return;
        }
        int number = cluster.submitted.size();
        int first = random.nextInt(3);
        String key = "{" + slot + "}" + first;
        String second = "{" + slot + "}" + (first + 1) % 3;
        String other = random.nextBoolean() ? second : "{" + (slot + 1) % 3 + "}" + first;
        if (random.nextInt(threads > 0 ? 10 : 30) == 0) {
            int session = cluster.core.openSession(SimulatedCluster.SLOTS[slot]);
            List<String> commands = List.of(
                    "WATCH " + key,
                    "GET " + (random.nextBoolean() ? key : second),
                    "MULTI; APPEND " + key + " watched" + number + "; EXEC");
            if (waits) {
                await(commands, session, () -> cluster.core.closeSession(session));
            } else {
                commands.forEach(command -> submit(command, session));
                cluster.core.closeSession(session);
            }
            return;
        }
        String command = switch (random.nextInt(34)) {
            case 0, 1, 2 -> "APPEND " + key + " " + number;
            case 3 -> "MULTI; GET " + key + "; SET " + key + " " + number + "; EXEC";
            case 4 -> "MULTI; SET " + key + " " + number + "; SUNIONSTORE " + second + " " + key + "; EXEC";
            case 5 -> "BLPOP " + key + " 0";
            case 6 -> "GETDEL " + key;
            case 7 -> "MGET " + key + " " + other;
            case 8 -> "MSET " + key + " " + number + " " + other + " " + number;
            case 9 -> "SUNIONSTORE " + key + " " + second;
            case 10 -> "EVAL fails 1 " + key + " " + number;
            case 11 -> "EVALSHA " + DIGEST_OF_X + " 1 " + key + " " + number;
            case 12 -> "JSON.APPEND " + key + " " + number;
            case 13 -> (random.nextBoolean() ? "FLUSHALL " : "KEYS ") + number;
            case 14, 15 -> (first > 0 ? "SSUBSCRIBE {" : "SUNSUBSCRIBE {") + slot + "}channel";
            case 16, 17, 18, 19, 20 -> "GET " + key;
            case 21, 22 -> "FCALL f 2 " + key + " " + second + " " + number;
            case 23 -> "FCALL f 3 {" + slot + "}0 {" + slot + "}1 {" + slot + "}2 " + number;
            case 24 -> "FCALL_RO f 2 " + key + " " + second;
            case 25 -> "FCALL_RO f 1 " + key;
            case 26 -> "EVAL x 2 " + key + " " + key + " " + number;
            default -> "SET " + key + " " + number;
        };
        if (waits) {
            // A failure frees the thread at once. Its next command for the key may take another connection.
            await(List.of(command), 0, () -> {
                if (cluster.submitted.get(number).failure != null) {
                    submit(random.nextInt(4) > 0 ? "BLPOP " + key + " 0" : "SET " + key + " after" + number, 0);
                }
            });
        } else {
            submit(command, 0);
        }
    }
}
