package io.clusterwire.examples.guide;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.resp.ReplicationReader;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.stream.Stream;

/** Follows a primary as a replica does. The arguments are its host, its port, and the file for its snapshot. */
final class FollowPrimary {
    private FollowPrimary() {}

    public static void main(String[] arguments) throws IOException {
        try (Socket socket = new Socket(arguments[0], Integer.parseInt(arguments[1]));
                OutputStream snapshot = new FileOutputStream(arguments[2])) {
            OutputStream out = socket.getOutputStream();
            RespWriter.writeCommand(out, "REPLCONF", "capa", "eof", "capa", "psync2");
            RespWriter.writeCommand(out, "REPLCONF", "version", "9.1.0"); // for Valkey's newest RDB format
            ReplyStream replies = new ReplyStream(socket.getInputStream());
            replies.read(ReplyDecoder.STRING);
            replies.read(); // Redis refuses the version
            RespWriter.writeCommand(out, "PSYNC", "?", "-1");
            ReplicationReader reader = ReplicationReader.afterPsync("?", -1);
            ByteBuf in = Unpooled.buffer();
            socket.setSoTimeout(1000);
            for (int received = 0; received >= 0; ) {
                switch (reader.next(in)) {
                    case SNAPSHOT -> in.getBytes(reader.index(), snapshot, reader.length());
                    case COMMAND -> {
                        List<String> words = Stream.of(reader.command().copyArguments(in))
                                .map(word -> new String(word, UTF_8))
                                .toList();
                        if (!words.get(0).matches("(?i)PING|REPLCONF")) {
                            System.out.println(reader.offset() + " " + words);
                        }
                    }
                    case NEED_MORE -> {
                        if (reader.isStreaming()) {
                            RespWriter.writeCommand(out, "REPLCONF", "ACK", "" + reader.committedOffset());
                        }
                        try {
                            received = in.discardSomeReadBytes().writeBytes(socket.getInputStream(), 65536);
                        } catch (SocketTimeoutException idle) {
                            // Acknowledge again, or the primary closes the connection.
                        }
                    }
                    default -> {}
                }
            }
            reader.requireComplete();
        }
    }
}
