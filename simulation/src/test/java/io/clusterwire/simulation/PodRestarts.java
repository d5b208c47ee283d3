package io.clusterwire.simulation;

import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Restarts the nodes of a cluster as Kubernetes restarts pods, beside a second cluster. Each cluster has three
 * primaries with a replica, and each start calls {@code joinCluster}. The invariants:
 *
 * <ol>
 *   <li>A primary that runs and is reachable is neither marked as failed nor replaced.
 *   <li>A replica with a complete copy is elected if its primary is lost. {@link SafetyRules} checks its data.
 *   <li>Nodes that have kept their folders reunite, if their seed is one of them.
 *   <li>No member knows a member of the other cluster.
 * </ol>
 */
final class PodRestarts {
    enum Scope {
        ONE,
        SHARD,
        ALL
    }

    enum Addresses {
        OWN,
        NEW,
        /** Among the restarted nodes and one node of the other cluster. */
        EXCHANGED
    }

    private static final int TIMEOUT = 2000;

    private final Random random;
    private final NodeOptions options;
    private final Cluster own;
    private final Cluster other;
    /** Each takes the place of a node that loses its folder. */
    private final List<SimulatedNode> blanks = new ArrayList<>();
    /** The members that still have their folders. */
    private final List<SimulatedNode> kept;

    /** The primaries to which invariant 1 applies. */
    private final Set<SimulatedNode> healthy = new HashSet<>();

    private final List<String> history = new ArrayList<>();
    private int hosts;

    PodRestarts(long seed, String release) {
        history.add("seed " + seed + ", " + release);
        random = new Random(Seeds.mix(seed, 1));
        options = NodeOptions.of(ServerVersion.parse(release)).nodeTimeout(TIMEOUT);
        own = Simulation.of(3, 1)
                .seed(seed)
                .release(options.version())
                .nodeTimeout(TIMEOUT)
                .latency(1, 20)
                .start();
        other = add(Members.create(random.nextLong(), 3, 1, options.version()).nodes());
        kept = new ArrayList<>(own.members());
        for (ClusterNode line :
                Members.create(random.nextLong(), 6, 0, options.version()).nodes()) {
            Cluster alone = add(
                    List.of(line.toBuilder().slots(SlotSet.EMPTY).configEpoch(0).build()));
            alone.stop(0);
            blanks.add(alone.node(0));
        }
        run(2 * TIMEOUT);
    }

    private Cluster add(List<ClusterNode> lines) {
        List<ClusterNode> placed = lines.stream()
                .map(line -> line.toBuilder().host(newHost()).build())
                .toList();
        ClusterView view = ClusterView.of(TopologyFormat.NODES_CONF, placed, Map.of());
        return new Cluster(view, UnaryOperator.identity(), options, random.nextLong(), own.network);
    }

    private String newHost() {
        return "11.0.0." + ++hosts;
    }

    private SimulatedNode any(List<SimulatedNode> nodes) {
        return nodes.get(random.nextInt(nodes.size()));
    }

    private List<SimulatedNode> shardOf(SimulatedNode node) {
        return kept.stream().filter(each -> each.index % 3 == node.index % 3).toList();
    }

    /**
     * Stops nodes together, and starts them at random times.
     *
     * @param losesFolders whether one of the nodes, and by chance others, start without their folders
     * @param isSeedNamed whether the seed is a name that follows its pod, or the address that the pod has had
     */
    void restart(Scope scope, Addresses addresses, boolean losesFolders, boolean isSeedNamed) {
        history.add(scope + " " + addresses + ", loses folders: " + losesFolders + ", named seed: " + isSeedNamed);
        SimulatedNode first = any(kept);
        List<SimulatedNode> pods = new ArrayList<>(
                switch (scope) {
                    case ONE -> List.of(first);
                    case SHARD -> shardOf(first);
                    case ALL -> kept;
                });
        SimulatedNode seed = any(kept);
        String formerSeedHost = seed.host;
        if (addresses == Addresses.EXCHANGED) {
            pods.add(any(other.members()));
        }
        protectPrimariesExcept(pods);
        List<String> places = new ArrayList<>();
        pods.forEach(pod -> places.add(addresses == Addresses.NEW ? newHost() : pod.host));
        if (addresses == Addresses.EXCHANGED) {
            Collections.rotate(places, 1 + random.nextInt(places.size() - 1));
        }
        pods.forEach(pod -> pod.moveTo(places.remove(0)));
        String seedHost = isSeedNamed ? seed.host : formerSeedHost;
        int spread = List.of(100, TIMEOUT, 4 * TIMEOUT).get(random.nextInt(3));
        for (SimulatedNode pod : pods) {
            boolean isBlank = losesFolders && pod.cluster == own && (pod == first || random.nextInt(4) == 0);
            SimulatedNode node = isBlank ? loseFolder(pod) : pod;
            String host = pod.cluster == own ? seedHost : other.node(0).host;
            own.timeline.add(own.now() + 1 + random.nextInt(spread), () -> start(node, host));
        }
        run(spread + 3 * TIMEOUT);
        if (scope != Scope.ALL || kept.stream().anyMatch(node -> node.host.equals(seedHost))) {
            await("3: the nodes reunite", this::areUnited);
            if (!losesFolders || scope == Scope.ONE) {
                awaitService();
            }
        }
        run(2 * TIMEOUT);
    }

