package io.clusterwire.testkit.internal.node;

import io.clusterwire.netty.node.CommandDescription;
import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.MigratingStore;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.ReplicatingStore;
import io.clusterwire.netty.node.Request;
import io.clusterwire.netty.node.StoredValue;
import io.clusterwire.netty.node.TransactionalStore;
import io.clusterwire.node.NodeCore;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.testkit.internal.data.DataCommands;
import io.clusterwire.testkit.internal.data.Entry;
import io.clusterwire.testkit.internal.data.Keyspace;
import io.clusterwire.testkit.internal.data.SnapshotReader;
import io.clusterwire.testkit.internal.data.SnapshotWriter;
import io.clusterwire.testkit.internal.replication.PrimaryLink;
import io.clusterwire.testkit.internal.replication.ReplicationStream;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Strings with expiry, replicated with PSYNC and saved as dump.rdb. */
@SuppressWarnings("NullAway.Init") // The node calls start() first.
final class StringStore implements MigratingStore, ReplicatingStore, TransactionalStore {
    private static final long TICK_PERIOD = 100;
    /** Number of keys that each tick checks for expiry. */
    private static final int EXPIRY_KEYS = 1000;

    private final DumpFile file;
    private final Logger log;
    private final LackingCommands lacking;
    private final long replicationTimeout;
    private final ReplicationStream stream = new ReplicationStream();
    private final Statistics statistics = new Statistics();
    private volatile boolean isLoading;
    private boolean isFounding;
    private @Nullable StringStore predecessor;
    private NettyNode node;
    private NodeCore core;
    private Keyspace keys;
    private DataCommands data;
    private Replicas replicas;
    private Follower follower;
    private Shutdown shutdown;
    private Future<?> ticks;

    StringStore(DumpFile file, Logger log, long replicationTimeout) {
        this.file = file;
        this.log = log;
        lacking = new LackingCommands(log);
        this.replicationTimeout = replicationTimeout;
    }

    /** Declares that all nodes start empty, so that a replica has the data of its primary from the start. */
    void foundCluster() {
        isFounding = true;
    }

    void load(boolean loading) {
        isLoading = loading;
    }

    @Override
    public boolean isLoading() {
        return isLoading;
    }

    Follower follower() {
        return follower;
    }

    /** Takes the data of a store that has stopped, and returns the last view of its node. */
    ClusterView succeed(StringStore stopped) {
        predecessor = stopped;
        return stopped.core.state().view();
    }

    @Override
    public void start(NettyNode host) throws IOException {
        node = host;
        core = host.call(Function.identity());
        keys = new Keyspace(core::filled);
        data = new DataCommands(keys, command -> replicas.send(command));
        data.release(core.options().version());
        SlotMoves moves = new SlotMoves(core, this, log);
        replicas = new Replicas(host, stream, keys, moves::facts, log, replicationTimeout);
        follower = new Follower(
                host, stream, () -> new PrimaryLink(stream, keys, data, moves), moves, log, replicationTimeout);
        shutdown = new Shutdown(host, core, replicas, this::trySave, log);
        SnapshotReader saved = file.read();
        if (saved != null) {
            keys.takeFrom(saved.keyspace());
            stream.restart(saved.continuesInDatabase0() ? saved.replicationId() : "", saved.offset());
        } else if (predecessor != null) {
            keys.takeFrom(predecessor.keys);
            stream.restart(predecessor.stream.id(), predecessor.stream.offset());
            predecessor = null;
        } else if (isFounding) {
            // Not offset 0, at which clients are not told of a replica.
            stream.restart(
                    Objects.requireNonNullElse(
                                    core.state().primary(), core.state().id())
                            .toString(),
                    1);
            follower.hasDataOf(core.state().primary());
        }
        ticks = host.eventLoop().scheduleWithFixedDelay(this::tick, TICK_PERIOD, TICK_PERIOD, TimeUnit.MILLISECONDS);
    }

    private void tick() {
        if (mayChange()) {
            data.removeExpired(System.currentTimeMillis(), EXPIRY_KEYS);
        }
        follower.tick();
        replicas.tick();
    }

    /** Whether the node may delete expired keys. During a failover or CLIENT PAUSE that would change the offset for which the successor waits. */
    private boolean mayChange() {
        return !stream.isReplica() && !node.isPaused();
    }

    @Override
    public List<CommandDescription> commands() {
        return Commands.DECLARED;
    }

    @Override
    public String explainUnknown(String command) {
        return Commands.isReal(command) ? lacking.explain(command) : "";
    }

    @Override
    public void execute(Request request) {
        Commands.readKeys(request).forEach(key -> statistics.read(exists(key)));
        long start = System.nanoTime();
        try {
            run(request);
        } finally {
            statistics.executed(request.name(), System.nanoTime() - start);
        }
    }

