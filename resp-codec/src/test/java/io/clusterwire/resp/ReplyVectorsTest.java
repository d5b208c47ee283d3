package io.clusterwire.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespVectors.Vector;
import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReplyVectorsTest {
    static Stream<Vector> vectors() {
        return RespVectors.of("reply").stream();
    }

    static Stream<Vector> completeVectors() {
        return vectors().filter(vector -> vector.verdict().equals("ok"));
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void shouldReadVectorInEveryShapeOfBuffer(Vector vector) {
        for (BufferShape shape : BufferShape.values()) {
            List<Object> values = new ArrayList<>();
            RespValueReader reader = new RespValueReader(values::add).protocol(vector.protocol());
            ByteBuf in = shape.of(vector.bytes());
            try {
                for (RespValue value = reader.next(in); value != null; value = reader.next(in)) {
                    values.add(value);
                }
                if (in.isReadable() || !reader.isBetweenItems()) {
                    values.add("...");
                }
            } catch (RespException e) {
                values.add("err:" + e.kind().code());
            }
            assertThat(values).as("%s", shape).isEqualTo(expected(vector));
            in.release();
        }
    }

    @ParameterizedTest
    @MethodSource("vectors")
    @Tag("long")
    void shouldReadVectorByteByByte(Vector vector) {
        int length = vector.bytes().length;
        assertThat(values(vector, Pieces.of(1, length))).isEqualTo(expected(vector));
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void shouldReadVectorCutInTwo(Vector vector) {
        int length = vector.bytes().length;
        List<Object> expected = expected(vector);
        for (int cut : Pieces.cuts(length)) {
            assertThat(values(vector, cut, length)).as("cut at %d", cut).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @MethodSource("completeVectors")
    void shouldNeedMoreBytesAfterEveryPrefix(Vector vector) {
        for (int cut : Pieces.cuts(vector.bytes().length)) {
            assertThat(values(vector, cut))
                    .as("prefix of %d bytes", cut)
                    .noneMatch(e -> e.toString().startsWith("err:"));
        }
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void shouldSkipToTheEndsOfItems(Vector vector) {
        int length = vector.bytes().length;
        List<Object> expected = ends(vector, RespReader::next, length);
        assertThat(ends(vector, RespReader::skip, length)).isEqualTo(expected);
        assertThat(ends(vector, RespReader::skip, Pieces.of(1, length))).isEqualTo(expected);
    }

    @ParameterizedTest
    @MethodSource("completeVectors")
    void shouldReadBackNotation(Vector vector) {
        for (Object value : values(vector, vector.bytes().length)) {
            RespValue back = RespValue.parse(value.toString());
            assertThat(back).isEqualTo(value).hasSameHashCodeAs(value).hasToString(value.toString());
        }
    }

    private static List<Object> values(Vector vector, int... ends) {
        return Pieces.values(vector.bytes(), RespLimits.DEFAULT, vector.protocol(), ends);
    }

    /** The items as values, then the verdict: the notation of doubles in the vectors differs. */
    private static List<Object> expected(Vector vector) {
        List<Object> all = new ArrayList<>();
        for (String item : vector.expected()) {
            all.add(item.equals("...") || item.startsWith("err:") ? item : RespValue.parse(item));
        }
        return all;
    }

    private interface Step {
        Object read(RespReader reader, ByteBuf in);
    }

    /** Where items end, if a reader reads by tokens or skips. */
    private static List<Object> ends(Vector vector, Step step, int... pieces) {
        RespReader reader = new RespReader().protocol(vector.protocol());
        List<Object> ends = Pieces.read(
                vector.bytes(),
                (in, all) -> {
                    Object result = step.read(reader, in);
                    if (result == RespType.NEED_MORE || Boolean.FALSE.equals(result)) {
                        return null;
                    }
                    return reader.endsItem() ? (Object) reader.offset() : "";
                },
                pieces);
        ends.removeIf(end -> end.equals("") || end.equals("..."));
        return ends;
    }
}
