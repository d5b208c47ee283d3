package io.clusterwire.client.internal.engine;

import io.clusterwire.client.ReadRule;
import io.clusterwire.client.ResendRule;
import io.clusterwire.client.internal.command.Scope;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One command on its way: its bytes, where it belongs, who gets the reply, and what has happened so far. Reused for later commands. */
final class Call extends Pending {
    /** Where a call is. */
    enum State {
        /** In no queue: unused, new, or between two of the other states. */
        LOOSE,
        /** In the queue of its slot. */
        QUEUED,
        /** Its timer sends it again. */
        DELAYED,
        /** The next topology sends it again. */
        HOMELESS,
        /** In {@link Link#unwritten}. */
        UNWRITTEN,
        /** In {@link Link#unanswered}. */
        WRITTEN,
        /** Its connection is lost, and the server may still execute it: see {@link Fence}. */
        FENCING
    }

    /** What has gone wrong with a call. Most calls have none. */
    static final class History {
        /** Redirections in a row. */
        int redirections;
        /** Other temporary errors in a row. */
        int refusals;
        /** A reply was lost. The command may have been executed, whatever happens to the next attempt. */
        boolean lost;
        /** The last attempt is one whose reply was lost. */
        boolean awaitsResend;

        @Nullable
        Trouble last;
    }

    /** The slot of a command without keys. */
    static final int NO_SLOT = -1;

    private static final int FIRST_LENGTH = 64;
    /** Longer arrays are not kept for the next command. */
    private static final int KEPT_LENGTH = 4096;

    private final Consumer<Call> due;

    // The command.
    byte[] bytes = new byte[FIRST_LENGTH];
    int length;
    int slot;
    /** The order in which commands were submitted. */
    long sequence;

    /** The command changes nothing. */
    boolean read;

    /**
     * Later commands of the slot wait until this one has been answered, because a node may still refuse it and then execute them: it has several keys, or
     * was refused before.
     */
    boolean barrier;
    /** EVAL, FCALL and the like, which choose their error codes themselves. */
    boolean script;
    /** Replicas may serve the command. */
    boolean mayUseReplica;
    /** The command keeps its place in {@link SlotOrder}. */
    boolean ordered;
    /** The kind of connection that the command needs. */
    Link.Use use = Link.Use.ORDINARY;
    /** Replies that come before the final one: to the commands from MULTI to the one before EXEC. */
    int earlierReplies;
    /** The pushes that stand for the reply; null unless the command starts or ends subscriptions. */
    @Nullable
    Confirmations confirmations;
    /** The command may block its connection. */
    boolean blocking;
    /** The core sends the command for itself. No limit counts it. */
    boolean internal;
    /** Set by {@link Calls}, which counts the calls of each scope. */
    Scope scope = Scope.NONE;

    /** The session that the command belongs to; null for none. */
    @Nullable
    Session session;

    // Who gets the reply.

    /** Gets the reply instead of the host. */
    @Nullable
    ReplyHandler handler;
    /** The number of this part of a command that several nodes execute. */
    int part;
    /** When the call fails if it is not finished. */
    long deadline;

    /** When a blocking command gives up; {@link Timers#NEVER} for other commands, and for those that block for ever. */
    long blockedUntil = Timers.NEVER;
    /** What may be sent again after a lost connection. */
    ResendRule resendRule = ResendRule.NEVER;

    // Where it is.
    /** The only node that the command is for; null for any that serves it. */
    @Nullable
    Node node;
    /** The call fails if it cannot be answered at once by this node. */
    boolean once;
    /** The node that an ASK reply named, for the next attempt only. */
    @Nullable
    Node asked;
    /** The connection that it is on; null while it waits. */
    @Nullable
    Link link;
    /** Replies that the link still owes before the final one. */
    int skip;

    State state = State.LOOSE;

    private @Nullable History history;
    /** The node whose limit includes this call. */
    @Nullable
    Node countedAt;

    // The neighbours in the queue of a slot.

    @Nullable
    Call previous;

    @Nullable
    Call next;

    Call(Consumer<Call> due) {
        this.due = due;
    }

    /** Copies a command of the given length from an index. */
    void copy(ByteBuf command, int index, int newLength) {
        if (bytes.length < newLength) {
            bytes = new byte[Math.max(newLength, 2 * bytes.length)];
        }
        command.getBytes(index, bytes, 0, newLength);
        length = newLength;
    }

    /** {@return the command, without a copy} */
    ByteBuf command() {
        return Unpooled.wrappedBuffer(bytes, 0, length);
    }

    /** {@return whether nobody waits for the reply} */
    boolean isAbandoned() {
        return owner == null && handler == null;
    }

    History history() {
        if (history == null) {
            history = new History();
        }
        return history;
    }

    boolean wasLost() {
        return history != null && history.lost;
    }

    /** {@return whether a node is likely to refuse the command again} */
    boolean isDoubtful() {
        return history != null && (history.refusals > 0 || history.redirections > 1);
    }

    boolean mayBeExecuted() {
        return state == State.WRITTEN || wasLost();
    }

    /** {@return what stands for the connection of the next attempt; null for the ordinary one to the primary} */
    @Nullable
    Object lane() {
        if (use != Link.Use.ORDINARY) {
            return blocking ? this : session != null ? session : use;
        }
        return asked != null ? asked : node != null ? node : mayUseReplica ? ReadRule.REPLICA_PREFERRED : null;
    }

    /** Forgets all but the array. */
    void clear() {
        if (bytes.length > KEPT_LENGTH) {
            bytes = new byte[FIRST_LENGTH];
        }
        read = false;
        barrier = false;
        script = false;
        mayUseReplica = false;
        ordered = false;
        use = Link.Use.ORDINARY;
        earlierReplies = 0;
        confirmations = null;
        blocking = false;
        internal = false;
        session = null;
        handler = null;
        node = null;
        once = false;
        asked = null;
        link = null;
        state = State.LOOSE;
        history = null;
        blockedUntil = Timers.NEVER;
        deadline = Timers.NEVER;

        countedAt = null;
    }

    @Override
    void due() {
        due.accept(this);
    }
}
