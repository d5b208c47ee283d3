package io.clusterwire.cli.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.testing.Allocation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RespLimitsTest {
    @Test
    void shouldWriteBigNumbersWithoutConvertingThem() {
        String digits = "7".repeat(2_000_000);
        byte[] input = ("(-00" + digits + "\r\n").getBytes(ISO_8859_1);
        List<CliRun> runs = new ArrayList<>();
        assertThat(Allocation.bytesOf(() -> runs.add(CliRun.with(input, "resp", "--format", "json"))))
                .isLessThan(50L * input.length);
        assertThat(runs.get(0).out()).isEqualTo("{\"type\":\"big number\",\"value\":-" + digits + "}\n");
    }

    /** Steps of 4 MiB would allocate ten times the input. The item is incomplete, so that printing does not count. */
    @ParameterizedTest
    @CsvSource({"'', resp", "'*1\r\n', resp --request"})
    void shouldAllocateInProportionToALongItem(String start, String command) {
        byte[] input = Arrays.copyOf((start + "$100000000\r\n").getBytes(ISO_8859_1), 72 << 20);
        List<CliRun> runs = new ArrayList<>();
        assertThat(Allocation.bytesOf(() -> runs.add(CliRun.with(input, command.split(" ", -1)))))
                .isLessThan(7L * input.length);
        assertThat(runs.get(0).err()).isEqualTo("incomplete\n");
    }

    @ParameterizedTest
    @CsvSource({"reply=8,0", "reply=7,2", "reply=5000000000,0", "reply=0,64", "bulk=5000000000,64"})
    void shouldLimitTheBytesOfAReply(String limit, int status) {
        assertThat(CliRun.with("*1\r\n:1\r\n".getBytes(ISO_8859_1), "resp", "--limit", limit)
                        .status())
                .isEqualTo(status);
    }
}
