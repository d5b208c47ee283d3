package io.clusterwire.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.BufferMethods;
import org.junit.jupiter.api.Test;

class BufferMethodsTest {
    @Test
    void shouldOnlyReadBuffers() throws Exception {
        assertThat(BufferMethods.of(SlotHash.class))
                .as("a method that writes needs a test that extends FailedWriteContract")
                .map(BufferMethods::name)
                .containsOnly("ByteBufSlotHash.slot", "ByteBufSlotHash.crc16", "ByteBufSlotHash.tagBounds");
    }
}
