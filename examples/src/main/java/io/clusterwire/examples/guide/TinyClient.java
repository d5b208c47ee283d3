package io.clusterwire.examples.guide;

import io.clusterwire.nodes.reply.Redirect;
import io.clusterwire.resp.ReplyDecoder;
import io.clusterwire.resp.ReplyStream;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotTable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A cluster client for commands whose first argument is their key. */
final class TinyClient {
    private final SlotTable<InetSocketAddress> owners = new SlotTable<>();
    private final InetSocketAddress seed;

    private TinyClient(InetSocketAddress seed) {
        this.seed = seed;
    }

    private <T> @Nullable T call(ReplyDecoder<T> decoder, String... words) throws IOException {
        int slot = SlotHash.slot(words[1]);
        InetSocketAddress node = Objects.requireNonNullElse(owners.get(slot), seed);
        boolean asking = false;
        for (int attempt = 0; attempt < 5; attempt++) {
            RespValue reply = send(node, asking, words);
            Redirect redirect = Redirect.of(reply).orElse(null);
            if (redirect == null) {
                return decoder.decode(reply);
            }
            System.out.println(redirect);
            node = redirect.target().resolve(node.getHostString(), false).orElseThrow();
            asking = redirect.kind() == Redirect.Kind.ASK;
            if (!asking) {
                owners.reassign(slot, node);
            }
        }
        throw new IOException("too many redirections for slot " + slot);
    }

    private static RespValue send(InetSocketAddress node, boolean asking, String... words) throws IOException {
        try (Socket socket = new Socket(node.getHostString(), node.getPort())) {
            ReplyStream replies = new ReplyStream(socket.getInputStream());
            if (asking) {
                RespWriter.writeCommand(socket.getOutputStream(), "ASKING");
                replies.read(ReplyDecoder.STRING); // OK
            }
            RespWriter.writeCommand(socket.getOutputStream(), words);
            return replies.read();
        }
    }

    public static void main(String[] arguments) throws IOException {
        TinyClient client =
                new TinyClient(InetSocketAddress.createUnresolved("127.0.0.1", Integer.parseInt(arguments[0])));
        System.out.println(client.call(ReplyDecoder.STRING, "SET", "user:{42}:name", "Ada"));
        System.out.println(client.call(ReplyDecoder.STRING, "GET", "user:{42}:name"));
        System.out.println(client.call(ReplyDecoder.LONG, "DEL", "user:{42}:name"));
        System.out.println(client.call(ReplyDecoder.STRING, "GET", "user:{42}:name"));
    }
}
