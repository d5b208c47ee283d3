package io.clusterwire.resp;

import java.util.Random;

/** Valid replies, one character for each byte, with lengths at the boundaries of words, blocks and windows. */
final class RandomReplies {
    private static final int[] LENGTHS = {0, 8, 60, 98, 252, 998, 1020, 2044, 9998};
    private static final String[] LINES = ("+OK +QUEUED +PONG +none +OKAY +O + +QUEUEDX +1 +a\tb -ERR _ #t #f $-1 *-1"
                    + " ,1.10 ,1 ,-inf ,nan ,1e3 (12 :0 :1 :+1 :007 :-0 :9223372036854775807 :-9223372036854775808"
                    + " :000000000000000000000000000001")
            .split(" ", -1);

    private final Random random;

    RandomReplies(Random random) {
        this.random = random;
    }

    /** With {@code rare}, a reply may have attributes, inner pushes, streamed values and verbatim strings. */
    String reply(boolean rare) {
        return value(random.nextInt(50) == 0 ? 0 : 3, rare);
    }

    private String value(int levels, boolean rare) {
        if (rare && random.nextInt(6) == 0) {
            return switch (random.nextInt(4)) {
                case 0 -> "|1\r\n+k\r\n:1\r\n" + value(levels, false);
                case 1 -> "*2\r\n:1\r\n>1\r\n+push\r\n" + scalar();
                case 2 -> "*?\r\n$?\r\n;2\r\nab\r\n;0\r\n" + scalar() + ".\r\n";
                default -> "=6\r\ntxt:12\r\n";
            };
        }
        int count = random.nextInt(8) == 0 ? random.nextInt(60) : random.nextInt(5);
        StringBuilder out = new StringBuilder();
        switch (levels == 0 ? 9 : random.nextInt(10)) {
            case 0, 1 -> children(out.append(random.nextBoolean() ? '*' : '~').append(count), count, levels, rare);
            case 2 -> children(out.append('%').append(count), 2 * count, levels, rare);
            case 3 -> {
                out.append('*').append(count).append("\r\n");
                for (int i = 0; i < count; i++) {
                    children(out.append("*2"), 2, 1, rare);
                }
            }
            case 4 ->
                out.append("*1\r\n".repeat(levels == 3 ? random.nextInt(20) : 0))
                        .append(scalar());
            default -> out.append(scalar());
        }
        return out.toString();
    }

    private void children(StringBuilder out, int count, int levels, boolean rare) {
        out.append("\r\n");
        boolean strings = random.nextBoolean();
        for (int i = 0; i < count; i++) {
            out.append(strings ? bulk(text()) : value(count > 5 ? 0 : levels - 1, rare));
        }
    }

    private String scalar() {
        long number = random.nextLong() >> random.nextInt(64);
        return switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> LINES[random.nextInt(LINES.length)] + "\r\n";
            case 4, 5, 6 -> ":" + number + "\r\n";
            case 7 -> bulk(Long.toString(number));
            case 8 -> "+" + text().replaceAll("[\r\n]", "") + "\r\n";
            default -> bulk(text());
        };
    }

    private String text() {
        int length = LENGTHS[random.nextInt(random.nextInt(4) == 0 ? LENGTHS.length : 2)] + random.nextInt(8);
        char[] text = new char[length];
        for (int i = 0; i < length; i++) {
            text[i] = "abcdefgh12\r\né".charAt(random.nextInt(13));
        }
        return new String(text);
    }

    private static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }
}
