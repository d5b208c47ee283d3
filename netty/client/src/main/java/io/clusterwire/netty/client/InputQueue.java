package io.clusterwire.netty.client;

import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Calls and other inputs on their way to the event loop, in order. The calls are bounded. Thread-safe. */
final class InputQueue {
    private final int maxCalls;
    private final long maxBytes;

    /** Null if the user has set the limits, or the queue has ended. */
    private @Nullable HeapGuard heap;

    private List<Object> inputs = new ArrayList<>();
    private int calls;
    private long bytes;
    private @Nullable ClientException refusal;
    private boolean ended;

    InputQueue(ClientOptions options) {
        maxCalls = options.calls();
        maxBytes = options.bytes();
        heap = options.hasDefaultLoad() ? HeapGuard.ofJvm() : null;
    }

    /** Adds all calls or none. Returns null, or why they were not added. */
    synchronized @Nullable ClientException offer(List<? extends CallFuture<?>> more) {
        if (refusal != null) {
            return refusal;
        }
        long total = bytes;
        long longest = 0;
        for (int i = 0; i < more.size(); i++) {
            total += more.get(i).length;
            longest = Math.max(longest, more.get(i).length);
        }
        if (more.size() > maxCalls - calls || total > maxBytes) {
            return new ClientException(
                    Reason.OVERLOAD,
                    false,
                    name(more) + ": " + (calls + more.size())
                            + " commands of " + total
                            + " bytes would wait for the event loop (expected: at most " + maxCalls + " and " + maxBytes
                            + "); wait for replies, or see ClientOptions.withLoad");
        }
        if (heap != null && !heap.admit(more.size(), total - bytes, longest)) {
            return fullHeap(name(more), total - bytes);
        }
        calls += more.size();
        bytes = total;
        inputs.addAll(more);
        return null;
    }

    /** Counts the bytes by which an offered call has grown when it was encoded, or throws if they have no room. */
    synchronized void grow(CallFuture<?> call, long moreBytes) {
        if (heap != null && !heap.admit(0, moreBytes, 0)) {
            throw fullHeap(call.name(), moreBytes);
        }
    }

    private static ClientException fullHeap(String name, long moreBytes) {
        return new ClientException(
                Reason.OVERLOAD,
                false,
                name + ": the heap has no room for " + moreBytes + " more bytes of unfinished commands;"
                        + " wait for replies, enlarge the heap, or see ClientOptions.withLoad");
    }

    private static String name(List<? extends CallFuture<?>> some) {
        return some.size() == 1 ? some.get(0).name() : "pipeline";
    }

    /** Takes back the memory of offered calls that have ended. */
    synchronized void release(int endedCalls, long endedBytes) {
        if (heap != null) {
            heap.release(endedCalls, endedBytes);
        }
    }

    /** Adds an input, unless the queue has ended. */
    synchronized boolean add(Driver.Input input) {
        return !ended && inputs.add(input);
    }

    /** Removes everything: each element is a {@link CallFuture} or a {@link Driver.Input}. */
    synchronized List<Object> take() {
        List<Object> taken = inputs;
        inputs = new ArrayList<>();
        calls = 0;
        bytes = 0;
        return taken;
    }

    /** Accepts no more calls. */
    synchronized void refuseCalls(ClientException reason) {
        refusal = refusal == null ? reason : refusal;
    }

    /** Accepts nothing more, and returns what is left. */
    synchronized List<Object> end(ClientException reason) {
        refuseCalls(reason);
        ended = true;
        if (heap != null) {
            heap.releaseAll();
            heap = null;
        }
        return take();
    }
}
