package io.clusterwire.netty.node.internal.rdb;

import java.io.File;
import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;

/**
 * Replaces and deletes the files that a node saves, such as dump.rdb and nodes.conf.
 *
 * <p>Windows refuses both while another program, such as a virus scanner, reads the file. There, each operation is
 * retried for a second. All methods work in an interrupted thread, and keep its interrupt flag.
 */
public final class SavedFiles {
    private static final int RETRIES = File.separatorChar == '/' ? 0 : 50;
    static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    interface Operation {
        void run() throws IOException;
    }

    /** Writes a whole file, and syncs it. */
    public interface Content {
        void writeTo(Path file) throws IOException;
    }

    private SavedFiles() {}

    /**
     * Replaces a file through a temporary one: a crash leaves the old or the new content. A failure deletes the
     * temporary file, which may have filled the disk.
     */
    public static void replace(Path file, Content content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            content.writeTo(temporary);
            rename(temporary, file);
        } catch (IOException | RuntimeException | Error e) {
            try {
                if (!Files.isDirectory(temporary)) { // A folder of that name is not ours.
                    deleteIfExists(temporary);
                }
            } catch (IOException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    /** Renames a file atomically, and replaces the target. */
    public static void rename(Path from, Path to) throws IOException {
        retry(RETRIES, () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
    }

    public static void deleteIfExists(Path file) throws IOException {
        retry(RETRIES, () -> Files.deleteIfExists(file));
    }

    /** Makes the names in a folder durable, except on Windows, which does not let a program open a folder. */
    public static void syncFolder(Path folder) throws IOException {
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            // An interrupt would close a FileChannel.
            try (AsynchronousFileChannel names = AsynchronousFileChannel.open(folder)) {
                names.force(true);
            }
        }
    }

    static void retry(int retries, Operation operation) throws IOException {
        for (int i = 0; i < retries; i++) {
            try {
                operation.run();
                return;
            } catch (FileSystemException e) {
                pause();
            }
        }
        operation.run();
    }

    private static void pause() {
        boolean isInterrupted = false;
        long end = System.nanoTime() + PAUSE_NANOS;
        for (long left = PAUSE_NANOS; left > 0; left = end - System.nanoTime()) {
            try {
                TimeUnit.NANOSECONDS.sleep(left);
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
