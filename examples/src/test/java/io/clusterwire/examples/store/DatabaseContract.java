package io.clusterwire.examples.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.StoredValue;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.SlotHash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tests that every {@link Database} must pass. To run them on your own, copy this class into the package of your
 * {@code Database}, extend it, and implement {@link #open}. It needs JUnit Jupiter and AssertJ.
 *
 * <p>These tests cannot show that a commit is synced, that reads never wait for a commit, or that a row of
 * {@link Database#maxRowBytes} fits if that is more than 4 MiB.
 */
abstract class DatabaseContract {
    /** Neighbours, the ends of the range, and numbers at which a byte changes its sign or overflows. */
    private static final List<Integer> SLOTS = List.of(0, 1, 127, 128, 255, 256, 16383);

    private static final int KEYS_PER_SLOT = 4;
    private static final int LARGEST_TESTED_ROW = 4 << 20;

    @TempDir
    Path folder;

    private Database database;

    /** Opens the database in a folder, and creates it if the folder is empty. */
    abstract Database open(Path folder) throws IOException;

    @BeforeEach
    void openDatabase() throws IOException {
        database = open(folder);
    }

    @AfterEach
    void closeDatabase() throws IOException {
        Database closing = database;
        database = null;
        if (closing != null) {
            closing.close();
        }
    }

    private void reopen() throws IOException {
        closeDatabase();
        openDatabase();
    }

    private static Key key(String text) {
        return Key.of(text.getBytes(ISO_8859_1));
    }

    private static Key key(int slot, int number) {
        return key("{" + HashTag.forSlot(slot) + "}" + number);
    }

    private static Row row(String text) {
        return Row.of(StoredValue.ofString(text.getBytes(ISO_8859_1)));
    }

    private void put(Key key, Row row) throws IOException {
        Batch batch = new Batch();
        batch.put(key, row);
        database.commit(batch);
    }

    /** Checks the row of a key; null stands for none. */
    private void assertRow(Key key, Row expected) throws IOException {
        String name = "the key of " + key.bytes().length + " bytes in slot " + key.slot();
        assertThat(database.contains(key)).as(name).isEqualTo(expected != null);
        Row found = database.read(key);
        if (expected == null) {
            assertThat(found).as(name).isNull();
        } else {
            assertThat(found).as(name).isNotNull();
            assertThat(found.expiresAt()).as(name).isEqualTo(expected.expiresAt());
            assertThat(found.dump()).as(name).isEqualTo(expected.dump());
        }
    }

    /** Commits a row unless the database refuses it, and checks what a read then returns. */
    private void assertStoredOrRefused(Key key, Row row) throws IOException {
        boolean isAccepted = key.bytes().length + row.dump().length <= database.maxRowBytes() && passesCheck(key, row);
        if (isAccepted) {
            put(key, row);
        }
        assertRow(key, isAccepted ? row : null);
    }

    private boolean passesCheck(Key key, Row row) {
        try {
            database.checkRow(key, row);
            return true;
        } catch (CommandException refused) {
            return false;
        }
    }

    @Test
    void shouldStartEmpty() throws IOException {
        database.commit(new Batch());
        assertThat(database.initialCounts()).hasSize(SlotHash.SLOT_COUNT).containsOnly(0);
        assertThat(database.keys(0, 10)).isEmpty();
        assertRow(key("a"), null);
    }

    @Test
    void shouldKeepExpiriesAndExpiredRows() throws IOException {
        for (long expiresAt : List.of(0L, 1L, StoredValue.NO_EXPIRY, Long.MAX_VALUE)) {
            Row row = new Row(expiresAt, row("value").dump());
            put(key("a"), row);
            reopen();
            assertRow(key("a"), row);
            assertThat(database.keys(key("a").slot(), 10)).containsExactly(key("a"));
        }
    }

    @Test
    void shouldCompareKeysAsBytes() throws IOException {
        List<String> ends = List.of("", "a", "A", "a ", "a\0", "a\0b", "\376", "\377", "\r\n");
        for (String end : ends) {
            put(key("{t}" + end), row(end));
        }
        for (String end : ends) {
            assertRow(key("{t}" + end), row(end));
        }
        assertThat(database.keys(SlotHash.slot("t"), 100))
                .containsExactlyInAnyOrderElementsOf(
                        ends.stream().map(end -> key("{t}" + end)).toList());
    }

    /** A row that is accepted and then fails its commit would fail all later commands of the node. */
    @Test
    void shouldStoreOrRefuseKeysOfEveryLength() throws IOException {
        for (int limit : List.of(8, 256, 512, 1024, 4096, 65_536)) {
            for (int length = limit - 8; length <= limit + 1; length++) { // The slot may be part of the stored key.
                assertStoredOrRefused(key("k".repeat(length)), row("value"));
            }
        }
        assertStoredOrRefused(key("k".repeat(1 << 20)), row("value"));
    }

    @Test
    void shouldStoreOrRefuseALargeValue() throws IOException {
        byte[] dump = new byte[(int) Math.min(database.maxRowBytes(), LARGEST_TESTED_ROW) - 1];
        new Random(1).nextBytes(dump);
        assertStoredOrRefused(key("a"), new Row(StoredValue.NO_EXPIRY, dump));
    }

    @Test
    void shouldDropSlotsBeforeItAppliesChanges() throws IOException {
        put(key(1, 0), row("dropped"));
        Batch batch = new Batch();
        batch.drop(1);
        batch.put(key(1, 1), row("new"));
        database.commit(batch);
        assertRow(key(1, 0), null);
        assertRow(key(1, 1), row("new"));
    }

    @Test
    void shouldAgreeWithAMapAfterRandomCommitsAndRestarts() throws IOException {
        Random random = new Random(1);
        Map<Key, Row> expected = new HashMap<>();
        for (int commit = 1; commit <= 60; commit++) {
            database.commit(randomBatch(random, expected));
            if (commit % 20 == 0) {
                reopen();
                long[] counts = new long[SlotHash.SLOT_COUNT];
                expected.keySet().forEach(key -> counts[key.slot()]++);
                assertThat(database.initialCounts()).isEqualTo(counts);
            }
            for (int slot : SLOTS) {
                assertSlot(slot, expected);
            }
        }
    }

    /** Returns a batch, and applies the same changes to a map. */
    private static Batch randomBatch(Random random, Map<Key, Row> rows) {
        Batch batch = new Batch();
        for (int change = 0; change < 8; change++) {
            int slot = SLOTS.get(random.nextInt(SLOTS.size()));
            Key key = key(slot, random.nextInt(KEYS_PER_SLOT));
            switch (random.nextInt(10)) {
                case 0 -> {
                    batch.drop(slot);
                    rows.keySet().removeIf(each -> each.slot() == slot);
                }
                case 1, 2 -> {
                    batch.delete(key);
                    rows.remove(key);
                }
                default -> {
                    rows.put(key, row("" + random.nextLong()));
                    batch.put(key, rows.get(key));
                }
            }
        }
        return batch;
    }

    private void assertSlot(int slot, Map<Key, Row> rows) throws IOException {
        List<Key> keys =
                rows.keySet().stream().filter(key -> key.slot() == slot).toList();
        for (long limit : List.of(0L, 2L, Integer.MAX_VALUE + 1L)) {
            assertThat(database.keys(slot, limit))
                    .as("up to %d keys of slot %d", limit, slot)
                    .hasSize((int) Math.min(limit, keys.size()))
                    .doesNotHaveDuplicates()
                    .allMatch(keys::contains);
        }
        for (int number = 0; number < KEYS_PER_SLOT; number++) {
            assertRow(key(slot, number), rows.get(key(slot, number)));
        }
    }

    @Test
    void shouldShowEachCommitToAReaderInAnotherThread() throws IOException {
        put(key("a"), new Row(0, row("value").dump()));
        AtomicInteger committed = new AtomicInteger();
        CompletableFuture<?> commits = CompletableFuture.runAsync(() -> {
            try {
                for (int number = 1; number <= 50; number++) {
                    put(key("a"), new Row(number, row("value").dump()));
                    committed.set(number);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        try {
            boolean isLast;
            do {
                isLast = commits.isDone();
                int number = committed.get();
                assertThat(database.read(key("a")).expiresAt()).isGreaterThanOrEqualTo(number);
            } while (!isLast);
        } finally {
            commits.join();
        }
    }

    @Test
    void shouldApplyNothingOfACommitThatFailsHalfway() throws IOException {
        put(key(0, 0), row("old"));
        put(key(1, 0), row("old"));
        Batch batch = new Batch();
        batch.drop(0);
        batch.put(key(1, 0), row("new"));
        batch.changes().put(key(2, 0), null); // The last change throws when it is used.
        assertThat(catchThrowable(() -> database.commit(batch))).isNotNull();
        reopen();
        assertRow(key(0, 0), row("old"));
        assertRow(key(1, 0), row("old"));
    }

    /** The files of an open database are what a killed process leaves. */
    @Test
    void shouldHaveEachCommitInItsFilesBeforeItIsClosed(@TempDir Path copy) throws IOException {
        put(key("a"), row("value"));
        for (Path file : files()) {
            Path target = copy.resolve(folder.relativize(file));
            Files.createDirectories(target.getParent());
            Files.copy(file, target);
        }
        closeDatabase();
        database = open(copy);
        assertRow(key("a"), row("value"));
        closeDatabase();
    }

    @Test
    void shouldRefuseAFolderInUse() throws IOException {
        assertThatThrownBy(() -> open(folder).close()).isInstanceOf(IOException.class);
        put(key("a"), row("value"));
        assertRow(key("a"), row("value"));
    }

    @Test
    void shouldRefuseDamagedFiles() throws IOException {
        put(key("a"), row("value"));
        closeDatabase();
        for (Path file : files()) {
            Files.writeString(file, "no database\n".repeat(1000));
        }
        assertThatThrownBy(() -> open(folder).close()).isInstanceOf(IOException.class);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}
