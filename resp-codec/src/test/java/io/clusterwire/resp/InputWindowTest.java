package io.clusterwire.resp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InputWindowTest {
    private final InputWindow window = new InputWindow() {};

    @Test
    void shouldReuseItsArraysUntilOneIsTooShort() {
        byte[] small = window.scratch(InputWindow.SIZE);
        byte[] large = window.scratch(5000);
        assertThat(window.scratch(InputWindow.SIZE)).isSameAs(small);
        assertThat(window.scratch(5000)).isSameAs(large);
        assertThat(window.scratch(5001)).hasSize(5001);
    }
}
