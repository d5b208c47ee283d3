package io.clusterwire.netty.node.internal.member;

import io.clusterwire.netty.node.internal.io.BoundedConnection;
import io.clusterwire.netty.node.internal.io.MemoryBudget;
import io.clusterwire.netty.node.internal.io.Network;
import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.node.NodeCore;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.NetUtil;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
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

    BusPort(NodeCore core, Consumer<Runnable> inputs, Network network, NodeLog log) {
        this.core = core;
        this.inputs = inputs;
        this.network = network;
        this.log = log;
    }

    void accept(Channel channel) {
        if (links.size() >= MAX_LINKS) {
            log.rarely("refuses a bus connection: there are " + MAX_LINKS);
            Network.abort(channel);
            return;
        }
        String remote = NetUtil.toAddressString(((InetSocketAddress) channel.remoteAddress()).getAddress());
        String local = NetUtil.toAddressString(((InetSocketAddress) channel.localAddress()).getAddress());
        inputs.accept(() -> add(core.accepted(remote, local, System.currentTimeMillis()), channel));
    }

    /** Executes {@link NodeCore.Event#OPEN}. */
    void open() {
        int number = core.link();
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
            ByteBuf frame = link.channel().alloc().buffer();
            core.writeTo(frame);
            link.send(frame);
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
        }

        @Override
        protected boolean handle(ByteBuf input) {
            inputs.accept(() -> core.received(number, input, System.currentTimeMillis()));
            return true;
        }

        @Override
        protected void closed() {
            links.remove(number);
            inputs.accept(() -> core.closed(number, System.currentTimeMillis()));
        }
    }
}
