package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.resp.ReplicationReader.Event;
import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicationReaderTest {
    static final String MARKER = "0123456789abcdef0123456789abcdef01234567";
    /** 27 bytes. */
    static final String SET = "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\n1\r\n";
    /** 15 bytes. */
    static final String MULTI = "*1\r\n$5\r\nMULTI\r\n";
    /** 14 bytes. */
    static final String EXEC = "*1\r\n$4\r\nexec\r\n";

    static final String DISK_BASED = "\n\n+FULLRESYNC id 100\r\n\n\n$9\r\n\nREDIS\r\n*" + SET;
    /** The snapshot ends with most of the marker. */
    static final String DISKLESS =
            "+FULLRESYNC id 100\r\n\n$EOF:" + MARKER + "\r\n\377" + MARKER.substring(0, 39) + MARKER + SET;

    static final String AOF = "#TS:17\r\n" + SET + MULTI + "#TS:18\r\n" + SET + EXEC;

    private static final Supplier<ReplicationReader> FIRST = afterPsync("?", -1);
    private static final Supplier<ReplicationReader> RESUMED = afterPsync("old", 101);
    private static final Supplier<ReplicationReader> FILE = ReplicationReader::ofAof;

    private static Supplier<ReplicationReader> afterPsync(String id, long offset) {
        return () -> ReplicationReader.afterPsync(id, offset);
    }

    /** Reads the input in every kind of buffer, cut at every place, and byte by byte. */
    private static void check(Supplier<ReplicationReader> readers, String input, String... expected) {
        byte[] bytes = input.getBytes(ISO_8859_1);
        for (BufferShape shape : BufferShape.values()) {
            assertThat(read(readers, shape, bytes, Pieces.of(1, bytes.length))).containsExactly(expected);
            for (int cut = 0; cut <= bytes.length; cut++) {
                assertThat(read(readers, shape, bytes, cut, bytes.length)).containsExactly(expected);
            }
        }
    }

    private static List<String> read(
            Supplier<ReplicationReader> readers, BufferShape shape, byte[] bytes, int... ends) {
        ReplicationEvents events = new ReplicationEvents(readers.get());
        int consumed = 0;
        for (int end : ends) {
            ByteBuf in = shape.of(Arrays.copyOfRange(bytes, consumed, end));
            events.read(in);
            consumed = end - in.readableBytes();
            in.release();
        }
        return events.end();
    }

    private static ByteBuf buffer(String text) {
        return Unpooled.copiedBuffer(text, ISO_8859_1);
    }

    private static ReplicationReader after(Supplier<ReplicationReader> readers, String input) {
        ReplicationEvents events = new ReplicationEvents(readers.get());
        events.read(buffer(input));
        return events.reader;
    }

    @Test
    void readsASnapshotWithALength() {
        check(FIRST, DISK_BASED, "FULL_RESYNC id @100", "snapshot \nREDIS\r\n* @100", "SET a 1 @127");
        check(RESUMED, "+FULLRESYNC id 0\r\n$0\r\n", "FULL_RESYNC id @0", "snapshot  @0");
    }

    @Test
    void readsASnapshotWithAnEndMarker() {
        String snapshot = "snapshot \377" + MARKER.substring(0, 39) + " @100";
        check(FIRST, DISKLESS, "FULL_RESYNC id @100", snapshot, "SET a 1 @127");
    }

    @Test
    void findsTheFirstEndMarkerAmongSimilarBytes() {
        Random random = new Random(50);
        for (int round = 0; round < 500; round++) {
            StringBuilder marker = new StringBuilder();
            random.ints(40, 0, 2 + round % 9).forEach(n -> marker.append(n == 0 ? '\377' : 'a'));
            StringBuilder body = new StringBuilder();
            random.ints(round % 7, 0, 40).forEach(n -> body.append(marker, n % 3, Math.max(n, 2)));
            String snapshot = body.substring(0, (body + "" + marker).indexOf(marker.toString()));
            byte[] bytes =
                    ("+FULLRESYNC id 0\r\n$EOF:" + marker + "\r\n" + snapshot + marker + SET).getBytes(ISO_8859_1);
            assertThat(read(FIRST, BufferShape.HEAP, bytes, Pieces.of(1 + random.nextInt(99), bytes.length)))
                    .containsExactly("FULL_RESYNC id @0", "snapshot " + snapshot + " @0", "SET a 1 @27");
        }
    }

    @Test
    void passesOnASnapshotOfMoreThanFourGibibytes() {
        ReplicationReader reader = after(FIRST, "+FULLRESYNC id 0\r\n$" + (5L << 30) + "\r\n");
        ByteBuf in = Unpooled.wrappedBuffer(new byte[1 << 20]);
        int parts = 0;
        while (reader.next(in.readerIndex(0)) == Event.SNAPSHOT) {
            parts++;
        }
        assertThat(parts).isEqualTo(5 << 10);
        assertThat(reader.isStreaming()).isTrue();
    }

    @Test
    void continuesAtTheRequestedOffset() {
        check(RESUMED, "+CONTINUE\r\n" + SET, "CONTINUE old @100", "SET a 1 @127");
        // A replica counts every byte after the reply.
        check(RESUMED, "\n+CONTINUE new\r\n\n\r\n" + SET, "CONTINUE new @100", "SET a 1 @130");
        check(FIRST, "+CONTINUE new\r\n", "psync at 0");
    }

    @Test
    void offsetsAreUnsigned() {
        check(
                FIRST,
                "+FULLRESYNC id 9223372036854775807\r\n$0\r\n" + SET,
                "FULL_RESYNC id @9223372036854775807",
                "snapshot  @9223372036854775807",
                "SET a 1 @9223372036854775834");
    }

    @Test
    void psyncCanBeSentAgainAfterARefusal() {
        check(RESUMED, "-NOMASTERLINK Can't SYNC\r\n+CONTINUE\r\n", "-NOMASTERLINK Can't SYNC", "CONTINUE old @100");
    }

    @Test
    void refusesAMalformedStream() {
        for (String reply : List.of("+OK", "*1", "$5", "+CONTINUED", "+FULLRESYNC id", "+FULLRESYNC id -1")) {
            check(RESUMED, "\n" + reply + "\r\n", "psync at 1");
        }
        check(FIRST, "+FULLRESYNC id 18446744073709551616\r\n", "psync at 0");
        for (String header : List.of("$-1", "$", "$1x", "$EOF:short", "$EOF:x" + MARKER, "-ERR x", "*1")) {
            check(FIRST, "+FULLRESYNC id 0\r\n" + header + "\r\n", "FULL_RESYNC id @0", "psync at 18");
        }
        for (String line : List.of("PING", "#TS:1", "$0", "\r$0", "-ERR x")) {
            check(RESUMED, "+CONTINUE\r\n" + line + "\r\n", "CONTINUE old @100", "type at 11");
        }
    }

    @Test
    void readsAnAofWithAnnotations() {
        check(FILE, AOF, "#TS:17 @8", "SET a 1 @35", "MULTI @50", "#TS:18 @58", "SET a 1 @85", "exec @99");
        check(FILE, SET + "#\r\n#new\n", "SET a 1 @27", "# @30", "#new @35");
        check(FILE, "");
    }

    @Test
    void aTruncatedAofIsReportedWithTheEndOfItsLastWholeCommand() {
        for (int size = 0; size <= AOF.length(); size++) {
            ReplicationReader reader = after(FILE, AOF.substring(0, size));
            long whole = size < 35 ? 0 : size < 99 ? 35 : 99;
            assertThat(reader.committedOffset()).isEqualTo(whole);
            if (size == whole || size == 8) {
                reader.requireComplete();
            } else {
                assertThatThrownBy(reader::requireComplete)
                        .hasFieldOrPropertyWithValue("kind", RespException.Kind.TRUNCATED)
                        .hasMessageContaining(size < 50 ? "incomplete command" : "MULTI without EXEC")
                        .hasMessageEndingWith("the last whole command, which ends at byte " + whole);
            }
        }
        assertThat(after(FILE, MULTI + "*1\r\n$7\r\nDISCARD\r\n").committedOffset())
                .isEqualTo(32);
    }

    @Test
    void aStreamCannotEndBeforeItsSnapshot() {
        check(FIRST, "+FULL", "truncated at 5");
        check(FIRST, "+FULLRESYNC id 0\r\n$3\r\nab", "FULL_RESYNC id @0", "truncated at 24");
        check(
                RESUMED,
                "+CONTINUE\r\n" + SET + MULTI,
                "CONTINUE old @100",
                "SET a 1 @127",
                "MULTI @142",
                "truncated at 38");
    }

    @Test
    void anErrorInAnAofHasItsOffsetInTheFile() {
        check(FILE, SET + "\0\0", "SET a 1 @27", "type at 27");
        check(FILE, SET + "\r\n", "SET a 1 @27", "type at 27");
        check(FILE, SET + "*0\r\n", "SET a 1 @27", "multibulk at 27");
        Supplier<ReplicationReader> afterPreamble = () -> ReplicationReader.ofAof(1L << 32, RespLimits.DEFAULT);
        check(
                afterPreamble,
                "#\n" + SET + "*1\r\n:1\r\n",
                "# @4294967298",
                "SET a 1 @4294967325",
                "expected-$ at 4294967329");
        assertThatIllegalArgumentException().isThrownBy(() -> ReplicationReader.ofAof(-1, RespLimits.DEFAULT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"REDIS0012\372", "VALKEY080\372"})
    void anRdbPreambleIsNamed(String start) {
        assertThatThrownBy(() -> FILE.get().next(buffer(start))).hasMessageContaining("RDB preamble");
    }

    @Test
    void enforcesLimits() {
        RespLimits limits = RespLimits.DEFAULT.withInline(20).withBulk(3);
        Supplier<ReplicationReader> file = () -> ReplicationReader.ofAof(0, limits);
        check(file, "#" + "x".repeat(19) + "\n" + SET, "#" + "x".repeat(19) + " @21", "SET a 1 @48");
        check(file, "#" + "x".repeat(20) + "\n", "limit-inline at 0");
        check(file, MULTI, "bulk at 4");
        Supplier<ReplicationReader> stream = () -> ReplicationReader.afterPsync("?", -1, limits);
        check(stream, "+" + "x".repeat(20), "limit-inline at 0");
        check(stream, "+FULLRESYNC id 0\r\n$4\r\nlong", "FULL_RESYNC id @0", "snapshot long @0");
    }

    @Test
    void refusesCallsThatDoNotSuitTheState() {
        ReplicationReader reader = FIRST.get();
        assertThatIllegalStateException().isThrownBy(reader::offset);
        assertThatIllegalStateException().isThrownBy(reader::replicationId);
        assertThatIllegalStateException().isThrownBy(FILE.get()::replicationId);
        ByteBuf in = buffer("+FULLRESYNC id 0\r\n$0\r\n" + SET + "*3\r\n");
        reader.next(in);
        assertThatIllegalStateException().isThrownBy(reader::committedOffset);
        assertThatIllegalStateException().isThrownBy(reader::index);
        reader.next(in);
        assertThat(reader.next(in)).isEqualTo(Event.COMMAND);
        assertThat(in.toString(reader.index(), reader.length(), ISO_8859_1)).isEqualTo(SET);
        assertThatIllegalStateException().isThrownBy(reader::requireComplete);
        reader.next(in);
        assertThatIllegalStateException().isThrownBy(reader::command);
        assertThatIllegalStateException().isThrownBy(reader::length);
        assertThatIllegalStateException().isThrownBy(() -> reader.next(buffer("*3")));
        assertThat(reader.next(buffer(SET))).isEqualTo(Event.COMMAND);
    }

    @Test
    void otherCallsInAnyOrderChangeNothing() {
        List<Consumer<ReplicationReader>> calls = List.of(
                ReplicationReader::offset,
                ReplicationReader::committedOffset,
                ReplicationReader::replicationId,
                ReplicationReader::database,
                ReplicationReader::committedDatabase,
                ReplicationReader::command,
                ReplicationReader::index,
                ReplicationReader::length,
                ReplicationReader::requireComplete,
                reader -> reader.command().reset());
        Random random = new Random(50);
        for (int round = 0; round < 300; round++) {
            Supplier<ReplicationReader> readers = round % 3 == 2 ? FILE : FIRST;
            byte[] bytes = List.of(DISK_BASED, DISKLESS, AOF).get(round % 3).getBytes(ISO_8859_1);
            ReplicationEvents events = new ReplicationEvents(readers.get());
            ByteBuf in = Unpooled.buffer();
            for (int end : Pieces.of(1 + random.nextInt(20), bytes.length)) {
                in.writeBytes(bytes, in.writerIndex(), end - in.writerIndex());
                do {
                    IntStream picks = random.ints(random.nextInt(4), 0, calls.size());
                    picks.forEach(pick -> attempt(calls.get(pick), events.reader));
                } while (events.step(in));
                attempt(reader -> reader.next(Unpooled.EMPTY_BUFFER), events.reader);
            }
            assertThat(events.end()).isEqualTo(read(readers, BufferShape.HEAP, bytes, bytes.length));
        }
    }

    private static void attempt(Consumer<ReplicationReader> call, ReplicationReader reader) {
        try {
            call.accept(reader);
        } catch (IllegalStateException e) {
            assertThat(e).hasMessageEndingWith(".");
        } catch (RespException e) {
            assertThat(e.kind()).isEqualTo(RespException.Kind.TRUNCATED);
        }
    }
}
