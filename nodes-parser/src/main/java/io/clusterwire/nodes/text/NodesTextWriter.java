package io.clusterwire.nodes.text;

import static io.clusterwire.nodes.internal.Ports.MAX_PORT;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNode.OpenSlot;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.internal.AuxFields;
import io.clusterwire.nodes.internal.ClientAddresses;
import io.clusterwire.slot.NodeId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes CLUSTER NODES texts and nodes.conf files as a server of a given release writes them: the grammar of {@link NodesTextReader}, with
 * the fields that the release has.
 *
 * <table>
 * <caption>What is written by release</caption>
 * <tr><th>part</th><th>CLUSTER NODES</th><th>nodes.conf</th></tr>
 * <tr><td>{@code @bus-port}</td><td>4.0</td><td>4.0</td></tr>
 * <tr><td>hostname</td><td>7.0, if there is one</td><td>7.0, if there is one or fields follow</td></tr>
 * <tr><td>fields after the hostname</td><td>never</td><td>7.2: those that the release has</td></tr>
 * <tr><td>{@code nofailover}</td><td>4.0.9</td><td>4.0.9</td></tr>
 * <tr><td>nodes in handshake</td><td>written</td><td>left out</td></tr>
 * <tr><td>{@code vars} line</td><td>never</td><td>last</td></tr>
 * </table>
 *
 * <p>CLUSTER NODES has the addresses and ports that a client gets: see {@link io.clusterwire.nodes.reply.ReplyWriter#forClient}.
 *
 * <p>What is written is read back as it was. So all methods throw {@link IllegalArgumentException}, and write nothing, for a node that a reader would
 * take for something else: an id with a blank, or a field that starts with a quote. No server has such nodes.
 * After any other exception, such as for a full buffer, the writer index is unchanged too.
 *
 * <p>An unspecified bus port is written as client port + 10000, as servers assume it, or as 0 if that is no port. Lines are in the order of
 * the view. Writing a CLUSTER NODES text allocates nothing. Stateless.
 */
public final class NodesTextWriter {
    private static final int BUS_PORT_OFFSET = 10_000;

    private NodesTextWriter() {}

    /**
     * Appends the CLUSTER NODES text of a view.
     *
     * @param view what is written
     * @param version the release that the text looks like
     * @param out appended to; its reader index is not moved
     */
    public static void writeNodes(ClusterView view, ServerVersion version, ByteBuf out) {
        List<ClusterNode> nodes = view.nodes();
        WritableWords.check(nodes, version, false);
        boolean other = ClientAddresses.usesOtherPorts(view);
        int start = out.writerIndex();
        try {
            for (int i = 0; i < nodes.size(); i++) {
                writeForClient(nodes.get(i), version, other, out);
                out.writeByte('\n');
            }
        } catch (Throwable e) {
            rollBack(out, start);
            throw e;
        }
    }

    /**
     * Appends the nodes.conf of a view.
     *
     * @param view what is written; without {@code currentEpoch} or {@code lastVoteEpoch} among its variables these are 0
     * @param version the release that the file looks like
     * @param out appended to; its reader index is not moved
     */
    public static void writeConf(ClusterView view, ServerVersion version, ByteBuf out) {
        WritableWords.check(view.nodes(), version, true);
        int start = out.writerIndex();
        try {
            conf(view, version, out);
        } catch (Throwable e) {
            rollBack(out, start);
            throw e;
        }
    }

    private static void conf(ClusterView view, ServerVersion version, ByteBuf out) {
        List<ClusterNode> nodes = view.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            ClusterNode node = nodes.get(i);
            if (!node.hasFlag(ClusterNode.HANDSHAKE)) {
                writeLine(node, node.host(), node.port(), version, true, out);
                out.writeByte('\n');
            }
        }
        ByteBufUtil.writeUtf8(out, "vars currentEpoch ");
        unsigned(out, view.currentEpoch().orElse(0));
        ByteBufUtil.writeUtf8(out, " lastVoteEpoch ");
        unsigned(out, view.lastVoteEpoch().orElse(0));
        out.writeByte('\n');
    }

    /**
     * Appends the line of one node without its line end, as CLUSTER REPLICAS has it too.
     *
     * @param node what is written
     * @param version the release that the line looks like
     * @param out appended to; its reader index is not moved
     */
    public static void writeNode(ClusterNode node, ServerVersion version, ByteBuf out) {
        WritableWords.check(node, version, false);
        int start = out.writerIndex();
        try {
            writeForClient(node, version, false, out);
        } catch (Throwable e) {
            rollBack(out, start);
            throw e;
        }
    }

    private static void rollBack(ByteBuf out, int start) {
        // A released buffer can reject its own index, and that exception would hide the cause.
        if (out.writerIndex() != start) {
            out.writerIndex(start);
        }
    }

    private static void writeForClient(ClusterNode node, ServerVersion version, boolean otherPort, ByteBuf out) {
        int port = ClientAddresses.shownPort(node, version, otherPort);
        writeLine(node, ClientAddresses.ip(node, version), port, version, false, out);
    }

    private static void writeLine(
            ClusterNode node, @Nullable String host, int port, ServerVersion version, boolean conf, ByteBuf out) {
        id(node.id(), out);
        out.writeByte(' ');
        ByteBufUtil.writeUtf8(out, host == null ? "" : host);
        out.writeByte(':');
        unsigned(out, port);
        address(node, version, conf, out);
        out.writeByte(' ');
        flags(node.flags(), version, out);
        out.writeByte(' ');
        NodeId primary = node.primaryId();
        if (primary == null) {
            out.writeByte('-');
        } else {
            id(primary, out);
        }
        out.writeByte(' ');
        unsigned(out, node.pingSent());
        out.writeByte(' ');
        unsigned(out, node.pongReceived());
        out.writeByte(' ');
        unsigned(out, node.configEpoch());
        out.writeByte(' ');
        ByteBufUtil.writeUtf8(out, node.linkState().isEmpty() ? ClusterNode.CONNECTED : node.linkState());
        for (int i = 0; i < node.slotRangeCount(); i++) {
            out.writeByte(' ');
            range(node.firstSlot(i), node.lastSlot(i), out);
        }
        openSlots(node, out);
    }

    /** Writes what follows the client port. */
    private static void address(ClusterNode node, ServerVersion version, boolean conf, ByteBuf out) {
        if (version.isAtLeast(4, 0, 0)) {
            out.writeByte('@');
            int port = node.port() == 0 && node.busPort() < 0 ? node.tlsPort() : node.port();
            int assumed = port == 0 || port > MAX_PORT - BUS_PORT_OFFSET ? 0 : port + BUS_PORT_OFFSET;
            unsigned(out, node.busPort() < 0 ? assumed : node.busPort());
        }
        String hostname = version.isAtLeast(7, 0, 0) ? node.hostname() : null;
        boolean fields = conf && version.isAtLeast(7, 2, 0) && hasFields(node.aux(), version);
        if (hostname != null || fields) {
            out.writeByte(',');
            ByteBufUtil.writeUtf8(out, hostname == null ? "" : hostname);
        }
        if (fields) {
            for (Map.Entry<String, String> field : node.aux().entrySet()) {
                if (AuxFields.isIn(version, field.getKey())) {
                    out.writeByte(',');
                    ByteBufUtil.writeUtf8(out, field.getKey());
                    out.writeByte('=');
                    ByteBufUtil.writeUtf8(out, field.getValue());
                }
            }
        }
    }

    private static boolean hasFields(Map<String, String> aux, ServerVersion version) {
        for (String name : aux.keySet()) {
            if (AuxFields.isIn(version, name)) {
                return true;
            }
        }
        return false;
    }

    private static void flags(List<String> flags, ServerVersion version, ByteBuf out) {
        int start = out.writerIndex();
        for (int i = 0; i < flags.size(); i++) {
            String flag = flags.get(i);
            if (flag.equals(ClusterNode.NOFAILOVER) && !version.isAtLeast(4, 0, 9)) {
                continue;
            }
            if (out.writerIndex() > start) {
                out.writeByte(',');
            }
            ByteBufUtil.writeUtf8(out, flag);
        }
        if (out.writerIndex() == start) {
            ByteBufUtil.writeUtf8(out, ClusterNode.NOFLAGS);
        }
    }

    /** Writes migrating and importing slots in one ascending order, like servers. */
    private static void openSlots(ClusterNode node, ByteBuf out) {
        List<OpenSlot> migrating = node.migrating();
        List<OpenSlot> importing = node.importing();
        int m = 0;
        int i = 0;
        while (m < migrating.size() || i < importing.size()) {
            OpenSlot leaving = m < migrating.size() ? migrating.get(m) : null;
            OpenSlot coming = i < importing.size() ? importing.get(i) : null;
            if (coming == null
                    || (leaving != null
                            && leaving.slots().first() <= coming.slots().first())) {
                openSlot(leaving, "->-", out);
                m++;
            } else {
                openSlot(coming, "-<-", out);
                i++;
            }
        }
    }

    private static void openSlot(@Nullable OpenSlot open, String arrow, ByteBuf out) {
        if (open != null) {
            ByteBufUtil.writeUtf8(out, " [");
            range(open.slots().first(), open.slots().last(), out);
            ByteBufUtil.writeUtf8(out, arrow);
            id(open.node(), out);
            out.writeByte(']');
        }
    }

    private static void range(int first, int last, ByteBuf out) {
        unsigned(out, first);
        if (last != first) {
            out.writeByte('-');
            unsigned(out, last);
        }
    }

    private static void id(NodeId id, ByteBuf out) {
        for (int i = 0; i < id.length(); i++) {
            out.writeByte(id.byteAt(i));
        }
    }

    /** Appends the digits of an unsigned number. */
    private static void unsigned(ByteBuf out, long value) {
        int digits = 1;
        for (long rest = Long.divideUnsigned(value, 10); rest != 0; rest /= 10) {
            digits++;
        }
        out.ensureWritable(digits);
        int end = out.writerIndex() + digits;
        long rest = value;
        for (int i = end - 1; i >= end - digits; i--) {
            long tenth = Long.divideUnsigned(rest, 10);
            out.setByte(i, (int) ('0' + (rest - tenth * 10)));
            rest = tenth;
        }
        out.writerIndex(end);
    }
}
