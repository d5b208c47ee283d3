package io.clusterwire.client.internal.state;

import org.jspecify.annotations.Nullable;

/** Queued calls in the order in which they were submitted. The calls themselves are linked, so the list allocates nothing. */
public final class CallList {
    private @Nullable CoreCall first;
    private @Nullable CoreCall last;
    /** The last refused command that came back into the list. The next one belongs near it. */
    private @Nullable CoreCall returned;

    public @Nullable CoreCall first() {
        return first;
    }

    public @Nullable CoreCall after(CoreCall call) {
        return call.next;
    }

    /** Inserts a command by its sequence number. New commands have the highest one, refused ones come back in nearly the old order. */
    public void insert(CoreCall call) {
        CoreCall before = last;
        if (before != null && before.sequence() > call.sequence()) {
            before = predecessor(call);
            returned = call;
        }
        CoreCall after = before == null ? first : before.next;
        call.previous = before;
        call.next = after;
        if (before == null) {
            first = call;
        } else {
            before.next = call;
        }
        if (after == null) {
            last = call;
        } else {
            after.previous = call;
        }
        call.enqueue();
    }

    private @Nullable CoreCall predecessor(CoreCall call) {
        CoreCall before = returned;
        while (before != null && before.sequence() > call.sequence()) {
            before = before.previous;
        }
        CoreCall after = before == null ? first : before.next;
        while (after != null && after.sequence() < call.sequence()) {
            before = after;
            after = after.next;
        }
        return before;
    }

    public void remove(CoreCall call) {
        if (returned == call) {
            returned = call.previous;
        }
        CoreCall before = call.previous;
        CoreCall after = call.next;
        if (before == null) {
            first = after;
        } else {
            before.next = after;
        }
        if (after == null) {
            last = before;
        } else {
            after.previous = before;
        }
        call.previous = null;
        call.next = null;
        call.dequeue();
    }
}
