package io.clusterwire.netty.node.internal.migration;

import io.clusterwire.netty.node.internal.io.Network;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens connections for MIGRATE, and keeps them for ten seconds as servers do: tools send one MIGRATE for every ten keys. */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed.
final class TargetLinks {
    private static final int MAX_IDLE = 16;
    private static final long IDLE_SECONDS = 10;

    private record Idle(Channel channel, Future<?> timer) {}

    private final Network network;
    private final Map<MigrateRequest.Target, Idle> idle = new HashMap<>();

    TargetLinks(Network network) {
        this.network = network;
    }

    /** Returns a connection that has authenticated and selected the database, or null. */
    @Nullable
    Channel take(MigrateRequest.Target target) {
        Idle kept = idle.remove(target);
        if (kept == null) {
            return null;
        }
        kept.timer.cancel(false);
        return kept.channel.isActive() ? kept.channel : null;
    }

    void keep(MigrateRequest.Target target, Channel channel) {
        if (idle.size() >= MAX_IDLE || idle.containsKey(target)) {
            Network.abort(channel);
            return;
        }
        Runnable close = () -> {
            idle.remove(target);
            Network.abort(channel);
        };
        idle.put(target, new Idle(channel, network.loop().schedule(close, IDLE_SECONDS, TimeUnit.SECONDS)));
    }

    /** Looks a name up in another thread, because that can block. The address is unresolved if the name is unknown. */
    static CompletionStage<InetSocketAddress> resolve(MigrateRequest.Target target) {
        Supplier<InetSocketAddress> lookUp = () -> new InetSocketAddress(target.host(), target.port());
        return NetUtil.createByteArrayFromIpAddressString(target.host()) == null
                ? CompletableFuture.supplyAsync(lookUp, TargetLinks::startThread)
                : CompletableFuture.completedStage(lookUp.get());
    }

    /** The common pool would keep a task for which it cannot start a thread, and a lookup would block its users. */
    private static void startThread(Runnable lookUp) {
        Thread.ofPlatform().daemon().name("clusterwire-node-lookup").start(lookUp);
    }

    ChannelFuture connect(InetSocketAddress address) {
        return network.connect(address, new TargetLink());
    }
}
