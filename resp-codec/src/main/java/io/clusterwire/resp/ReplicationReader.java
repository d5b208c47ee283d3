package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.resp.RespException.Kind;
import io.netty.buffer.ByteBuf;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a primary sends after PSYNC, or an append-only file (AOF). Commands and parts of the snapshot are read in
 * place, without allocating.
 *
 * <pre>
 * stream   = "+CONTINUE" [" " id] CR LF *command
 *          / "+FULLRESYNC " id " " offset CR LF snapshot *command    ; with empty lines between the items
 * snapshot = "$" length CR LF bytes
 *          / "$EOF:" marker CR LF bytes marker                       ; diskless; the marker has 40 bytes
 * aof      = *(command / "#" annotation CR LF)
 * </pre>
 *
 * <p>The snapshot (RDB) is passed on; its keys are not parsed. Every command is returned, also PING, SELECT, MULTI,
 * EXEC and {@code REPLCONF GETACK}. The reader sends nothing: the caller sends {@code REPLCONF ACK offset} every second
 * while the reader {@link #isStreaming}.
 *
 * <p>A stream does not always start with SELECT, so take the database of a write from {@link #database()}. To resume
 * after a lost connection, keep {@link #replicationId()}, {@link #committedOffset()} and {@link #committedDatabase()}
 * if the reader {@link #canResume}.
 *
 * <p>An incomplete item is not consumed: call {@link #next} when more bytes have arrived, with the same buffer or with
 * another one that continues the stream at its reader index. No buffer is retained. A call that does not suit the state
 * throws {@link IllegalStateException} and changes nothing. Use one reader for each PSYNC or file. Not thread-safe.
 *
 * <p>While it waits for the next command, the reader keeps less than 400 KiB, however large the last one was.
 */
public final class ReplicationReader {
    /** Result of {@link #database()} and {@link #committedDatabase()} if the input does not say which it is. */
    public static final int UNKNOWN_DATABASE = -1;

    /** What {@link #next} has read. More may be added. */
    public enum Event {
        /** Nothing: the next item is incomplete. */
        NEED_MORE,
        /** The primary sends a snapshot, and then the commands after {@link #offset()}. */
        FULL_RESYNC,
        /** The primary sends the commands from the requested offset on. {@link #replicationId()} may have changed. */
        CONTINUE,
        /** A part of the snapshot, at {@link #index()}. It has at least one byte. */
        SNAPSHOT,
        /** The end of the snapshot. */
        SNAPSHOT_END,
        /** A {@link #command()}. Its encoded bytes are at {@link #index()}. */
        COMMAND,
        /** An annotation of an AOF, such as {@code TS:1700000000}. Its text is at {@link #index()}. */
        ANNOTATION
    }

    private enum State {
        REPLY,
        SNAPSHOT,
        STREAM,
        AOF
    }

    private static final Pattern FULL_RESYNC = Pattern.compile("\\+FULLRESYNC (\\S+) (\\d+)(?: .*)?");
    private static final Pattern CONTINUE = Pattern.compile("\\+CONTINUE(?: (\\S+).*)? *");

    private final RespRequestReader requests;
    private final StreamContext context = new StreamContext();
    private final int maxLine;
    private State state;
    private String id;
    private Event event = Event.NEED_MORE;
    private @Nullable RespException error;

    /** Bytes that have been consumed. In an AOF, those before the start of the reader count too. */
    private long position;
    /** Bytes of an incomplete item that the last call has seen. */
    private int waiting;

    private long offset;
    private long committed;
    private boolean hasStarted;
    private int index;
    private int length;

    /** Null except between the header and the end of the snapshot. */
    private @Nullable SnapshotFrame frame;

    private ReplicationReader(State state, String id, long offset, RespLimits limits) {
        this.state = state;
        this.id = Objects.requireNonNull(id, "replicationId");
        this.offset = offset;
        committed = offset;
        position = state == State.AOF ? offset : 0;
        requests = new RespRequestReader(limits);
        maxLine = limits.inline();
    }

    /**
     * {@return a reader with the default limits that starts at the reply to PSYNC}
     *
     * @param replicationId the first argument of PSYNC: {@code ?}, or the id of an earlier stream
     * @param offset its second argument: -1, or the {@link #committedOffset()} of that stream plus 1
     */
    public static ReplicationReader afterPsync(String replicationId, long offset) {
        return afterPsync(replicationId, offset, RespLimits.DEFAULT);
    }

    /**
     * {@return a reader that starts at the reply to PSYNC}
     *
     * @param replicationId as for {@link #afterPsync(String, long)}
     * @param offset as for {@link #afterPsync(String, long)}
     * @param limits the limits of commands; {@link RespLimits#inline()} limits all other lines. A snapshot has no limit
     */
    public static ReplicationReader afterPsync(String replicationId, long offset, RespLimits limits) {
        return new ReplicationReader(State.REPLY, replicationId, offset - 1, limits);
    }

    /** {@return a reader with the default limits that starts at the first byte of an AOF} */
    public static ReplicationReader ofAof() {
        return ofAof(0, RespLimits.DEFAULT);
    }

    /**
     * {@return a reader that starts at a command or annotation of an AOF}
     *
     * @param offset bytes of the file before the first one that the reader gets, such as those of an RDB preamble
     * @param limits the limits of commands; {@link RespLimits#inline()} limits annotations
     * @throws IllegalArgumentException if the offset is negative
     */
    public static ReplicationReader ofAof(long offset, RespLimits limits) {
        if (offset < 0) {
            throw new IllegalArgumentException("offset: " + offset + " (expected: 0 or more)");
        }
        return new ReplicationReader(State.AOF, "", offset, limits);
    }

    /**
     * Sets the database that is selected where this reader starts, because no SELECT follows {@code +CONTINUE}. A full
     * resynchronization replaces the value.
     *
     * @param database the {@link #committedDatabase()} of the earlier reader, which may be {@link #UNKNOWN_DATABASE}
     * @return this reader
     * @throws IllegalArgumentException if it is another negative number
     * @throws IllegalStateException if {@link #next} has returned an event other than {@link Event#NEED_MORE}
     */
    public ReplicationReader startInDatabase(int database) {
        if (database < UNKNOWN_DATABASE) {
            throw new IllegalArgumentException("database: " + database + " (expected: 0 or more, or -1 if unknown)");
        }
        require(!hasStarted, "Set the database before the first event is read.");
        context.startIn(database);
        return this;
    }

    /**
     * Reads the next item.
     *
     * @param in its reader index moves over the item, and over the empty lines and the snapshot header before it
     * @return what was read
     * @throws ErrorReplyException if the primary refuses PSYNC. The reply is consumed, and PSYNC can be sent again
     * @throws RespException if the bytes are malformed or exceed a limit, or an AOF has an RDB preamble. Later calls
     *     throw it again
     * @throws IllegalStateException if the buffer lacks bytes that the last call has left in it
     */
    public Event next(ByteBuf in) {
        if (error != null) {
            throw error;
        }
        if (in.readableBytes() < waiting) {
            throw new IllegalStateException("The buffer has " + in.readableBytes() + " bytes, but the last call left "
                    + waiting + ". Keep the bytes that were not consumed.");
        }
        event = Event.NEED_MORE;
        try {
            Event found = null;
            while (found == null) {
                found = frame != null ? snapshot(frame, in) : in.isReadable() ? item(in) : Event.NEED_MORE;
            }
            waiting = found == Event.NEED_MORE ? in.readableBytes() : 0;
            if (found == Event.NEED_MORE) {
                requests.trim();
            }
            hasStarted |= found != Event.NEED_MORE;
            event = found;
            return found;
        } catch (RespException e) {
            error = e;
            throw e;
        }
    }

    /** Returns null after a line that is no event. */
    private @Nullable Event item(ByteBuf in) {
        int start = in.readerIndex();
        byte first = in.getByte(start);
        if (first == '*' && isStreaming()) {
            return command(in, start);
        }
        boolean isExpected = switch (state) {
            case AOF -> first == '#';
            case STREAM -> first == '\n' || first == '\r';
            default -> true;
        };
        if (!isExpected) {
            throw unexpected(in);
        }
        int lf = in.indexOf(start + waiting, (int) Math.min(in.writerIndex(), start + 1L + maxLine), (byte) '\n');
        if (lf < 0 && in.readableBytes() > maxLine) {
            throw RespException.of(Kind.LIMIT_INLINE, position, in, start, "a line of at most " + maxLine + " bytes");
        }
        if (lf < 0) {
            return Event.NEED_MORE;
        }
        int end = lf > start && in.getByte(lf - 1) == '\r' ? lf - 1 : lf;
        if (first == '-' && state == State.REPLY) {
            ErrorReply refusal = ErrorReply.of(in, start + 1, end - start - 1);
            consume(in, lf + 1 - start);
            throw new ErrorReplyException(refusal);
        }
        boolean counts = isStreaming();
        Event found = end == start ? null : line(in, start, end);
        consume(in, lf + 1 - start);
        offset += counts ? lf + 1 - start : 0;
        return found;
    }

    private @Nullable Event line(ByteBuf in, int start, int end) {
        if (state == State.AOF) {
            index = start + 1;
            length = end - index;
            return Event.ANNOTATION;
        }
        String line = in.toString(start, end - start, ISO_8859_1);
        if (state == State.REPLY) {
            return reply(line, in);
        }
        frame = state == State.SNAPSHOT ? SnapshotFrame.of(line) : null;
        if (frame == null) {
            throw unexpected(in);
        }
        return null;
    }

    private Event reply(String line, ByteBuf in) {
        Matcher full = FULL_RESYNC.matcher(line);
        if (full.matches()) {
            try {
                offset = Long.parseUnsignedLong(full.group(2));
            } catch (NumberFormatException e) {
                throw (RespException) unexpected(in).initCause(e);
            }
            committed = offset;
            id = full.group(1);
            state = State.SNAPSHOT;
            return Event.FULL_RESYNC;
        }
        Matcher partial = CONTINUE.matcher(line);
        if (!partial.matches() || id.equals("?")) {
            throw unexpected(in);
        }
        id = Objects.requireNonNullElse(partial.group(1), id);
        state = State.STREAM;
        return Event.CONTINUE;
    }

    private Event snapshot(SnapshotFrame snapshot, ByteBuf in) {
        index = in.readerIndex();
        length = snapshot.nextPart(in);
        if (length > 0) {
            consume(in, length);
            return Event.SNAPSHOT;
        }
        if (!snapshot.isAtEnd(in)) {
            return Event.NEED_MORE;
        }
        consume(in, snapshot.marker.length);
        context.startIn(snapshot.header.streamDatabase());
        frame = null;
        state = State.STREAM;
        return Event.SNAPSHOT_END;
    }

    private Event command(ByteBuf in, int start) {
        if (waiting == 0) {
            requests.reset(); // The offsets of its errors then count from the start of this command.
        }
        int count;
        try {
            count = requests.next(in);
        } catch (RespException e) {
            throw (RespException) new RespException(e.kind(), position + e.offset(), e.detail()).initCause(e);
        }
        if (count == RespRequestReader.NEED_MORE) {
            return Event.NEED_MORE;
        }
        if (count == RespRequestReader.NO_REQUEST) {
            throw RespException.of(Kind.MULTIBULK, position, in.readerIndex(start), start, "1 or more");
        }
        index = start;
        length = in.readerIndex() - start;
        position += length;
        offset += length;
        waiting = 0;
        context.apply(requests, in);
        committed = context.inTransaction() ? committed : offset;
        return Event.COMMAND;
    }

    private void consume(ByteBuf in, int bytes) {
        in.skipBytes(bytes);
        position += bytes;
        waiting = 0;
    }

    private RespException unexpected(ByteBuf in) {
        int start = in.readerIndex();
        String expected = switch (state) {
            case REPLY -> "+FULLRESYNC id offset" + (id.equals("?") ? "" : ", or +CONTINUE");
            case SNAPSHOT -> "$length, or $EOF: and a marker of 40 bytes";
            case AOF ->
                position == 0 && (in.getByte(start) == 'R' || in.getByte(start) == 'V')
                        ? "* or #. If this is an RDB preamble, read it with an RDB parser and start after it"
                        : "* or #";
            default -> "*";
        };
        return RespException.of(isStreaming() ? Kind.TYPE : Kind.PSYNC, position, in, start, expected);
    }

    /**
     * Checks that the input may end here. Call it when {@link #next} needs more bytes and there are none. It changes
     * nothing, so the reader can continue with a file that grows.
     *
     * @throws RespException of kind {@link Kind#TRUNCATED} if the input ends before the end of the snapshot, inside a
     *     command or annotation, or between MULTI and EXEC. In an AOF, its offset is {@link #committedOffset()}: the
     *     length to which the file can be truncated
     * @throws IllegalStateException if the last event is not {@link Event#NEED_MORE}
     */
    public void requireComplete() {
        if (error != null) {
            throw error;
        }
        require(event == Event.NEED_MORE, "Read until NEED_MORE first.");
        if (!isStreaming()) {
            String missing = state == State.REPLY ? "the reply to PSYNC" : "the snapshot";
            throw new RespException(Kind.TRUNCATED, position + waiting, "truncated input: " + missing + " ends early");
        }
        if (context.inTransaction() || waiting > 0) {
            String problem = context.inTransaction() ? "MULTI without EXEC" : "an incomplete command or annotation";
            throw new RespException(
                    Kind.TRUNCATED,
                    position - (offset - committed),
                    "truncated input: " + problem + " follows the last whole command, which ends");
        }
    }

    /** {@return whether commands come next: after CONTINUE or the end of the snapshot, and always in an AOF} */
    public boolean isStreaming() {
        return state == State.STREAM || state == State.AOF;
    }

    /**
     * {@return whether the reader has a position to resume from} Until PSYNC is accepted, that is the position that the
     * reader was given, unless its id is {@code ?}. There is none between {@link Event#FULL_RESYNC} and the end of the
     * snapshot. Without a position, send {@code PSYNC ? -1}.
     */
    public boolean canResume() {
        return isStreaming() || (state == State.REPLY && !id.equals("?"));
    }

    /**
     * {@return the id of the history that the offsets count}
     *
     * @throws IllegalStateException before the reply to {@code PSYNC ?}, and for an AOF
     */
    public String replicationId() {
        require(
                (state != State.REPLY || canResume()) && state != State.AOF,
                "Only the reply to PSYNC has a replication id.");
        return id;
    }

    /**
     * {@return the replication offset after what has been read, unsigned; in an AOF, the offset in the file} After a
     * command, it equals the {@code master_repl_offset} that the primary had after that command.
     *
     * @throws IllegalStateException before the reply to {@code PSYNC ?}
     */
    public long offset() {
        require(state != State.REPLY || canResume(), "The offset is unknown until the reply to PSYNC has been read.");
        return offset;
    }

    /**
     * {@return the offset after the last command that is not part of an open transaction} Continue from there after a
     * lost connection or an error. Commands after MULTI take effect only with EXEC.
     *
     * @throws IllegalStateException unless the reader {@link #canResume}
     */
    public long committedOffset() {
        require(canResume(), "No offset is committed until CONTINUE or the end of the snapshot.");
        return committed;
    }

    /**
     * {@return the database of the last command, or {@link #UNKNOWN_DATABASE}} It is the one that the last SELECT has
     * named. Before the first SELECT, it comes from the field {@code repl-stream-db} in the first 64 KiB of the
     * snapshot, or without a snapshot from {@link #startInDatabase}. After an invalid SELECT, it is unknown.
     *
     * @throws IllegalStateException unless the reader {@link #isStreaming}
     */
    public int database() {
        require(isStreaming(), "No database is selected until CONTINUE or the end of the snapshot.");
        return context.database();
    }

    /**
     * {@return the database that is selected at {@link #committedOffset()}, or {@link #UNKNOWN_DATABASE}} It differs
     * from {@link #database()} after a SELECT in an open transaction. Give it to {@link #startInDatabase} to resume.
     *
     * @throws IllegalStateException unless the reader {@link #canResume}
     */
    public int committedDatabase() {
        require(canResume(), "No database is selected until CONTINUE or the end of the snapshot.");
        return context.committedDatabase();
    }

    /**
     * {@return the reader that has the arguments of the command, until the next call of {@link #next}} Use it with the
     * buffer that was given to {@code next}, as in {@code CommandCursor.read}. Do not let it read anything else.
     * The object is reused for the next command, so keep arguments with {@link RespRequestReader#copyArguments}.
     *
     * @throws IllegalStateException if the last event is not {@link Event#COMMAND}
     */
    public RespRequestReader command() {
        require(event == Event.COMMAND, "The last event is not COMMAND.");
        return requests;
    }

    /**
     * {@return where the bytes of the last event start in the buffer that was given to {@link #next}} They are before
     * its reader index, so use them before you discard read bytes.
     *
     * @throws IllegalStateException if the last event is not SNAPSHOT, COMMAND or ANNOTATION
     */
    public int index() {
        requireBytes();
        return index;
    }

    /**
     * {@return the number of bytes at {@link #index()}}
     *
     * @throws IllegalStateException if the last event is not SNAPSHOT, COMMAND or ANNOTATION
     */
    public int length() {
        requireBytes();
        return length;
    }

    private void requireBytes() {
        require(
                event == Event.SNAPSHOT || event == Event.COMMAND || event == Event.ANNOTATION,
                "The last event is not SNAPSHOT, COMMAND or ANNOTATION.");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalStateException(message);
        }
    }
}
