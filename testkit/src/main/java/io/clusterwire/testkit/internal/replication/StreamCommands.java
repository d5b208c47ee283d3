package io.clusterwire.testkit.internal.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.resp.RespWriter;
import io.clusterwire.testkit.internal.data.DataCommands;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Runs the stream of a primary, and records it for replicas of this node. A transaction runs when it is complete. Each command is applied, is known to
 * change nothing, or ends the replication.
 */
final class StreamCommands {
    /** The length of a payload of FUNCTION RESTORE without libraries: a version and a checksum. */
    private static final int EMPTY_PAYLOAD = 10;

    private final ReplicationStream stream;
    private final DataCommands data;
    private final ClusterEffects cluster;
    private final ByteBuf reply = Unpooled.buffer();
    private final RespWriter writer = new RespWriter().wrap(reply);
    private final List<byte[][]> queued = new ArrayList<>();
    private final ByteBuf bytes = Unpooled.buffer();
    private boolean transaction;

    StreamCommands(ReplicationStream stream, DataCommands data, ClusterEffects cluster) {
        this.stream = stream;
        this.data = data;
        this.cluster = cluster;
    }

    /** Adds bytes to the stream of this node, after their command has been handled. */
    void record(ByteBuf in, int index, int length) {
        if (transaction) {
            bytes.writeBytes(in, index, length);
        } else {
            stream.append(bytes, 0, bytes.writerIndex());
            bytes.clear();
            stream.append(in, index, length);
        }
    }

    /** Runs or queues a command; a request for an acknowledgement is answered in {@code out}. */
    void handle(byte[][] command, ByteBuf out) {
        switch (word(command, 0)) {
            case "multi" -> transaction = true;
            case "exec" -> transaction = false;
            default -> queued.add(command);
        }
        if (!transaction) {
            queued.forEach(each -> run(each, out));
            queued.clear();
        }
    }

    private void run(byte[][] command, ByteBuf out) {
        String name = word(command, 0);
        if (DataCommands.arity(name) != 0) {
            data.execute(name, command, 0, writer);
            if (reply.isReadable() && reply.getByte(0) == '-') {
                throw refusal(name, ": " + reply.toString(1, reply.writerIndex() - 3, ISO_8859_1));
            }
            reply.clear();
        } else if (name.equals("cluster") || name.equals("trimslots")) {
            cluster.execute(command);
        } else if (name.equals("replconf") && word(command, 1).equals("getack")) {
            PrimaryLink.acknowledge(stream, out); // Without the bytes of this command.
        } else if (!changesNothing(command)) {
            throw refusal(name, " (expected: a command for strings in database 0)");
        }
    }

    private static boolean changesNothing(byte[][] command) {
        String first = word(command, 1);
        return switch (word(command, 0)) {
            case "ping", "publish", "spublish" -> true; // Subscribers get messages from the cluster bus.
            case "select" -> first.equals("0");
            case "script" -> first.equals("load") || first.equals("flush"); // A cache, which clients fill again.
            case "function" -> first.equals("flush") || (first.equals("restore") && command[2].length == EMPTY_PAYLOAD);
            default -> false;
        };
    }

    private static String word(byte[][] command, int index) {
        return index < command.length ? new String(command[index], ISO_8859_1).toLowerCase(Locale.ROOT) : "";
    }

    private static ReplicationException refusal(String name, String problem) {
        return new ReplicationException("command of the primary: " + name.toUpperCase(Locale.ROOT) + problem);
    }
}
