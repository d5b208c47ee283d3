package io.clusterwire.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.clusterwire.resp.RespRequestReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** One connection to a {@link SimulatedNode}: commands that have not been executed, and bytes that have not arrived at the client. */
final class SimulatedWire {
    final SimulatedNode node;
    final int id;
    /** Which of the two servers of the shard it leads to. */
    final String server;

    final Deque<List<String>> commands = new ArrayDeque<>();
    final StringBuilder replies = new StringBuilder();

    private final ByteBuf out = Unpooled.buffer();

    /** The channels of SUBSCRIBE. */
    final Set<String> channels = new HashSet<>();

    boolean connected;
    /** A firewall drops its packets. */
    boolean halfOpen;
    /** Nothing moves before this time. */
    long stalledUntil;
    /** The client has given up the connection, and the node does not know it yet. */
    boolean abandoned;

    // The state of the connection in the server.
    boolean resp2 = true;
    boolean asking;
    boolean readOnly;
    boolean watches;
    /** The next replies arrive together, as those to one packet do. */
    boolean repliesAtOnce;
    /** The commands since MULTI; null outside of a transaction. */
    List<List<String>> queued;

    boolean isTransactionRefused;
    /** The command that blocks; null for none. */
    List<String> blocked;

    SimulatedWire(SimulatedNode node, String server, int id) {
        this.server = server;
        this.node = node;
        this.id = id;
    }

    /** Takes what the client writes. */
    void write(ByteBuf bytes) {
        out.writeBytes(bytes);
        RespRequestReader reader = new RespRequestReader();
        while (reader.next(out) > 0) {
            List<String> words = new ArrayList<>();
            for (int i = 0; i < reader.argumentCount(); i++) {
                words.add(out.toString(reader.argumentIndex(i), reader.argumentLength(i), US_ASCII));
            }
            commands.add(words);
        }
    }

    /** Sends a push, or the array that stands for it in RESP2. */
    void push(String kind, String channel) {
        replies.append(resp2 ? "*3\r\n" : ">3\r\n").append("+" + kind + "\r\n+" + channel + "\r\n:1\r\n");
    }

    void deliver(String kind, String channel, int number) {
        replies.append(resp2 ? "*3\r\n" : ">3\r\n").append("+" + kind + "\r\n+" + channel + "\r\n+" + number + "\r\n");
    }

    boolean isQuiet() {
        return commands.isEmpty() && blocked == null && (abandoned || (connected && replies.isEmpty()));
    }
}
