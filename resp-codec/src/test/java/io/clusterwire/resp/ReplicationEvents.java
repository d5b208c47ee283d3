package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.resp.ReplicationReader.Event;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists what a {@link ReplicationReader} returns, in a form that does not depend on how the bytes arrive. */
final class ReplicationEvents {
    final ReplicationReader reader;
    /** The database and the committed database after each event, from CONTINUE or the end of the snapshot on. */
    final List<String> databases = new ArrayList<>();

    private final List<String> events = new ArrayList<>();
    private final StringBuilder snapshot = new StringBuilder();

    ReplicationEvents(ReplicationReader reader) {
        this.reader = reader;
    }

    /** Reads until more bytes are needed, or until the bytes are malformed. */
    void read(ByteBuf in) {
        while (step(in)) {
            // Listed by step.
        }
    }

    boolean step(ByteBuf in) {
        try {
            Event event = reader.next(in);
            switch (event) {
                case FULL_RESYNC, CONTINUE -> add(event + " " + reader.replicationId());
                case SNAPSHOT -> snapshot.append(bytes(in));
                case SNAPSHOT_END -> add("snapshot " + snapshot);
                case ANNOTATION -> add("#" + bytes(in));
                case COMMAND ->
                    add(Stream.of(reader.command().copyArguments(in))
                            .map(word -> new String(word, ISO_8859_1))
                            .collect(Collectors.joining(" ")));
                case NEED_MORE -> {}
            }
            return event != Event.NEED_MORE;
        } catch (ErrorReplyException e) {
            return events.add("-" + e.getMessage());
        } catch (RespException e) {
            return false; // The reader throws it again in end().
        }
    }

    private String bytes(ByteBuf in) {
        return in.toString(reader.index(), reader.length(), ISO_8859_1);
    }

    private void add(String event) {
        events.add(event + " @" + Long.toUnsignedString(reader.offset()));
        if (reader.isStreaming()) {
            databases.add(reader.database() + "/" + reader.committedDatabase());
        }
    }

    /** The events, and the error if the input is malformed or cannot end here. */
    List<String> end() {
        List<String> all = new ArrayList<>(events);
        try {
            reader.requireComplete();
        } catch (RespException e) {
            all.add(e.kind().code() + " at " + e.offset());
        }
        return all;
    }
}
