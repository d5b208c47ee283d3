package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.clusterwire.resp.command.CommandReplyFuzz;
import io.clusterwire.testing.FuzzTarget;
import io.clusterwire.testing.Fuzzer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class AnyInputTest {
    static Stream<FuzzTarget> targets() {
        return Stream.of(new ReplyFuzz(), new RequestFuzz(), new ReplicationFuzz(), new CommandReplyFuzz());
    }

    @ParameterizedTest
    @MethodSource("targets")
    void shouldPassChecksWithChangedInputs(FuzzTarget target) {
        Fuzzer.replay(target, 1000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"$?\r\n;0\r\n", "*?\r\n.\r\n", "~?\r\n:1\r\n.\r\n", "%?\r\n.\r\n", "|0\r\n", "|0\r\n>1\r\n+a\r\n"
            })
    void shouldAllocateInProportionToManySmallValues(String value) {
        new ReplyFuzz().check(value.repeat(4000).getBytes(US_ASCII));
    }
}
