package io.clusterwire.benchmarks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Random;
import org.jspecify.annotations.NullMarked;

/**
 * The replies and commands of the traffic benchmarks. Sizes are random within each kind, and there are so many
 * messages that the processor cannot learn their branches. Replies are RESP2, which every library supports.
 */
@NullMarked
final class Traffic {
    private static final int MANY = 32_768;
    private static final String[] STATUSES = {"OK", "OK", "OK", "OK", "OK", "OK", "QUEUED", "PONG"};

    private final Random random = new Random(1);

    /** Returns batches of {@link TrafficTiming#BATCH} replies of a kind. A writer would affect the compiled code. */
    byte[][] replies(String kind) {
        byte[][] batches = new byte[count(kind) / TrafficTiming.BATCH][];
        for (int batch = 0; batch < batches.length; batch++) {
            StringBuilder out = new StringBuilder();
            for (int i = 0; i < TrafficTiming.BATCH; i++) {
                reply(kind, out);
            }
            batches[batch] = out.toString().getBytes(US_ASCII);
        }
        return batches;
    }

    /** There are fewer long messages, or the benchmark would measure the speed of the main memory. */
    private static int count(String kind) {
        return switch (kind) {
            case "large" -> 4 * TrafficTiming.BATCH;
            case "ascii", "chinese", "mediumBytes" -> MANY / 16;
            default -> MANY;
        };
    }

    private void reply(String kind, StringBuilder out) {
        switch (kind) {
            case "status" -> line(out, '+', STATUSES[random.nextInt(STATUSES.length)]);
            case "integer" -> line(out, ':', (long) Math.pow(10, 7 * random.nextDouble()));
            case "bytes", "string" -> bulk(out, ascii(4, 200));
            case "large" -> bulk(out, ascii(50_000, 150_000));
            case "list" -> {
                int size = random.nextInt(5, 16);
                line(out, '*', size);
                for (int i = 0; i < size; i++) {
                    bulk(out, ascii(4, 40));
                }
            }
            case "map" -> {
                int size = random.nextInt(4, 13);
                line(out, '*', 2 * size);
                for (int i = 0; i < size; i++) {
                    bulk(out, ascii(3, 12) + i);
                    bulk(out, ascii(4, 40));
                }
            }
            case "scan" -> {
                line(out, '*', 2);
                bulk(out, "" + random.nextInt(1 << 20));
                reply("list", out);
            }
            case "value", "skip", "itemLength", "tokens" ->
                reply(new String[] {"status", "integer", "bytes", "list"}[random.nextInt(4)], out);
            default -> throw new IllegalArgumentException("kind of reply: " + kind);
        }
    }

    private static void line(StringBuilder out, char type, Object content) {
        out.append(type).append(content).append("\r\n");
    }

    private static void bulk(StringBuilder out, String text) {
        line(out, '$', text.length());
        out.append(text).append("\r\n");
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
