package io.clusterwire.netty.node.internal.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedFilesTest {
    private int attempts;

    private void failTwice() throws IOException {
        if (++attempts <= 2) {
            throw new AccessDeniedException("nodes.conf");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPauseBetweenAttemptsAndKeepTheInterruptFlag(boolean isInterrupted) throws IOException {
        SavedFiles.Operation operation = this::failTwice;
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        try {
            long start = System.nanoTime();
            SavedFiles.retry(5, operation);
            assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(2 * SavedFiles.PAUSE_NANOS);
        } finally {
            assertThat(Thread.interrupted()).isEqualTo(isInterrupted);
        }
        assertThat(attempts).isEqualTo(3);
    }

    @Test
    void shouldThrowTheFailureOfTheLastAttempt() {
        assertThatThrownBy(() -> SavedFiles.retry(1, this::failTwice)).isInstanceOf(AccessDeniedException.class);
        assertThat(attempts).isEqualTo(2);
    }
}
