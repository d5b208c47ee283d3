package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.Output;
import io.clusterwire.cli.console.TextTable;
import io.clusterwire.nodes.ClusterLink;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Observation;

/** Prints a listing without nodes as a table: links, or the values of CLUSTER INFO or INFO replication. */
final class DumpTable {
    private DumpTable() {}

    static void print(Observation part, Output out) {
        TextTable table = new TextTable();
        switch (part.dump().content()) {
            case Dump.Links(var links) -> {
                table.row("DIRECTION", "NODE", "CREATED", "EVENTS", "ALLOCATED", "USED");
                links.forEach(link -> addLink(table, link));
            }
            case Dump.Info(var info) -> {
                table.row("KEY", "VALUE");
                info.values().forEach(table::row);
            }
            case Dump.Nodes _, Dump.Slots _, Dump.Shards _, Dump.Empty _ -> addReplication(table, part);
        }
        table.print(out);
    }

    private static void addReplication(TextTable table, Observation part) {
        if (part.replication().isEmpty() && part.keys().isEmpty()) {
            table.row("an empty reply");
            return;
        }
        table.row("KEY", "VALUE");
        part.replication().forEach(table::row);
        part.keys().ifPresent(keys -> table.row("keys", String.valueOf(keys)));
    }

    private static void addLink(TextTable table, ClusterLink link) {
        table.row(
                link.direction(),
                NodeNames.shortened(link.node()),
                Long.toUnsignedString(link.createTime()),
                link.events(),
                Long.toUnsignedString(link.sendBufferAllocated()),
                Long.toUnsignedString(link.sendBufferUsed()));
    }
}
