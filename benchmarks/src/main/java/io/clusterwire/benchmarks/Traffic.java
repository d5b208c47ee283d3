package io.clusterwire.benchmarks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The messages of the traffic benchmarks. Sizes are random within each kind, and there are so many
 * messages that the processor cannot learn their branches. Replies are RESP2, which every library supports.
 */
@NullMarked
final class Traffic {
    private static final int MANY = 32_768;
    private static final String[] STATUSES = {"OK", "OK", "OK", "OK", "OK", "OK", "QUEUED", "PONG"};

    /** A status, which a server may keep as bytes. */
    @SuppressWarnings("ImmutableEnumChecker") // The bytes are only read.
    enum Status {
        OK,
        QUEUED,
        PONG;

        private final byte[] bytes = name().getBytes(US_ASCII);

        byte[] bytes() {
            return bytes;
        }
    }

    private final Random random = new Random(1);

    /** Returns batches of {@link TrafficTiming#BATCH} replies of a kind. A writer would affect the compiled code. */
    byte[][] replies(String kind) {
        return batches(count(kind), out -> reply(kind, out));
    }

    /** Returns batches of requests of a kind, in the same way. */
    byte[][] requests(String kind) {
        return batches(count(kind), out -> request(kind, out));
    }

    private static byte[][] batches(int count, Consumer<StringBuilder> message) {
        byte[][] batches = new byte[count / TrafficTiming.BATCH][];
        for (int batch = 0; batch < batches.length; batch++) {
            StringBuilder out = new StringBuilder();
            for (int i = 0; i < TrafficTiming.BATCH; i++) {
                message.accept(out);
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
            case "mset", "array", "valueList", "valueScan" -> MANY / 8;
            case "valueRange" -> MANY / 128;
            default -> MANY;
        };
    }

    private void reply(String kind, StringBuilder out) {
        switch (kind) {
            case "status" -> line(out, '+', status());
            case "integer" -> line(out, ':', integer());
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

    private void request(String kind, StringBuilder out) {
        boolean isSet = switch (kind) {
            case "set" -> true;
            case "mset" -> false;
            default -> throw new IllegalArgumentException("kind of request: " + kind);
        };
        int pairs = isSet ? 1 : random.nextInt(5, 16);
        line(out, '*', 1 + 2 * pairs);
        bulk(out, isSet ? "SET" : "MSET");
        for (int i = 0; i < pairs; i++) {
            bulk(out, key());
            bulk(out, ascii(4, isSet ? 200 : 40));
        }
    }

    /**
     * Returns what a server has to write for a multiple of {@link TrafficTiming#BATCH} replies of a kind: each a
     * {@link Status}, an {@code Integer}, an error as {@code String}, a {@code byte[]}, or an {@code Object[]} of those.
     */
    Object[] results(String kind) {
        return several(count(kind), () -> result(kind));
    }

    private Object result(String kind) {
        return switch (kind) {
            case "status" -> Status.valueOf(status());
            case "integer" -> integer();
            case "error" -> "MOVED " + random.nextInt(16_384) + " 10.0.0." + random.nextInt(250) + ":6379";
            case "bytes" -> bytes(ascii(4, 200));
            case "array", "valueList" -> several(random.nextInt(5, 16), () -> bytes(ascii(4, 40)));
            case "valueShort" -> result(new String[] {"status", "integer", "bytes"}[random.nextInt(3)]);
            case "valueScan" ->
                new Object[] {bytes("" + random.nextInt(1 << 20)), several(random.nextInt(5, 16), () -> bytes(key()))};
            case "valueRange" ->
                several(
                        20, () -> new Object[] {
                            bytes(ascii(15, 15)), several(2 * random.nextInt(3, 8), () -> bytes(ascii(4, 40)))
                        });
            default -> throw new IllegalArgumentException("kind of result: " + kind);
        };
    }

    private static Object[] several(int count, Supplier<Object> element) {
        return Stream.generate(element).limit(count).toArray();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(US_ASCII);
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
            String key = key();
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

    private String status() {
        return STATUSES[random.nextInt(STATUSES.length)];
    }

    private int integer() {
        return (int) Math.pow(10, 7 * random.nextDouble());
    }

    /** Returns a key of 9 to 60 characters, in one of three common forms. */
    String key() {
        return switch (random.nextInt(3)) {
            case 0 -> "user:" + random.nextInt(1_000_000) + ":" + ascii(2, 16);
            case 1 -> "tenant:" + random.nextInt(10_000) + ":order:" + random.nextInt(100_000_000) + ":" + ascii(2, 16);
            default -> ascii(4, 23) + ":" + new UUID(random.nextLong(), random.nextLong());
        };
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
