package io.clusterwire.resp;

import static io.clusterwire.resp.ReplicationReaderTest.EXEC;
import static io.clusterwire.resp.ReplicationReaderTest.MARKER;
import static io.clusterwire.resp.ReplicationReaderTest.MULTI;
import static io.clusterwire.resp.ReplicationReaderTest.SET;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A {@link ReplicationReader} knows the database of each write. Expected values are "database/committed database". */
class ReplicationDatabaseTest {
    private static final String START = "REDIS0011\372\11redis-ver\0057.2.4\372\12redis-bits\300@";
    private static final String FIELD = "\372\16repl-stream-db";
    private static final String END = "\376\0\377\0\0\0\0\0\0\0\0";
    /** Integers of 16 and 32 bits, lengths of 14 and 32 bits, and a compressed string. */
    private static final String OTHER_FIELDS = "\372\1a\301\372\372" + "\372\1b\302\372\372\372\372"
            + "\372\1c\100\2\372\372" + "\372\1d\200\0\0\0\1\372" + "\372\1e\303\2\100\100\372\372";

    static final String ALL_ENCODINGS =
            diskBased(START + OTHER_FIELDS + FIELD + "\300\3" + END) + MULTI + command("SELECT 12") + SET + EXEC;

    /** A snapshot replaces the database of the earlier stream. */
    private static final Supplier<ReplicationReader> RESUMED = startingIn(7);

    private static Supplier<ReplicationReader> startingIn(int database) {
        return () -> resumed().startInDatabase(database);
    }

    private static ReplicationReader resumed() {
        return ReplicationReader.afterPsync("id", 1);
    }

    static String command(String line) {
        ByteBuf out = Unpooled.buffer();
        new RespWriter().wrap(out).command(line.split(" ", -1));
        return out.toString(ISO_8859_1);
    }

    private static String diskBased(String snapshot) {
        return "+FULLRESYNC id 0\r\n$" + snapshot.length() + "\r\n" + snapshot;
    }

    private static String diskless(String snapshot) {
        return "+FULLRESYNC id 0\r\n$EOF:" + MARKER + "\r\n" + snapshot + MARKER;
    }

    /** Reads the input byte by byte from every kind of buffer, and cut at every place. */
    private static void check(Supplier<ReplicationReader> readers, String input, String... expected) {
        for (BufferShape shape : BufferShape.values()) {
            assertThat(read(readers, shape, input, Pieces.of(1, input.length())).databases)
                    .as(input)
                    .containsExactly(expected);
        }
        for (int cut = 0; cut <= input.length(); cut++) {
            assertThat(read(readers, BufferShape.DIRECT, input, cut, input.length()).databases)
                    .containsExactly(expected);
        }
    }

    private static ReplicationEvents read(
            Supplier<ReplicationReader> readers, BufferShape shape, String input, int... ends) {
        byte[] bytes = input.getBytes(ISO_8859_1);
        ReplicationEvents events = new ReplicationEvents(readers.get());
        int consumed = 0;
        for (int end : ends) {
            ByteBuf in = shape.of(Arrays.copyOfRange(bytes, consumed, end));
            events.read(in);
            consumed = end - in.readableBytes();
            in.release();
        }
        return events;
    }

    private static void checkSnapshot(String snapshot, int database) {
        String both = database + "/" + database;
        check(RESUMED, diskBased(snapshot) + SET, both, both);
        check(RESUMED, diskless(snapshot) + SET, both, both);
    }

    @Test
    void theSnapshotNamesTheFirstDatabase() {
        checkSnapshot(START + FIELD + "\300\0" + END, 0);
        checkSnapshot("VALKEY080" + FIELD + "\300\3" + END, 3);
        checkSnapshot(START + FIELD + "\301\310\0" + END, 200);
        checkSnapshot(START + FIELD + "\302\160\21\1\0" + END, 70_000);
        checkSnapshot(START + FIELD + "\00215" + END, 15);
        check(RESUMED, ALL_ENCODINGS, "3/3", "3/3", "12/3", "12/3", "12/12");
    }

    @Test
    void aSnapshotWithoutAReadableFieldLeavesTheDatabaseUnknown() {
        for (String snapshot : List.of(
                "",
                START + END,
                START + FIELD,
                START + FIELD + "\300\377" + END,
                START + FIELD + "\300\376" + END,
                START + FIELD + "\1x" + END,
                START + "\372\1a\200\177\377\377\377" + FIELD + "\300\3",
                START + "\372\1a\304" + FIELD + "\300\3",
                "OTHER0011" + FIELD + "\300\3" + END,
                // The bytes of the field, but in the value of another field and in a key.
                START + "\372\1a\22" + FIELD + "\300\3" + END,
                START + "\376\0\0\1k\22" + FIELD + "\300\3" + END)) {
            checkSnapshot(snapshot, ReplicationReader.UNKNOWN_DATABASE);
        }
    }

