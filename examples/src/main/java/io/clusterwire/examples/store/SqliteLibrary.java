package io.clusterwire.examples.store;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;

/**
 * Loads SQLite's native library. The driver would unpack it into temporary files that it deletes only at a normal exit,
 * so each {@code kill -9} would leave a megabyte behind. This class deletes its copy as soon as that is loaded.
 */
final class SqliteLibrary {
    private static final String UNPACK_FOLDER = "org.sqlite.tmpdir";
    private static final String LIBRARY_FOLDER = "org.sqlite.lib.path";
    private static final String LIBRARY_NAME = "org.sqlite.lib.name";
    private static final String ADVICE = "Set -D" + UNPACK_FOLDER + " to a writable folder that has space and is not"
            + " mounted noexec, or -D" + LIBRARY_FOLDER + " to a folder that has the library";

    /** The name of a copy continues with the id of its process. */
    private static final String COPY_PREFIX = "diskstore-sqlite-";

    private static final Pattern COPY = Pattern.compile(COPY_PREFIX + "(\\d{1,18})-.*");

    private static boolean isLoaded;

    private SqliteLibrary() {}

    /** Loads the library through the temporary folder or, if that fails, through the folder of the node. */
    static synchronized void load(Path nodeFolder) throws IOException {
        if (isLoaded) {
            return;
        }
        Path folder = Path.of(System.getProperty(UNPACK_FOLDER, System.getProperty("java.io.tmpdir")));
        try {
            boolean isChosenByUser =
                    System.getProperty(LIBRARY_FOLDER) != null || System.getProperty(LIBRARY_NAME) != null;
            if (isChosenByUser || SQLiteJDBCLoader.class.getResource(resource()) == null) {
                SQLiteJDBCLoader.initialize();
            } else {
                loadThroughEither(folder.toAbsolutePath(), nodeFolder);
            }
            isLoaded = true;
        } catch (IllegalCallerException e) {
            throw failure(e, "Start Java with --enable-native-access=ALL-UNNAMED");
        } catch (Exception | LinkageError e) {
            throw failure(e, "It is unpacked into " + folder + ", or else into " + nodeFolder + ". " + ADVICE);
        }
    }

    private static IOException failure(Throwable cause, String advice) {
        StringBuilder message = new StringBuilder("cannot load SQLite's native library: " + cause);
        for (Throwable second : cause.getSuppressed()) {
            message.append(", and then ").append(second);
        }
        return new IOException(message + ". " + advice, cause);
    }

    private static String resource() {
        return LibraryLoaderUtil.getNativeLibResourcePath() + "/" + LibraryLoaderUtil.getNativeLibName();
    }

    private static void loadThroughEither(Path first, Path second) throws Exception {
        try {
            unpackAndLoad(first);
        } catch (IOException | UnsatisfiedLinkError e) {
            try {
                unpackAndLoad(second);
            } catch (IOException | UnsatisfiedLinkError again) {
                e.addSuppressed(again);
                throw e;
            }
        }
    }

    private static void unpackAndLoad(Path folder) throws Exception {
        String prefix = COPY_PREFIX + ProcessHandle.current().pid() + "-";
        Path copy = Files.createTempFile(folder, prefix, "-" + LibraryLoaderUtil.getNativeLibName());
        try {
            try (InputStream in = Objects.requireNonNull(SQLiteJDBCLoader.class.getResourceAsStream(resource()));
                    OutputStream out = Files.newOutputStream(copy)) {
                in.transferTo(out);
            }
            // The driver would notice this too, but would log errors and leave a copy of its own.
            if (copy.toFile().setExecutable(true) && !Files.isExecutable(copy)) {
                throw new IOException(folder + " is mounted noexec");
            }
            loadCopy(folder, copy);
        } finally {
            deleteUnusedCopies(folder);
        }
    }

    @SuppressWarnings("restricted")
    private static void loadCopy(Path folder, Path copy) throws Exception {
        // The driver lists its folder for old copies, and logs an error if that folder is missing.
        String unpackFolder = System.setProperty(UNPACK_FOLDER, folder.toString());
        System.setProperty(LIBRARY_FOLDER, folder.toString());
        System.setProperty(LIBRARY_NAME, copy.getFileName().toString());
        try {
            SQLiteJDBCLoader.initialize(); // It loads nothing if other code of this process has used the driver.
        } catch (Exception e) {
            System.load(copy.toString()); // Fails again, but with the system's reason, which the driver omits.
            throw e;
        } finally {
            System.clearProperty(LIBRARY_FOLDER);
            System.clearProperty(LIBRARY_NAME);
            if (unpackFolder == null) {
                System.clearProperty(UNPACK_FOLDER);
            } else {
                System.setProperty(UNPACK_FOLDER, unpackFolder);
            }
        }
    }

    /** Deletes the copy of this process, and those of processes that were killed before they could delete theirs. */
    private static void deleteUnusedCopies(Path folder) {
        for (File file : Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0])) {
            Matcher name = COPY.matcher(file.getName());
            if (name.matches() && !isOtherProcess(Long.parseLong(name.group(1)))) {
                file.delete(); // Fails for another user's file, and on Windows for a loaded one. A later start retries.
            }
        }
    }

    private static boolean isOtherProcess(long pid) {
        return pid != ProcessHandle.current().pid() && ProcessHandle.of(pid).isPresent();
    }
}
