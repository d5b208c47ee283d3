package io.clusterwire.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyListTest {
    @TempDir
    Path folder;

    private List<byte[]> read(String text, Charset charset) throws IOException {
        return KeyList.read(Files.writeString(folder.resolve("keys"), text, charset));
    }

    @Test
    void readsFilesAsEditorsSaveThem() throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertThat(read("\uFEFFfoo\r\n\r\né b", charset))
                    .map(key -> new String(key, StandardCharsets.UTF_8))
                    .containsExactly("foo", "é b");
        }
        assertThat(read("ÿ\n", StandardCharsets.ISO_8859_1)).containsExactly(new byte[] {-1});
    }

    @Test
    void refusesMalformedUtf16() {
        assertThatThrownBy(() -> read("ÿþa", StandardCharsets.ISO_8859_1)).hasMessageContaining("malformed UTF-16");
    }

    @Test
    void samplesAllOfALongFile() throws IOException {
        List<byte[]> keys = read("a\n".repeat(50_000) + "b\n".repeat(50_000), StandardCharsets.UTF_8);
        assertThat(keys).hasSize(KeyList.MOST_KEYS);
        assertThat(keys.stream().filter(key -> key[0] == 'b').count()).isBetween(16_000L, 16_800L);
    }

    @Test
    void refusesFilesWithoutKeysOrLines() {
        assertThatThrownBy(() -> read("\n", StandardCharsets.UTF_8)).hasMessageContaining("no key");
        assertThatThrownBy(() -> read("a".repeat((16 << 20) + 1), StandardCharsets.UTF_8))
                .hasMessageContaining("16 MiB");
    }

    @Test
    void allLibrariesAgreeOnTheSample() throws Exception {
        int[] slots = KeyList.sample().stream().mapToInt(Contestants::naiveSlot).toArray();
        for (MixState state : List.of(new MixOfBytesBenchmark(), new MixOfStringBenchmark())) {
            state.prepare();
            for (Method method : state.getClass().getDeclaredMethods()) {
                int[] found = new int[slots.length];
                for (int i = 0; i < found.length; i++) {
                    found[i] = (int) method.invoke(state);
                }
                assertThat(found).as("%s", method).isEqualTo(slots);
            }
        }
    }
}
