package io.clusterwire.netty.node.internal.client;

import static io.clusterwire.netty.node.internal.client.Checks.require;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** The transaction of one client. Commands between MULTI and EXEC are queued; EXEC runs them without others in between, unless a watched key has changed. */
public final class Transaction {
    /** What a transaction needs from the store. */
    public interface Hooks {
        Object version(byte[] key);

        void transaction(Runnable commands);
    }

    public static final String COMMANDS = """
        multi 1 noscript,loading,stale,fast,allow_busy
        exec 1 noscript,loading,stale,skip_slowlog
        discard 1 noscript,loading,stale,fast,allow_busy
        watch -2 noscript,loading,stale,fast,allow_busy 1 -1 1
        unwatch 1 noscript,loading,stale,fast,allow_busy
        """;
    private static final Set<String> NOT_QUEUED = Set.of("multi", "exec", "discard", "watch", "quit", "reset");
    private static final int ENTRY_OVERHEAD = 128;

    private final LongConsumer budget;
    private Map<ByteBuffer, BooleanSupplier> watched = new TreeMap<>();
    private List<Runnable> queue = new ArrayList<>();
    private List<byte[]> keys = new ArrayList<>();
    private List<byte[]> channels = new ArrayList<>();
    /** The slot of the first key or channel. */
    private int slot = Call.NO_SLOT;

    private long memory;
    private boolean isOpen;
    private boolean isRunning;
    private boolean isWrite;
    private boolean writesAnySlot;
    private boolean needsData;
    private boolean isFailed;
    private boolean isChanged;
    private boolean isCrossSlot;

    Transaction(LongConsumer budget) {
        this.budget = budget;
    }

    /** Whether the client has sent MULTI. */
    public boolean isOpen() {
        return isOpen;
    }

    public int size() {
        return queue.size();
    }

    public boolean isRunning() {
        return isRunning;
    }

    /** Whether a queued command writes. */
    public boolean isWrite() {
        return isWrite;
    }

    /** Whether a queued command without keys may change data, so that the slot of the transaction is no limit. */
    public boolean writesAnySlot() {
        return writesAnySlot;
    }

    public void markWritesAnySlot() {
        writesAnySlot = true;
    }

    /** Whether a queued command is refused while the store is loading. */
    public boolean needsData() {
        return needsData;
    }

    public void markNeedsData() {
        needsData = true;
    }

    /** The keys of all queued commands. */
    public List<byte[]> keys() {
        return keys;
    }

    /** The shard channels of all queued commands. */
    public List<byte[]> channels() {
        return channels;
    }

    public int slot() {
        return slot;
    }

    /** A command was refused: EXEC will not run the others. Valkey also forgets them, so that their keys cause no other error. */
    public void fail(boolean forgetsKeys) {
        isFailed = isOpen;
        if (forgetsKeys) {
            keys.clear();
            channels.clear();
            slot = Call.NO_SLOT;
        }
    }

    public boolean queues(String name) {
        return isOpen && !NOT_QUEUED.contains(name);
    }

    public void queue(
            Call request, Consumer<Call> handler, List<byte[]> commandKeys, boolean areChannels, boolean writes) {
        // Servers queue nothing after a watched key has changed. That shows only if EXEC would reply CROSSSLOT.
        if (!isCrossSlot && slot != Call.NO_SLOT && request.slot() != Call.NO_SLOT) {
            isCrossSlot = slot != request.slot() && !isChanged();
        }
        if (!isFailed && !isChanged) {
            request.keep();
            slot = slot == Call.NO_SLOT ? request.slot() : slot;
            queue.add(() -> request.client().execute(request, handler));
            (areChannels ? channels : keys).addAll(commandKeys);
            isWrite |= writes;
            charge(request.from(0).stream()
                    .mapToLong(word -> (long) word.length + ClientConnection.ARGUMENT_OVERHEAD)
                    .sum());
        }
    }

    public void execute(Call request, Hooks store) {
        switch (request.name()) {
            case "exec" -> {
                require(isOpen, "ERR EXEC without MULTI");
                run(request, store);
                return;
            }
            case "multi" -> {
                require(!isOpen, "ERR MULTI calls can not be nested");
                isOpen = true;
            }
            case "discard" -> {
                require(isOpen, "ERR DISCARD without MULTI");
                discard();
            }
            case "watch" -> {
                require(!isOpen, "ERR WATCH inside MULTI is not allowed");
                for (byte[] key : request.from(1)) {
                    Object version = store.version(key);
                    BooleanSupplier hasChanged = () -> !version.equals(store.version(key));
                    if (request.client().channel().isOpen()
                            && watched.putIfAbsent(ByteBuffer.wrap(key), hasChanged) == null) {
                        charge(key.length);
                    }
                }
            }
            default -> discard(); // UNWATCH, which never runs while commands are queued.
        }
        request.replyOk();
    }

    private boolean isChanged() {
        isChanged = isChanged || watched.values().stream().anyMatch(BooleanSupplier::getAsBoolean);
        return isChanged;
    }

    private void run(Call request, Hooks store) {
        List<Runnable> commands = queue;
        boolean isStale = isChanged();
        boolean isAborted = isFailed;
        discard();
        require(!isAborted, "EXECABORT Transaction discarded because of previous errors.");
        if (isStale) {
            request.reply().nullArray();
            return;
        }
        request.reply().array(commands.size());
        isRunning = true;
        try {
            Iterator<Runnable> left = commands.iterator();
            store.transaction(() -> {
                request.client().requireRunning(request);
                left.forEachRemaining(Runnable::run);
            });
            if (left.hasNext()) {
                throw new IllegalStateException("TransactionalStore.transaction has not run the commands");
            }
        } finally {
            isRunning = false;
        }
    }

    private void charge(long bytes) {
        memory += bytes + ENTRY_OVERHEAD;
        budget.accept(bytes + ENTRY_OVERHEAD);
    }

    /** Forgets the queued commands and the watched keys. */
    public void discard() {
        queue = new ArrayList<>();
        keys = new ArrayList<>();
        channels = new ArrayList<>();
        slot = Call.NO_SLOT;
        watched = new TreeMap<>();
        budget.accept(-memory);
        memory = 0;
        isOpen = false;
        isWrite = false;
        writesAnySlot = false;
        needsData = false;
        isFailed = false;
        isChanged = false;
        isCrossSlot = false;
    }
}
