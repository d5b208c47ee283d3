package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.BufferShape;
import io.clusterwire.testing.Cost;
import io.clusterwire.testing.Delivery;
import io.clusterwire.testing.FuzzTarget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Replies: tokens, skipped items and values agree, however the bytes arrive, and what was read is written as it was. */
final class ReplyFuzz implements FuzzTarget {
    private static final int BYTES_PER_BYTE = 200;
    private static final int LONGEST_SEED = 1000;
    private static final int EVERY = 29;
    private static final List<ReplyDecoder<?>> DECODERS = List.of(
            ReplyDecoder.BYTES,
            ReplyDecoder.BOOLEAN,
            ReplyDecoder.listOf(ReplyDecoder.STRING),
            ReplyDecoder.listOf(ReplyDecoder.listOf(ReplyDecoder.DOUBLE)),
            ReplyDecoder.mapOf(ReplyDecoder.STRING, ReplyDecoder.VALUE),
            ReplyDecoder.mapOf(ReplyDecoder.VALUE, ReplyDecoder.LONG),
            ReplyDecoder.listOf(ReplyDecoder.arrayOf(array -> array.get(1, ReplyDecoder.listOf(ReplyDecoder.STRING)))));

    private interface Step {
        /** Returns whether an item ended; false if more bytes are needed. */
        boolean endItem(RespReader reader, ByteBuf in);
    }

    @Override
    public List<byte[]> seeds() {
        List<byte[]> captures = Captures.ALL.values().stream()
                .filter(bytes -> bytes.length < LONGEST_SEED)
                .toList();
        return Stream.concat(
                        RespVectors.of("reply").stream().map(RespVectors.Vector::bytes),
                        Stream.iterate(0, i -> i < captures.size(), i -> i + EVERY)
                                .map(captures::get))
                .toList();
    }

    @Override
    public void check(byte[] input) {
        for (int protocol = 2; protocol <= 3; protocol++) {
            List<Object> values = values(input, protocol, Delivery.WHOLE);
            assertThat(values(input, protocol, Delivery.IN_PIECES)).isEqualTo(values);
            assertThat(tokens(input, protocol, true, Delivery.IN_PIECES))
                    .isEqualTo(tokens(input, protocol, false, Delivery.WHOLE));
            List<Object> ends = ends(input, protocol, ReplyFuzz::readTokens, Delivery.WHOLE);
            assertThat(ends(input, protocol, RespReader::skip, Delivery.IN_PIECES))
                    .isEqualTo(ends);
            assertThat(ends(input, protocol, ReplyFuzz::measure, Delivery.IN_PIECES))
                    .isEqualTo(ends);
            for (Object value : values) {
                if (value instanceof RespValue read) {
                    checkValue(read, protocol);
                }
            }
        }
        List<Object> values = values(input, 3, Delivery.WHOLE);
        assertThat(decoded(input, ReplyDecoder.VALUE, Delivery.IN_PIECES))
                .isEqualTo(decoded(input, ReplyDecoder.VALUE, Delivery.WHOLE))
                .isSubsetOf(values);
        ReplyDecoder<?> decoder = DECODERS.get(input.length % DECODERS.size());
        assertThat(decoded(input, decoder, Delivery.IN_PIECES))
                .isEqualTo(decoded(input, decoder, Delivery.WHOLE))
                .hasSameSizeAs(decoded(input, ReplyDecoder.VALUE, Delivery.WHOLE));
        Random random = new Random(Arrays.hashCode(input));
        // A push before the reply would be consumed while the reply is incomplete. The reference is recursive.
        if (input.length > 0 && input[0] != '>' && input[0] != '|') {
            new EntryPoints(new String(input, ISO_8859_1), RespLimits.DEFAULT.withDepth(100), 3)
                    .assertSameOutcome(EntryPoints.anyDecoder(random), BufferShape.DIRECT, random);
        }
        Cost.assertLinear(input, BYTES_PER_BYTE, bytes -> values(bytes, 3, Delivery.WHOLE));
    }

