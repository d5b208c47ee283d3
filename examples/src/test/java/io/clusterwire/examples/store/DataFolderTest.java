package io.clusterwire.examples.store;

import static io.clusterwire.examples.store.Folders.assertOpensAsSample;
import static io.clusterwire.examples.store.Folders.assertRefusedAndUnchanged;
import static io.clusterwire.examples.store.Folders.bytes;
import static io.clusterwire.examples.store.Folders.edit;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.netty.node.StoredValue;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Folders of format 2: after a crash, damaged, and restored from a backup. */
class DataFolderTest {
    @TempDir
    Path folder;

    @TempDir
    Path other;

    private Path data;
    private Path version;

    @BeforeEach
    void unpack() throws IOException {
        Folders.unpackSample(2, folder);
        data = folder.resolve("data.db");
        version = folder.resolve("data.version");
    }

    @Test
    void shouldOpenTheSavedSample() throws IOException {
        assertOpensAsSample(folder);
        assertThat(Folders.files(folder)).containsOnlyKeys("data.db", "data.version");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldRefuseALinkIntoAVolumeUntilItIsMounted() throws IOException {
        Path volume = other.resolve("volume");
        Path link = Files.createSymbolicLink(other.resolve("data.db"), volume.resolve("data.db"));

        assertThatThrownBy(new DataFolder(other)::open).hasMessageContaining("Mount its volume");

        assertThat(link).isSymbolicLink();
        Files.createSymbolicLink(volume, folder);
        assertOpensAsSample(other);
    }

    @Test
    void shouldCreateADatabaseInAnInterruptedThread() throws IOException {
        Thread.currentThread().interrupt();
        try {
            new DataFolder(other).open().close();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(Folders.files(other)).containsKeys("data.db", "data.version");
    }

    @ParameterizedTest
    @EnabledOnOs(OS.WINDOWS)
    @ValueSource(strings = {"data.version", "data.db.new"})
    void shouldWaitForAReaderBeforeItGivesUpARename(String name) throws IOException {
        assertOpensAsSample(folder); // Loads SQLite, which must not count as waiting.
        Files.move(data, folder.resolve("data.db.new"));
        try (InputStream reader = new FileInputStream(folder.resolve(name).toFile())) {
            assertThat(reader.read()).isNotNegative();
            long start = System.nanoTime();
            assertThatThrownBy(new DataFolder(folder)::open).hasMessageContaining("cannot create");
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(500));
        }
        assertOpensAsSample(folder);
    }

    @ParameterizedTest
    @CsvSource({
        "missing, it is missing",
        "empty, it is empty",
        "text, not a database",
        "first page only, malformed",
        "last page, malformed",
        "key, damaged",
        "index, it is damaged",
        "value, a row is damaged"
    })
    void shouldRefuseADamagedFile(String damage, String message) throws IOException {
        assertOpensAsSample(folder);
        edit(data, whole -> switch (damage) {
            case "text" -> "no database\n".repeat(1000);
            case "first page only" -> whole.substring(0, 4096);
            case "last page" -> whole.substring(0, whole.length() - 4096);
            case "key" -> whole.replace("second", "sekond");
            case "index" -> whole.replaceAll("(?s)second(?!.{0,16}vvv)", "sekond");
            case "value" -> whole.replace("vvv", "vwv");
            default -> "";
        });
        if (damage.equals("missing")) {
            Files.delete(data);
        }
        assertRefusedAndUnchanged(folder, message);
    }

    @ParameterizedTest
    @CsvSource({
        "PRAGMA user_version = 3, it has format 3",
        "PRAGMA application_id = 0, it is another database",
        "UPDATE entries SET expires_at = 5, a row is damaged",
        "UPDATE entries SET slot = slot + 1, belongs to another slot",
        "UPDATE entries SET key = CAST(key AS TEXT), is not a BLOB",
        "DELETE FROM last_commit, it is damaged"
    })
    void shouldRefuseAnEditedFile(String sql, String message) throws Exception {
        Folders.query(folder, sql);
        assertRefusedAndUnchanged(folder, message);
    }

    /** SQLite itself opens all of these at an older commit. */
    @ParameterizedTest
    @ValueSource(strings = {"missing", "last byte", "value"})
    void shouldRefuseADamagedLog(String damage) throws IOException {
        Path wal = folder.resolve("data.db-wal");
        switch (damage) {
            case "missing" -> Files.delete(wal);
            case "last byte" -> edit(wal, whole -> whole.substring(0, whole.length() - 1));
            default -> edit(wal, whole -> whole.replace("vvv", "vwv"));
        }
        assertRefusedAndUnchanged(folder, "lacks confirmed writes");
    }

    @Test
    void shouldKeepALogWhoseDatabaseIsLost() throws IOException {
        edit(data, whole -> "");
        assertRefusedAndUnchanged(folder, "it is empty");
        Files.delete(data);
        Files.delete(version);
        assertRefusedAndUnchanged(folder, "it is missing");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8, 32})
    void shouldRefuseATruncatedVersionFile(int length) throws IOException {
        edit(version, whole -> whole.substring(0, length));
        assertRefusedAndUnchanged(folder, "data.version is damaged");
    }

