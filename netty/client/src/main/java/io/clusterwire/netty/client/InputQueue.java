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

    private List<Object> inputs = new ArrayList<>();
    private int calls;
    private long bytes;
    private @Nullable ClientException refusal;
    private boolean ended;

    InputQueue(ClientOptions options) {
        maxCalls = options.calls();
        maxBytes = options.bytes();
    }

    /** Adds all calls or none. Returns null, or why they were not added. */
    synchronized @Nullable ClientException offer(List<? extends Call<?>> more) {
        if (refusal != null) {
            return refusal;
        }
        long total = bytes;
        for (int i = 0; i < more.size(); i++) {
            total += more.get(i).length;
        }
        if (more.size() > maxCalls - calls || total > maxBytes) {
            return new ClientException(
                    Reason.OVERLOAD,
                    false,
                    (more.size() == 1 ? more.get(0).name() : "pipeline") + ": " + (calls + more.size())
                            + " commands of " + total
                            + " bytes would wait for the event loop (expected: at most " + maxCalls + " and " + maxBytes
                            + "); wait for replies, or see ClientOptions.withLoad");
        }
        calls += more.size();
        bytes = total;
        inputs.addAll(more);
        return null;
    }

    /** Adds an input, unless the queue has ended. */
    synchronized boolean add(Host.Input input) {
        return !ended && inputs.add(input);
    }

    /** Removes everything: each element is a {@link Call} or a {@link Host.Input}. */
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
        return take();
    }
}
