package io.clusterwire.benchmarks;

import io.clusterwire.nodes.internal.InputLines;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Keys for the benchmarks of mixed keys: a generated sample, or the lines of a file. */
@NullMarked
public final class KeyList {
    /** The most keys in rotation: too many for a processor to learn their branches. */
    public static final int MOST_KEYS = 1 << 15;

    private static final int MOST_BYTES = 16 << 20;

    private KeyList() {}

    /**
     * Reads one key from each line that is not empty. Of more than {@link #MOST_KEYS}, it returns a random sample. A file with a byte order mark is
     * decoded, and its keys are returned as UTF-8; other bytes stay as they are.
     *
     * @throws IOException if the file cannot be read, has no key, or if the returned keys would exceed 16 MiB
     */
    public static List<byte[]> read(Path file) throws IOException {
        try (InputStream in = new FileInputStream(file.toFile())) {
            InputStream text = new BufferedInputStream(InputLines.withoutMark(in));
            Random random = new Random(1);
            List<byte[]> keys = new ArrayList<>();
            StringBuilder line = new StringBuilder();
            long seen = 0;
            long bytes = 0;
            for (int c = 0; c >= 0; ) {
                c = text.read();
                if (c >= 0 && c != '\n' && c != '\r') {
                    line.append((char) c);
                } else if (!line.isEmpty()) {
                    byte[] key = line.toString().getBytes(StandardCharsets.ISO_8859_1);
                    line.setLength(0);
                    long place = random.nextLong(++seen);
                    if (keys.size() < MOST_KEYS) {
                        keys.add(key);
                        bytes += key.length;
                    } else if (place < MOST_KEYS) {
                        bytes += key.length - keys.set((int) place, key).length;
                    }
                }
                if (bytes + line.length() > MOST_BYTES) {
                    throw new IOException(
                            file + ": keys of more than 16 MiB in all. Pass fewer keys, one in each line");
                }
            }
            if (keys.isEmpty()) {
                throw new IOException(file + ": no key (expected: one key in each line)");
            }
            return keys;
        } catch (CharacterCodingException e) {
            throw new IOException(file + ": malformed UTF-16 after a byte order mark", e);
        }
    }

    /** Keys in eight common forms, of which three have a hash tag, in random order. */
    static List<byte[]> sample() {
        Random random = new Random(1);
        List<byte[]> keys = new ArrayList<>();
        for (int i = 0; i < MOST_KEYS; i++) {
            int id = random.nextInt(1 << (10 + random.nextInt(16)));
            UUID uuid = new UUID(random.nextLong(), random.nextLong());
            String key = switch (random.nextInt(8)) {
                case 0 -> "user:" + id;
                case 1 -> "session:" + uuid;
                case 2 -> "cache:product:" + id + ":details";
                case 3 -> "rate:192.0.2." + id % 256 + ":/api/v1/orders";
                case 4 -> "spring:session:sessions:" + uuid;
                case 5 -> "{user:" + id + "}:followers";
                case 6 -> "cart:{" + id + "}:items";
                default -> "lock:{" + uuid + "}";
            };
            keys.add(key.getBytes(StandardCharsets.UTF_8));
        }
        return keys;
    }
}
