package io.clusterwire.netty.node.internal.member;

import io.clusterwire.netty.node.internal.io.BoundedConnection;
import io.clusterwire.netty.node.internal.io.Descriptors;
import io.clusterwire.netty.node.internal.io.MemoryBudget;
import io.clusterwire.netty.node.internal.io.Network;
import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.node.NodeCore;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.NetUtil;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The connections of the cluster bus: they carry frames between the core and other nodes. */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed, which is reported to the core.
final class BusPort {
    /** Anyone can connect. A cluster of a thousand nodes needs two thousand connections. */
    private static final int MAX_LINKS = 10_000;

    private final NodeCore core;
    private final Consumer<Runnable> inputs;
    private final Network network;
    private final NodeLog log;
    private final MemoryBudget budget = new MemoryBudget(Runtime.getRuntime().maxMemory() / 4);
    private final Map<Integer, Link> links = new HashMap<>();
    /** The accepted connections that may not belong to a member, the oldest first. */
    private final Set<Integer> unidentified = new LinkedHashSet<>();

    BusPort(NodeCore core, Consumer<Runnable> inputs, Network network, NodeLog log) {
        this.core = core;
        this.inputs = inputs;
        this.network = network;
        this.log = log;
    }

    void accept(Channel channel) {
        if (!makeRoom()) {
            log.rarely("refuses a bus connection: "
                    + (links.size() >= MAX_LINKS
                            ? "there are " + MAX_LINKS
                            : "the process is near its limit of " + Descriptors.limit()
                                    + " open files. Raise it with ulimit -n"));
            Network.abort(channel);
            return;
        }
        String remote = NetUtil.toAddressString(((InetSocketAddress) channel.remoteAddress()).getAddress());
        String local = NetUtil.toAddressString(((InetSocketAddress) channel.localAddress()).getAddress());
        inputs.accept(() -> {
            int number = core.accepted(remote, local, System.currentTimeMillis());
            unidentified.add(number);
            add(number, channel);
        });
    }

    /** Returns whether there is room for a connection. Those of members have priority over those on which no member has spoken. */
    private boolean makeRoom() {
        boolean isFull = links.size() >= MAX_LINKS || !Descriptors.admitsNode();
        while (!unidentified.isEmpty() && (isFull || unidentified.size() >= Descriptors.limit() / 4)) {
            int oldest = unidentified.iterator().next();
            unidentified.remove(oldest);
            Link link = links.get(oldest);
            if (link != null && core.state().peer(oldest) == null) {
                log.rarely("closes a bus connection on which no member has spoken, to accept another one");
                Network.abort(link.channel());
                return true;
            }
        }
        return !isFull;
    }

    /** Executes {@link NodeCore.Event#OPEN}. */
    void open() {
        int number = core.link();
        if (!Descriptors.allowsConnecting()) {
            log.rarely(
                    "opens no bus connection: the process is near its limit of " + Descriptors.limit() + " open files");
            core.closed(number, System.currentTimeMillis());
            return;
        }
        InetSocketAddress remote = new InetSocketAddress(core.host(), core.port());
        ChannelFuture attempt = network.connect(remote, new ChannelInboundHandlerAdapter());
        Channel channel = attempt.channel();
        if (!channel.isOpen()) {
            core.closed(number, System.currentTimeMillis());
            return;
        }
        add(number, channel);
        attempt.addListener(done -> {
            if (done.isSuccess() && channel.isOpen()) {
                inputs.accept(() -> core.connected(number, System.currentTimeMillis()));
            } else {
                log.line(Level.TRACE, "no bus connection to " + remote + ": " + done.cause());
            }
        });
    }

    private void add(int number, Channel channel) {
        Link link = new Link(number, channel);
        links.put(number, link);
        link.open();
    }

    /** Executes {@link NodeCore.Event#SEND}. */
    void send() {
        Link link = links.get(core.link());
        if (link != null) {
            boolean isPaced = budget.exceedsDirectMemory(); // The size of the frame then decides where it waits.
            ByteBuf frame = isPaced ? Unpooled.buffer() : link.channel().alloc().buffer();
            core.writeTo(frame);
            link.send(isPaced ? link.buffer(frame.readableBytes()).writeBytes(frame) : frame);
        }
    }

    /** Executes {@link NodeCore.Event#CLOSE}. */
    void close() {
        Link link = links.get(core.link());
        if (link == null) {
            core.closed(core.link(), System.currentTimeMillis());
        } else {
            log.line(
                    link.channel().isActive() ? Level.INFO : Level.DEBUG,
                    "closes the bus connection with "
                            + NodeLog.text(link.channel().remoteAddress()) + ": " + core.closeReason());
            Network.abort(link.channel());
        }
    }

    private final class Link extends BoundedConnection {
        private final int number;

        Link(int number, Channel channel) {
            super(channel, BusPort.this.budget, BusPort.this.log);
            this.number = number;
            pace(BusPort.this.budget.exceedsDirectMemory());
        }

        @Override
        protected boolean handle(ByteBuf input) {
            inputs.accept(() -> core.received(number, input, System.currentTimeMillis()));
            return true;
        }

        @Override
        protected void closed() {
            links.remove(number);
            unidentified.remove(number);
            inputs.accept(() -> core.closed(number, System.currentTimeMillis()));
        }
    }
}