    /** The results of a decoder and the pushes. */
    private static List<Object> decoded(byte[] input, ReplyDecoder<?> decoder, Delivery delivery) {
        List<Object> results = new ArrayList<>();
        RespReader reader = new RespReader().pushes(results::add);
        read(input, delivery, results, in -> {
            for (boolean more = true; more; ) {
                try {
                    more = reader.tryRead(
                            in, decoder, result -> results.add(result instanceof byte[] b ? RespText.bulk(b) : result));
                } catch (ErrorReplyException | IllegalStateException e) {
                    results.add(e.getMessage());
                }
            }
        });
        return results;
    }

    private static void checkValue(RespValue value, int protocol) {
        ByteBuf out = Unpooled.buffer();
        new RespWriter().wrap(out).protocol(protocol).value(value).finish();
        List<RespValue> pushes = new ArrayList<>();
        RespValue again = new RespValueReader(pushes::add).protocol(protocol).next(out);
        assertThat(again == null ? pushes.get(0) : again).isEqualTo(value).hasSameHashCodeAs(value);
        assertThat(out.isReadable()).isFalse();
        assertThat(RespValue.parse(value.toString())).isEqualTo(value);
        ErrorReply error = ErrorReply.of(value);
        assertThat(error != null).isEqualTo(value.isError());
        Push.ofSubscriber(value);
        try {
            assertThat(HelloReply.of(value).value().childCount()).isNotNegative();
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageContaining("expected");
        }
    }

    /** Reads, and adds the error to what was read. */
    private static void read(byte[] input, Delivery delivery, List<Object> items, Consumer<ByteBuf> read) {
        try {
            delivery.deliver(input, read);
        } catch (RespException e) {
            assertThat(e.getMessage()).hasSizeLessThan(500);
            assertThat(e.offset()).isBetween(0L, (long) input.length);
            items.add(e.kind() + " at " + e.offset());
        }
    }

    private static List<Object> values(byte[] input, int protocol, Delivery delivery) {
        List<Object> values = new ArrayList<>();
        RespValueReader reader = new RespValueReader(values::add).protocol(protocol);
        read(input, delivery, values, in -> {
            for (RespValue value = reader.next(in); value != null; value = reader.next(in)) {
                values.add(value);
            }
        });
        return values;
    }

    /** Lines of type, depth and content. */
    private static List<Object> tokens(byte[] input, int protocol, boolean inParts, Delivery delivery) {
        List<Object> lines = new ArrayList<>();
        RespReader reader = new RespReader().protocol(protocol).payloadsInParts(inParts);
        StringBuilder line = new StringBuilder();
        read(input, delivery, lines, in -> {
            for (RespType type = reader.next(in); type != RespType.NEED_MORE; type = reader.next(in)) {
                if (line.isEmpty()) {
                    line.append(type).append(reader.depth()).append(reader.isOutOfBand() ? "push " : " ");
                }
                if (type.isAggregate() || reader.isStreamed()) {
                    line.append(reader.count());
                } else if (type == RespType.INTEGER) {
                    line.append(reader.longValue());
                } else if (hasPayload(type)) {
                    for (int i = 0; i < reader.payloadLength(); i++) {
                        line.append((char) in.getByte(reader.payloadIndex() + i));
                    }
                }
                if (reader.isLastPart()) {
                    lines.add(line.toString());
                    line.setLength(0);
                }
            }
        });
        return lines;
    }

    private static boolean hasPayload(RespType type) {
        return type.isError()
                || switch (type) {
                    case SIMPLE_STRING, BULK_STRING, VERBATIM_STRING, CHUNK, DOUBLE, BIG_NUMBER -> true;
                    default -> false;
                };
    }

    /** Where replies and pushes end. */
    private static List<Object> ends(byte[] input, int protocol, Step step, Delivery delivery) {
        List<Object> ends = new ArrayList<>();
        RespReader reader = new RespReader().protocol(protocol);
        read(input, delivery, ends, in -> {
            while (step.endItem(reader, in)) {
                ends.add(reader.offset());
            }
        });
        return ends;
    }

    private static boolean readTokens(RespReader reader, ByteBuf in) {
        while (reader.next(in) != RespType.NEED_MORE) {
            if (reader.endsItem()) {
                return true;
            }
        }
        return false;
    }

    private static boolean measure(RespReader reader, ByteBuf in) {
        int length = reader.itemLength(in);
        in.skipBytes(Math.max(0, length));
        return length >= 0;
    }
}
