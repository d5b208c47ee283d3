package io.clusterwire.cli.slot;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.nodes.DumpViews;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.Shard;
import io.clusterwire.nodes.SlotEntry;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;
import io.clusterwire.slot.SlotTable;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Who owns each slot according to a dump. */
final class SlotOwners {
    /** What the input says about a node. */
    private record Owner(@Nullable NodeId id, @Nullable String host, int port) {}

    private final SlotTable<Owner> table = new SlotTable<>();
    private final Map<Integer, String> columns = new HashMap<>();

    /**
     * Reads the owners of the slots from a dump.
     *
     * @throws CliException if a dump of this format has no owners
     */
    SlotOwners(String name, Dump dump) {
        SlotTable.Draft<Owner> draft = table.draft();
        switch (dump.content()) {
            case Dump.Nodes(var view) -> view.nodes().forEach(node -> assign(draft, node));
            case Dump.Slots(var entries) -> entries.forEach(entry -> assign(draft, entry));
            case Dump.Shards(var shards) -> shards.forEach(shard -> assign(draft, shard));
            case Dump.Empty() -> {}
            case Dump.Links _, Dump.Info _ ->
                throw CliException.unreadable(EscapedText.show(name) + ": is " + dump.format()
                        + ", which does not contain the owners of slots (expected: CLUSTER NODES, SLOTS or SHARDS, or nodes.conf)"
                        + DumpViews.WHAT_TO_COLLECT);
        }
        draft.publish();
    }

    private static void assign(SlotTable.Draft<Owner> draft, ClusterNode node) {
        draft.assign(node.slots(), new Owner(node.id(), node.host(), node.portOrTlsPort()));
    }

    private static void assign(SlotTable.Draft<Owner> draft, SlotEntry entry) {
        if (!entry.nodes().isEmpty()) {
            SlotEntry.Node primary = entry.nodes().get(0);
            assign(draft, entry.slots(), primary.id(), primary.endpoint());
        }
    }

    private static void assign(SlotTable.Draft<Owner> draft, Shard shard) {
        shard.primary()
                .ifPresent(primary ->
                        shard.slots().forEach(range -> assign(draft, range, primary.id(), primary.endpoint())));
    }

    private static void assign(SlotTable.Draft<Owner> draft, SlotRange slots, @Nullable NodeId id, Endpoint endpoint) {
        String host = endpoint.ip() == null ? endpoint.host() : endpoint.ip();
        int port = endpoint.port() == 0 && endpoint.tlsPort() > 0 ? endpoint.tlsPort() : endpoint.port();
        draft.assign(slots.first(), slots.last(), new Owner(id, host, port));
    }

    /** Returns two columns: id and address, each a hyphen if unknown. */
    String columns(int slot) {
        return columns.computeIfAbsent(slot, this::format);
    }

    private String format(int slot) {
        Owner owner = table.get(slot);
        String id = owner == null || owner.id() == null ? "-" : owner.id().toString();
        String address = owner == null || owner.host() == null ? "-" : owner.host() + ":" + owner.port();
        return "\t" + EscapedText.show(id) + "\t" + EscapedText.show(address);
    }

    /** Writes the JSON member {@code owner}. */
    void write(int slot, JsonGenerator json) {
        Owner owner = table.get(slot);
        json.writeName("owner");
        if (owner == null) {
            json.writeNull();
            return;
        }
        json.writeStartObject();
        json.writeStringProperty(
                "id", owner.id() == null ? null : EscapedText.show(owner.id().toString()));
        json.writeStringProperty("host", owner.host() == null ? null : EscapedText.show(owner.host()));
        json.writeNumberProperty("port", owner.port());
        json.writeEndObject();
    }
}
