package io.clusterwire.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class FiguresTest {
    @Test
    void shouldPrintTwoSignificantDigits() {
        assertThat(DoubleStream.of(0, 0.0444, 0.5, 0.996, 2, 9.96, 38.58, 119_689, Double.NaN)
                        .mapToObj(Figures::of))
                .containsExactly("0", "0.044", "0.50", "1.0", "2.0", "10", "39", "120,000", "NaN");
        assertThat(DoubleStream.of(0.01, 5.2, 127).mapToObj(Figures::bytes)).containsExactly("0", "5", "130");
    }
}
