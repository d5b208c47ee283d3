package io.clusterwire.netty.node.internal.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.clusterwire.slot.SlotSet;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeFolderTest {
    @TempDir
    Path path;

    private NodeFolder folder;

    @BeforeEach
    void lock() throws IOException {
        folder = NodeFolder.lock(path);
    }

    @AfterEach
    void unlock() throws IOException {
        Thread.interrupted();
        folder.unlock();
    }

    @Test
    void shouldLeaveNoTemporaryFileAfterAFailedSave() throws IOException {
        Files.createDirectories(path.resolve("kept-slots/obstacle"));
        Files.createDirectories(path.resolve("empty-replicas/obstacle"));

        assertThatThrownBy(() -> folder.saveKept(SlotSet.of(1))).hasMessageContaining("cannot write");
        assertThatThrownBy(() -> folder.saveEmptyReplicas(Set.of())).hasMessageContaining("cannot write");
        assertThat(path.toFile().list()).containsOnly("kept-slots", "empty-replicas", "nodes.lock");
    }

    @ParameterizedTest
    @DisabledOnOs(OS.WINDOWS)
    @ValueSource(strings = {"nodes.conf", "kept-slots", "empty-replicas"})
    void shouldRefuseALinkIntoAMissingFolder(String name) throws IOException {
        Files.createSymbolicLink(path.resolve(name), Path.of("second-link"));
        Files.createSymbolicLink(path.resolve("second-link"), Path.of("volume", name));

        assertThatThrownBy(this::assertFirstStart)
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("volume/" + name, "Mount its volume");

        Files.createDirectory(path.resolve("volume"));
        assertFirstStart();
    }

    private void assertFirstStart() throws IOException {
        assertThat(folder.restore(view -> fail("there is no file"))).isNull();
        assertThat(folder.kept()).isEqualTo(SlotSet.EMPTY);
        assertThat(folder.emptyReplicas()).isEmpty();
    }

    @Test
    void shouldSaveAndReadInAnInterruptedThread() throws IOException {
        Thread.currentThread().interrupt();
        folder.saveKept(SlotSet.of(1));

        assertThat(folder.kept()).isEqualTo(SlotSet.of(1));
        assertThat(Thread.interrupted()).isTrue();
    }

    @ParameterizedTest
    @EnabledOnOs(OS.WINDOWS)
    @ValueSource(booleans = {false, true})
    void shouldWaitForAReaderBeforeItGivesUp(boolean deletes) throws IOException {
        SlotSet next = deletes ? SlotSet.EMPTY : SlotSet.of(2);
        folder.saveKept(SlotSet.of(1));
        Thread.currentThread().interrupt();
        try (InputStream reader = new FileInputStream(path.resolve("kept-slots").toFile())) {
            assertThat(reader.read()).isNotNegative();
            long start = System.nanoTime();
            assertThatThrownBy(() -> folder.saveKept(next)).isInstanceOf(IOException.class);
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(500));
        }
        assertThat(folder.kept()).isEqualTo(SlotSet.of(1));
    }
}
