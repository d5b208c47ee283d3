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
        Dump dump = part.dump();
        TextTable table = new TextTable();
        if (dump.content() instanceof Dump.Links links) {
            table.row("DIRECTION", "NODE", "CREATED", "EVENTS", "ALLOCATED", "USED");
            links.links().forEach(link -> addLink(table, link));
        } else if (dump.content() instanceof Dump.Info info) {
            table.row("KEY", "VALUE");
            info.info().values().forEach(table::row);
        } else if (!part.replication().isEmpty() || part.keys().isPresent()) {
            table.row("KEY", "VALUE");
            part.replication().forEach(table::row);
            part.keys().ifPresent(keys -> table.row("keys", String.valueOf(keys)));
        } else {
            table.row("an empty reply");
        }
        table.print(out);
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
