package io.clusterwire.client;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.Oracle.Submitted;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One lasting fault in a cluster that is otherwise calm, while commands are submitted and messages are published.
 *
 * <ul>
 *   <li>A command for healthy shards has its reply after about a second. If only a replica fails, all shards are
 *       healthy, but a script that a silent replica has received stays there.
 *   <li>Such a script delays the other commands of its slot until it has been silent for 7 seconds: until then, a
 *       healthy replica that runs a slow script looks the same.
 *   <li>A subscription works again 10 seconds after the fault. Without a fault, it misses no message and keeps their order.
 *   <li>A half-open connection delays a read for about 10 seconds at most.
 * </ul>
 */
final class Outage {
    enum Fault {
        /** No fault: a failover, new credentials, and a replica that CLUSTER SLOTS omits. */
        MAINTENANCE,
        SILENT,
        DEAD,
        HALF_OPEN,
        REMOVED,
        /** A node of another cluster takes the address of a dead one. */
        REUSED,
        /** A shard gives a temporary error to all commands for data, while it answers others. */
        REFUSING
    }

    /** The documented second, and a quarter of a second for each of the checks that lead to it. */
    private static final long LONGEST_DELAY = 1_500;

    private static final long SCRIPT_DELAY = 7_500;
    private static final long RESUBSCRIPTION = 10_000;
    private static final long HALF_OPEN_DELAY = 12_500;
    private static final String CHANNEL = "news";
    private static final List<String> ERRORS = Stream.concat(
                    SimulatedNode.REFUSALS.stream(),
                    Stream.of(
                            "-TRYAGAIN Multiple keys request during rehashing of slot\r\n",
                            "-CLUSTERDOWN Hash slot not served\r\n"))
            .toList();

    final Fault fault;

    private final Random random;
    private final SimulatedCluster cluster;
    private final Map<String, List<Integer>> received = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    private String victim = "";
    /** The shard whose primary is the victim; null for none. */
    private SimulatedNode failing;

    private int published;

    Outage(Random random, SimulatedCluster cluster) {
        this.random = random;
        this.cluster = cluster;
        fault = Fault.values()[random.nextInt(Fault.values().length)];
    }

    boolean hasBegun() {
        return !received.isEmpty();
    }

    /** Returns the violations. */
    List<String> run(IntConsumer submitAny) {
        int shardedSlot = random.nextInt(SimulatedCluster.SLOTS.length);
        String sharded = "{" + shardedSlot + "}live";
        prepare(sharded);
        int first = cluster.submitted.size();
        submitAny.accept(random.nextInt(SimulatedCluster.SLOTS.length));
        begin();
        long start = cluster.now;
        long failover = failing == null || random.nextBoolean() ? Long.MAX_VALUE : start + random.nextInt(3_000);
        boolean hasSuccessor = failover != Long.MAX_VALUE;
        boolean isShardedHit = cluster.owner(shardedSlot) == failing;
        long quiet = isShardedHit && hasSuccessor ? failover : start;
        while (cluster.now < quiet + RESUBSCRIPTION) {
            if (cluster.now >= failover) {
                cluster.failOver(failing);
                failover = Long.MAX_VALUE;
            }
            // Only in the first seconds, which keeps the search of the oracle short.
            for (int burst = cluster.now < start + 3_000 ? random.nextInt(4) : 0; burst > 0; burst--) {
                submitOne(submitAny);
            }
            if (fault == Fault.REFUSING) {
                InetSocketAddress primary = InetSocketAddress.createUnresolved(failing.primary, 1);
                cluster.submit("INFO", CallOptions.DEFAULT.withNode(primary));
            }
            publish(sharded);
            pass(random.nextInt(700));
        }
        publish(sharded);
        pass(fault == Fault.HALF_OPEN ? 3_000 + HALF_OPEN_DELAY - RESUBSCRIPTION : 500);
        checkMessages(CHANNEL);
        if (!isShardedHit || hasSuccessor) {
            checkMessages(sharded);
        }
        cluster.submitted.subList(first, cluster.submitted.size()).forEach(this::checkDelay);
        cluster.servers.values().forEach(server -> {
            server.silentUntil = Math.min(server.silentUntil, cluster.now);
            server.isDead = false;
            server.isForeign = false;
        });
        return violations;
    }

    /** Lets all nodes and the client agree on the topology, and subscribes. */
    private void prepare(String sharded) {
        for (int slot = 0; slot < SimulatedCluster.SLOTS.length; slot++) {
            SimulatedNode owner = cluster.owner(slot);
            for (SimulatedNode node : cluster.nodes) {
                node.slots[slot].owner = owner;
            }
        }
        cluster.heal();
        pass(6_000);
        await("KEYS all");
        await("SUBSCRIBE " + CHANNEL);
        await("SSUBSCRIBE " + sharded);
        received.put(CHANNEL, new ArrayList<>());
        received.put(sharded, new ArrayList<>());
        cluster.pushes = this::receive;
    }

    private void await(String command) {
        Submitted call = cluster.submit(command, CallOptions.DEFAULT);
        while (!call.hasEnded()) {
            cluster.step();
        }
    }

