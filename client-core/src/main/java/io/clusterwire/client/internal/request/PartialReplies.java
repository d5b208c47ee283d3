package io.clusterwire.client.internal.request;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.internal.state.Admission;
import io.clusterwire.client.internal.state.Trouble;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Bounds the replies that wait for the other parts of their commands. They pile up while one node does not answer.
 * They share a limit with the unfinished commands, and give way to these: a read can be repeated.
 */
public final class PartialReplies {
    /** Replies may always take this part of the limit, so that commands for a failing node fail no read of others. */
    private static final long LEAST_DIVISOR = 8;

    private final Admission admission;
    /** The reads that hold replies, oldest first. */
    private final SequencedSet<FanOut> reads = new LinkedHashSet<>();

    private long memory;
    private long mostMemory = Long.MAX_VALUE;

    public PartialReplies(Admission admission) {
        this.admission = admission;
    }

    /** {@return about how many bytes of the heap the replies take} */
    public long memory() {
        return memory;
    }

    /** Sets the limit for the replies and the commands together. */
    public void limitMemory(long bytes) {
        mostMemory = bytes;
    }

    void add(FanOut job, long bytes, boolean isRead) {
        if (isRead && job.heldBytes == 0) {
            reads.add(job);
        }
        job.heldBytes += bytes;
        memory += bytes;
    }

    void remove(FanOut job) {
        reads.remove(job);
        memory -= job.heldBytes;
        job.heldBytes = 0;
    }

    /**
     * Above the limit, fails the oldest read, because those for healthy nodes end soon. Returns whether it did. The
     * limit for one reply bounds the last read.
     */
    public boolean trim() {
        boolean fails =
                reads.size() > 1 && memory > mostMemory / LEAST_DIVISOR && memory > mostMemory - admission.memory();
        if (fails) {
            reads.getFirst()
                    .abort(new Trouble(
                            Reason.OVERLOAD, "the heap has no room for the replies that wait for other nodes"));
        }
        return fails;
    }
}
