package io.clusterwire.examples.store;

import io.clusterwire.netty.node.*;
import io.clusterwire.resp.*;
import io.clusterwire.slot.SlotHash;
import java.io.*;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.h2.mvstore.*;
import org.h2.mvstore.type.ByteArrayDataType;
import org.jspecify.annotations.Nullable;

/** GET, SET and DEL on H2's MVStore. It holds all five types, and confirms a write only when that is on disk. */
@SuppressWarnings("NullAway.Init") // start() opens the database.
public final class DiskStore implements MigratingStore {
    private final Path data;
    private final Path version; // Of the last commit, because H2 silently opens a damaged file at an older version.
    private final long[] counts = new long[SlotHash.SLOT_COUNT];
    private final Map<Integer, CompletableFuture<?>> commitOfSlot = new HashMap<>();
    private final ExecutorService committer = Executors.newSingleThreadExecutor();
    private CompletableFuture<?> lastCommit = CompletableFuture.completedFuture(true);
    private volatile boolean isCommitQueued;
    private MVStore database;
    // In Base64, because the recovery of H2 can mistake a text like "chunk:1" for one of its headers.
    private MVMap<byte[], byte[]> rows; // (slot, key) -> (checksum: 4 bytes, expiry: 8 bytes, dump)

    /** Creates a store for one start of a node. Pass the folder of that node, which creates and locks it. */
    public DiskStore(Path folder) {
        data = folder.toAbsolutePath().resolve("data.mv");
        version = folder.resolve("data.version");
    }

    @Override
    public void start(NettyNode node) throws IOException {
        SingleFileStore file = new SingleFileStore(Map.of("pageSplitSize", 4096)) {
            @Override
            protected void readStoreHeader(boolean scansWholeFile) {
                super.readStoreHeader(true); // After a crash, H2's quick search can miss the last commits.
            }
        };
        try {
            ByteBuffer last = ByteBuffer.wrap(Files.exists(version) ? Files.readAllBytes(version) : new byte[8]);
            DataUtils.checkArgument(last.limit() == 8, "data.version is damaged");
            DataUtils.checkArgument(Files.notExists(version) || Files.size(data) > 0, "it is empty");
            file.open(data.toString(), false, null);
            var builder = new MVStore.Builder().adoptFileStore(file).autoCommitDisabled();
            database = builder.autoCommitBufferSize(0).open(); // Otherwise put() can commit on the event loop.
            DataUtils.checkArgument(database.getCurrentVersion() >= last.getLong(), "it lacks confirmed writes");
            // Reuse space early: commits are synced. H2 still keeps five versions, and a read spans at most two.
            database.setRetentionTime(0);
            var types = new MVMap.Builder<byte[], byte[]>().keyType(ByteArrayDataType.INSTANCE);
            rows = database.openMap("rows", types.valueType(ByteArrayDataType.INSTANCE));
            for (byte[] id : rows.keySet()) {
                decode(id, Objects.requireNonNull(rows.get(id), "its index is damaged"));
                counts[SlotHash.slot(key(id))]++;
            }
            commit();
            for (Path path : File.separatorChar == '/' ? List.of(version, data.getParent()) : List.<Path>of()) {
                try (FileChannel created = FileChannel.open(path)) { // Windows cannot sync in this way.
                    created.force(true);
                }
            }
        } catch (IOException | RuntimeException e) {
            Optional.ofNullable(database).ifPresent(MVStore::closeImmediately);
            throw new IOException("cannot open " + data + ": " + e, e);
        }
    }

    @Override
    public void stop(boolean save) {
        committer.shutdown(); // An interrupt would close the file. Each change has queued its commit already.
        lastCommit.whenComplete((done, failure) -> database.closeImmediately()).join();
    }

    @Override
    public List<CommandDescription> commands() {
        return CommandDescription.parse("get 2 readonly 1 1 1 \n set 3 write 1 1 1 \n del 2 write 1 1 1");
    }

