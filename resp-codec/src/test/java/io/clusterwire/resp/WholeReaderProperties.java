package io.clusterwire.resp;

import static io.clusterwire.resp.ReplyDecoder.BOOLEAN;
import static io.clusterwire.resp.ReplyDecoder.BYTES;
import static io.clusterwire.resp.ReplyDecoder.DOUBLE;
import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static io.clusterwire.resp.ReplyDecoder.mapOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Reading a reply in one step gives what its tokens give: the same result or error, and the same end. */
class WholeReaderProperties {
    private static final List<ReplyDecoder<?>> DECODERS = List.of(
            BYTES,
            STRING,
            LONG,
            DOUBLE,
            BOOLEAN,
            VALUE,
            listOf(STRING),
            listOf(BYTES),
            listOf(VALUE),
            listOf(listOf(STRING)),
            listOf(STRING.map(String::length)),
            mapOf(STRING, STRING),
            mapOf(BYTES, VALUE),
            mapOf(STRING, listOf(STRING)));

    private static final List<BufferShape> SHAPES = List.of(
            BufferShape.HEAP,
            BufferShape.DIRECT,
            BufferShape.HEAP_SLICE,
            BufferShape.DIRECT_SLICE,
            BufferShape.READER_INDEX,
            BufferShape.COMPOSITE_OF_HALVES,
            BufferShape.OPAQUE);

    @Property(tries = 6000, seed = "1", shrinking = ShrinkingMode.OFF)
    void oneStepAndTokensAgree(@ForAll Random random) {
        StringBuilder text = new StringBuilder(new RandomReplies(random).reply(random.nextInt(4) == 0));
        int whole = text.length();
        text.append(random.nextBoolean() ? ":7\r\n+OK\r\n" : "");
        if (random.nextInt(4) == 0) {
            int at = random.nextBoolean() ? random.nextInt(Math.min(12, whole)) : whole - 1 - random.nextInt(3);
            text.setCharAt(at, "\r\n0-+$*:x\t".charAt(random.nextInt(10)));
        }
        byte[] bytes = text.toString().getBytes(ISO_8859_1);
        int arrived = random.nextInt(6) == 0 ? Math.max(0, whole - 1 - random.nextInt(4)) : bytes.length;
        RespLimits limits = limits(random, whole);
        int protocol = random.nextInt(8) == 0 ? 2 : 3;
        ByteBuf in = SHAPES.get(random.nextInt(SHAPES.size())).of(bytes);
        int start = in.readerIndex();
        in.writerIndex(start + arrived);
        for (ReplyDecoder<?> decoder : DECODERS) {
            RespReader tokens = new RespReader(limits).protocol(protocol);
            Object expected = outcome(() -> byTokens(tokens, in.readerIndex(start), decoder));
            RespReader reader = new RespReader(limits).protocol(protocol);
            assertThat(outcome(() -> reader.decode(in.readerIndex(start), decoder)))
                    .as("%s of %s", decoder, text)
                    .isEqualTo(expected);
            if (expected != ItemReader.NEED_MORE && !(expected instanceof RespException.Kind)) {
                assertThat(in.readerIndex() - start).isEqualTo(reader.offset()).isEqualTo(tokens.offset());
                if (protocol == 3 && tokens.offset() == bytes.length) {
                    assertThat(outcome(() -> decoder.decode(bytes))).isEqualTo(expected);
                }
            }
        }
        assertThat(outcome(() -> new RespReader(limits).protocol(protocol).itemLength(in.readerIndex(start))))
                .as("length of %s", text)
                .isEqualTo(outcome(() -> lengthByTokens(limits, protocol, in.readerIndex(start))));
        in.release();
    }

    private static RespLimits limits(Random random, int length) {
        RespLimits limits = RespLimits.DEFAULT;
        return switch (random.nextInt(20)) {
            case 0 -> limits.withBulk(random.nextInt(12));
            case 1 -> limits.withElements(random.nextInt(5));
            case 2 -> limits.withDepth(1 + random.nextInt(2));
            case 3 -> limits.withLine(random.nextInt(7));
            case 4 -> limits.withNumber(1 + random.nextInt(20));
            case 5 -> limits.withDoubleLine(1 + random.nextInt(5));
            case 6 -> limits.withReply(length - random.nextInt(2));
            default -> limits;
        };
    }

    private static Object byTokens(RespReader reader, ByteBuf in, ReplyDecoder<?> decoder) {
        RespValue value = reader.payloadsInParts(true).items.nextValue(in);
        while (value != null && value.type() == RespType.PUSH) {
            value = reader.items.nextValue(in);
        }
        return value == null ? ItemReader.NEED_MORE : ValueConverter.convert(value, decoder, false);
    }

    private static int lengthByTokens(RespLimits limits, int protocol, ByteBuf in) {
        RespReader reader = new RespReader(limits).protocol(protocol).payloadsInParts(true);
        while (reader.next(in) != RespType.NEED_MORE) {
            if (reader.endsItem()) {
                return (int) reader.offset();
            }
        }
        return -1;
    }

    private static Object outcome(Supplier<Object> read) {
        try {
            return comparable(read.get());
        } catch (RespException e) {
            return e.kind();
        } catch (ErrorReplyException | IllegalStateException e) {
            return e.toString();
        }
    }

    private static Object comparable(Object result) {
        if (result instanceof byte[] bytes) {
            return RespText.bulk(bytes);
        }
        if (result instanceof Map<?, ?> map) {
            return comparable(List.of(new ArrayList<>(map.keySet()), new ArrayList<>(map.values())));
        }
        return result instanceof List<?> list
                ? list.stream().map(WholeReaderProperties::comparable).toList()
                : result;
    }
}
