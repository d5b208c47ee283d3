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
import java.util.function.Supplier;

/** Compares reading a reply in one step with reading its tokens. A text has one character for each byte. */
final class TokenComparison {
    static final List<ReplyDecoder<?>> DECODERS = List.of(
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

    /** A reply that is an error, or does not fit its decoder. */
    record Refusal(String exception) {}

    private TokenComparison() {}

    /** Both ways give the same result or error for the first bytes of a text, and the same end. */
    static void assertSameOutcome(String text, int arrived, BufferShape shape, RespLimits limits, int protocol) {
        byte[] bytes = text.getBytes(ISO_8859_1);
        ByteBuf in = shape.of(bytes);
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

    static Object byTokens(RespReader reader, ByteBuf in, ReplyDecoder<?> decoder) {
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

    static Object outcome(Supplier<Object> read) {
        try {
            return comparable(read.get());
        } catch (RespException e) {
            return e.kind();
        } catch (ErrorReplyException | IllegalStateException | IllegalArgumentException e) {
            return new Refusal(e.toString());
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
                ? list.stream().map(TokenComparison::comparable).toList()
                : result;
    }
}
