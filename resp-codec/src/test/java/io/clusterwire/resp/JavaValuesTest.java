package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.CharBuffer;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.DoubleAccumulator;
import org.junit.jupiter.api.Test;

class JavaValuesTest {
    @Test
    void shouldCopyScalars() {
        byte[] bytes = {-1};
        RespValue value = RespValue.ofJava(Arrays.<Object>asList(null, bytes, "é", CharBuffer.wrap("12"), true));
        bytes[0] = 0;
        assertThat(value).hasToString("*[nil, $\"\\xff\", $\"\\xc3\\xa9\", $\"12\", #t]");
        assertThat(RespValue.ofJava(null)).isEqualTo(RespScalar.NULL);
    }

    @Test
    void shouldLoseNoDigitOfANumber() {
        for (Number n : List.<Number>of(
                (byte) -1, (short) 2, 3, Long.MIN_VALUE, Long.MAX_VALUE, new AtomicLong((1L << 53) + 1))) {
            assertThat(RespValue.ofJava(n)).isEqualTo(RespScalar.of(n.longValue()));
        }
        for (Number n : List.<Number>of(
                1.0, 2f, -0.0, Double.NaN, Float.NEGATIVE_INFINITY, new DoubleAccumulator(Double::sum, 0.5))) {
            assertThat(RespValue.ofJava(n)).isEqualTo(RespScalar.of(n.doubleValue()));
        }
        assertThat(RespValue.ofJava(BigInteger.TWO.pow(64))).hasToString("(18446744073709551616");
        assertThat(RespValue.ofJava(new BigDecimal("0.12345678901234567890")).text())
                .isEqualTo("0.12345678901234567890");
        assertThat(ReplyDecoder.DOUBLE.decode(RespValue.ofJava(new BigDecimal("1E+3"))))
                .isEqualTo(1000);
    }

    @Test
    void shouldKeepTheKindAndOrderOfAggregates() {
        List<Object> entries = List.of(Map.entry(2, List.of()), new SimpleEntry<>(null, null), Map.entry(2, Map.of()));
        assertThat(RespValue.ofJava(entries)).hasToString("%{:2 => *[], nil => nil, :2 => %{}}");
        Set<Integer> twice = Set.of(1);
        assertThat(RespValue.ofJava(Map.of(twice, new ArrayDeque<>(List.of(twice)))))
                .hasToString("%{~[:1] => *[~[:1]]}");
    }

    @Test
    void shouldNameAnotherType() {
        for (Object other : List.of(new int[0], new String[0], 'c', new IOException(), Map.entry(1, 2))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> RespValue.ofJava(List.of(other, 1)))
                    .withMessageStartingWith(other.getClass().getTypeName());
        }
    }

    @Test
    void shouldHaveTheDepthLimitOfTheReaders() {
        Object nested = List.of();
        for (int depth = 1; depth < 1024; depth++) {
            nested = List.of(Map.entry(1, nested));
        }
        byte[] wire = ("%1\r\n:1\r\n".repeat(1023) + "*0\r\n").getBytes(ISO_8859_1);
        assertThat(RespValue.ofJava(nested)).isEqualTo(ReplyDecoder.VALUE.decode(wire));
        List<Object> deeper = List.of(nested);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RespValue.ofJava(deeper))
                .withMessageContaining("at most 1024 levels");
    }

    @Test
    void shouldRejectACycle() {
        List<Object> list = new ArrayList<>();
        list.add(Map.of("again", list));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RespValue.ofJava(list))
                .withMessageContaining("cycle");
    }
}
