package io.clusterwire.cli.slot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.slot.SlotHash;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists of keys as editors save them. */
class KeyListTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldReadAListWithAByteOrderMark(String charset) {
        // The long key crosses buffers, with surrogate pairs at even and odd positions.
        String[] keys = {"foo", "", "{ä}b", "a😀".repeat(30_000), "last"};

        CliRun run = CliRun.with(("\ufeff" + String.join("\r\n", keys)).getBytes(Charset.forName(charset)), "slot");

        assertThat(run.lines())
                .extracting(line -> Integer.parseInt(line.split("\t", 2)[0]))
                .startsWith(12182)
                .containsExactlyElementsOf(Stream.of(keys).map(SlotHash::slot).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void shouldWarnOnceOfLinesThatEndInCrAlone(String charset) {
        Map<String, Integer> firstLines =
                Map.of("a\rb\r", 1, "a\rb\n", 1, "a\r", 1, "a\r\nb\nc\rd\ne\rf\n", 3, "k".repeat(70_000) + "\rb", 1);

        firstLines.forEach((text, line) -> {
            CliRun run = CliRun.with(("\ufeff" + text).getBytes(Charset.forName(charset)), "slot");

            assertThat(run.status()).isZero();
            assertThat(run.lines()).hasSize(text.split("\n").length);
            assertThat(run.err()).containsOnlyOnce("warning").contains("line " + line + ": warning: a CR without LF");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"b ", "b\t", " "})
    void shouldWarnOnceOfABlankAtTheEndOfAKey(String key) {
        CliRun run = CliRun.with(("a a\r\n" + key + "\r\nc \r\n").getBytes(UTF_8), "slot");

        assertThat(run.status()).isZero();
        assertThat(run.lines()[1]).startsWith(SlotHash.slot(key) + "\t");
        assertThat(run.err()).containsOnlyOnce("warning").contains("line 2: warning: a space or tab");
    }

    @Test
    void shouldNotWarnOfCrLfOrOfACrInAnExactKey() {
        // One of the line ends is divided between two buffers.
        String list = "a\r\n".repeat(70_000);

        assertThat(CliRun.with(list.getBytes(UTF_8), "slot").err()).isEmpty();
        assertThat(CliRun.with("a\rb\0".getBytes(UTF_8), "slot", "-0").err()).isEmpty();
        assertThat(CliRun.with("\"a\\x0db\"\n".getBytes(UTF_8), "slot", "--escaped")
                        .err())
                .isEmpty();
    }

    @Test
    void shouldKeepTheMarkInExactForms() {
        assertThat(CliRun.with("\ufefffoo\0".getBytes(UTF_8), "slot", "-0").out())
                .startsWith("1619\t");
        assertThat(CliRun.with("\"\\xef\\xbb\\xbffoo\"".getBytes(UTF_8), "slot", "--escaped")
                        .out())
                .startsWith("1619\t");
    }

    @Test
    void shouldRefuseMalformedUtf16() {
        CliRun run = CliRun.with(new byte[] {-1, -2, 'a'}, "slot");

        assertThat(run.status()).isEqualTo(ExitStatus.UNREADABLE);
        assertThat(run.err()).contains("malformed UTF-16", "-0");
    }

    @Test
    void shouldHintThatAKeyIsTheNameOfAFile(@TempDir Path folder) throws IOException {
        String file = Files.writeString(folder.resolve("keys.txt"), "foo\n").toString();

        CliRun run = CliRun.of("slot", file);

        assertThat(run.status()).isZero();
        assertThat(run.out()).startsWith(SlotHash.slot(file) + "\t");
        assertThat(run.err()).contains("clusterwire slot < FILE");
    }
}
