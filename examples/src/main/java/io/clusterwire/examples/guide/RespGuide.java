package io.clusterwire.examples.guide;

import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static io.clusterwire.resp.ReplyDecoder.mapOf;
import static io.clusterwire.resp.ReplyDecoder.tupleOf;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.clusterwire.resp.ErrorReply;
import io.clusterwire.resp.HelloRequest;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.RespReader;
import io.clusterwire.resp.RespRequestReader;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.resp.command.CommandTable;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The code of <em>Read and write RESP</em>. */
final class RespGuide {
    private RespGuide() {}

    static @Nullable String greeting(Socket socket) throws IOException {
        ReplyStream replies = new ReplyStream(socket.getInputStream());
        RespWriter.writeCommand(socket.getOutputStream(), "GET", "greeting");
        String greeting = replies.read(ReplyDecoder.STRING); // null if the key does not exist
        return greeting;
    }

    static void pipeline(Socket socket, ReplyStream replies, List<String> keys, List<RespValue> values)
            throws IOException {
        ByteBuf out = Unpooled.buffer();
        RespWriter writer = new RespWriter().wrap(out);
        keys.forEach(key -> writer.command("GET", key));
        out.readBytes(socket.getOutputStream(), out.readableBytes()); // one write
        for (int i = 0; i < keys.size(); i++) {
            values.add(replies.read()); // an error is a value, so no reply stays unread
        }
    }

    static @Nullable Map<String, @Nullable Double> scores(byte[] reply) {
        ReplyDecoder<Map<String, @Nullable Double>> scores =
                ReplyDecoder.mapOf(ReplyDecoder.STRING, ReplyDecoder.DOUBLE);
        Map<String, @Nullable Double> byMember =
                scores.decode(reply); // one whole reply: a byte[], ByteBuffer or RespValue
        return byMember;
    }

    record Page(@Nullable String cursor, @Nullable List<@Nullable String> keys) {}

    record Entry(@Nullable String id, @Nullable Map<String, @Nullable String> fields) {}

    static final ReplyDecoder<Page> SCAN = tupleOf(STRING, listOf(STRING), Page::new);
    static final ReplyDecoder<Map<String, @Nullable List<@Nullable Entry>>> XREAD =
            mapOf(STRING, listOf(tupleOf(STRING, mapOf(STRING, STRING), Entry::new)));

    record StreamInfo(@Nullable Long length, @Nullable Long entriesAdded) {}

    static ReplyDecoder<StreamInfo> streamInfo() {
        return mapOf(STRING, VALUE)
                .map(fields -> new StreamInfo(
                        LONG.decode(requireNonNull(fields.get("length"))),
                        LONG.decode(requireNonNullElse(fields.get("entries-added"), RespScalar.NULL))));
    }

    static int values(RespReader reader, ByteBuf in, List<byte @Nullable []> values) {
        int count = 0;
        while (reader.tryRead(in, ReplyDecoder.BYTES, values::add)) {
            count++;
        }
        return count;
    }

    static ByteBuf commands() {
        ByteBuf out = Unpooled.buffer();
        RespWriter writer = new RespWriter().wrap(out);
        HelloRequest.of(3).writeTo(writer); // selects RESP3; withAuth adds user and password
        writer.command("GET", "greeting");
        writer.command(3).argument("INCRBY").argument("visits").argument(5);
        return out;
    }

    static void replies(ByteBuf in, List<RespValue> replies, List<RespValue> pushes, List<String> codes) {
        RespValueReader reader = new RespValueReader(pushes::add);
        for (RespValue reply = reader.next(in); reply != null; reply = reader.next(in)) {
            ErrorReply error = ErrorReply.of(reply);
            if (error == null) {
                replies.add(reply);
            } else {
                codes.add(error.code()); // MOVED, WRONGTYPE …
            }
        }
    }

    static long payloadBytes(ByteBuf in) {
        RespReader reader = new RespReader();
        long bytes = 0;
        for (RespType type = reader.next(in); type != RespType.NEED_MORE; type = reader.next(in)) {
            if (type == RespType.BULK_STRING && !reader.isStreamed()) {
                bytes += reader.payloadLength(); // they are at reader.payloadIndex()
            }
        }
        return bytes;
    }

    static boolean keys(ByteBuf in, List<String> keys) {
        RespRequestReader reader = new RespRequestReader();
        CommandCursor command = new CommandCursor(CommandTable.builtIn());
        for (int count = reader.next(in); count != RespRequestReader.NEED_MORE; count = reader.next(in)) {
            if (count == RespRequestReader.NO_REQUEST) {
                continue; // a blank line gets no reply
            }
            if (reader.isHttp(in)) {
                return false; // close the connection without a reply
            }
            command.read(reader, in);
            for (int i = 0; i < command.keyCount(); i++) {
                int key = command.keyArgument(i);
                keys.add(command.buffer().toString(command.index(key), command.length(key), StandardCharsets.UTF_8));
            }
        }
        return true;
    }

    static void reply(ByteBuf out, int protocol) {
        RespWriter writer = new RespWriter().wrap(out).protocol(protocol);
        writer.map(1).bulkString("score").doubleValue(1.5);
    }

    static RespValueReader limited() {
        RespLimits limits = RespLimits.DEFAULT.withBulk(1 << 20).withReply(16 << 20);
        RespValueReader reader = new RespValueReader(limits, push -> {});
        return reader;
    }
}
