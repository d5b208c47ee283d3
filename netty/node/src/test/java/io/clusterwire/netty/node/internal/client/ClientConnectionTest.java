package io.clusterwire.netty.node.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.node.NodeCore;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespRequestReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The handler of a client, without a socket or a node. */
class ClientConnectionTest implements RequestHandler {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final CompletableFuture<String> late = new CompletableFuture<>();
    private final List<String> executed = new ArrayList<>();
    private final ClientConnection connection = new ClientConnection(
            channel,
            1,
            NodeCore.create(NodeOptions.of(ServerVersion.valkey(9, 1, 0)), 1, 1)
                    .state()
                    .forClient(false, false),
            new ClientContext(
                    ServerVersion.valkey(9, 1, 0),
                    1 << 20,
                    new Passwords(),
                    channel.eventLoop(),
                    new NodeLog(System.getLogger("client"))),
            this);
    private boolean isPaused;
    private boolean isClosed;

    @BeforeEach
    void open() {
        connection.open();
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
        assertThat(isClosed).isTrue();
    }

    @Override
    public boolean dispatch(ClientConnection client, RespRequestReader reader, ByteBuf in) {
        byte[][] arguments = reader.copyArguments(in);
        if (!isPaused) {
            client.execute(client.read(Call.quoted(arguments[0]), reader, in), this::run);
        }
        return !isPaused;
    }

    private void run(Call request) {
        executed.add(request.name());
        switch (request.name()) {
            case "late" ->
                connection.await(request, late, text -> request.reply().simpleString(text));
            case "large" -> request.reply().bulkString(new byte[1 << 20]);
            case "outside" -> throw new IndexOutOfBoundsException("exceeds maxCapacity(655360)");
            case "publish" -> {
                request.reply().array(1);
                connection.push("news".getBytes(UTF_8));
                request.reply().integer(1);
            }
            case "quit" -> {
                connection.quit();
                request.replyOk();
            }
            default -> request.reply().simpleString(request.name());
        }
    }

    @Override
    public void executed(Call request) {}

    @Override
    public void closed(ClientConnection client) {
        isClosed = true;
    }

    /** Returns the writes that the bytes cause, with blanks for line ends. */
    private List<String> send(String bytes) {
        channel.writeInbound(Unpooled.copiedBuffer(bytes, UTF_8));
        return writes();
    }

    private List<String> writes() {
        channel.runPendingTasks();
        List<String> writes = new ArrayList<>();
        for (ByteBuf write = channel.readOutbound(); write != null; write = channel.readOutbound()) {
            writes.add(write.toString(UTF_8).replace("\r\n", " ").strip());
            write.release();
        }
        return writes;
    }

    @Test
    void shouldReplyToOneReadWithOneWrite() {
        assertThat(send("a\r\nb\r\n*1\r\n$1")).containsExactly("+a +b");
        assertThat(send("\r\nc\r\n")).containsExactly("+c");
        assertThat(connection.memory()).isZero();
    }

    @Test
    void shouldReadAPausedRequestAgain() {
        isPaused = true;
        assertThat(send("a\r\nb\r\n")).isEmpty();
        isPaused = false;
        connection.resume();
        assertThat(writes()).containsExactly("+a +b");
    }

    @Test
    void shouldHoldLaterRequestsUntilALateReply() {
        assertThat(send("a\r\nlate\r\nb\r\n")).containsExactly("+a");
        connection.resume();
        assertThat(writes()).isEmpty();
        late.complete("done");
        assertThat(writes()).containsExactly("+done", "+b");
    }

    @Test
    void shouldExecuteNothingAfterQuit() {
        assertThat(send("quit\r\na\r\n")).containsExactly("+OK");
        assertThat(executed).containsExactly("quit");
        assertThat(isClosed).isTrue();
    }

    @Test
    void shouldCloseAfterMalformedBytes() {
        assertThat(send("a\r\n*x\r\n")).containsExactly("+a -ERR Protocol error: invalid multibulk length");
        assertThat(isClosed).isTrue();
    }

    @Test
    void shouldCloseOnlyIfTheReplyItselfIsTooLarge() {
        assertThat(send("outside\r\n")).containsExactly("-ERR 'outside' failed: see the log of the node");
        assertThat(isClosed).isFalse();
        assertThat(send("large\r\n")).isEmpty();
        assertThat(isClosed).isTrue();
    }

    @Test
    void shouldSendAMessageAfterTheReplyThatIsBeingWritten() {
        assertThat(send("publish\r\n")).containsExactly("*1 :1", "*1 $4 news");
    }
}
