package io.clusterwire.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespVectors.Vector;
import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RequestVectorsTest {
    static Stream<Vector> vectors() {
        return RespVectors.of("request").stream();
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void shouldReadVectorInEveryShapeOfBuffer(Vector vector) {
        for (BufferShape shape : BufferShape.values()) {
            RespRequestReader reader = reader(vector);
            List<Object> requests = new ArrayList<>();
            ByteBuf in = shape.of(vector.bytes());
            try {
                for (Object request = next(reader, in); request != null; request = next(reader, in)) {
                    requests.add(request);
                }
                if (in.isReadable()) {
                    requests.add("...");
                }
            } catch (RespException e) {
                requests.add("err:" + e.kind().code());
            }
            assertThat(requests).as("%s", shape).isEqualTo(vector.expected());
            in.release();
        }
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void shouldReadVectorByteByByte(Vector vector) {
        // Each piece of a long request is given together with all bytes before it.
        int length = vector.bytes().length;
        assertThat(requests(vector, Pieces.of(length < 4096 ? 1 : 1023, length)))
                .isEqualTo(vector.expected());
    }

    @ParameterizedTest
    @MethodSource("vectors")
    @Tag("long")
    void shouldReadVectorCutInTwo(Vector vector) {
        int length = vector.bytes().length;
        for (int cut : Pieces.cuts(length)) {
            assertThat(requests(vector, cut, length)).as("cut at %d", cut).isEqualTo(vector.expected());
        }
    }

    private static List<Object> requests(Vector vector, int... ends) {
        RespRequestReader reader = reader(vector);
        return Pieces.read(vector.bytes(), (in, all) -> next(reader, in), ends);
    }

    private static RespRequestReader reader(Vector vector) {
        boolean oldLimit = vector.note().contains("ctx:args1M");
        return new RespRequestReader(oldLimit ? RespLimits.DEFAULT.withArguments(1048576) : RespLimits.DEFAULT)
                .authenticated(!vector.note().contains("ctx:unauth"));
    }

    private static @Nullable Object next(RespRequestReader reader, ByteBuf in) {
        int count = reader.next(in);
        if (count <= 0) {
            return count == RespRequestReader.NO_REQUEST ? "noop" : null;
        }
        return Arrays.stream(reader.copyArguments(in))
                .map(argument ->
                        RespText.of(RespType.BULK_STRING, argument).toString().substring(1))
                .toList()
                .toString();
    }
}
