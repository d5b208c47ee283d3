package io.clusterwire.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FiguresTest {
    @Test
    void shouldPrintTwoSignificantDigits() {
        assertThat(DoubleStream.of(0, 0.0444, 0.5, 0.996, 2, 9.96, 38.58, 119_689, Double.NaN)
                        .mapToObj(Figures::of))
                .containsExactly("0", "0.044", "0.50", "1.0", "2.0", "10", "39", "120,000", "NaN");
        assertThat(DoubleStream.of(0.01, 5.2, 127).mapToObj(Figures::bytes)).containsExactly("0", "5", "130");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        2.7;   0.0055;              0.1
        0.95;  0.019;               0.02
        27;    3.4;                 4
        2;     0.4000000000000001;  0.4
        9.96;  0.2;                 1
        1400;  12;                  100
        2;     1234;                1,300
        2;     0;                   0.0
        2;     NaN;                 NaN
        """)
    void shouldRoundAnErrorUpToTheLastDigitOfItsValue(double value, double error, String text) {
        assertThat(Figures.error(value, error)).isEqualTo(text);
    }
}
