package io.clusterwire.cli.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The bytes of JSON, which scripts compare and search. They must not change with the defaults of Jackson. */
class OutputTest {
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final Output out = new Output(written);

    static List<Arguments> texts() {
        return List.of(
                argumentSet("slash", "a/b", "a/b"),
                argumentSet("quote and backslash", "\"\\", "\\\"\\\\"),
                argumentSet("letters beyond ASCII", "ä€", "ä€"),
                argumentSet("controls of ASCII", "\n\t\0\033\177", "\\n\\t\\u0000\\u001B\\u007F"),
                argumentSet("other controls", Character.toString(0x9b) + Character.toString(0x202e), "\\u009b\\u202e"),
                argumentSet("surrogate pair", Character.toString(0x1f600), "\\uD83D\\uDE00"),
                argumentSet("lone surrogates", (char) 0xde00 + "-" + (char) 0xd83d, "\\uDE00-\\uD83D"));
    }

    @ParameterizedTest
    @MethodSource("texts")
    void shouldEscapeNamesAndValues(String text, String escaped) {
        out.json(json -> json.writeStartObject().writeStringProperty(text, text).writeEndObject())
                .flush();

        assertThat(written.toString(UTF_8)).isEqualTo("{\"" + escaped + "\":\"" + escaped + "\"}\n");
    }

    @ParameterizedTest
    @CsvSource({"2, 2.0", "0.1, 0.1", "12345678, 1.2345678E7", "0.0001, 1.0E-4", "NaN, \"NaN\""})
    void shouldWriteDoubles(double value, String text) {
        out.json(json -> json.writeNumber(value)).flush();

        assertThat(written.toString(UTF_8)).isEqualTo(text + "\n");
    }

    @Test
    void shouldBufferOneValueOnEachLine() {
        out.json(json -> json.writeNumber(1)).json(json -> json.writeNumber(2));
        assertThat(written.toString(UTF_8)).isEmpty();

        out.flush();
        assertThat(written.toString(UTF_8)).isEqualTo("1\n2\n");
    }
}
