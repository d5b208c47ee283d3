package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.lang.ref.WeakReference;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A connection gives back the memory of a past message, but not while it gets more such messages. */
class StreamBufferShrinkTest {
    private static final int PIECE = 16 << 10;

    private final StreamBuffer buffer = new StreamBuffer();
    private final RespWriter writer = new RespWriter().wrap(buffer);

    @ParameterizedTest
    @CsvSource({"40000, false", "40000, true", "300000, false", "300000, true"})
    void shouldShrinkAtTheSixteenthShortFlush(int length, boolean isChannel) throws IOException {
        send(40_000, isChannel);
        send(length, isChannel);
        for (int i = 0; i < 15; i++) {
            send(8_000, isChannel);
        }
        assertThat(buffer.capacity()).isGreaterThan(PIECE);
        send(8_000, isChannel);
        assertThat(buffer.capacity()).isLessThanOrEqualTo(PIECE);
        send(length, isChannel);
    }

    @Test
    void shouldKeepItsArrayWhileLongerMessagesRecur() throws IOException {
        send(40_000, false);
        byte[] array = buffer.array();
        for (int i = 1; i <= 100; i++) {
            send(i % 16 == 0 ? 8_200 : 10, false);
            buffer.flush(OutputStream.nullOutputStream()); // An empty buffer has not been used.
            assertThat(buffer.array()).isSameAs(array);
        }
    }

    @Test
    void shouldLeaveTheFormerArrayToNoWriter() throws IOException {
        send(40_000, false);
        WeakReference<byte[]> former = new WeakReference<>(buffer.array());
        for (int i = 0; i < 17; i++) {
            send(10, false);
        }
        assertThat(isCollected(former)).isTrue();
        send(10, false); // The writer is still in use.
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldShrinkAfterShortRequests(boolean isChannel) throws IOException {
        List<String> reads = new ArrayList<>(List.of("*1\r\n" + bulk(40_000)));
        reads.addAll(Collections.nCopies(17, "*1\r\n" + bulk(10)));
        InputStream source = inReads(reads);
        RespRequestReader reader = new RespRequestReader();
        List<Integer> lengths = new ArrayList<>();
        while (isChannel ? buffer.fill(Channels.newChannel(source)) >= 0 : buffer.fill(source)) {
            while (reader.next(buffer) > 0) {
                lengths.add(reader.copyArguments(buffer)[0].length);
            }
        }
        assertThat(lengths).hasSize(18).startsWith(40_000).containsOnly(40_000, 10);
        assertThat(buffer.capacity()).isLessThanOrEqualTo(PIECE);
    }

    /** The replies of a pipeline arrive in one read, which is one use of the buffer. */
    @ParameterizedTest
    @CsvSource({"17, 1, true", "1, 100, false"})
    void shouldShrinkTheBufferOfAReplyStream(int shortReads, int repliesInEach, boolean shrinks) throws IOException {
        List<String> reads = new ArrayList<>(List.of(bulk(40_000)));
        reads.addAll(Collections.nCopies(shortReads, bulk(10).repeat(repliesInEach)));
        reads.add(bulk(1));
        int[] capacity = new int[1];
        ReplyStream replies = new ReplyStream(new SequenceInputStream(inReads(reads), InputStream.nullInputStream()) {
            @Override
            public int read(byte[] target, int at, int length) throws IOException {
                capacity[0] = target.length;
                return super.read(target, at, length);
            }
        });
        assertThat(replies.read(ReplyDecoder.STRING)).hasSize(40_000);
        for (int i = 0; i < shortReads * repliesInEach; i++) {
            assertThat(replies.read(ReplyDecoder.STRING)).hasSize(10);
        }
        assertThat(replies.read(ReplyDecoder.STRING)).hasSize(1);
        assertThat(capacity[0] <= PIECE).isEqualTo(shrinks);
    }

    @Test
    void shouldKeepTheBufferOfAReplyStreamWhoseLongStringsEndInAShortRead() throws IOException {
        String reply = bulk(200_000);
        List<String> reads = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            reads.addAll(List.of(reply.substring(0, 199_990), reply.substring(199_990), bulk(1), bulk(1)));
        }
        List<Integer> capacities = new ArrayList<>();
        ReplyStream replies = new ReplyStream(new SequenceInputStream(inReads(reads), InputStream.nullInputStream()) {
            @Override
            public int read(byte[] target, int at, int length) throws IOException {
                capacities.add(target.length);
                return super.read(target, at, length);
            }
        });
        for (int i = 0; i < 60; i++) {
            assertThat(replies.read(ReplyDecoder.STRING)).hasSize(i % 3 == 0 ? 200_000 : 1);
        }
        assertThat(capacities.stream().dropWhile(capacity -> capacity <= PIECE))
                .isNotEmpty()
                .allMatch(capacity -> capacity > PIECE);
    }

    @Test
    void shouldCopyToTheHeap() {
        ByteBuf copy = buffer.writeBytes(new byte[10]).readBytes(4);
        assertThat(copy.isDirect()).isFalse();
        assertThat(copy.release()).isTrue();
    }

    private void send(int length, boolean isChannel) throws IOException {
        ByteArrayOutputStream sink = new ByteArrayOutputStream();
        writer.bulkString("x".repeat(length));
        if (isChannel) {
            buffer.flush(Channels.newChannel(sink));
        } else {
            buffer.flush(sink);
        }
        assertThat(sink.toString(US_ASCII)).isEqualTo(bulk(length));
    }

    private static String bulk(int length) {
        return "$" + length + "\r\n" + "x".repeat(length) + "\r\n";
    }

    /** No read returns bytes of two parts. */
    private static InputStream inReads(List<String> parts) {
        return new SequenceInputStream(Collections.enumeration(parts.stream()
                .map(part -> new ByteArrayInputStream(part.getBytes(US_ASCII)))
                .toList()));
    }

    private static boolean isCollected(WeakReference<byte[]> array) {
        for (int i = 0; i < 10 && !array.refersTo(null); i++) {
            System.gc();
        }
        return array.refersTo(null);
    }
}
