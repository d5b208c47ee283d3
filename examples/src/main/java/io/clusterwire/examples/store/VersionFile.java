package io.clusterwire.examples.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code data.version}: one line with the number of the last commit. It has three purposes.
 *
 * <ul>
 *   <li>It reveals lost commits. SQLite silently opens at an older state if its write-ahead log is missing or damaged.
 *   <li>Its lock keeps a second store out. SQLite itself admits any number of programs.
 *   <li>The release that used H2 refuses a folder in which this file does not have exactly eight bytes.
 * </ul>
 */
final class VersionFile implements Closeable {
    static final String NAME = "data.version";

    private static final String PREFIX = "SQLite commit ";
    private static final Pattern LINE = Pattern.compile(PREFIX + "(\\d{18})\n");

    /** The locked files of this process. None may be opened again: closing any channel to a file ends its lock. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final FileChannel channel;
    private boolean isClosed;

    private VersionFile(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** Returns whether the file exists and belongs to an SQLite database. */
    static boolean isCurrent(Path file) throws IOException {
        return Files.exists(file)
                && LINE.matcher(Files.readString(file, ISO_8859_1)).matches();
    }

    /** Creates or replaces the file atomically, with the number 0. The caller syncs the folder. */
    static void create(Path file) throws IOException {
        Path draft = file.resolveSibling(NAME + ".new");
        try {
            Files.write(draft, line(0));
            try (FileChannel written = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            AtomicRename.rename(draft, file);
        } finally {
            if (Files.isRegularFile(draft)) {
                draft.toFile().delete(); // If this fails too, the next start overwrites it.
            }
        }
    }

    /** Opens the file, and locks it until it is closed. */
    static VersionFile lock(Path path) throws IOException {
        Path file = path.toRealPath();
        if (!LOCKED.add(file)) {
            throw new IOException("it is locked by another store of this process");
        }
        FileChannel channel = null;
        try {
            channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
            if (channel.tryLock() == null) {
                throw new IOException("it is locked by another process");
            }
            return new VersionFile(file, channel);
        } catch (IOException | RuntimeException e) {
            unlock(file, channel);
            throw e;
        }
    }

    private static void unlock(Path file, @Nullable FileChannel channel) throws IOException {
        try {
            if (channel != null) {
                channel.close();
            }
        } finally {
            LOCKED.remove(file);
        }
    }

    /** Returns the number of a commit that the database must contain. */
    long read() throws IOException {
        byte[] content = Channels.newInputStream(channel.position(0)).readAllBytes();
        Matcher line = LINE.matcher(new String(content, ISO_8859_1));
        if (!line.matches()) {
            throw new IOException(NAME + " is damaged. To start without its check for lost writes, delete it");
        }
        return Long.parseLong(line.group(1));
    }

    /**
     * Records a commit that is on disk. The line is overwritten in place, so a crash cannot empty the file. It needs no
     * sync: after a power failure, an older number only makes the check weaker.
     */
    void update(long commit) throws IOException {
        ByteBuffer line = ByteBuffer.wrap(line(commit));
        while (line.hasRemaining()) {
            channel.write(line, line.position());
        }
    }

    @Override
    public void close() throws IOException {
        if (!isClosed) { // Another store may have locked the file since.
            isClosed = true;
            unlock(file, channel);
        }
    }

    private static byte[] line(long commit) {
        return String.format(Locale.ROOT, "%s%018d\n", PREFIX, commit).getBytes(ISO_8859_1);
    }
}
