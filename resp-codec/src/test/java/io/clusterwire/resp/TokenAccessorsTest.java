package io.clusterwire.resp;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No accessor returns a value of an earlier token. In the texts of this class, a space stands for CR LF. */
class TokenAccessorsTest {
    private static final String NOTHING = "x x x x false -1";

    @ParameterizedTest
    @CsvSource({
        ":2 , 2 true x x false -1",
        "'#f ', 0 false x x false -1",
        "',1.5 ', x x 1.5 x false 3",
        "-ERR , x x x x false 3",
        "+OK , x x x x false 2",
        "(12 , x x x x false 2",
        "$0  , x x x x false 0",
        "!1 e , x x x x false 1",
        "=5 txt:a , x x x x false 1",
        "$? , x x x -1 true -1",
        "$-1 , x x x -1 false -1",
        "*-1 , x x x -1 false -1",
        "_ , x x x -1 false -1",
        "*2 , x x x 2 false -1",
        "%3 , x x x 3 false -1",
        "~? , x x x -1 true -1",
        ". , " + NOTHING,
        "$5 ab, " + NOTHING
    })
    void shouldDescribeOnlyTheLastToken(String token, String expected) {
        for (String before : List.of("*? ", "*? :41 ", "*? ,2.5 ", "*? $4 text ", "*? *1 #t ")) {
            RespReader reader = new RespReader();
            ByteBuf in = wire(before);
            while (in.isReadable()) {
                reader.next(in);
            }
            RespType type = reader.next(wire(token.trim() + (token.equals("$0") ? "  " : " ")));
            assertThat(describe(reader)).as("%s after %s", type, before).isEqualTo(expected);
        }
    }

    @Test
    void shouldDescribeNoTokenAfterAnyOtherCall() {
        List<Consumer<RespReader>> calls = List.of(
                reader -> reader.next(wire("")),
                reader -> reader.read(wire(":2 "), LONG),
                reader -> reader.read(wire("*1 ,2 "), VALUE),
                reader -> reader.tryRead(wire("$5 a"), STRING, result -> {}),
                reader -> reader.skip(wire("*1 :2 ")),
                reader -> reader.itemLength(wire(":2 ")),
                reader -> assertThatThrownBy(() -> reader.next(wire(":2x "))).isInstanceOf(RespException.class),
                RespReader::reset);
        for (Consumer<RespReader> call : calls) {
            for (String token : List.of(":41 ", "$4 text ", "*0 ")) {
                RespReader reader = new RespReader();
                ByteBuf in = wire("+OK " + token);
                reader.read(in, STRING);
                reader.next(in);
                call.accept(reader);
                assertThat(describe(reader)).isEqualTo(NOTHING);
            }
        }
    }

    private static String describe(RespReader reader) {
        assertThat(reader.payloadIndex() == -1).isEqualTo(reader.payloadLength() == -1);
        return Stream.<Supplier<Object>>of(
                        reader::longValue,
                        reader::booleanValue,
                        reader::doubleValue,
                        reader::count,
                        reader::isStreamed,
                        reader::payloadLength)
                .map(TokenAccessorsTest::outcome)
                .collect(Collectors.joining(" "));
    }

    private static String outcome(Supplier<Object> accessor) {
        try {
            return accessor.get().toString();
        } catch (IllegalStateException e) {
            return "x";
        }
    }

    private static ByteBuf wire(String text) {
        return Unpooled.copiedBuffer(text.replace(" ", "\r\n"), ISO_8859_1);
    }
}
