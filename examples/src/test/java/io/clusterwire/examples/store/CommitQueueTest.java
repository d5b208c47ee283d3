package io.clusterwire.examples.store;

import static io.clusterwire.examples.store.Folders.bytes;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.netty.node.StoredValue;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.SlotHash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes that wait for their commit, as the node sees them through the store. The store must agree with a map,
 * wherever its commits fall.
 */
class CommitQueueTest {
    private static final List<Integer> SLOTS = List.of(0, 1, 16383);
    private static final int KEYS_PER_SLOT = 5;

    @TempDir
    Path folder;

    private SlowDatabase database;
    private DiskStore store;

    @BeforeEach
    void start() throws IOException {
        store = new DiskStore(() -> database = new SlowDatabase(new DataFolder(folder).open()));
        store.start(null);
    }

    @AfterEach
    void stop() {
        database.resume();
        if (!database.fails) {
            store.stop(true);
        }
    }

    private static String key(int slot, int number) {
        return "{" + HashTag.forSlot(slot) + "}" + number;
    }

    /** For a longer search: {@code -Ddisk.steps=50000 -Ddisk.seed=2}. */
    @Test
    void shouldAgreeWithAMapWhereverTheCommitsAre() throws IOException {
        Random random = new Random(Long.getLong("disk.seed", 1));
        Map<String, Long> expiries = new HashMap<>();
        database.pause();
        for (int step = 1; step <= Integer.getInteger("disk.steps", 600); step++) {
            int slot = SLOTS.get(random.nextInt(SLOTS.size()));
            String key = key(slot, random.nextInt(KEYS_PER_SLOT));
            switch (random.nextInt(12)) {
                case 0 -> {
                    store.drop(slot);
                    expiries.keySet().removeIf(name -> SlotHash.slot(name) == slot);
                }
                case 1, 2, 3 -> {
                    store.delete(bytes(key));
                    expiries.remove(key);
                }
                case 4 -> database.allowOneCommit();
                default -> {
                    expiries.put(key, Long.MAX_VALUE - step);
                    store.write(bytes(key), StoredValue.ofString(bytes(key)).withExpiry(expiries.get(key)));
                }
            }
            if (step % 100 == 0) {
                stop();
                start();
                database.pause();
            }
            SLOTS.forEach(each -> assertSlotHas(each, expiries));
        }
    }

    private void assertSlotHas(int slot, Map<String, Long> expiries) {
        List<String> expected = expiries.keySet().stream()
                .filter(key -> SlotHash.slot(key) == slot)
                .toList();
        assertThat(store.count(slot)).isEqualTo(expected.size());
        for (int limit : List.of(0, 2, Integer.MAX_VALUE)) {
            assertThat(store.keys(slot, limit).stream().map(key -> new String(key, ISO_8859_1)))
                    .hasSize(Math.min(limit, expected.size()))
                    .doesNotHaveDuplicates()
                    .allMatch(expected::contains);
        }
        for (int number = 0; number < KEYS_PER_SLOT; number++) {
            StoredValue value = store.read(bytes(key(slot, number)));
            assertThat(value == null ? null : value.expiresAt()).isEqualTo(expiries.get(key(slot, number)));
        }
    }

    @Test
    void shouldBeDurableOnlyAfterTheNewestCommit() throws Exception {
        database.pause();
        store.write(bytes("a"), StoredValue.ofString(bytes("1")));
        database.awaitWaitingCommit();
        CompletableFuture<?> written = store.whenDurable();
        store.drop(SlotHash.slot("a"));
        store.whenDurable().cancel(false);
        CompletableFuture<?> dropped = store.whenDurable();
        assertThat(written).isNotDone();
        database.allowOneCommit();
        written.join();
        assertThat(dropped).isNotDone();
        database.allowOneCommit();
        dropped.join();
        assertThat(Folders.query(folder, "SELECT count(*) FROM entries")).containsExactly("0");
    }

    @Test
    void shouldDropASlotWithoutListingItsKeys() throws IOException {
        Batch batch = new Batch();
        batch.put(Key.of(bytes(key(1, 0))), Row.of(StoredValue.ofString(bytes(""))));
        batch.drop(1);
        assertThat(batch.changes()).isEmpty();

        for (int number = 0; number < 1000; number++) {
            store.write(bytes(key(1, number)), StoredValue.ofString(bytes("")));
        }
        store.whenDurable().join();
        database.listsKeys = false;
        store.drop(1);
        stop();
        start();
        assertThat(store.count(1)).isZero();
    }

    @Test
    void shouldFailEveryLaterCommitButStillDrop() {
        store.write(bytes("a"), StoredValue.ofString(bytes("1")));
        store.whenDurable().join();
        database.fails = true;
        store.write(bytes("b"), StoredValue.ofString(bytes("2")));
        assertThatThrownBy(store.whenDurable()::join).hasMessageContaining("a commit has failed");
        store.drop(SlotHash.slot("a"));
        assertThatThrownBy(store.whenDurable()::join).hasMessageContaining("a commit has failed");
        assertThat(database.commits).hasValue(2);
        assertThatThrownBy(() -> store.stop(true)).hasRootCauseMessage("the disk is full");
    }
}
