package io.clusterwire.testkit.internal.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class HeldLoadTest {
    @TempDir
    Path folder;

    @Test
    void shouldFindAPipe() throws Exception {
        Path file = folder.resolve("dump.rdb");
        assertThat(HeldLoad.isPipe(file)).isFalse();
        assertThat(new ProcessBuilder("mkfifo", file.toString()).start().waitFor())
                .isZero();
        assertThat(HeldLoad.isPipe(file)).isTrue();
    }

    /** The server would be told to load a file that is missing. */
    @Test
    void shouldNotTakeASnapshotThatIsMovedAsideForThePipe() throws Exception {
        Path file = Files.createFile(folder.resolve("dump.rdb"));
        FutureTask<Boolean> moves = new FutureTask<>(() -> {
            for (int i = 0; i < 5_000; i++) {
                Files.move(Files.move(file, folder.resolve("snapshot.aside")), file);
            }
            return true;
        });
        Thread.ofPlatform().start(moves);
        int pipes = 0;
        while (!moves.isDone()) {
            pipes += HeldLoad.isPipe(file) ? 1 : 0;
        }
        moves.get();
        assertThat(pipes).isZero();
    }
}
