package io.clusterwire.netty.node.internal.command;

import io.clusterwire.netty.node.CommandDescription;
import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.node.RequestRouter;
import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.resp.command.CommandInfo;
import io.clusterwire.slot.ByteBufSlotHash;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys of the request that is being dispatched: those that servers find in it, and those that the store has declared. Reading a request allocates
 * nothing.
 */
final class RequestKeys {
    /** MIGRATE has a host, a port, a key, a database and a timeout. */
    private static final int MIGRATE_ARGUMENTS = 6;

    private final CommandCursor cursor;
    private final BitSet positions = new BitSet();
    private boolean isWrite;
    private boolean isAsForServers;
    private boolean isReadOnly;
    private boolean isBlocking;

    RequestKeys(CommandCursor cursor) {
        this.cursor = cursor;
    }

    /** Reads the request that the cursor is on. */
    void read(CommandCatalog.@Nullable Entry entry) {
        positions.clear();
        for (int key = 0; key < cursor.keyCount(); key++) {
            positions.set(cursor.keyArgument(key));
        }
        CommandInfo info = cursor.info();
        isWrite = RequestRouter.isWrite(cursor);
        isReadOnly = info != null && info.isReadOnly();
        isBlocking = info != null && info.isBlocking();
        isAsForServers = true;
        if (entry != null && entry.group() == CommandCatalog.Group.STORE) {
            addDeclared(entry.description());
        }
    }

    private void addDeclared(CommandDescription command) {
        isBlocking |= command.flags().contains("blocking");
        if (!isWrite && command.flags().contains("write")) {
            isWrite = true;
            isAsForServers = false;
        }
        int size = cursor.argumentCount();
        // The only command of servers whose first key can be an empty placeholder.
        if (command.firstKey() == 0 || (command.name().equals("migrate") && size >= MIGRATE_ARGUMENTS)) {
            return;
        }
        int last = command.lastKey() < 0 ? size + command.lastKey() : Math.min(command.lastKey(), size - 1);
        for (long position = command.firstKey(); position <= last; position += command.step()) {
            isAsForServers &= positions.get((int) position);
            positions.set((int) position);
        }
    }

    /** Whether the declaration adds nothing to what the cursor says. */
    boolean isAsForServers() {
        return isAsForServers;
    }

    boolean isWrite() {
        return isWrite;
    }

    boolean mayChange() {
        return !positions.isEmpty() && (isWrite || !isReadOnly);
    }

    /** Whether the command can wait without limit for another client, as BLPOP does. */
    boolean isBlocking() {
        return isBlocking;
    }

    /** The slot of the first key, or {@link Call#NO_SLOT}. */
    int slot() {
        int first = positions.nextSetBit(0);
        return first < 0
                ? Call.NO_SLOT
                : ByteBufSlotHash.slot(cursor.buffer(), cursor.index(first), cursor.length(first));
    }

    List<byte[]> list(Call request) {
        return positions.stream().mapToObj(request::bytes).toList();
    }
}
