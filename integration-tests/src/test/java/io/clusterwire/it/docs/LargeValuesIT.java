package io.clusterwire.it.docs;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.netty.resp.RespEncoder;
import io.clusterwire.netty.resp.RespRequest;
import io.clusterwire.resp.ErrorReplyException;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespReader;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultFileRegion;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The snippets for large values of <em>Read and write RESP</em> and <em>RESP in a Netty pipeline</em>. */
@Live
class LargeValuesIT {
    private static final int MEGABYTES = 256;

    @Test
    void shouldSendAValueAndGetItBackInAJvmWithAnEighthOfItsSize(@TempDir Path folder) throws Exception {
        assumeTrue(Programs.servers().size() == 1 && !Programs.servers().contains("java"), "one kind of real server");
        try (TestCluster cluster =
                LiveServers.builder().primaries(1).replicas(0).start()) {
            Path output = folder.resolve("output");
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx32m",
                            "-XX:MaxDirectMemorySize=32m",
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            User.class.getName(),
                            cluster.node(0).host(),
                            Integer.toString(cluster.node(0).port()),
                            folder.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
                assertThat(process.exitValue())
                        .as("%s", Files.readString(output))
                        .isZero();
            } finally {
                process.destroyForcibly();
            }
        }
    }

    static final class User {
        private User() {}

        public static void main(String[] arguments) throws Exception {
            String host = arguments[0];
            int port = Integer.parseInt(arguments[1]);
            Path file = Path.of(arguments[2], "file");
            Path copy = Path.of(arguments[2], "copy");
            Random random = new Random(1);
            byte[] megabyte = new byte[1 << 20];
            random.nextBytes(megabyte);
            try (OutputStream out = Files.newOutputStream(file)) {
                for (int i = 0; i < MEGABYTES; i++) {
                    megabyte[random.nextInt(megabyte.length)]++;
                    out.write(megabyte);
                }
            }
            overSockets(host, port, file, copy);
            overNetty(host, port, file, copy);
        }

        private static void overSockets(String host, int port, Path file, Path copy) throws IOException {
            try (Socket socket = new Socket(host, port)) {
                ReplyStream replies = new ReplyStream(socket.getInputStream());
                assertThat(uploadAndDownload(socket, replies, file, copy)).isEqualTo(MEGABYTES << 20);
                assertThat(Files.mismatch(file, copy)).isEqualTo(-1);

                try (InputStream tooShort = Files.newInputStream(file)) {
                    tooShort.skipNBytes(Files.size(file) - 100_000);
                    List<byte[]> words = List.of("SET".getBytes(UTF_8), "video".getBytes(UTF_8));
                    assertThatExceptionOfType(EOFException.class)
                            .isThrownBy(
                                    () -> RespWriter.writeCommand(socket.getOutputStream(), words, tooShort, 100_001));
                }
            }
            try (Socket socket = new Socket(host, port);
                    OutputStream sink = Files.newOutputStream(copy)) {
                OutputStream out = socket.getOutputStream();
                ReplyStream replies = new ReplyStream(socket.getInputStream());
                RespWriter.writeCommand(out, "HELLO", "3");
                RespWriter.writeCommand(out, "CLIENT", "TRACKING", "ON");
                RespWriter.writeCommand(out, "GET", "missing");
                RespWriter.writeCommand(out, "LPOP", "video");
                RespWriter.writeCommand(out, "GET", "video");
                RespWriter.writeCommand(out, "DEL", "video");
                RespWriter.writeCommand(out, "GET", "video");
                replies.read();
                replies.read(ReplyDecoder.BOOLEAN);
                assertThat(replies.readTo(sink)).isEqualTo(-1);
                assertThatExceptionOfType(ErrorReplyException.class).isThrownBy(() -> replies.readTo(sink));
                assertThat(replies.readTo(sink)).isEqualTo(MEGABYTES << 20);
                assertThat(replies.read(ReplyDecoder.LONG)).isEqualTo(1);
                assertThat(replies.readTo(sink)).as("after an invalidation").isEqualTo(-1);
            }
            assertThat(Files.mismatch(file, copy))
                    .as("the incomplete command has not run")
                    .isEqualTo(-1);
        }

        private static long uploadAndDownload(Socket socket, ReplyStream replies, Path file, Path copy)
                throws IOException {
            try (InputStream value = Files.newInputStream(file)) {
                List<byte[]> words = List.of("SET".getBytes(UTF_8), "video".getBytes(UTF_8));
                RespWriter.writeCommand(socket.getOutputStream(), words, value, Files.size(file));
                replies.read(ReplyDecoder.STRING); // OK

                try (OutputStream sink = Files.newOutputStream(copy)) {
                    RespWriter.writeCommand(socket.getOutputStream(), "GET", "video");
                    return replies.readTo(sink); // the length, or -1 if the key does not exist
                }
            }
        }

        @SuppressWarnings({"deprecation", "FutureReturnValueIgnored"}) // Netty 4.1 has no other group.
        private static void overNetty(String host, int port, Path file, Path copy) throws Exception {
            EventLoopGroup loop = new NioEventLoopGroup(1);
            try (OutputStream sink = Files.newOutputStream(copy)) {
                Receiver receiver = new Receiver(sink);
                Bootstrap bootstrap = new Bootstrap()
                        .group(loop)
                        .channel(NioSocketChannel.class)
                        .handler(new RespEncoder());
                Channel channel = bootstrap.connect(host, port).sync().channel();
                channel.pipeline().addLast(new PartDecoder(), receiver);

                channel.writeAndFlush(RespRequest.of("GET", "video"));
                assertThat(receiver.next()).isEqualTo(RespScalar.NULL);
                upload(channel, file, Files.size(file));
                assertThat(receiver.next()).isEqualTo(RespText.simple("OK"));
                channel.writeAndFlush(RespRequest.of("LPOP", "video"));
                assertThat(receiver.next()).asString().startsWith("-\"WRONGTYPE");
                channel.writeAndFlush(RespRequest.of("GET", "video"));
                assertThat(receiver.next()).isEqualTo("last part");
                assertThat(Files.mismatch(file, copy)).isEqualTo(-1);

                upload(channel, Files.write(file, new byte[10]), 11);
                assertThat(receiver.next()).as("a file that has shrunk").isEqualTo("closed");
            } finally {
                loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            }
        }

        @SuppressWarnings("FutureReturnValueIgnored")
        private static void upload(Channel channel, Path file, long length) {
            ByteBuf start = Unpooled.buffer();
            new RespWriter().wrap(start).array(3).bulkString("SET").bulkString("video");
            start.writeCharSequence("$" + length + "\r\n", US_ASCII);
            channel.write(start);
            channel.write(new DefaultFileRegion(file.toFile(), 0, length))
                    .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            channel.writeAndFlush(Unpooled.copiedBuffer("\r\n", US_ASCII));
        }
    }

    record Part(ByteBuf bytes, boolean isLast) {}

    static final class PartDecoder extends ByteToMessageDecoder {
        private final RespReader reader = new RespReader().protocol(2).payloadsInParts(true);

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            RespType type = reader.next(in);
            int index = reader.payloadIndex();
            int length = reader.payloadLength();
            switch (type) {
                case NEED_MORE -> {}
                case BULK_STRING -> out.add(new Part(in.retainedSlice(index, length), reader.isLastPart()));
                case NULL_BULK_STRING -> out.add(RespScalar.NULL);
                case SIMPLE_STRING -> out.add(RespText.simple(in.toString(index, length, UTF_8)));
                case SIMPLE_ERROR -> out.add(RespText.error(in.toString(index, length, UTF_8)));
                default -> throw new IllegalStateException("Not a reply to GET or SET: " + type);
            }
        }
    }

    /** Writes the parts to a sink, and reports all other events. */
    private static final class Receiver extends ChannelInboundHandlerAdapter {
        private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();
        private final OutputStream sink;

        Receiver(OutputStream sink) {
            this.sink = sink;
        }

        Object next() throws InterruptedException {
            return events.poll(2, TimeUnit.MINUTES);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) throws IOException {
            if (message instanceof Part part) {
                part.bytes().readBytes(sink, part.bytes().readableBytes()).release();
                if (part.isLast()) {
                    events.add("last part");
                }
            } else {
                events.add(message);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            events.add("closed");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            events.add(cause);
        }
    }
}
