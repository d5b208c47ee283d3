package io.clusterwire.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Keys of different forms in rotation. */
@NullMarked
@State(Scope.Thread)
public abstract class MixState extends HashTiming {
    /** The system property that names the file of {@code keys=file}. */
    public static final String FILE = "clusterwire.keys";

    /** {@code sample} or {@code file}. */
    @Param("sample")
    public String keys = "sample";

    private byte[][] bytes = {};
    private String[] strings = {};
    private int turn;

    @Setup
    public void prepare() throws IOException {
        List<byte[]> list =
                keys.equals("sample") ? KeyList.sample() : KeyList.read(Path.of(System.getProperty(FILE, keys)));
        // The copies are adjacent in memory, so that cache misses do not hide the work.
        bytes = list.stream().map(byte[]::clone).toArray(byte[][]::new);
        strings = list.stream()
                .map(key -> new String(key, StandardCharsets.UTF_8))
                .toArray(String[]::new);
    }

    final byte[] nextBytes() {
        return bytes[next()];
    }

    final String nextString() {
        return strings[next()];
    }

    private int next() {
        int current = turn;
        turn = current + 1 == bytes.length ? 0 : current + 1;
        return current;
    }
}