    private void run(Request request) {
        if (DataCommands.arity(request.name()) != 0) {
            data.replica(!mayChange());
            data.execute(request.name(), request.arguments(), System.currentTimeMillis(), request.reply());
            return;
        }
        switch (request.name()) {
            case "replconf" -> replicas.configure(request);
            case "wait" -> replicas.await(request);
            case "shutdown" -> shutdown.execute(request);
            case "config|resetstat" -> {
                statistics.reset();
                request.reply().simpleString("OK");
            }
            case "debug" -> sleep(request);
            case "sync", "psync" -> {
                Commands.require(
                        replicationOffset() >= 0, "NOMASTERLINK Can't SYNC while not connected with my master");
                replicas.synchronize(request);
            }
            case "role" -> {
                if (stream.isReplica()) {
                    follower.role(request.reply());
                } else {
                    replicas.role(request.reply());
                }
            }
            case "save" -> {
                Commands.require(trySave(), "ERR dump.rdb cannot be written: see the log of the node");
                request.reply().simpleString("OK");
            }
            default -> request.replyUnknown();
        }
    }

    /** DEBUG SLEEP seconds: the node does not respond during this time. */
    private void sleep(Request request) {
        if (request.size() != 3 || !Commands.word(request, 1).equals("sleep")) {
            throw new CommandException("ERR unknown subcommand or wrong number of arguments for '" + request.text(1)
                    + "'. Try DEBUG HELP. " + lacking.explain("debug"));
        }
        Commands.require(request.text(2).matches("[0-9]{1,6}|[0-9]{0,6}[.][0-9]+"), "ERR value is not a valid float");
        try {
            Thread.sleep((long) (Double.parseDouble(request.text(2)) * 1000));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        request.reply().simpleString("OK");
    }

    private @Nullable Entry find(byte[] key) {
        Entry entry = keys.get(key);
        return entry == null || entry.isExpired(System.currentTimeMillis()) ? null : entry;
    }

    @Override
    public @Nullable StoredValue read(byte[] key) {
        Entry entry = find(key);
        return entry == null ? null : StoredValue.ofString(entry.value()).withExpiry(entry.expiresAt());
    }

    @Override
    public void write(byte[] key, StoredValue value) {
        data.write(key, value);
    }

    @Override
    public CompletionStage<?> whenDurable() {
        return CompletableFuture.completedStage(true); // as a server without an append-only file
    }

    @Override
    public void delete(byte[] key) {
        data.delete(key);
    }

    @Override
    public boolean exists(byte[] key) {
        return find(key) != null;
    }

    @Override
    public long count(int slot) {
        return keys.size(slot);
    }

    @Override
    public List<byte[]> keys(int slot, int limit) {
        return keys.keys(slot, limit);
    }

    @Override
    public void drop(int slot) {
        data.removeSlot(slot);
    }

    /** Each write replaces the entry. */
    @Override
    public Object version(byte[] key) {
        Entry entry = find(key);
        return entry == null ? keys.absence(key) : entry;
    }

    @Override
    public void transaction(Runnable commands) {
        stream.startTransaction();
        try {
            commands.run();
        } finally {
            stream.endTransaction();
        }
    }

    @Override
    public void follow(@Nullable ClusterNode primary) {
        follower.follow(primary);
    }

    @Override
    public @Nullable Progress progress() {
        replicas.planWrite(); // A replica passes on what it has received.
        return follower.progress();
    }

    @Override
    public CompletionStage<Boolean> sendToReplicas(byte[][] command, long timeoutMillis) {
        statistics.executed("cluster|setslot", 0); // Makes a reset look for keys that have moved.
        return replicas.sendSetSlot(command, timeoutMillis);
    }

    @Override
    public void info(Map<String, Map<String, Object>> sections) {
        Map<String, Object> replication = Objects.requireNonNull(sections.get("Replication"));
        follower.info(replication);
        replicas.info(replication);
        statistics.info(sections);
        if (keys.size() > 0) {
            sections.put(
                    "Keyspace", Map.of("db0", "keys=" + keys.size() + ",expires=" + keys.expiring() + ",avg_ttl=0"));
        }
    }

    /** Returns the offset; -1 for a replica without a connection to its primary. */
    long replicationOffset() {
        return !stream.isReplica() || follower.isUp() ? stream.offset() : -1;
    }

    @Override
    public CompletionStage<?> whenReplicasCaughtUp() {
        return replicas.awaitAll();
    }

    private boolean trySave() {
        try {
            save();
            return true;
        } catch (IOException e) {
            log.log(Level.ERROR, "the data is not saved", e);
            return false;
        }
    }

    private void save() throws IOException {
        file.write(() -> new SnapshotWriter(keys, stream.id(), stream.offset()));
    }

    @Override
    public void stop(boolean save) throws IOException {
        ticks.cancel(false);
        if (save) {
            save();
        }
    }
}
