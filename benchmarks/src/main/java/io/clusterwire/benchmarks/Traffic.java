package io.clusterwire.benchmarks;

import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/**
 * The replies and commands of the traffic benchmarks. Sizes are random within each kind, and there are so many
 * messages that the processor cannot learn their branches. Replies are RESP2, which every library supports.
 */
@NullMarked
final class Traffic {
    private static final int MANY = 4096;
    private static final String[] STATUSES = {"OK", "OK", "OK", "OK", "OK", "OK", "QUEUED", "PONG"};

    private final Random random = new Random(1);

    /** Returns a multiple of {@link TrafficTiming#BATCH} replies of a kind. */
    byte[] replies(String kind) {
        ByteBuf out = Unpooled.buffer();
        RespWriter writer = new RespWriter().wrap(out);
        for (int i = 0; i < count(kind); i++) {
            reply(kind, writer);
        }
        return ByteBufUtil.getBytes(out);
    }

    private static int count(String kind) {
        return switch (kind) {
            case "large" -> TrafficTiming.BATCH;
            case "ascii", "chinese", "mediumBytes" -> MANY / 16;
            default -> MANY;
        };
    }

    private void reply(String kind, RespWriter writer) {
        switch (kind) {
            case "status" -> writer.simpleString(STATUSES[random.nextInt(STATUSES.length)]);
            case "integer" -> writer.integer((long) Math.pow(10, 7 * random.nextDouble()));
            case "bytes", "string" -> writer.bulkString(ascii(4, 200));
            case "large" -> writer.bulkString(ascii(50_000, 150_000));
            case "list" -> {
                int size = random.nextInt(5, 16);
                writer.array(size);
                for (int i = 0; i < size; i++) {
                    writer.bulkString(ascii(4, 40));
                }
            }
            case "map" -> {
                int size = random.nextInt(4, 13);
                writer.map(size);
                for (int i = 0; i < size; i++) {
                    writer.bulkString(ascii(3, 12) + i).bulkString(ascii(4, 40));
                }
            }
            case "scan" -> reply("list", writer.array(2).bulkString("" + random.nextInt(1 << 20)));
            case "value", "skip", "itemLength", "tokens" ->
                reply(new String[] {"status", "integer", "bytes", "list"}[random.nextInt(4)], writer);
            default -> throw new IllegalArgumentException("kind of reply: " + kind);
        }
    }

    /** Returns the arguments of a multiple of {@link TrafficTiming#BATCH} commands of a kind, without the names. */
    String[][] arguments(String kind) {
        String[][] commands = new String[count(kind)][];
        for (int i = 0; i < commands.length; i++) {
            String key = "user:" + random.nextInt(1_000_000) + ":" + ascii(2, 16);
            commands[i] = switch (kind) {
                case "get", "getBytes" -> new String[] {key};
                case "set" -> new String[] {key, ascii(4, 200), "EX", Integer.toString(random.nextInt(1, 86_400))};
                case "ascii" -> new String[] {key, ascii(1000, 3000)};
                case "chinese" -> new String[] {key, text(1000, 3000, 0.1)};
                case "large" -> new String[] {key, ascii(50_000, 150_000)};
                case "setBytes" -> new String[] {key, ascii(4, 200)};
                case "mediumBytes" -> new String[] {key, ascii(1000, 5000)};
                default -> throw new IllegalArgumentException("kind of command: " + kind);
            };
        }
        return commands;
    }

    private String ascii(int shortest, int longest) {
        return text(shortest, longest, 0);
    }

    private String text(int shortest, int longest, double chinese) {
        char[] text = new char[random.nextInt(shortest, longest + 1)];
        for (int i = 0; i < text.length; i++) {
            text[i] = (char) (random.nextDouble() < chinese ? '一' + random.nextInt(2000) : 'a' + random.nextInt(26));
        }
        return new String(text);
    }
}
