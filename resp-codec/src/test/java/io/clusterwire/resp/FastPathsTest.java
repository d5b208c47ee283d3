package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.EntryPoints.Malformed;
import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The fast paths for pushes and for the tokens of doubles need bytes after the line. A stream that arrives byte by byte
 * takes neither, so its results are the reference. For verbatim strings, the tokens are. A space stands for CR LF.
 */
class FastPathsTest {
    private static final RespLimits DEFAULT = RespLimits.DEFAULT;
    private static final List<BufferShape> SHAPES = List.of(BufferShape.HEAP, BufferShape.DIRECT);
    private static final String LONG_TEXT = "x".repeat(1500);

    /** Shows that a reader continues at the right byte, and lets it look ahead. */
    private static final String FOLLOWING = ">2 $7 message :1 +OK ";

    static Stream<String> inputs() {
        return Stream.of(
                ">3 $7 message $2 ch $5 hello ",
                ">4 $8 pmessage $2 c* $2 ch $0  ",
                ">3 $9 subscribe $2 ch :1 ",
                ">2 $10 invalidate *2 $1 a $1 b ",
                ">2 $10 invalidate _ ",
                ">3 $7 message $2 ch $1500 " + LONG_TEXT + " ",
                ">14 $1 k " + ":1 ".repeat(13),
                "*3 $7 message $2 ch $5 hello ",
                ">2 +kind ,1.50 ",
                ">2 =8 txt:kind #t ",
                ">2 $? ;4 kind ;0 :1 ",
                ">3 $4 kind |1 +a +b :1 ~? (12 . ",
                "|1 +a +b >2 $7 message :1 ",
                ">2 $4 kind >2 $7 message :1 :2 ",
                "*2 :1 >2 $7 message :2 :3 ",
                "*2 :1 >2 $9 subscribe :2 :3 ",
                "*? >2 $9 subscribe :2 . ",
                ">0 $7 message ",
                ">2 $-1 $7 message ",
                ">2 :1234567 :1 ",
                ">02 $7 message :1 ",
                "*2 *2 $1 a ,1.5 *2 $1 b ,-inf ",
                ",-1.23456789012345e+10 ",
                ",-1.234567890123456e+10 ",
                ",1e999 ");
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void shouldAgreeAtEachCut(String text) throws IOException {
        byte[] bytes = bytesOf(text);
        assertSameResults(bytes, DEFAULT, 3, Pieces.cuts(bytes.length));
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void shouldAgreeOnBothSidesOfEachLimit(String text) throws IOException {
        byte[] bytes = bytesOf(text);
        assertSameResults(bytes, DEFAULT, 2, 0);
        List<BiFunction<RespLimits, Integer, RespLimits>> setters = List.of(
                RespLimits::withBulk,
                RespLimits::withElements,
                RespLimits::withDepth,
                RespLimits::withLine,
                RespLimits::withNumber,
                RespLimits::withDoubleLine);
        for (BiFunction<RespLimits, Integer, RespLimits> setter : setters) {
            for (int limit : new int[] {1, 2, 3, 4, 5, 6, 7, 8, 13, 14, 20, 21, 1499, 1500}) {
                assertSameResults(bytes, setter.apply(DEFAULT, limit), 3, 0);
            }
        }
    }

    /** With malformed input, the pieces decide which of two errors comes first. */
    @ParameterizedTest
    @MethodSource("inputs")
    void shouldAgreeOnBothSidesOfTheLimitOfAReply(String text) throws IOException {
        byte[] bytes = bytesOf(text);
        if (!(results(bytes, DEFAULT, 3, BufferShape.HEAP, bytes.length).getLast() instanceof Malformed)) {
            int length = bytes.length - bytesOf("").length;
            assertSameResults(bytes, DEFAULT.withReply(length - 1), 3, 0);
            assertSameResults(bytes, DEFAULT.withReply(length), 3, 0);
        }
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void shouldAgreeAfterAChangeOfOneByte(String text) throws IOException {
        for (int at = 0; at < Math.min(14, text.length()); at++) {
            for (byte other : "\r\n0-$>x".getBytes(ISO_8859_1)) {
                byte[] bytes = bytesOf(text);
                bytes[at] = other;
                assertSameResults(bytes, DEFAULT, 3, 0);
            }
        }
    }

    static Stream<String> verbatimStrings() {
        return Stream.of(
                "=9 txt:hello ",
                "=4 txt: ",
                "=3 txt:a ",
                "=6 txt;12 ",
                "=6 txt:123 ",
                "*2 =6 txt:12 =6 mkd:12 ",
                "=1504 txt:" + LONG_TEXT + " ",
                "=1503 txt:" + LONG_TEXT + " ");
    }

    @ParameterizedTest
    @MethodSource("verbatimStrings")
    void shouldDecodeAVerbatimStringAsItsTokensDo(String text) {
        String wire = text.replace(" ", "\r\n");
        Random random = new Random(1);
        for (BufferShape shape : SHAPES) {
            for (ReplyDecoder<?> decoder : EntryPoints.DECODERS) {
                new EntryPoints(wire, DEFAULT, 3).assertSameOutcome(decoder, shape, random);
            }
            new EntryPoints(wire, DEFAULT, 2).assertSameOutcome(ReplyDecoder.VALUE, shape, random);
            for (int limit : new int[] {4, 5, 1499, 1500}) {
                new EntryPoints(wire, DEFAULT.withBulk(limit), 3).assertSameOutcome(ReplyDecoder.VALUE, shape, random);
            }
            if (text.length() < LONG_TEXT.length()) {
                new EntryPoints(wire, DEFAULT, 3).assertSameOutcomeAtEverySplit(ReplyDecoder.VALUE, shape, random);
            }
        }
    }

    private static byte[] bytesOf(String text) {
        return (text + FOLLOWING).replace(" ", "\r\n").getBytes(ISO_8859_1);
    }

    private static void assertSameResults(byte[] bytes, RespLimits limits, int protocol, int... cuts)
            throws IOException {
        int[] eachByte = IntStream.rangeClosed(1, bytes.length).toArray();
        List<Object> expected = results(bytes, limits, protocol, BufferShape.HEAP, eachByte);
        for (BufferShape shape : SHAPES) {
            for (int cut : cuts) {
                assertThat(results(bytes, limits, protocol, shape, cut, bytes.length))
                        .as(() -> shape + ", cut at " + cut + ", " + limits + ": " + new String(bytes, ISO_8859_1))
                        .isEqualTo(expected);
            }
        }
    }

    /** {@return what each entry point reads, one after the other, from pieces with these ends} */
    private static List<Object> results(byte[] bytes, RespLimits limits, int protocol, BufferShape shape, int... ends)
            throws IOException {
        List<Object> results = new ArrayList<>();
        if (protocol == 3) {
            stream(new ReplyStream(inPieces(bytes, ends), limits, results::add), results);
        }
        RespValueReader values = new RespValueReader(limits, results::add).protocol(protocol);
        RespReader decoding = new RespReader(limits).protocol(protocol).pushes(results::add);
        RespReader measuring = new RespReader(limits).protocol(protocol);
        RespReader tokens = new RespReader(limits).protocol(protocol);
        List<Consumer<ByteBuf>> readers = List.of(
                in -> {
                    for (RespType type = tokens.next(in); type != RespType.NEED_MORE; type = tokens.next(in)) {
                        Object number = type == RespType.DOUBLE ? tokens.doubleValue() : "";
                        results.add(List.of(type, number, tokens.payloadLength(), tokens.isOutOfBand()));
                    }
                },
                in -> {
                    for (int length = measuring.itemLength(in); length >= 0; length = measuring.itemLength(in)) {
                        results.add(in.skipBytes(length).readerIndex());
                    }
                },
                in -> {
                    while (decoding.tryRead(in, ReplyDecoder.VALUE, results::add)) {
                        results.add(decoding.offset());
                    }
                },
                in -> {
                    for (RespValue reply = values.next(in); reply != null; reply = values.next(in)) {
                        results.add(List.of(reply, values.offset()));
                    }
                });
        ByteBuf in = shape.of(bytes);
        for (Consumer<ByteBuf> reader : readers) {
            in.clear();
            try {
                IntStream.of(ends).forEach(end -> reader.accept(in.writerIndex(end)));
            } catch (RespException e) {
                results.add(new Malformed(e.kind(), e.offset()));
            }
        }
        in.release();
        return results;
    }

    private static void stream(ReplyStream stream, List<Object> results) throws IOException {
        try {
            while (true) {
                results.add(stream.readPushOrReply());
            }
        } catch (EOFException e) {
            results.add(e.getMessage());
        } catch (RespException e) {
            results.add(new Malformed(e.kind(), e.offset()));
        }
    }

    private static InputStream inPieces(byte[] bytes, int[] ends) {
        return new ByteArrayInputStream(bytes) {
            private int piece;

            @Override
            public synchronized int read(byte[] target, int at, int length) {
                while (piece < ends.length - 1 && ends[piece] <= pos) {
                    piece++;
                }
                return super.read(target, at, Math.min(length, ends[piece] - pos));
            }
        };
    }
}
