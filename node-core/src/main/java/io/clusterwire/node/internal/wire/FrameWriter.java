package io.clusterwire.node.internal.wire;

import io.clusterwire.bus.BusFrameWriter;
import io.clusterwire.bus.BusLayout;
import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.ExtensionType;
import io.clusterwire.bus.Family;
import io.clusterwire.bus.GossipTemplate;
import io.clusterwire.bus.HeaderTemplate;
import io.clusterwire.bus.PingWriter;
import io.clusterwire.node.internal.state.Address;
import io.clusterwire.node.internal.state.Announcements;
import io.clusterwire.node.internal.state.ReleaseRules;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Writes messages as frames. */
public final class FrameWriter {
    private final ReleaseRules rules;
    private final BusFrameWriter writer = new BusFrameWriter();
    private final HeaderTemplate header;
    private final HeaderTemplate lightHeader = new HeaderTemplate(BusLayout.LIGHT);
    private final GossipTemplate entry;

    public FrameWriter(ReleaseRules rules) {
        this.rules = rules;
        header = new HeaderTemplate(rules.layout);
        entry = new GossipTemplate(rules.layout);
    }

    public void write(Frame message, ByteBuf out) {
        if (!message.light) {
            header.currentEpoch(message.currentEpoch)
                    .configEpoch(message.configEpoch)
                    .replicationOffset(message.replicationOffset)
                    .sender(message.sender)
                    .slots(message.slots)
                    .replicaOf(message.primary)
                    .myIp(message.address.ip())
                    .port(message.address.port())
                    .otherPort(message.address.otherPort())
                    .busPort(message.address.busPort())
                    .flags(message.flags)
                    .state(message.state)
                    .messageFlags(message.messageFlags);
        }
        switch (message.type) {
            case BusMessageType.PING, BusMessageType.PONG, BusMessageType.MEET -> writePing(message, out);
            case BusMessageType.FAIL -> writer.fail(out, header, message.subject);
            case BusMessageType.UPDATE ->
                writer.update(out, header, message.subjectEpoch, message.subject, message.subjectSlots);
            case BusMessageType.PUBLISH, BusMessageType.PUBLISHSHARD ->
                writer.publish(
                        out,
                        message.light ? lightHeader : header,
                        message.type,
                        Unpooled.wrappedBuffer(message.channel),
                        Unpooled.wrappedBuffer(message.content));
            case BusMessageType.FAILOVER_AUTH_NACK ->
                writer.refusedVote(out, header, message.refusedEpoch, message.refusalReason);
            default -> writer.bodiless(out, header, message.type);
        }
    }

    private void writePing(Frame message, ByteBuf out) {
        PingWriter ping = writer.ping(out, header, message.type);
        for (int i = 0; i < message.gossipCount; i++) {
            Address address = message.gossipAddress[i];
            entry.node(message.gossipNode[i])
                    .ip(address.ip())
                    .port(address.port())
                    .otherPort(address.otherPort())
                    .busPort(address.busPort());
            ping.gossip(
                    entry,
                    message.gossipPing[i] & 0xffff_ffffL,
                    message.gossipPong[i] & 0xffff_ffffL,
                    message.gossipFlags[i]);
        }
        if (rules.layout.hasExtensions()) {
            writeExtensions(message, ping);
        }
        ping.end();
    }

    private void writeExtensions(Frame message, PingWriter ping) {
        for (int type = 0; type < message.texts.types(); type++) {
            String text = message.texts.get(type);
            boolean isKnown = type <= ExtensionType.HUMAN_NODENAME || rules.family == Family.VALKEY;
            if (text != null && isKnown) {
                if (Announcements.isPort(type)) {
                    ping.port(type, Integer.parseInt(text));
                } else if (type != ExtensionType.REPLICA_PRIORITY) {
                    ping.text(type, text);
                } else if (rules.ranksByPriority) {
                    ping.priority(message.texts.priority());
                }
            }
        }
        for (int i = 0; i < message.forgotten.size(); i++) {
            ping.forgottenNode(
                    message.forgotten.get(i).id(), message.forgotten.get(i).seconds());
        }
        if (message.shard != null) {
            ping.id(ExtensionType.SHARD_ID, message.shard);
        }
    }
}
