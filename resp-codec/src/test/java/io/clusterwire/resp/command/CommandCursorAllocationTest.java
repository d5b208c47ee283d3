package io.clusterwire.resp.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespRequestReader;
import io.clusterwire.testing.Allocation;
import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.ResourceLeakDetector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reading a command allocates nothing; run a second time without escape analysis. */
class CommandCursorAllocationTest {
    private static final ResourceLeakDetector.Level LEVEL = ResourceLeakDetector.getLevel();

    private int keys;

    /** A buffer that is watched for leaks allocates with every access. */
    @BeforeAll
    static void stopWatchingForLeaks() {
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
    }

    @AfterAll
    static void watchForLeaksAgain() {
        ResourceLeakDetector.setLevel(LEVEL);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET k",
                "MSET a 1 b 2",
                "EVAL s 2 a b c",
                "XREAD COUNT 1 STREAMS a b 0 0",
                "SORT k BY x STORE d",
                "OBJECT ENCODING k",
                "MIGRATE h 1 x 0 10 KEYS a",
                "SSUBSCRIBE a b",
                "NOSUCH a",
                "GET",
                "PING"
            })
    void inAnyCommand(String line) {
        measure(Unpooled.copiedBuffer(line + "\r\n", UTF_8));
        byte[][] words = CommandCursorTest.words(line);
        CommandCursor command = new CommandCursor(CommandTable.builtIn());
        assertThat(Allocation.bytesPerCall(() -> keys += command.wrap(words).keyCount()))
                .isZero();
    }

    @ParameterizedTest
    @EnumSource(BufferShape.class)
    void inAnyBuffer(BufferShape shape) {
        measure(shape.of("*4\r\n$5\r\nZDIFF\r\n$1\r\n2\r\n$1\r\na\r\n$1\r\nb\r\n".getBytes(UTF_8)));
    }

    private void measure(ByteBuf in) {
        int start = in.readerIndex();
        RespRequestReader request = new RespRequestReader();
        CommandCursor command = new CommandCursor(CommandTable.builtIn());
        assertThat(Allocation.bytesPerCall(() -> {
                    request.next(in.readerIndex(start));
                    keys += command.read(request, in).keyCount();
                }))
                .isZero();
        in.release();
    }
}
