package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatIndexOutOfBoundsException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.resp.command.CommandTable;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The arguments of a request appear neither in another request nor in an error. */
class RequestPrivacyTest {
    @ParameterizedTest
    @ValueSource(strings = {"AUTH s3cr3t\r\nECHO\r\n", "*2\r\n$4\r\nAUTH\r\n$6\r\ns3cr3t\r\n*1\r\n$4\r\nECHO\r\n"})
    void shouldHaveNoArgumentBeyondTheLast(String requests) {
        RespRequestReader reader = new RespRequestReader();
        ByteBuf in = bytes(requests);
        assertThat(reader.next(in)).isEqualTo(2);
        assertThat(reader.argumentLength(1)).isEqualTo(6);
        assertThat(reader.next(in)).isOne();
        assertThatIndexOutOfBoundsException().isThrownBy(() -> reader.argumentIndex(1));
        assertThatIndexOutOfBoundsException().isThrownBy(() -> reader.argumentLength(1));
        reader.reset();
        assertThat(reader.argumentCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"EC", "*2", "*2\r\n$4\r\nECHO\r\n", "*x\r\n", "ECHO 'a\r\n"})
    void shouldHaveNoArgumentsWithoutARequest(String rest) {
        RespRequestReader reader = new RespRequestReader();
        ByteBuf in = bytes("AUTH s3cr3t\r\n" + rest);
        reader.next(in);
        try {
            assertThat(reader.next(in)).isEqualTo(RespRequestReader.NEED_MORE);
        } catch (RespException e) {
            assertThat(rest).endsWith("\n");
        }
        assertThatIllegalStateException().isThrownBy(reader::argumentCount);
        assertThatIllegalStateException().isThrownBy(() -> reader.copyArguments(in));
        assertThatIndexOutOfBoundsException().isThrownBy(() -> reader.argumentIndex(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET key\r\n", " \tGET  key \n", "*2\r\n$3\r\nGET\r\n$3\r\nkey\r\n"})
    void shouldFindArgumentsWithoutQuotesInTheInput(String request) {
        RespRequestReader reader = new RespRequestReader();
        ByteBuf in = bytes("AUTH 's3cr3t'\r\n" + request + "ECHO 'a'\r\n");
        reader.next(in);
        reader.next(in);
        assertThat(in.toString(reader.argumentIndex(1), reader.argumentLength(1), ISO_8859_1))
                .isEqualTo("key");
        CommandCursor command = new CommandCursor(CommandTable.builtIn()).read(reader, in);
        assertThat(in.toString(command.index(1), command.length(1), ISO_8859_1)).isEqualTo("key");
        assertThat(command.buffer()).isSameAs(in);
    }

    @ParameterizedTest
    @ValueSource(strings = {"INCR 'key'\r\n", "INCR \"k\\x65y\"\r\n"})
    void shouldReturnNoIndexOfACopyWithoutItsBuffer(String request) {
        RespRequestReader reader = new RespRequestReader();
        CommandCursor command = new CommandCursor(CommandTable.builtIn());
        ByteBuf in = bytes(request + request);
        while (reader.next(in) != RespRequestReader.NEED_MORE) {
            assertThat(reader.isHttp(in)).isFalse();
            assertThatIllegalStateException().isThrownBy(() -> reader.argumentIndex(1));
            assertThat(reader.arguments(in).toString(reader.argumentIndex(1), 3, ISO_8859_1))
                    .isEqualTo("key");

            assertThat(command.read(reader, in).key(0)).asString(ISO_8859_1).isEqualTo("key");
            assertThatIllegalStateException().isThrownBy(() -> command.index(1));
            assertThat(command.buffer().toString(command.index(1), 3, ISO_8859_1))
                    .isEqualTo("key");
        }
    }

    @Test
    void shouldQuoteNoArgument() {
        Map.of(
                        "AUTH it's-s3cr3t\r\n",
                        "\"AUTH\"",
                        " JSON.SET 's3cr3t\r\n",
                        "\" JSON.SET\"",
                        "AUTH " + "s3cr3t".repeat(20_000),
                        "\"AUTH\"",
                        "AUTH a\0s3cr3t\r\n",
                        "\"\\x00\"",
                        "*2 $4 AUTH $6 s3cr3t\n",
                        "\"\\n\"",
                        "*2 $4 AUTH $6 s3cr3t\r\n",
                        "\"*2 \"",
                        "*1\r\n$6\rs3cr3t\r\n",
                        "\"\\r\"",
                        "*1\r\n$6 s3cr3t\r\n",
                        "\"$6 \"",
                        "*1\r\n$2\r\nab-s3cr3t\r\n",
                        "\"-\"",
                        "*1\r\n+s3cr3t\r\n",
                        "\"+\"")
                .forEach((request, quoted) -> assertThatExceptionOfType(RespException.class)
                        .isThrownBy(() -> new RespRequestReader().next(bytes(request)))
                        .withMessageContaining(quoted)
                        .withMessageNotContaining("3cr"));
    }

    @ParameterizedTest
    @CsvSource({"POST / HTTP/1.1, true", "host: localhost, true", "GET POST, false", "POSTS, false"})
    void shouldReturnNoCommandAfterALineOfHttp(String line, boolean isHttp) {
        RespRequestReader reader = new RespRequestReader();
        ByteBuf in = bytes(line + "\r\n*1\r\n$8\r\nFLUSHALL\r\n");
        assertThat(reader.next(in)).isPositive();
        assertThat(reader.isHttp(in)).isEqualTo(isHttp);
        if (isHttp) {
            assertThatThrownBy(() -> reader.next(in)).isInstanceOf(RespException.class);
            reader.reset();
        }
        assertThat(reader.next(in)).isOne();
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, ISO_8859_1);
    }
}
