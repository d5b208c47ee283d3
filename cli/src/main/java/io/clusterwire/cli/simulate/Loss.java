package io.clusterwire.cli.simulate;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.nodes.ViewChoice;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.simulation.Cluster;
import io.clusterwire.simulation.SimulatedNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A WHAT argument: given nodes of the cluster, or a number of random nodes of a kind. */
final class Loss {
    /** The kinds of random nodes. */
    private enum Kind {
        PRIMARIES,
        REPLICAS,
        NODES;

        boolean includes(SimulatedNode node) {
            return switch (this) {
                case PRIMARIES -> node.isPrimary() && !node.state().slots().isEmpty();
                case REPLICAS -> !node.isPrimary();
                case NODES -> true;
            };
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What a WHAT argument can name.
     *
     * @param nodes the members of the dump; empty without one
     * @param zones the values of {@code --zone}, by host
     */
    record Targets(List<ClusterNode> nodes, Map<String, String> zones, long primaries, long replicas, long size) {
        static Targets of(long primaries, long size) {
            return new Targets(List.of(), Map.of(), primaries, size - primaries, size);
        }

        static Targets of(ClusterView view, Map<String, String> zones) {
            List<ClusterNode> nodes = view.nodes();
            long primaries = nodes.stream().filter(node -> node.slotCount() > 0).count();
            long replicas =
                    nodes.stream().filter(node -> node.primaryId() != null).count();
            return new Targets(nodes, zones, primaries, replicas, nodes.size());
        }

        /** The zone of a node; empty if it is unknown. */
        String zone(ClusterNode node) {
            return zones.getOrDefault(node.host(), zones.getOrDefault(node.hostname(), ViewChoice.zone(node)));
        }
    }

    private static final String ZONE = "zone:";

    private final @Nullable Kind kind;
    private final int count;
    private final Set<Integer> numbers;

    private Loss(@Nullable Kind kind, int count, Set<Integer> numbers) {
        this.kind = kind;
        this.count = count;
        this.numbers = numbers;
    }

    /**
     * Parses a WHAT argument.
     *
     * @throws CliException if it matches no node
     */
    static Loss parse(String text, Targets targets) {
        int colon = text.indexOf(':');
        for (Kind kind : Kind.values()) {
            if (colon > 0 && text.substring(0, colon).equals(kind.word())) {
                return new Loss(kind, count(text, kind, targets), Set.of());
            }
        }
        Set<Integer> numbers = new TreeSet<>();
        List<ClusterNode> nodes = targets.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            String zone = targets.zone(nodes.get(i));
            if (isNamed(nodes.get(i), text) || (!zone.isEmpty() && text.equals(ZONE + zone))) {
                numbers.add(i);
            }
        }
        if (numbers.isEmpty() && text.startsWith(ZONE)) {
            String known = nodes.stream()
                    .map(targets::zone)
                    .filter(zone -> !zone.isEmpty())
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(", "));
            throw CliException.usage("no node matches " + EscapedText.show(text) + " (expected: "
                    + (known.isEmpty() ? "a DUMP with zones, or with --zone HOST=NAME" : "one of the zones " + known)
                    + ")");
        }
        if (numbers.isEmpty()) {
            throw CliException.usage(
                    "no node matches " + EscapedText.show(text)
                            + " (expected: a node id, HOST:PORT, HOST or zone:NAME of the dump, or primaries:K, replicas:K or nodes:K)");
        }
        return new Loss(null, 0, numbers);
    }

    private static int count(String text, Kind kind, Targets targets) {
        long size = switch (kind) {
            case PRIMARIES -> targets.primaries();
            case REPLICAS -> targets.replicas();
            case NODES -> targets.size();
        };
        if (size == 0) {
            throw CliException.usage(EscapedText.show(text) + ": the cluster has no " + kind.word()
                    + " (expected: a kind of node that it has)");
        }
        String digits = text.substring(text.indexOf(':') + 1);
        int count = digits.matches("[0-9]{1,5}") ? Integer.parseInt(digits) : 0;
        if (count < 1 || count > size) {
            throw CliException.usage(
                    EscapedText.show(text) + ": the number is out of range (expected: 1.." + size + ")");
        }
        return count;
    }

    private static boolean isNamed(ClusterNode node, String text) {
        String host = node.host();
        return text.equals(node.id().toString())
                || text.equals(host)
                || text.equals(node.hostname())
                || isAddress(text, host, node.port())
                || (node.tlsPort() > 0 && isAddress(text, host, node.tlsPort()));
    }

    private static boolean isAddress(String text, @Nullable String host, int port) {
        return text.equals(host + ":" + port) || text.equals("[" + host + "]:" + port);
    }

    /** Returns the numbers of the nodes that stop, fewer than requested if fewer of their kind are running. Throws a {@link CliException} if none is. */
    Set<Integer> choose(Cluster cluster, Random random) {
        if (kind == null) {
            return numbers;
        }
        List<Integer> candidates = new ArrayList<>();
        for (SimulatedNode node : cluster.nodes()) {
            if (node.isRunning() && kind.includes(node)) {
                candidates.add(node.index());
            }
        }
        if (candidates.isEmpty()) {
            throw CliException.usage(kind.word() + ":" + count + ": no " + kind.word()
                    + " are running at that time (expected: at least one)");
        }
        Collections.shuffle(candidates, random);
        return new TreeSet<>(candidates.subList(0, Math.min(count, candidates.size())));
    }
}