    @Override
    public void execute(Request request) {
        byte[] key = request.bytes(1);
        StoredValue value = request.name().equals("set") ? null : read(key);
        CompletableFuture<?> commit = commitOfSlot.get(request.slot());
        if (request.name().equals("set")) {
            write(key, StoredValue.ofString(request.bytes(2)));
            request.replyLater(lastCommit.thenApply(done -> RespText.simple("OK")));
        } else if (request.name().equals("del")) {
            delete(key);
            request.replyLater(lastCommit.thenApply(done -> RespScalar.of(value == null ? 0 : 1)));
        } else if (commit == null || (commit.isDone() && !commit.isCompletedExceptionally())) {
            request.reply().reply(value == null ? RespScalar.NULL : RespText.bulk(value.asString()));
        } else { // GET waits too, so that it never returns a value that a crash can undo.
            RespValue reply = value == null ? RespScalar.NULL : RespText.bulk(value.asString());
            request.replyLater(commit.thenApply(done -> reply));
        }
    }

    @Override
    public @Nullable StoredValue read(byte[] key) {
        byte[] id = id(SlotHash.slot(key), key);
        byte[] stored = rows.get(id);
        if (stored == null) {
            return null;
        }
        byte[] row = decode(id, stored);
        StoredValue value = StoredValue.ofDump(Arrays.copyOfRange(row, 12, row.length))
                .withExpiry(ByteBuffer.wrap(row).getLong(4));
        return value.isExpired() ? null : value;
    }

    @Override
    public void write(byte[] key, StoredValue value) {
        int slot = SlotHash.slot(key);
        byte[] id = id(slot, key);
        byte[] dump = value.toDump();
        ByteBuffer row = ByteBuffer.allocate(12 + dump.length);
        row.putLong(4, value.expiresAt()).put(12, dump).putInt(0, checksum(id, row.array()));
        counts[slot] += rows.put(id, Base64.getEncoder().encode(row.array())) == null ? 1 : 0;
        commitOfSlot.put(slot, whenDurable());
    }

    @Override
    public void delete(byte[] key) {
        int slot = SlotHash.slot(key);
        counts[slot] -= rows.remove(id(slot, key)) == null ? 0 : 1;
        commitOfSlot.put(slot, whenDurable());
    }

    @Override
    public long count(int slot) {
        return counts[slot];
    }

    @Override
    public List<byte[]> keys(int slot, int limit) {
        Stream<byte[]> ids = Stream.generate(rows.keyIterator(id(slot, new byte[0]))::next);
        return ids.limit(Math.min(limit, counts[slot])).map(DiskStore::key).toList();
    }

    @Override
    public void drop(int slot) {
        while (counts[slot] > 0) {
            keys(slot, 1000).forEach(this::delete);
        }
    }

    @Override
    public CompletableFuture<?> whenDurable() {
        if (!isCommitQueued) { // All changes share the commit that has not begun yet.
            isCommitQueued = true;
            lastCommit = CompletableFuture.runAsync(this::commit, committer);
        }
        return lastCommit;
    }

    private void commit() {
        isCommitQueued = false;
        try {
            if (database.getCurrentVersion() % 32 == 0) {
                database.compact(50, 4 << 20); // Rewrites up to 4 MiB if less than 50% of the data is current.
            }
            database.commit();
            database.sync();
            ByteBuffer last = ByteBuffer.allocate(8).putLong(database.getCurrentVersion());
            Files.write(version, last.array(), StandardOpenOption.CREATE); // In place, so a crash cannot empty it.
        } catch (IOException | RuntimeException e) {
            database.closeImmediately(); // A second sync could succeed without the data, so all later commits fail.
            throw new IllegalStateException("cannot write " + data + ": check the disk and memory, then restart", e);
        }
    }

    private static byte[] decode(byte[] id, byte[] stored) { // The checksums of H2 do not cover keys and values.
        byte[] row = Base64.getDecoder().decode(stored);
        DataUtils.checkArgument(ByteBuffer.wrap(row).getInt() == checksum(id, row), "a row is damaged");
        return row;
    }

    private static int checksum(byte[] id, byte[] row) {
        CRC32C checksum = new CRC32C();
        checksum.update(id);
        checksum.update(row, 4, row.length - 4);
        return (int) checksum.getValue();
    }

    private static byte[] id(int slot, byte[] key) {
        ByteBuffer id = ByteBuffer.allocate(3 + key.length).putShort((short) slot);
        return Base64.getEncoder().encode(id.put(3, key).array()); // Three bytes give a prefix of four characters.
    }

    private static byte[] key(byte[] id) {
        return Base64.getDecoder().decode(Arrays.copyOfRange(id, 4, id.length));
    }
}