    private void receive(RespValue push) {
        RespAggregate parts = (RespAggregate) push;
        if (parts.child(0).text().endsWith("message")) {
            received.get(parts.child(1).text())
                    .add(Integer.valueOf(parts.child(2).text()));
        }
    }

    private void begin() {
        String server = random.nextBoolean() ? cluster.carrier(CHANNEL) : cluster.anyServer();
        SimulatedNode shard = cluster.nodes.get(server.charAt(0) - 'A');
        if ((fault == Fault.REMOVED || fault == Fault.MAINTENANCE) && server.equals(shard.primary)) {
            cluster.failOver(shard);
        }
        victim = server;
        switch (fault) {
            case MAINTENANCE -> {
                cluster.servers.get(server).isUnlisted = random.nextBoolean();
                cluster.core.authenticate("app", "rotated", cluster.now);
                cluster.work();
            }
            case SILENT -> cluster.silence(server, 1_000_000);
            case DEAD -> cluster.crash(server);
            case HALF_OPEN -> victim = cluster.dropPackets();
            case REMOVED -> cluster.servers.get(server).isRemoved = true;
            case REFUSING -> {
                server = shard.primary;
                victim = server;
                shard.refusal = ERRORS.get(random.nextInt(ERRORS.size()));
            }
            case REUSED -> {
                cluster.crash(server);
                cluster.servers.get(server).isDead = false;
                cluster.servers.get(server).isForeign = true;
            }
        }
        failing = fault != Fault.HALF_OPEN && server.equals(shard.primary) ? shard : null;
    }

    private void submitOne(IntConsumer submitAny) {
        switch (random.nextInt(12)) {
            case 0 -> cluster.submit("KEYS " + cluster.submitted.size(), CallOptions.DEFAULT);
            case 1 -> cluster.submit("SCRIPT LOAD x", CallOptions.DEFAULT);
            case 2 -> cluster.submit("ECHO x", CallOptions.DEFAULT);
            case 3 -> cluster.submit("SCAN 0", CallOptions.DEFAULT);
            default -> submitAny.accept(random.nextInt(SimulatedCluster.SLOTS.length));
        }
    }

    private void publish(String sharded) {
        cluster.publish(CHANNEL, published);
        cluster.publish(sharded, published++);
    }

    private void pass(long millis) {
        for (long end = cluster.now + millis; cluster.now < end; ) {
            cluster.step();
        }
    }

    private void checkMessages(String channel) {
        List<Integer> numbers = received.get(channel);
        if (!numbers.contains(published - 1)) {
            violations.add("deaf for 10 s: " + channel + " after " + fault + " of " + victim);
        } else if (fault == Fault.MAINTENANCE
                && !numbers.equals(IntStream.range(0, published).boxed().toList())) {
            violations.add("messages of " + channel + " in a healthy cluster: " + numbers);
        }
    }

    private void checkDelay(Submitted call) {
        List<String> keys = call.commands().stream()
                .flatMap(words -> SimulatedData.keys(words).stream())
                .toList();
        long delay = (call.hasEnded() ? call.endedAt : cluster.now) - call.submittedAt;
        boolean needsFailing = keys.isEmpty()
                ? failing != null && !call.text.startsWith("ECHO")
                : keys.stream().anyMatch(key -> cluster.owner(SimulatedData.slotOf(key)) == failing)
                        || (fault == Fault.SILENT && cluster.hasScript(victim, call));
        boolean isLate = fault == Fault.HALF_OPEN
                ? delay > HALF_OPEN_DELAY && (cluster.wasSentToHalfOpen(call) || !needs(keys, victim))
                : delay > LONGEST_DELAY && !needsFailing && !endsWithScript(call, keys);
        boolean wasRefused = call.failure != null && call.failure.reason() == Reason.NODE_FAILING;
        if (wasRefused && !(fault == Fault.HALF_OPEN ? needs(keys, victim) : needsFailing)) {
            violations.add("refused for a healthy shard after " + fault + " of " + victim + ": " + call);
        }
        if (isLate) {
            violations.add("delayed for " + delay + " ms after " + fault + " of " + victim + ": " + call);
        }
    }

    /** Whether a command uses the slot of a script at the silent replica, and has not waited longer than it. */
    private boolean endsWithScript(Submitted call, List<String> keys) {
        boolean usesAllSlots = call.text.matches("(KEYS|FLUSHALL|SCAN) .*");
        return fault == Fault.SILENT
                && call.hasEnded()
                && cluster.submitted.stream()
                        .filter(script -> cluster.hasScript(victim, script))
                        .filter(script -> call.endedAt <= script.submittedAt + SCRIPT_DELAY)
                        .map(script -> SimulatedData.keys(script.commands().get(0)))
                        .map(own -> SimulatedData.slotOf(own.get(0)))
                        .anyMatch(slot ->
                                usesAllSlots || keys.stream().anyMatch(key -> slot.equals(SimulatedData.slotOf(key))));
    }

    private boolean needs(List<String> keys, String server) {
        return keys.isEmpty()
                || keys.stream()
                        .anyMatch(key -> server.startsWith(
                                cluster.owner(SimulatedData.slotOf(key)).primary.substring(0, 1)));
    }
}
