package io.clusterwire.netty.node.internal.command;

import static io.clusterwire.netty.node.internal.client.Checks.require;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.netty.node.Glob;
import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.client.ClientConnection;
import io.clusterwire.netty.node.internal.client.Subscriptions;
import io.clusterwire.netty.node.internal.client.Subscriptions.Kind;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.resp.RespWriter;
import java.util.List;

/** The commands for publish and subscribe. */
final class ChannelCommands {
    static final String COMMANDS = """
        subscribe -2 pubsub,noscript,loading,stale
        unsubscribe -1 pubsub,noscript,loading,stale
        psubscribe -2 pubsub,noscript,loading,stale
        punsubscribe -1 pubsub,noscript,loading,stale
        ssubscribe -2 pubsub,noscript,loading,stale 1 -1 1
        sunsubscribe -1 pubsub,noscript,loading,stale 1 -1 1
        publish 3 pubsub,loading,stale,fast
        spublish 3 pubsub,loading,stale,fast 1 1 1
        pubsub|channels -2 pubsub,loading,stale
        pubsub|shardchannels -2 pubsub,loading,stale
        pubsub|numsub -2 pubsub,loading,stale
        pubsub|shardnumsub -2 pubsub,loading,stale
        pubsub|numpat 2 pubsub,loading,stale
        """;

    private final Member member;
    private final Subscriptions subscriptions;

    ChannelCommands(Member member, Subscriptions subscriptions) {
        this.member = member;
        this.subscriptions = subscriptions;
    }

    void execute(Call request) {
        ClientConnection client = request.client();
        switch (request.name()) {
            case "subscribe" -> subscriptions.subscribe(client, Kind.CHANNEL, request.from(1));
            case "psubscribe" -> subscriptions.subscribe(client, Kind.PATTERN, request.from(1));
            case "ssubscribe" -> subscriptions.subscribe(client, Kind.SHARD, request.from(1));
            case "unsubscribe" -> subscriptions.unsubscribe(client, Kind.CHANNEL, request.from(1));
            case "punsubscribe" -> subscriptions.unsubscribe(client, Kind.PATTERN, request.from(1));
            case "sunsubscribe" -> subscriptions.unsubscribe(client, Kind.SHARD, request.from(1));
            case "publish" -> publish(request, BusMessageType.PUBLISH);
            case "spublish" -> publish(request, BusMessageType.PUBLISHSHARD);
            case "pubsub|channels" -> list(request, Kind.CHANNEL);
            case "pubsub|shardchannels" -> list(request, Kind.SHARD);
            case "pubsub|numsub" -> count(request, Kind.CHANNEL);
            case "pubsub|shardnumsub" -> count(request, Kind.SHARD);
            default -> request.reply().integer(subscriptions.names(Kind.PATTERN).size());
        }
    }

    private void publish(Call request, int type) {
        member.publish(type, request.bytes(1), request.bytes(2));
        int receivers = subscriptions.deliver(type, request.bytes(1), request.bytes(2));
        request.reply().integer(receivers);
    }

    private void list(Call request, Kind kind) {
        require(
                request.size() <= 3,
                "ERR unknown subcommand or wrong number of arguments for '" + request.quoted(1)
                        + "'. Try PUBSUB HELP.");
        Glob pattern = new Glob(request.size() == 3 ? request.bytes(2) : new byte[] {'*'});
        List<byte[]> names =
                subscriptions.names(kind).stream().filter(pattern::matches).toList();
        names.forEach(request.reply().array(names.size())::bulkString);
    }

    private void count(Call request, Kind kind) {
        RespWriter reply = request.reply().array(2 * (request.size() - 2));
        request.from(2)
                .forEach(name -> reply.bulkString(name)
                        .integer(subscriptions.subscribers(kind, name).size()));
    }
}
