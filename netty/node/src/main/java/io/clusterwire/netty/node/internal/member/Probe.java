package io.clusterwire.netty.node.internal.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.netty.node.internal.io.Network;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks another node at its client port how it replicates. The cluster bus does not show that. */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed, which completes the result.
final class Probe extends ByteToMessageDecoder {
    enum Kind {
        /** Executes PSYNC. */
        SERVER,
        STORE,
        UNKNOWN
    }

    /**
     * @param info the lines of INFO replication, or the error
     * @param isBusy whether the node loads or runs a script, so that it accepts no replica now
     * @param localIp the address from which the node was asked
     */
    record Answer(Kind kind, List<String> info, boolean isBusy, String localIp) {
        /** Whether the node lists the asking node as a replica. Its port is 0 if the store has announced none. */
        boolean lists(ClusterNode self) {
            return info.stream()
                    .anyMatch(
                            line -> (line.contains(":ip=" + localIp + ",") || line.contains(":ip=" + self.host() + ","))
                                    && (line.contains(",port=0,") || line.contains(",port=" + self.port() + ",")));
        }
    }

    private static final List<String> QUESTIONS =
            List.of("CLUSTER MYID", "COMMAND INFO psync", "INFO replication", "PING");

    private static final long TIMEOUT_SECONDS = 5;

    private final RespValueReader reader =
            new RespValueReader(RespLimits.DEFAULT.withReply(64 * 1024), push -> {}).protocol(2);
    private final CompletableFuture<Answer> result = new CompletableFuture<>();
    private final List<RespValue> replies = new ArrayList<>();
    private final ClusterNode node;
    private final byte[] password;

    private Probe(ClusterNode node, byte[] password) {
        this.node = node;
        this.password = password;
    }

    /** The result fails if the node does not reply, or another node is at its address. An empty password is not sent. */
    static CompletableFuture<Answer> ask(Network network, ClusterNode node, byte[] password) {
        Probe probe = new Probe(node, password);
        Channel channel = network.connect(new InetSocketAddress(node.host(), node.port()), probe)
                .addListener(connected -> {
                    if (!connected.isSuccess()) {
                        probe.fail(connected.cause().toString());
                    }
                })
                .channel();
        Future<?> timer =
                network.loop().schedule(() -> probe.fail("it does not reply"), TIMEOUT_SECONDS, TimeUnit.SECONDS);
        probe.result.whenComplete((answer, failure) -> {
            timer.cancel(false);
            if (channel.isOpen()) {
                Network.abort(channel);
            }
        });
        return probe.result;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        ByteBuf bytes = context.alloc().buffer();
        RespWriter out = new RespWriter().wrap(bytes);
        if (password.length > 0) {
            out.command(2).argument("AUTH").argument(password);
        }
        context.writeAndFlush(bytes.writeBytes((String.join("\r\n", QUESTIONS) + "\r\n").getBytes(UTF_8)));
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        int first = password.length > 0 ? 1 : 0; // AUTH fails at a node that needs no password.
        RespValue reply = reader.next(in);
        if (reply == null || !replies.add(reply) || replies.size() < first + QUESTIONS.size()) {
            return;
        }
        List<RespValue> answers = replies.subList(first, replies.size());
        if (!answers.get(0).isError() && !answers.get(0).text().equals(node.id().toString())) {
            fail("another node has its address");
        } else if (answers.get(1).isError() && answers.size() == QUESTIONS.size()) {
            // Servers check the number of arguments before ACLs and, except for Valkey 9, before the password.
            context.writeAndFlush(Unpooled.copiedBuffer("PSYNC\r\n", UTF_8));
        } else {
            result.complete(new Answer(
                    kind(answers.get(1).isError() ? reply : answers.get(1)),
                    answers.get(2).text().lines().toList(),
                    answers.get(3).text().matches("(LOADING|BUSY) .*"),
                    NetUtil.toAddressString(
                            ((InetSocketAddress) context.channel().localAddress()).getAddress())));
        }
    }

    private static Kind kind(RespValue reply) {
        if (reply instanceof RespAggregate commands) {
            return commands.children().stream().allMatch(RespValue::isNull) ? Kind.STORE : Kind.SERVER;
        }
        if (reply.text().startsWith("ERR wrong number of arguments")) {
            return Kind.SERVER;
        }
        return reply.text().matches("(NOMASTERLINK|ERR unknown command) .*") ? Kind.STORE : Kind.UNKNOWN;
    }

    /** A node with too many clients, or in protected mode, sends one error and closes the connection. */
    private void fail(String reason) {
        boolean hasSaidWhy = replies.size() == 1 && replies.get(0).isError();
        result.completeExceptionally(
                new IOException(hasSaidWhy ? "it replies " + replies.get(0).text() : reason));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(cause.toString());
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        fail("it closes the connection");
    }
}
