package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.Allocation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.Pipe;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StreamBufferChannelTest {
    private final StreamBuffer buffer = new StreamBuffer();
    private final Peer peer = new Peer();

    @Test
    void shouldTellNoBytesFromTheEndAndFromAClosedChannel() throws IOException {
        Pipe pipe = Pipe.open();
        try (Pipe.SourceChannel source = pipe.source()) {
            try (Pipe.SinkChannel sink = pipe.sink()) {
                source.configureBlocking(false);
                assertThat(buffer.fill(source)).isZero();
                buffer.writeByte('a');
                assertThat(buffer.flush(sink)).isTrue();
            }
            source.configureBlocking(true);
            assertThat(buffer.fill(source)).isEqualTo(1);
            assertThat(buffer.fill(source)).isEqualTo(-1);
        }
        assertThatThrownBy(() -> buffer.fill(pipe.source())).isInstanceOf(ClosedChannelException.class);
        assertThat(buffer.toString(US_ASCII)).isEqualTo("a");
    }

    @Test
    void shouldWriteOnAfterAShortWrite() throws IOException {
        byte[] bytes = random(1_000_000);
        buffer.writeBytes(bytes);
        peer.room = Integer.MAX_VALUE;
        peer.mostAtOnce = 1000;
        assertThat(buffer.flush(peer)).isTrue();
        assertThat(ByteBufUtil.getBytes(peer.received)).isEqualTo(bytes);
        assertThat(peer.longestCall).isEqualTo(128 << 10);
        assertThat(buffer.capacity()).isLessThanOrEqualTo(64 << 10);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 16 << 10, 500_000})
    void shouldFreeALongMessageWithoutAFillAndKeepTheUnreadBytes(int unread) {
        byte[] rest = random(unread);
        buffer.writeZero(1_000_000).skipBytes(1_000_000).writeBytes(rest);
        buffer.discardSomeReadBytes();
        assertThat(ByteBufUtil.getBytes(buffer)).isEqualTo(rest);
        assertThat(buffer.capacity() <= 64 << 10).isEqualTo(unread <= 16 << 10);
    }

    /** The backlog of 4 MiB passes 16 times through the buffer. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldMoveABacklogInLinearTimeAndBoundedMemory(boolean fills) throws IOException {
        int backlog = 4 << 20;
        ByteBuf source = peer.unsent.writeBytes(random(16 * backlog));
        buffer.writeBytes(source, backlog);
        long moved = 0;
        while (source.isReadable()) {
            int start = buffer.readerIndex();
            int count = Math.min(source.readableBytes(), 10_000);
            if (fills) {
                peer.mostAtOnce = count;
                count = buffer.fill(peer);
            } else {
                buffer.writeBytes(source, count);
            }
            peer.room = count;
            assertThat(buffer.flush(peer)).isFalse();
            moved += buffer.readerIndex() == start + count ? 0 : backlog;
            assertThat(buffer.capacity()).isLessThanOrEqualTo(2 * backlog);
        }
        peer.room = backlog;
        assertThat(buffer.flush(peer)).isTrue();
        assertThat(moved).isLessThan(4L * source.writerIndex());
        assertThat(peer.received.equals(source.readerIndex(0))).isTrue();
        assertThat(buffer.capacity()).isLessThanOrEqualTo(64 << 10);
    }

    @Test
    void shouldEchoCommandsOfAnyLengthInAnyPieces() throws IOException {
        Random random = new Random(1);
        RespWriter writer = new RespWriter().wrap(peer.unsent);
        for (int i = 0; i < 500; i++) {
            writer.command(2).argument("ECHO").argument(random(random.nextInt(1 << random.nextInt(20))));
        }
        StreamBuffer out = new StreamBuffer();
        writer.wrap(out);
        RespRequestReader reader = new RespRequestReader();
        while (!out.flush(peer) || peer.unsent.isReadable()) {
            peer.mostAtOnce = random.nextInt(1 << random.nextInt(18));
            peer.room = random.nextInt(1 << random.nextInt(18));
            buffer.fill(peer, 600_000);
            while (reader.next(buffer) > 0) {
                writer.command(reader.copyArguments(buffer));
            }
        }
        assertThat(buffer.fill(peer)).isEqualTo(-1);
        assertThat(peer.received.equals(peer.unsent.readerIndex(0))).isTrue();
        assertThat(buffer.capacity()).isLessThanOrEqualTo(64 << 10);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 16_384, 16_385, 100_000})
    void shouldHoldExactlyTheLimit(int limit) throws IOException {
        peer.unsent.writeZero(200_000);
        while (buffer.readableBytes() < limit) {
            assertThat(buffer.fill(peer, limit)).isPositive();
        }
        assertThatIOException().isThrownBy(() -> buffer.fill(peer, limit)).withMessageContaining("limit of " + limit);
        assertThat(buffer.readableBytes()).isEqualTo(limit);
        buffer.skipBytes(1);
        assertThat(buffer.fill(peer, limit)).isEqualTo(1);
        assertThat(peer.longestCall).isLessThanOrEqualTo(64 << 10);
        assertThatIllegalArgumentException().isThrownBy(() -> buffer.fill(peer, 0));
    }

    @Test
    void shouldKeepTheUnsentBytesIfTheChannelThrows() {
        buffer.writeCharSequence("abcde", US_ASCII);
        peer.room = 2;
        peer.breaksWhenFull = true;
        assertThatIOException().isThrownBy(() -> buffer.flush(peer));
        assertThat(buffer.toString(US_ASCII)).isEqualTo("cde");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 7, 14})
    void shouldCompleteOrRefuseACommandThatIsIncompleteAtAFlush(int room) throws IOException {
        RespWriter writer = new RespWriter().wrap(buffer).command("PING");
        writer.command(2).argument("GET");
        peer.room = room;
        assertThat(buffer.flush(peer)).isEqualTo(room == 14);
        String expected = "*1\r\n$4\r\nPING\r\n";
        if (room < 7) {
            writer.argument("a");
            expected += "*2\r\n$3\r\nGET\r\n$1\r\na\r\n";
        } else {
            assertThatIllegalStateException().isThrownBy(() -> writer.argument("a"));
        }
        peer.room = 100;
        assertThat(buffer.flush(peer)).isTrue();
        assertThat(peer.received.toString(US_ASCII)).isEqualTo(expected);
    }

    @Test
    void shouldAllocateNothingForAShortMessage() {
        peer.unsent.writeZero(100);
        Runnable echo = () -> {
            try {
                peer.unsent.readerIndex(0);
                peer.received.clear();
                peer.room = buffer.fill(peer);
                buffer.flush(peer);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        assertThat(Allocation.leastBytesOf(echo)).isZero();
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    /** A non-blocking channel. */
    private static final class Peer implements ByteChannel {
        final ByteBuf unsent = Unpooled.buffer();
        final ByteBuf received = new StreamBuffer();
        int room;
        int mostAtOnce = Integer.MAX_VALUE;
        boolean breaksWhenFull;
        int longestCall;

        @Override
        public int read(ByteBuffer target) {
            if (!unsent.isReadable()) {
                return -1;
            }
            int count = cut(target, unsent.readableBytes());
            unsent.readBytes(target);
            return count;
        }

        @Override
        public int write(ByteBuffer source) throws IOException {
            if (room == 0 && breaksWhenFull) {
                throw new IOException("Broken pipe");
            }
            int count = cut(source, room);
            received.writeBytes(source);
            room -= count;
            return count;
        }

        private int cut(ByteBuffer bytes, int most) {
            longestCall = Math.max(longestCall, bytes.remaining());
            int count = Math.min(bytes.remaining(), Math.min(most, mostAtOnce));
            bytes.limit(bytes.position() + count);
            return count;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }
}
