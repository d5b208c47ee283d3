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
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks another node at its client port how it replicates. The cluster bus does not show that. */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that fails is closed, which completes the result.
final class Probe extends ByteToMessageDecoder {
    /**
     * What the node has said about itself.
     *
     * @param hasPsync whether it executes PSYNC, as servers do
     * @param info the lines of INFO replication
     */
    record Answer(boolean hasPsync, List<String> info) {
        /** Whether the node has a working replication link to this primary. */
        boolean follows(ClusterNode primary) {
            return info.contains("master_link_status:up") && info.contains("master_port:" + primary.port());
        }

        /** Whether the node lists a replica, even an incomplete one, other than these. */
        boolean hasReplicaBesides(List<ClusterNode> known) {
            return info.stream()
                    .filter(line -> line.matches("slave[0-9]+:.*"))
                    .anyMatch(line -> known.stream()
                            .noneMatch(node -> line.contains(":ip=" + node.host() + ",port=" + node.port() + ",")));
        }
    }

    /** PING fails while a node loads, and it then accepts no replica. */
    private static final List<String> QUESTIONS =
            List.of("CLUSTER MYID", "COMMAND INFO psync", "INFO replication", "PING");

    private static final long TIMEOUT_SECONDS = 5;

    private final RespValueReader reader =
            new RespValueReader(RespLimits.DEFAULT.withReply(64 * 1024), push -> {}).protocol(2);
    private final CompletableFuture<@Nullable Answer> result = new CompletableFuture<>();
    private final List<RespValue> replies = new ArrayList<>();
    private final ClusterNode node;
    private final byte[] password;
    private final Consumer<String> failed;

    private Probe(ClusterNode node, byte[] password, Consumer<String> failed) {
        this.node = node;
        this.password = password;
        this.failed = failed;
    }

    /**
     * The result is null if the node does not answer all questions, or another node is at its address.
     *
     * @param failed gets the reason for a null result, unless the node is only loading or running a script
     */
    static CompletableFuture<@Nullable Answer> ask(
            Network network, ClusterNode node, byte[] password, Consumer<String> failed) {
        Probe probe = new Probe(node, password, failed);
        Channel channel = network.connect(new InetSocketAddress(node.host(), node.port()), probe)
                .addListener(connected -> {
                    if (!connected.isSuccess()) {
                        probe.fail(connected.cause().toString());
                    }
                })
                .channel();
        Future<?> timer =
                network.loop().schedule(() -> probe.fail("it does not reply"), TIMEOUT_SECONDS, TimeUnit.SECONDS);
        probe.result.thenRun(() -> {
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
        if (reply != null && replies.add(reply) && replies.size() == first + QUESTIONS.size()) {
            result.complete(read(replies.subList(first, replies.size())));
        }
    }

    private @Nullable Answer read(List<RespValue> answers) {
        for (RespValue answer : answers) {
            // With replica-serve-stale-data no, MASTERDOWN is the reply to PING of a replica that has no copy.
            if (answer.isError() && !answer.text().startsWith("MASTERDOWN ")) {
                if (!answer.text().startsWith("LOADING ") && !answer.text().startsWith("BUSY ")) {
                    failed.accept("it replies " + answer.text());
                }
                return null;
            }
        }
        if (!answers.get(0).text().equals(node.id().toString())) {
            failed.accept("another node has its address");
            return null;
        }
        boolean hasPsync = answers.get(1) instanceof RespAggregate commands
                && commands.children().stream().anyMatch(command -> !command.isNull());
        return new Answer(hasPsync, answers.get(2).text().lines().toList());
    }

    /** A node with too many clients, or in protected mode, sends one error and closes the connection. */
    private void fail(String reason) {
        if (!result.isDone()) {
            boolean hasSaidWhy = replies.size() == 1 && replies.get(0).isError();
            failed.accept(hasSaidWhy ? "it replies " + replies.get(0).text() : reason);
            result.complete(null);
        }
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
