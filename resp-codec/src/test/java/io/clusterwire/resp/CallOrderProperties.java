package io.clusterwire.resp;

import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/**
 * A reader stays in step with its stream under any order of its methods, while the bytes arrive in pieces. Another
 * method or decoder can continue an incomplete reply.
 */
class CallOrderProperties {
    @Property(tries = 1500, seed = "1", shrinking = ShrinkingMode.OFF)
    void everyCallIsServedOrChangesNothing(@ForAll Random random) {
        StringBuilder stream = new StringBuilder();
        TreeMap<Integer, RespValue> replies = new TreeMap<>();
        for (int i = 0; i < 4; i++) {
            String reply = new RandomReplies(random).reply(true);
            replies.put(stream.length(), new RespValueReader(push -> {}).next(heap(reply)));
            stream.append(reply);
        }
        replies.put(stream.length(), RespScalar.NULL);
        ByteBuf in = (random.nextBoolean() ? BufferShape.HEAP : BufferShape.DIRECT)
                .of(stream.toString().getBytes(ISO_8859_1))
                .writerIndex(0);
        RespReader reader = new RespReader().payloadsInParts(random.nextBoolean());
        for (int calls = 0; in.readerIndex() < stream.length(); calls++) {
            assertThat(calls).as("calls without an end").isLessThan(20_000);
            int before = in.readerIndex();
            int end = replies.higherKey(before);
            if (random.nextBoolean()) {
                int more = random.nextInt(2 + (end - before) / 3);
                in.writerIndex(Math.min(stream.length(), in.writerIndex() + more));
            }
            int method = random.nextInt(5);
            try {
                call(method, reader, in, end, replies.get(before));
            } catch (IllegalStateException e) {
                assertThat(replies).as("a call between replies is refused").doesNotContainKey(before);
                assertThat(in.readerIndex()).isEqualTo(before);
            }
            assertThat(reader.offset()).isEqualTo(in.readerIndex());
        }
        in.release();
    }

    /** The reply is null inside a reply. */
    private static void call(int method, RespReader reader, ByteBuf in, int end, RespValue reply) {
        int before = in.readerIndex();
        boolean isWhole = in.writerIndex() >= end;
        switch (method) {
            case 0 -> {
                if (reader.next(in) == RespType.NEED_MORE) {
                    assertThat(isWhole).isFalse();
                } else {
                    assertThat(in.readerIndex()).isBetween(before + 1, end);
                    assertThat(reader.endsItem()).isEqualTo(in.readerIndex() == end);
                }
            }
            case 1 -> assertThat(reader.skip(in)).isEqualTo(isWhole).isEqualTo(in.readerIndex() == end);
            case 2 -> {
                assertThat(reader.itemLength(in)).isEqualTo(isWhole ? end - before : -1);
                assertThat(in.readerIndex()).isEqualTo(before);
                in.readerIndex(isWhole ? end : before);
            }
            case 3 -> {
                assertThat(reader.tryRead(in, VALUE, value -> assertThat(value).isEqualTo(reply)))
                        .isEqualTo(isWhole);
                assertThat(in.readerIndex()).isEqualTo(isWhole ? end : before);
            }
            default -> {
                try {
                    assertThat(reader.read(in, VALUE)).isEqualTo(reply);
                    assertThat(in.readerIndex()).isEqualTo(end);
                } catch (IllegalArgumentException e) {
                    assertThat(isWhole).isFalse();
                    assertThat(in.readerIndex()).isEqualTo(before);
                }
            }
        }
    }

    @Example
    void theRestOfASkippedStringIsNoToken() {
        ByteBuf in = heap("$5\r\nhello\r\n").writerIndex(6);
        RespReader reader = new RespReader();
        assertThat(reader.skip(in)).isFalse();
        assertThatIllegalStateException().isThrownBy(() -> reader.next(in.writerIndex(11)));
        assertThat(reader.skip(in)).isTrue();
    }

    @Example
    void readForgetsAnIncompleteReplyButTryReadNeedsItsBytes() {
        RespReader reader = new RespReader();
        assertThat(reader.tryRead(heap("*2\r\n:1\r\n"), VALUE, value -> {})).isFalse();
        assertThatIllegalStateException().isThrownBy(() -> reader.read(heap(":1\r\n"), VALUE));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> reader.read(heap("*2\r\n:1\r\n+" + "x".repeat(50)), VALUE));
        assertThat(reader.read(heap("+a\tb\r\n"), ReplyDecoder.STRING)).isEqualTo("a\tb");
    }

    @Example
    void aListenerThatThrowsLosesNoReply() {
        ByteBuf in = heap("*2\r\n:1\r\n>1\r\n+a\r\n:2\r\n");
        RespReader reader = new RespReader().pushes(push -> {
            throw new ArithmeticException();
        });
        assertThatExceptionOfType(ArithmeticException.class).isThrownBy(() -> reader.read(in, VALUE));
        assertThatIllegalStateException().isThrownBy(() -> reader.next(in));
        assertThatIllegalStateException().isThrownBy(() -> reader.skip(in));
        assertThatIllegalStateException().isThrownBy(() -> reader.itemLength(in));
        assertThat(reader.read(in, ReplyDecoder.listOf(ReplyDecoder.LONG))).containsExactly(1L, 2L);
    }

    @Example
    void anIncompleteRequestHasNoArguments() {
        ByteBuf in = heap("*2\r\n$4\r\nPOST\r\n$1\r\nk\r\n").writerIndex(16);
        RespRequestReader reader = new RespRequestReader();
        assertThat(reader.next(in)).isEqualTo(RespRequestReader.NEED_MORE);
        assertThatIllegalStateException().isThrownBy(reader::argumentCount);
        assertThatIllegalStateException().isThrownBy(() -> reader.copyArguments(in));
        assertThatIllegalStateException().isThrownBy(() -> reader.isHttp(in));
        assertThat(reader.next(in.writerIndex(21))).isEqualTo(2);
        assertThat(reader.next(in.setIndex(0, 16))).isEqualTo(RespRequestReader.NEED_MORE);
        reader.reset();
        assertThat(reader.argumentCount()).isZero();
    }

    private static ByteBuf heap(String bytes) {
        return BufferShape.HEAP.of(bytes.getBytes(ISO_8859_1));
    }
}
