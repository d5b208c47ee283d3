package io.clusterwire.resp;

import static io.clusterwire.resp.ReplicationReaderTest.AOF;
import static io.clusterwire.resp.ReplicationReaderTest.MARKER;
import static io.clusterwire.resp.ReplicationReaderTest.SET;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.ReplicationReader.Event;
import io.clusterwire.testing.Allocation;
import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.ResourceLeakDetector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Commands, annotations and parts of a snapshot allocate nothing; run a second time without escape analysis. */
class ReplicationReaderAllocationTest {
    private static final ResourceLeakDetector.Level LEVEL = ResourceLeakDetector.getLevel();

    private long bytes;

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
    @EnumSource(BufferShape.class)
    void inAnyBuffer(BufferShape shape) {
        measure(ReplicationReader.ofAof(), shape, AOF);
        measure(after("+CONTINUE\r\n"), shape, "\n" + ReplicationDatabaseTest.command("SELECT 12") + SET);
        measure(after("+FULLRESYNC id 0\r\n$999999999999\r\n"), shape, "x".repeat(100));
        measure(after("+FULLRESYNC id 0\r\n$EOF:" + MARKER + "\r\n"), shape, "x".repeat(100));
    }

    private static ReplicationReader after(String start) {
        ReplicationEvents events = new ReplicationEvents(ReplicationReader.afterPsync("id", 1));
        events.read(Unpooled.copiedBuffer(start, ISO_8859_1));
        return events.reader;
    }

    private void measure(ReplicationReader reader, BufferShape shape, String input) {
        ByteBuf in = shape.of(input.getBytes(ISO_8859_1));
        int start = in.readerIndex();
        bytes = 0;
        assertThat(Allocation.bytesPerCall(() -> {
                    in.readerIndex(start);
                    while (reader.next(in) != Event.NEED_MORE) {
                        bytes += reader.length();
                    }
                }))
                .isZero();
        assertThat(bytes).isPositive();
        in.release();
    }
}
