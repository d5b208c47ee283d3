package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value is checked while it is written, so a refusal can come after any number of bytes. */
class ValueWriterTest {
    private static final RespValue VALID = RespValue.parse("*[$\"next\", +\"OK\"]");
    private static final String VALID_BYTES = "*2\r\n$4\r\nnext\r\n+OK\r\n";

    /** Invalid values, each after no bytes, after many short strings, and after one that is longer than the window. */
    private static List<RespValue> refused() {
        RespValue status = RespText.simple("a\nb");
        RespAggregate attribute = RespAggregate.attribute(RespText.bulk("k"), RespAggregate.array(VALID, status));
        List<RespValue> all = new ArrayList<>(List.of(status, RespAggregate.attribute()));
        for (RespValue invalid : List.of(
                status,
                RespText.owning(RespType.SIMPLE_ERROR, new byte[] {'E', '\r'}),
                RespText.simple("x".repeat(600) + "\r"),
                nested(status, 20),
                RespAttributed.of(List.of(attribute), VALID),
                RespAttributed.of(List.of(RespAggregate.attribute()), status))) {
            RespValue many =
                    RespAggregate.of(RespType.SET, false, Collections.nCopies(100, RespText.bulk("0123456789")));
            all.add(RespAggregate.array(invalid));
            all.add(RespAggregate.array(many, invalid));
            all.add(RespAggregate.map(RespText.bulk("x".repeat(1500)), invalid));
        }
        return all;
    }

    private static RespValue nested(RespValue innermost, int depth) {
        RespValue value = innermost;
        for (int i = 0; i < depth; i++) {
            value = RespAggregate.of(RespType.ARRAY, true, List.of(value, RespScalar.of(1)));
        }
        return value;
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "READ_ONLY.*")
    void shouldLeaveNothingOfARefusedValue(BufferShape shape) {
        for (RespValue value : refused()) {
            assertLeavesNothing(shape.of(new byte[2500]).clear().writeByte('#'), value);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 700})
    void shouldLeaveNothingOfARefusedValueInABufferThatGrows(int before) {
        for (RespValue value : refused()) {
            RespWriterTest.destinations(new byte[before]).forEach(out -> assertLeavesNothing(out, value));
        }
    }

    private static void assertLeavesNothing(ByteBuf out, RespValue value) {
        RespWriter writer = new RespWriter().wrap(out);
        for (int protocol : new int[] {2, 3}) {
            String before = out.toString(ISO_8859_1);
            writer.protocol(protocol);
            assertThatIllegalArgumentException().isThrownBy(() -> writer.value(value));
            assertThatIllegalArgumentException().isThrownBy(() -> writer.reply(value));
            assertThat(out.toString(ISO_8859_1)).isEqualTo(before);
            writer.value(VALID);
            assertThat(out.toString(ISO_8859_1)).isEqualTo(before + VALID_BYTES);
        }
        out.release();
    }

    /** The value fails for its text or for its length, whichever comes first. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLeaveNothingOfARefusedValueAtTheMaximumCapacity(boolean direct) {
        for (RespValue value : refused()) {
            for (int room : new int[] {0, 1, VALID_BYTES.length(), 100, 512, 1000, 1600, 1800}) {
                for (int capacity : new int[] {1, 1 + room}) {
                    ByteBuf out =
                            direct ? Unpooled.directBuffer(capacity, 1 + room) : Unpooled.buffer(capacity, 1 + room);
                    RespWriter writer =
                            new RespWriter().wrap(out.writeByte('#')).protocol(3);
                    assertThatThrownBy(() -> writer.value(value))
                            .isInstanceOfAny(IllegalArgumentException.class, IndexOutOfBoundsException.class);
                    assertThat(out.toString(ISO_8859_1)).isEqualTo("#");
                    if (room >= VALID_BYTES.length()) {
                        writer.value(VALID);
                        assertThat(out.toString(ISO_8859_1)).isEqualTo("#" + VALID_BYTES);
                    }
                    out.release();
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 8, 9, 10, 100_000})
    void shouldWriteAValueOfAnyDepth(int depth) {
        RespValue value = nested(RespScalar.NULL_ARRAY, depth);
        assertThat(RespWriterTest.written(2, writer -> writer.value(value)))
                .isEqualTo("*2\r\n".repeat(depth) + "*-1\r\n" + ":1\r\n".repeat(depth));
        assertThat(RespWriterTest.written(3, writer -> writer.reply(value)))
                .isEqualTo("*?\r\n".repeat(depth) + "_\r\n" + ":1\r\n.\r\n".repeat(depth));
    }
}