    @Test
    void onlyTheFirst64KibibytesOfASnapshotAreSearched() {
        for (int beyond : new int[] {0, 1}) {
            int length = 65_536 + beyond - (START + "\372\1a\200....").length() - FIELD.length() - 2;
            String filler = "\372\1a\200\0\0" + (char) (length >> 8) + (char) (length & 0xff) + "x".repeat(length);
            String input = diskless(START + filler + FIELD + "\300\3" + "y".repeat(99_999));
            assertThat(read(RESUMED, BufferShape.HEAP, input, Pieces.of(9999, input.length())).databases)
                    .containsExactly(beyond == 0 ? "3/3" : "-1/-1");
        }
    }

    @Test
    void aContinuedStreamStartsInTheGivenDatabase() {
        String stream = "+CONTINUE\r\n" + SET + command("select 0") + SET;
        check(RESUMED, "-LOADING\r\n" + stream, "7/7", "7/7", "0/0", "0/0");
        check(ReplicationDatabaseTest::resumed, stream, "-1/-1", "-1/-1", "0/0", "0/0");
    }

    @Test
    void anAofStartsInAnUnknownOrGivenDatabase() {
        check(ReplicationReader::ofAof, SET + command("SELECT 2147483647"), "-1/-1", "2147483647/2147483647");
        check(() -> ReplicationReader.ofAof(99, RespLimits.DEFAULT).startInDatabase(4), SET, "4/4");
    }

    @Test
    void anInvalidSelectMakesTheDatabaseUnknown() {
        for (String arguments : List.of("", " ", " x", " -2", " 1 2", " 2147483648", " 18446744073709551617")) {
            check(RESUMED, "+CONTINUE\r\n" + command("SELECT" + arguments), "7/7", "-1/-1");
        }
    }

    @Test
    void aDiscardedSelectHasNoEffect() {
        check(RESUMED, "+CONTINUE\r\n" + MULTI + command("SELECT 1") + command("DISCARD"), "7/7", "7/7", "1/7", "7/7");
    }

    @Test
    void resumingAtAnyByteGivesEachWriteItsDatabase() {
        String stream = SET + command("SELECT 1") + MULTI + SET + command("SELECT 2") + SET + EXEC + SET;
        String reply = "+CONTINUE\r\n";
        List<String> all = read(RESUMED, BufferShape.HEAP, reply + stream, reply.length() + stream.length()).databases;
        assertThat(all).containsExactly("7/7", "7/7", "1/1", "1/1", "1/1", "2/1", "2/1", "2/2", "2/2");
        for (int cut = 0; cut < stream.length(); cut++) {
            ReplicationReader lost = read(RESUMED, BufferShape.HEAP, reply + stream, reply.length() + cut).reader;
            String rest = reply + stream.substring((int) lost.committedOffset());
            List<String> after =
                    read(startingIn(lost.committedDatabase()), BufferShape.HEAP, rest, rest.length()).databases;
            assertThat(all).endsWith(after.toArray(String[]::new));
        }
    }

    @Test
    void keepsItsPositionUntilPsyncIsAccepted() {
        assertThat(ReplicationReader.afterPsync("?", -1).canResume()).isFalse();
        ReplicationReader reader = ReplicationReader.afterPsync("old", 101).startInDatabase(3);
        ByteBuf in = Unpooled.buffer().writeBytes("-LOADING\r\n+FULL".getBytes(ISO_8859_1));
        assertThatThrownBy(() -> reader.next(in)).isInstanceOf(ErrorReplyException.class);
        reader.next(in);
        assertThat(reader.replicationId()).isEqualTo("old");
        assertThat(reader.committedOffset()).isEqualTo(reader.offset()).isEqualTo(100);
        assertThat(reader.committedDatabase()).isEqualTo(3);
        assertThat(reader.canResume()).isTrue();

        // Resuming at the offset of an incomplete snapshot would skip its keys.
        reader.next(in.writeBytes("RESYNC new 500\r\n$0\r\n".getBytes(ISO_8859_1)));
        assertThat(reader.canResume()).isFalse();
        assertThatIllegalStateException().isThrownBy(reader::committedOffset);
        reader.next(in);
        assertThat(reader.committedOffset()).isEqualTo(500);
    }

    @Test
    void refusesCallsThatDoNotSuitTheState() {
        ReplicationReader reader = resumed();
        assertThatIllegalArgumentException().isThrownBy(() -> reader.startInDatabase(-2));
        assertThatIllegalStateException().isThrownBy(reader::database);
        ByteBuf in = Unpooled.copiedBuffer("-LOADING\r\n+FULLRESYNC id 0\r\n", ISO_8859_1);
        assertThatThrownBy(() -> reader.next(in)).isInstanceOf(ErrorReplyException.class);
        reader.startInDatabase(ReplicationReader.UNKNOWN_DATABASE).next(in);
        assertThatIllegalStateException().isThrownBy(reader::committedDatabase);
        assertThatIllegalStateException().isThrownBy(() -> reader.startInDatabase(1));
    }
}
