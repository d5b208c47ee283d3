package io.clusterwire.netty.node.internal.member;

import io.clusterwire.netty.node.internal.io.NodeLog;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks the store for commits, and knows the slots in which MIGRATE has deleted keys that a crash would bring back. No
 * client may be sent to the target for such a slot, so a failed commit is retried until one succeeds.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each outcome is recorded.
public final class Commits {
    private static final long SLOW_MILLIS = 2000;
    private static final long RETRY_MILLIS = 1000;

    private final Data store;
    private final EventLoop loop;
    private final Executor later;
    private final NodeLog log;

    /** When each incomplete commit began, by its number. */
    private final TreeMap<Long, Long> pending = new TreeMap<>();
    /** For each slot with uncommitted deletions, the number of the first commit that covers them. */
    private final Map<Integer, Long> uncommitted = new HashMap<>();

    private long count;
    private boolean hasFailed;
    private boolean isRetryPlanned;

    Commits(Data store, EventLoop loop, Executor later, NodeLog log) {
        this.store = store;
        this.loop = loop;
        this.later = later;
        this.log = log;
    }

    /** Commits all changes so far. Does not throw: the result fails instead. It completes on the event loop. */
    public CompletableFuture<?> commit() {
        long number = ++count;
        CompletableFuture<?> durable = store.whenDurable();
        if (durable.isDone()) {
            return durable.whenComplete((result, failure) -> ended(number, failure));
        }
        pending.put(number, Member.now());
        Future<?> timer = loop.schedule(() -> warnIfOldest(number), SLOW_MILLIS, TimeUnit.MILLISECONDS);
        return durable.handleAsync(
                        (result, failure) -> {
                            timer.cancel(false);
                            ended(number, failure);
                            return durable;
                        },
                        later)
                .thenCompose(same -> same);
    }

    /** Like {@link #commit}, after MIGRATE has deleted keys of a slot. */
    public CompletableFuture<?> commitDeletions(int slot) {
        uncommitted.put(slot, count + 1);
        return commit();
    }

    private void warnIfOldest(long number) {
        if (pending.headMap(number).isEmpty()) {
            log.line(
                    Level.WARNING,
                    "a commit of the store (whenDurable) has not ended after " + SLOW_MILLIS
                            + " ms. Keys and slots do not move until it ends: check the disk");
        }
    }

    private void ended(long number, @Nullable Throwable failure) {
        pending.remove(number);
        if (failure != null && !hasFailed) {
            log.error("a commit of the store has failed. Keys and slots do not move until one succeeds", failure);
        } else if (failure == null && hasFailed) {
            log.line(Level.INFO, "a commit of the store has succeeded again");
        }
        hasFailed = failure != null;
        if (failure == null) {
            uncommitted.values().removeIf(first -> first <= number);
        } else if (!uncommitted.isEmpty() && !isRetryPlanned) {
            isRetryPlanned = true;
            loop.schedule(() -> later.execute(this::retry), RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void retry() {
        isRetryPlanned = false;
        if (!uncommitted.isEmpty()) {
            commit();
        }
    }

    /** Returns the error to send for a refusal: the same, unless it is an ASK that must not be sent yet. */
    public String guard(String refusal, int slot) {
        return refusal.startsWith("ASK ") && uncommitted.containsKey(slot)
                ? "TRYAGAIN The deletion of moved keys is not durable yet: see the log of the node"
                : refusal;
    }

    /** Adds the fields for INFO persistence. */
    public void info(Map<String, Object> fields) {
        long oldest =
                pending.isEmpty() ? 0 : Member.now() - pending.firstEntry().getValue();
        fields.put("last_commit_status", hasFailed ? "err" : "ok");
        fields.put("pending_commits", pending.size());
        fields.put("oldest_pending_commit_ms", oldest);
        fields.put("uncommitted_slots", uncommitted.size());
    }
}
