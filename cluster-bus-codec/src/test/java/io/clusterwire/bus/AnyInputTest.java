package io.clusterwire.bus;

import io.clusterwire.testing.Fuzzer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class AnyInputTest {
    @Test
    void shouldPassChecksWithChangedFrames() {
        Fuzzer.replay(new BusFrameFuzz(), 2000);
    }
}
