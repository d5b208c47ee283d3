package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.clusterwire.testing.Allocation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link RespWriter#writeCommand}: the bytes, the calls of the stream, and the memory. */
class WriteCommandAllocationTest {
    private static final class Recorder extends ByteArrayOutputStream {
        final List<String> calls = new ArrayList<>();

        @Override
        public synchronized void write(byte[] bytes, int from, int length) {
            calls.add("write");
            super.write(bytes, from, length);
        }

        @Override
        public void flush() {
            calls.add("flush");
        }
    }

    private interface Write {
        void to(OutputStream out) throws IOException;
    }

    private static byte[] kept;

    /** Keeps the array, so that the compiler cannot remove it. */
    private static final OutputStream SINK = new ByteArrayOutputStream() {
        @Override
        public synchronized void write(byte[] bytes, int from, int length) {
            kept = bytes;
        }
    };

    @Test
    void shouldWriteAnyWordsInOneCallAndFlush() throws IOException {
        Random random = new Random(60);
        String[] endings = {"", "", "\u007f", "\u0080", "é", "\u0141", "北", "😀", "\ud83d", "\ude00x"};
        int[] lengths = {0, 1, 3, 7, 8, 9, 10, 16, 17, 99, 100, 1024, 1025, 9999, 10_000};
        for (int round = 0; round < 500; round++) {
            String[] words = new String[round == 0 ? 1025 : 1 + random.nextInt(11)];
            Arrays.setAll(
                    words,
                    i -> "x".repeat(lengths[random.nextInt(lengths.length)]) + endings[random.nextInt(endings.length)]);
            ByteArrayOutputStream expected = new ByteArrayOutputStream();
            expected.write(("*" + words.length + "\r\n").getBytes(UTF_8));
            for (String word : words) {
                expected.write(("$" + word.getBytes(UTF_8).length + "\r\n" + word + "\r\n").getBytes(UTF_8));
            }
            for (Write write : both(words)) {
                Recorder out = new Recorder();
                write.to(out);
                assertThat(out.toByteArray()).isEqualTo(expected.toByteArray());
                assertThat(out.calls).containsExactly("write", "flush");
            }
        }
    }

    @Test
    void shouldWriteNothingOfAnInvalidCommand() {
        Recorder out = new Recorder();
        both().forEach(write -> assertThatIllegalArgumentException().isThrownBy(() -> write.to(out)));
        assertThatNullPointerException().isThrownBy(() -> RespWriter.writeCommand(out, "GET", null));
        assertThatNullPointerException()
                .isThrownBy(() -> RespWriter.writeCommand(out, Arrays.asList(new byte[1], null)));
        assertThat(out.calls).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {16, 1000, 20_000})
    void shouldAllocateLittleMoreThanTheCommand(int length) {
        List<Write> writes = both("GET", "k".repeat(length));
        assertThat(allocated(writes.get(0))).as("text").isLessThan(2L * length + 160);
        assertThat(allocated(writes.get(1))).as("bytes").isLessThan(length + 128L);
        assertThat(kept).hasSizeGreaterThan(length);
    }

    private static long allocated(Write write) {
        return Allocation.bytesPerCall(() -> {
            try {
                write.to(SINK);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static List<Write> both(String... words) {
        List<byte[]> bytes = Stream.of(words).map(word -> word.getBytes(UTF_8)).toList();
        return List.of(out -> RespWriter.writeCommand(out, words), out -> RespWriter.writeCommand(out, bytes));
    }
}
