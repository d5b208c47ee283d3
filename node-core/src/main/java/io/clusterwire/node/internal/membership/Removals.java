package io.clusterwire.node.internal.membership;

import io.clusterwire.node.internal.state.CheckSchedule;
import io.clusterwire.node.internal.state.ForgottenNodes;
import io.clusterwire.node.internal.state.KnownNode;
import io.clusterwire.node.internal.state.Links;
import io.clusterwire.node.internal.state.NodeTable;
import io.clusterwire.node.internal.state.OpenSlots;
import io.clusterwire.node.internal.state.SlotOwners;
import java.util.List;

/** Removes nodes, with all that refers to them. */
public final class Removals {
    private final CheckSchedule schedule;
    private final NodeTable table;
    private final Links links;
    private final OpenSlots openSlots;
    private final SlotOwners owners;
    private final ForgottenNodes forgotten;
    private final FailureDetector failures;

    public Removals(
            CheckSchedule schedule,
            NodeTable table,
            Links links,
            OpenSlots openSlots,
            SlotOwners owners,
            ForgottenNodes forgotten,
            FailureDetector failures) {
        this.schedule = schedule;
        this.table = table;
        this.links = links;
        this.openSlots = openSlots;
        this.owners = owners;
        this.forgotten = forgotten;
        this.failures = failures;
    }

    public void remove(KnownNode member, String reason) {
        links.close(member.outbound(), reason);
        links.close(member.inbound(), reason);
        failures.removed(member);
        owners.assign(member.slots(), null);
        openSlots.replace(member, null);
        schedule.forget(member.index);
        table.remove(member);
    }

    /** Removes a node, and keeps gossip from adding it for some time. */
    public void forget(KnownNode member, long millis) {
        forgotten.add(member.id(), millis);
        remove(member, "the node is forgotten");
    }

    /** Removes all other nodes and gives up all slots. */
    public void leaveCluster() {
        for (int i = table.end() - 1; i >= 0; i--) {
            KnownNode member = table.at(i);
            if (member != null && member != table.self()) {
                remove(member, "this node was reset");
            }
        }
        owners.assign(table.self().slots(), null);
        openSlots.closeAll();
        forgotten.clear();
    }

    /** Called when another node has sent nodes to forget. */
    public void observe(List<ForgottenNodes.Entry> entries) {
        for (ForgottenNodes.Entry entry : entries) {
            KnownNode member = table.find(entry.id());
            boolean isBound = member == table.self() || member == table.self().primary();
            if (member != null && !isBound && entry.seconds() > 0) {
                forget(member, 1000 * Math.min(entry.seconds(), Integer.MAX_VALUE));
            }
        }
    }
}
