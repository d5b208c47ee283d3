package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.dump.Trouble;
import io.clusterwire.slot.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Corrects the own lines of nodes that were started at a new address: such a node lists its old one until another node meets it. */
public final class MovedNodes {
    private MovedNodes() {}

    /** The views, with the address at which a node replied if neither the collector nor a member finds it at the listed one. */
    public static List<ViewFacts> corrected(List<ViewFacts> views) {
        Set<String> tried = new HashSet<>();
        Set<NodeId> missed = new HashSet<>();
        for (ViewFacts facts : views) {
            tried.add(String.valueOf(facts.dump.context().queried()));
            facts.dump.context().troubles().stream()
                    .filter(trouble -> trouble.kind() == Trouble.Kind.UNREACHABLE)
                    .forEach(trouble -> tried.add(String.valueOf(trouble.node())));
            facts.impaired.stream().filter(node -> !ViewFacts.isHealthy(node)).forEach(node -> missed.add(node.id()));
        }
        return views.stream()
                .map(facts -> facts.view
                        .myself()
                        .filter(own -> missed.contains(own.id())
                                && tried.contains(Endpoint.of(own.host(), own.portOrTlsPort())
                                        .toString()))
                        .map(own -> atQueriedAddress(facts, own))
                        .orElse(facts))
                .toList();
    }

    private static ViewFacts atQueriedAddress(ViewFacts facts, ClusterNode own) {
        Endpoint queried = facts.dump.context().queried();
        String host = queried == null || queried.port() != own.portOrTlsPort() ? null : queried.host();
        if (host == null
                || host.equals(own.host())
                || !host.matches("[0-9.]++|[0-9a-f]*+:[0-9a-f:.]++")
                || Set.of("127.0.0.1", "::1").contains(host)) {
            return facts;
        }
        return new ViewFacts(
                facts.name,
                facts.observation,
                facts.cli,
                own.toBuilder().host(host).build());
    }
}
