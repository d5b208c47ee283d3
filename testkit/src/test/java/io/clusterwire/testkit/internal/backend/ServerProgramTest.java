package io.clusterwire.testkit.internal.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(OS.WINDOWS)
class ServerProgramTest {
    @TempDir
    Path folder;

    private Path printing(String text) throws IOException {
        Path program = Files.writeString(folder.resolve("server"), "#!/bin/sh\necho '" + text + " sha=00000000:0'\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        return program;
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            Redis server v=7.12.0,       false
            Redis server v=8.8.0,        false
            Redis server v=8.10.2,       false
            Redis server v=8.11.224,     true
            Redis server v=8.12.0,       true
            Redis server v=9.0.0,        true
            Redis server v=10.0.1,       true
            # This development build does not refuse a bus without TLS.
            Redis server v=255.255.255,  false
            Valkey server v=9.1.0,       false
            Valkey server v=255.255.255, false
            no version,                  false
            """)
    void onlyRedisFromThePreReleasesOf812OnProtectsItsBus(String version, boolean protectsBus) throws IOException {
        assertThat(ServerProgram.of(printing(version)).protectsBus()).isEqualTo(protectsBus);
    }

    @Test
    void aReplacedProgramIsExaminedAgain() throws IOException {
        Path program = Files.setLastModifiedTime(printing("Redis server v=8.8.0"), FileTime.fromMillis(0));
        assertThat(ServerProgram.of(program).protectsBus()).isFalse();
        assertThat(ServerProgram.of(printing("Redis server v=8.12.0")).protectsBus())
                .isTrue();
    }

    @Test
    void aProgramThatIsStillOpenForWritingIsStartedOnceItIsClosed() throws Exception {
        Path program = printing("Redis server v=8.8.0");
        FutureTask<ServerProgram> examined = new FutureTask<>(() -> ServerProgram.of(program));
        Thread thread = new Thread(examined);
        try (OutputStream writer = Files.newOutputStream(program, StandardOpenOption.APPEND)) {
            writer.write('\n');
            thread.start();
            while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
                thread.join(1);
            }
        }

        assertThat(examined.get().version()).isEqualTo("Redis server v=8.8.0");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aProgramThatStaysOpenForWritingFailsWithTheCause() throws IOException {
        Path program = printing("Redis server v=8.8.0");
        try (OutputStream writer = Files.newOutputStream(program, StandardOpenOption.APPEND)) {
            writer.write('\n');

            assertThatThrownBy(() -> ServerProgram.of(program))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining(program.toString());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.1 127.0.0.2 | true
            "localhost"  -::1   | true
            127.0.0.1 192.0.2.1 | false
            * -::*              | false
            """)
    void theProtectionIsTurnedOffOnLoopbackOnly(String bind, boolean isLoopback) {
        List<Map.Entry<String, String>> settings = List.of(Map.entry("bind", bind));
        Setup setup = new Setup(List.of(), settings, Duration.ZERO, "", false, Duration.ZERO, false);
        assertThat(setup.bindsLoopbackOnly()).isEqualTo(isLoopback);
    }
}
