package io.clusterwire.benchmarks.quick;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.benchmarks.quick.MainResults.Time;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.util.DefaultLocale;

class BarChartTest {
    @Test
    @DefaultLocale("ar-EG")
    void writesAsciiCoordinatesInALocaleWithOtherDigits() {
        assertThat(BarChart.svg("Slots", Map.of("hash", List.of(new Time("Jedis", 12.5, 1)))))
                .contains("viewBox=\"0 0 720 60\"")
                .isASCII();
    }
}
