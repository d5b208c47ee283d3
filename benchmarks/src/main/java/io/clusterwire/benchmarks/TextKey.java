package io.clusterwire.benchmarks;

import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The kinds of keys of {@link CompareTextKeys}. */
@NullMarked
enum TextKey {
    SHORT("4 to 7 letters", true),
    ID("`user:` and a number", true),
    SESSION("a session with a UUID, 60 characters", true),
    PATH("a path, 16 to 156 characters", true),
    NUMBER_TAG("a number as tag", true),
    UUID_TAG("a UUID as tag", true),
    ACCENT("16 to 54 characters, one with an accent", false),
    CHINESE("2 to 8 Chinese characters within ASCII", false),
    CYRILLIC("5 to 30 Cyrillic letters", false),
    EMOJI("1 to 3 emoji within ASCII", false);

    /** Too many keys for a processor to learn their branches. */
    static final int COUNT = 32_768;

    final String label;
    final boolean ascii;

    TextKey(String label, boolean ascii) {
        this.label = label;
        this.ascii = ascii;
    }

    String[] keys() {
        Random random = new Random(1);
        return Stream.generate(() -> next(random)).limit(COUNT).toArray(String[]::new);
    }

    private String next(Random random) {
        int id = random.nextInt(9_000_000);
        UUID uuid = new UUID(random.nextLong(), random.nextLong());
        return switch (this) {
            case SHORT -> word(random, 4, 7, 'a');
            case ID -> "user:" + id;
            case SESSION -> "spring:session:sessions:" + uuid;
            case PATH -> "page:/" + word(random, 10, 150, 'a');
            case NUMBER_TAG -> "cart:{" + id + "}:" + word(random, 3, 12, 'a');
            case UUID_TAG -> "lock:{" + uuid + "}";
            case ACCENT -> "cache:city:" + word(random, 2, 12, 'a') + "ü" + word(random, 2, 30, 'a');
            case CHINESE -> "search:result:" + word(random, 2, 8, 0x4e00) + ":page:" + id % 50;
            case CYRILLIC -> "q:" + word(random, 5, 30, 0x430);
            case EMOJI -> "reaction:" + word(random, 1, 3, 0x1_f600) + ":" + id;
        };
    }

    /** {@return a word of the 26 code points from {@code first} on} */
    private static String word(Random random, int least, int most, int first) {
        int[] points =
                random.ints(random.nextInt(least, most + 1), first, first + 26).toArray();
        return new String(points, 0, points.length);
    }
}
