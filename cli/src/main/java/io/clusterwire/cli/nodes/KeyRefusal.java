package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.Counted;
import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.nodes.internal.check.facts.ViewTimes;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the input shows about the keys of healthy slots. A node refuses all keys without a majority of the primaries,
 * and by default also while one slot has failed or has no owner. Only the newest view of each node counts.
 */
final class KeyRefusal {
    /** Errors that name all slots that they concern, and count them as not served. */
    private static final Set<String> COUNTED = Set.of(
            Finding.FAILED_PRIMARY,
            Finding.UNCOVERED_SLOTS,
            Finding.NO_ADDRESS,
            Finding.NOT_SERVING,
            Finding.OPEN_SLOT);

    /** The nodes that replied to CLUSTER NODES: their ids, or else the names of their views. */
    private final Set<Object> queried = new HashSet<>();

    private final Set<Object> refusing = new HashSet<>();
    private final Set<Object> withoutMajority = new HashSet<>();
    private final Set<String> errors = new HashSet<>();
    private boolean reportsOk;
    /** A node that still counts all slots as healthy has replied before a failure, or has not learned of it. */
    private boolean okDespiteLoss;

    KeyRefusal(CheckReport report, Map<String, Observation> observations) {
        Set<NodeId> strays = report.findings()
                .filter(finding -> finding.code().equals(Finding.STRAY_NODE))
                .flatMap(finding -> finding.nodes().stream().limit(1))
                .collect(Collectors.toSet());
        ViewTimes times = new ViewTimes(observations.values().stream());
        Set<ClusterInfo> ofListings = observations.values().stream()
                .map(each -> each.dump().context().info())
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        Map<String, Object> current = new HashMap<>();
        observations.forEach((name, each) -> {
            Optional<NodeId> id =
                    each.dump().view().flatMap(ClusterView::myself).map(ClusterNode::id);
            if (!each.isOutdated()
                    && !times.isSuperseded(each)
                    && id.filter(strays::contains).isEmpty()) {
                Object node = id.isPresent() ? id.get() : name;
                current.put(name, node);
                addView(node, each.dump(), ofListings);
            }
        });
        report.findings().filter(each -> each.severity() == Severity.ERROR).forEach(each -> addError(each, current));
    }

    private void addInfo(ClusterInfo info) {
        reportsOk |= info.isOk();
        okDespiteLoss |= info.isOk() && info.number("cluster_slots_ok").orElse(0) < SlotHash.SLOT_COUNT;
    }

    private void addView(Object node, Dump dump, Set<ClusterInfo> ofListings) {
        ClusterInfo own = dump.context().info();
        if (dump.content() instanceof Dump.Info alone) {
            // One that belongs to a listing is as old as that listing.
            if (!ofListings.contains(alone.info())) {
                addInfo(alone.info());
            }
        } else if (own != null) {
            addInfo(own);
        }
        if (dump.view()
                .filter(view ->
                        view.format() == TopologyFormat.NODES && !view.nodes().isEmpty())
                .isPresent()) {
            queried.add(node);
        }
    }

    private void addError(Finding error, Map<String, Object> current) {
        Object view = error.details().get(Finding.DETAIL_VIEW);
        Object node = view == null ? "the only view" : current.get(view.toString());
        if (node != null) {
            errors.add(error.code());
            if (error.code().equals(Finding.KEYS_REFUSED)) {
                refusing.add(node);
            } else if (error.code().equals(Finding.QUORUM_LOST)) {
                withoutMajority.add(node);
            }
        }
    }

    /** Whether nodes report {@code cluster_state:ok}, and all errors are about slots that count as not served. */
    boolean servesOtherSlots() {
        return (lacksOwner() ? okDespiteLoss : reportsOk) && COUNTED.containsAll(errors);
    }

    /** Whether a node refuses all keys, or does so by default. */
    boolean isLikely() {
        return !refusing.isEmpty() || !withoutMajority.isEmpty() || isDefault();
    }

    /** Whether slots are lost in a way that stops a cluster by default, and no node says that it still serves. */
    private boolean isDefault() {
        return !reportsOk && lacksOwner();
    }

    private boolean lacksOwner() {
        return errors.contains(Finding.FAILED_PRIMARY) || errors.contains(Finding.UNCOVERED_SLOTS);
    }

    /** The whole outage, if a majority is lost. It speaks only of the queried nodes, because they can be isolated. */
    Optional<String> ofLostMajority() {
        int count = withoutMajority.size();
        if (count == 0) {
            return Optional.empty();
        }
        String nodes = count < queried.size()
                ? count + " of " + queried.size() + " queried nodes"
                : count == 1 ? "the queried node" : "the queried nodes";
        String cause = nodes + (count == 1 ? " reaches" : " reach") + " no majority of the primaries, and ";
        return Optional.of(
                cause + (refusing.size() > count ? refusal() : (count == 1 ? "refuses" : "refuse") + " all keys"));
    }

    /** Where all keys are refused, if that {@link #isLikely}. */
    String refusal() {
        if (refusing.isEmpty()) {
            return "all keys are refused unless cluster-require-full-coverage is no";
        }
        return "all keys are refused"
                + (refusing.size() >= queried.size() && !reportsOk ? "" : " at " + Counted.of(refusing.size(), "node"));
    }
}
