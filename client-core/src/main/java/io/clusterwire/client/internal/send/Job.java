package io.clusterwire.client.internal.send;

import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Pending;
import io.clusterwire.client.internal.state.ReplyHandler;
import io.clusterwire.client.internal.state.Timer;
import io.clusterwire.client.internal.state.Trouble;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A command of the driver that is not one call: it has several, or none yet. */
public abstract class Job extends Pending implements Timer.Action, ReplyHandler, Endings.Abortable {
    protected final Calls calls;
    protected final Endings endings;
    /** Calls are reused: only those that still have this handler are unfinished parts. */
    private final ArrayList<@Nullable CoreCall> parts = new ArrayList<>();

    protected Job(Calls calls, Endings endings) {
        this.calls = calls;
        this.endings = endings;
    }

    protected final void expect(int count) {
        parts.ensureCapacity(count);
    }

    protected final void adopt(CoreCall part, int number) {
        part.handleWith(this, number);
        parts.add(part);
    }

    /** Lets the collector have a part that has ended, by its position among the adopted ones. */
    protected final void forget(int position) {
        parts.set(position, null);
    }

    private Stream<CoreCall> unfinished() {
        return parts.stream().filter(Objects::nonNull).filter(part -> part.handler() == this);
    }

    /** {@return the parts that have not ended} */
    protected final List<CoreCall> unfinishedParts() {
        return unfinished().distinct().toList();
    }

    /** {@return whether a server may have executed a part} */
    @Override
    public boolean mayBeExecuted() {
        return unfinished().anyMatch(CoreCall::mayBeExecuted);
    }

    /** Ends the command without a reply, and gives up its calls. */
    @Override
    public void abort(Trouble trouble) {
        calls.fail(this, trouble);
        for (CoreCall part : parts) {
            if (part != null && part.handler() == this) {
                part.takeHandler();
                endings.abort(part, trouble);
            }
        }
    }

    @Override
    public void due() {
        abort(Trouble.TIMEOUT);
    }
}
