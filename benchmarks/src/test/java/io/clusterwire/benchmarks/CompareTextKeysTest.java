package io.clusterwire.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.benchmarks.CompareTextKeys.Column;
import io.clusterwire.benchmarks.TextKeyJvm.Use;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompareTextKeysTest {
    @Test
    void shouldKeepOtherAlphabetsOutOfTheAsciiJvm() {
        for (TextKey kind : TextKey.values()) {
            boolean ascii = Use.ASCII.kinds().contains(kind);
            assertThat(kind.keys()).allMatch(key -> key.chars().allMatch(c -> c < 0x80) == ascii);
        }
    }

    /** The measuring JVM fails if the results of two libraries differ. */
    @Test
    void shouldGiveAllLibrariesTheSameWork() throws Exception {
        assertThat(Ratios.fromNewJvm(TextKeyJvm.class, "CLASSES", "1")).hasSize(2 * TextKey.values().length);
    }

    @Test
    void shouldPrintOnlyMeasuredKindsAndTheirMeans() {
        assertThat(CompareTextKeys.table(List.of(
                        new Column("slot", Use.ASCII, List.of(1.0, 4.0, 1.0, 4.0, 1.0, 4.0)),
                        new Column("write", Use.CLASSES, List.of(3.0, 3.0, 3.0, 3.0, 3.0, 3.0, 3.0, 3.0, 1.0, 1.0)))))
                .startsWith("| keys | slot, ASCII | write, classes |\n|---|---:|---:|\n")
                .contains("| a UUID as tag | 4.0 | 3.0 |", "| 5 to 30 Cyrillic letters |  | 1.0 |")
                .contains("| **geometric mean of the ASCII keys** | 2.0 | 3.0 |\n")
                .endsWith("| **geometric mean of the other keys** |  | 1.7 |\n");
    }
}
