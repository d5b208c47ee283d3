package io.clusterwire.testkit.internal.node;

import io.clusterwire.netty.node.internal.rdb.RdbException;
import io.clusterwire.testkit.internal.data.SnapshotReader;
import io.clusterwire.testkit.internal.data.SnapshotWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The dump.rdb of a node. */
final class DumpFile {
    private static final String NAME = "dump.rdb";
    private static final int PART = 1 << 20;

    private final @Nullable Path folder;

    /** A null folder keeps nothing. */
    DumpFile(@Nullable Path folder) {
        this.folder = folder;
    }

    /** Returns the saved data, null if there is no file. Throws unless it is whole: an empty primary would empty its replicas too. */
    @Nullable
    SnapshotReader read() throws IOException {
        if (folder == null || Files.notExists(folder.resolve(NAME), LinkOption.NOFOLLOW_LINKS)) {
            return null;
        }
        Path file = folder.resolve(NAME);
        SnapshotReader reader = new SnapshotReader();
        ByteBuf part = Unpooled.buffer();
        try (FileChannel in = FileChannel.open(file)) {
            do {
                if (part.discardReadBytes().writeBytes(in, Math.max(PART, part.readableBytes())) < 0) {
                    throw new EOFException("incomplete after " + in.size() + " bytes");
                }
            } while (!reader.read(part));
            if (part.isReadable() || in.position() < in.size()) {
                throw new IOException("bytes after the end of the snapshot");
            }
        } catch (IOException | RdbException e) {
            throw new IOException(
                    "cannot load " + file + ": " + e.getMessage() + ". Restore it, or delete it to start without keys",
                    e);
        }
        return reader;
    }

    /** Replaces the file: a crash leaves the old or the new one. */
    void write(Supplier<SnapshotWriter> snapshot) throws IOException {
        if (folder == null) {
            return;
        }
        Path temporary = folder.resolve(NAME + ".tmp");
        try {
            write(snapshot.get(), temporary);
            Files.move(temporary, folder.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
            // The new name is in the directory, which Windows does not let a program open.
            if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                try (FileChannel directory = FileChannel.open(folder)) {
                    directory.force(true);
                }
            }
        } catch (IOException e) {
            throw new IOException("cannot write " + folder.resolve(NAME) + ": " + e, e);
        }
    }

    private static void write(SnapshotWriter snapshot, Path file) throws IOException {
        try (FileChannel out = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            ByteBuf part = Unpooled.buffer();
            boolean isLast;
            do {
                isLast = snapshot.write(part.clear(), PART);
                while (part.isReadable()) {
                    part.readBytes(out, part.readableBytes());
                }
            } while (!isLast);
            out.force(true);
        }
    }
}