    @Test
    void shouldNotReturnAValueThatWasDamagedAfterTheStart() throws Exception {
        DiskStore store = Folders.open(folder);
        Folders.query(folder, "UPDATE entries SET expires_at = NULL");
        assertThatThrownBy(() -> store.read(bytes("expired"))).hasMessageContaining("a row is damaged");
        store.stop(true);
    }

    @Test
    void shouldReadAgainAfterAFailedRead() throws Exception {
        DiskStore store = Folders.open(folder);
        try {
            Folders.query(folder, "ALTER TABLE entries RENAME TO hidden");
            assertThatThrownBy(() -> store.read(bytes("second"))).hasMessageContaining("cannot read");
            Folders.query(folder, "ALTER TABLE hidden RENAME TO entries");
            assertThat(store.read(bytes("second")).asString()).isEqualTo(bytes("v".repeat(99)));
        } finally {
            store.stop(true);
        }
    }

    @Test
    void shouldRestoreABackupThatWasTakenUnderWrites() throws Exception {
        DiskStore store = Folders.open(folder);
        Path backup = other.resolve("data.db");
        CompletableFuture<?> copied = new CompletableFuture<>();
        CompletableFuture<?> writes = CompletableFuture.runAsync(() -> {
            do {
                store.write(bytes("second"), StoredValue.ofString(bytes("v".repeat(99))));
                store.whenDurable().join();
            } while (!copied.isDone());
        });
        try {
            Folders.query(folder, "VACUUM INTO '" + backup + "'");
        } finally {
            copied.complete(null);
            writes.join();
        }
        store.delete(bytes("second"));
        store.stop(true);

        Files.copy(backup, data, StandardCopyOption.REPLACE_EXISTING);
        assertRefusedAndUnchanged(folder, "lacks confirmed writes");
        Files.delete(version);
        assertOpensAsSample(folder);
        assertOpensAsSample(other);
    }

    @Test
    void shouldNotApplyTheLogOfACrashToABackup() throws Exception {
        Folders.unpackSample(2, other);
        Path backup = other.resolve("backup.db");
        Folders.query(other, "VACUUM INTO '" + backup + "'");
        Files.copy(backup, data, StandardCopyOption.REPLACE_EXISTING);
        assertRefusedAndUnchanged(folder, "is not its log");
        Files.delete(version);
        assertRefusedAndUnchanged(folder, "is not its log");
        Files.delete(folder.resolve("data.db-wal"));
        assertOpensAsSample(folder);
    }

    /** Starts a store in a process of its own. */
    static final class OtherProcess {
        public static void main(String[] arguments) throws IOException {
            DiskStore store = new DiskStore(Path.of(arguments[0]));
            store.start(null);
            store.stop(true);
        }
    }

    @Test
    void shouldStayLockedAfterItHasRefusedASecondStore() throws Exception {
        DiskStore store = Folders.open(folder);
        try {
            assertThatThrownBy(() -> Folders.open(folder.resolve("."))).hasMessageContaining("locked");
            String java =
                    Path.of(System.getProperty("java.home"), "bin", "java").toString();
            String classPath = System.getProperty("java.class.path");
            Process process = new ProcessBuilder(java, "-cp", classPath, OtherProcess.class.getName(), "" + folder)
                    .redirectErrorStream(true)
                    .start();
            assertThat(process.getInputStream()).asString(ISO_8859_1).contains("locked by another process");
            assertThat(process.waitFor()).isEqualTo(1);
        } finally {
            store.stop(true);
        }
        assertOpensAsSample(folder);
    }

    @Test
    void shouldUseAFolderWhoseNameIsSpecialInAUrl() throws IOException {
        Path special = Files.createDirectory(other.resolve("a b?mode=ro&c#%41"));
        Folders.unpackSample(2, special);
        assertOpensAsSample(special);
    }
}
