package io.clusterwire.examples.guide;

import io.clusterwire.resp.RespReader;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.SlotHash;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The code of <em>Getting started</em>. */
final class FirstSteps {
    private FirstSteps() {}

    static int slot() {
        int slot = SlotHash.slot("user:{42}:name"); // 8000: the slot of "42"
        return slot;
    }

    static String command() {
        ByteBuf out = Unpooled.buffer();
        new RespWriter().wrap(out).command("SET", "user:{42}:name", "Ada");
        return out.toString(StandardCharsets.UTF_8);
    }

    static @Nullable RespValue call(String host, int port) throws IOException {
        try (Socket socket = new Socket(host, port)) {
            ByteBuf out = Unpooled.buffer();
            new RespWriter().wrap(out).command("GET", "user:{42}:name");
            out.readBytes(socket.getOutputStream(), out.readableBytes());

            RespValueReader reader = new RespValueReader(push -> {});
            ByteBuf in = Unpooled.buffer();
            RespValue reply = null;
            while (reply == null && in.writeBytes(socket.getInputStream(), 8192) > 0) {
                reply = reader.next(in); // null: the reply is not complete yet
            }
            return reply;
        }
    }

    static List<RespValue> values(ByteBuf in) {
        RespValueReader reader = new RespValueReader(push -> System.out.println("message: " + push));
        List<RespValue> replies = new ArrayList<>();
        for (RespValue reply = reader.next(in); reply != null; reply = reader.next(in)) {
            replies.add(reply);
        }
        return replies; // null means: more bytes are needed. Keep the reader and the unread bytes for them
    }

    static long tokens() {
        RespReader reader = new RespReader();
        ByteBuf in = Unpooled.buffer();
        ByteBufUtil.writeAscii(in, ":12\r\n$5\r\nhel"); // the second reply is incomplete
        RespType first = reader.next(in); // INTEGER
        long number = reader.longValue(); // 12
        RespType second = reader.next(in); // NEED_MORE: nothing was consumed
        ByteBufUtil.writeAscii(in, "lo\r\n");
        RespType third = reader.next(in); // BULK_STRING, its 5 bytes are at payloadIndex()
        return first == RespType.INTEGER && second == RespType.NEED_MORE && third == RespType.BULK_STRING ? number : -1;
    }
}
