package io.clusterwire.examples.store;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Renames files while a store opens. */
final class AtomicRename {
    /** Windows refuses a rename while another program, such as a virus scanner, reads one of the two files. */
    private static final int RETRIES = File.separatorChar == '/' ? 0 : 50;

    private static final int PAUSE_MILLIS = 20;

    private AtomicRename() {}

    static void rename(Path from, Path to) throws IOException {
        for (int retry = 0; ; retry++) {
            try {
                Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
                return;
            } catch (FileSystemException e) {
                if (retry == RETRIES) {
                    throw e;
                }
            }
            try {
                Thread.sleep(PAUSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting to rename " + from);
            }
        }
    }
}