    /**
     * While a node is away, a primary moves, and another node takes its address. The node returns when the primary is
     * healthy again.
     *
     * @param isCutOff whether one node is cut off from the network, or up to two restart at new addresses
     */
    void returnAfterAMove(boolean isCutOff) {
        SimulatedNode moved = own.node(random.nextInt(3));
        List<SimulatedNode> others = kept.stream().filter(node -> node != moved).toList();
        List<SimulatedNode> away = Stream.generate(() -> any(others))
                .distinct()
                .limit(isCutOff ? 1 : 1 + random.nextInt(2))
                .toList();
        SimulatedNode successor = random.nextBoolean() ? any(blanks) : other.node(3);
        history.add(moved + " moves while " + away + " is away, cut off: " + isCutOff);
        if (isCutOff) {
            own.isolate(away.get(0).index);
            own.network.block(away.get(0), successor);
        } else {
            away.forEach(node -> node.moveTo(newHost()));
        }
        run(random.nextInt(3 * TIMEOUT));
        successor.moveTo(moved.host);
        moved.moveTo(newHost());
        start(moved, moved.host);
        run(TIMEOUT);
        start(successor, successor.host);
        run(4 * TIMEOUT + random.nextInt(TIMEOUT));
        protectPrimariesExcept(away);
        if (isCutOff) {
            own.heal();
        } else {
            away.forEach(node -> start(node, random.nextBoolean() ? successor.host : any(kept).host));
        }
        run(3 * TIMEOUT);
        await("3: the nodes reunite", this::areUnited);
        awaitService();
    }

    private SimulatedNode loseFolder(SimulatedNode node) {
        history.add(node + " loses its folder");
        SimulatedNode blank = blanks.get(node.index);
        blank.moveTo(node.host);
        node.moveTo(newHost());
        kept.remove(node);
        return blank;
    }

    private void start(SimulatedNode node, String seedHost) {
        history.add(own.elapsed() + " ms: " + node + " starts with the seed " + seedHost);
        node.cluster.start(node.index);
        node.cluster.command(
                node.index, (commands, now) -> commands.joinCluster(seedHost, node.port, node.busPort, now));
    }

    private void protectPrimariesExcept(List<SimulatedNode> restarted) {
        healthy.clear();
        Stream.concat(kept.stream(), other.members().stream())
                .filter(node -> node.isPrimary() && !restarted.contains(node))
                .forEach(healthy::add);
    }

    private boolean areUnited() {
        for (SimulatedNode node : kept) {
            ClusterView view = node.state().view();
            for (SimulatedNode peer : kept) {
                ClusterNode line = view.node(peer.id()).orElseThrow();
                if (!peer.host.equals(line.host())
                        || line.hasFlag(ClusterNode.FAIL)
                        || line.hasFlag(ClusterNode.SUSPECTED)) {
                    return false;
                }
            }
        }
        return true;
    }

    private void awaitService() {
        await(
                "2: each shard has a primary",
                () -> Stream.of(own, other).allMatch(each -> each.isServingAll() && each.agrees()));
    }

    private void await(String invariant, BooleanSupplier condition) {
        long end = own.elapsed() + 15 * TIMEOUT;
        while (!condition.getAsBoolean()) {
            require(own.elapsed() < end, invariant);
            run(100);
        }
    }

    /** A violation lasts for seconds, so it need not be looked for after each event. */
    private void run(long millis) {
        long end = own.elapsed() + millis;
        for (int events = 0; own.step(end); events++) {
            if (events % 16 == 0) {
                check();
            }
        }
    }

    private void check() {
        for (SimulatedNode primary : healthy) {
            require(primary.isPrimary(), "1: a healthy primary is not replaced");
            for (SimulatedNode observer : primary.cluster.members()) {
                require(!observer.state().hasFailed(primary.id()), "1: a healthy primary is not marked as failed");
            }
        }
        require(TwoClusters.areApart(own, other), "4: the clusters stay apart");
    }

    private void require(boolean holds, String invariant) {
        if (!holds) {
            kept.forEach(
                    node -> history.add("view of " + node + ":\n" + node.state().view()));
            throw new AssertionError(
                    "invariant " + invariant + ", at " + own.elapsed() + " ms\n" + String.join("\n", history));
        }
    }
}
