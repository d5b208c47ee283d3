package io.clusterwire.testkit.internal.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Any program will do, as none is started. */
@DisabledOnOs(OS.WINDOWS)
class ServerChoiceTest {
    private static final Path SHELL = Path.of("/bin/sh");

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "java", " java "})
    void javaNodesAreTheDefault(String value) {
        assertThat(ServerChoice.programs(null, "source", value)).isEmpty();
    }

    @Test
    void theEnvironmentChoosesUnlessTheBuilderNamesFiles() {
        assertThat(ServerChoice.programs(null, "source", "/bin/sh, ls"))
                .map(path -> path.getFileName().toString())
                .containsExactly("sh", "ls");
        assertThat(ServerChoice.programs(List.of(), "source", "/bin/sh")).containsExactly(SHELL);
        assertThat(ServerChoice.programs(List.of(SHELL), "source", "ls")).containsExactly(SHELL);
        assertThat(ServerChoice.programs(List.of(SHELL), "source", "java")).containsExactly(SHELL);
    }

    @ParameterizedTest
    @CsvSource({"Linux, amd64", "Linux, aarch64", "Mac OS X, x86_64", "Mac OS X, aarch64"})
    void theArtifactHasAServerForEachPlatform(String system, String processor) {
        assertThat(getClass().getClassLoader().getResource(EmbeddedServer.resource(system, processor)))
                .isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"no-such-server", "/no/such/server", "/bin/sh,", "/bin/sh,java"})
    void aWrongValueIsAnErrorThatNamesItsSource(String value) {
        assertThatThrownBy(() -> ServerChoice.programs(null, "source", value))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("source: no ");
    }
}
