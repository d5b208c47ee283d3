package io.clusterwire.testkit.internal.control;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.backend.Setup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Moves keys of open slots to one primary with MIGRATE. */
final class KeyMover {
    private static final int KEYS_PER_COMMAND = 128;

    private final Control control;
    private final Node target;
    private final boolean replaces;

    /** The owner of a slot serves a key as long as it has it. So its value replaces that of an interrupted attempt, and is never replaced itself. */
    KeyMover(Control control, Node target, boolean isFromOwner) {
        this.control = control;
        this.target = target;
        replaces = isFromOwner;
    }

    /** Moves keys of database 0, if they exist. */
    void move(Node source, List<byte[]> keys) throws IOException {
        if (!keys.isEmpty()) {
            control.askIn(source, 0, List.of(migrate(0, keys)));
        }
    }

    /** Moves all keys of slots. */
    void drain(Node source, List<Integer> slots) throws IOException {
        List<List<Object>> listings = slots.stream()
                .map(slot -> List.<Object>of("CLUSTER", "GETKEYSINSLOT", slot, KEYS_PER_COMMAND))
                .toList();
        for (int database : control.status(source).databases()) {
            List<List<Object>> moves;
            do {
                moves = control.askIn(source, database, listings).stream()
                        .map(reply -> ((RespAggregate) reply)
                                .children().stream()
                                        .map(key -> ((RespText) key).toByteArray())
                                        .toList())
                        .filter(keys -> !keys.isEmpty())
                        .map(keys -> migrate(database, keys))
                        .toList();
                control.askIn(source, database, moves);
            } while (!moves.isEmpty());
        }
    }

    private List<Object> migrate(int database, List<byte[]> keys) {
        Setup setup = control.cluster.backend.setup;
        List<Object> words = new ArrayList<>(List.of(
                "MIGRATE",
                Node.HOST,
                target.directAddress().getPort(),
                "",
                database,
                setup.waitLimit().toMillis()));
        if (replaces) {
            words.add("REPLACE");
        }
        if (!setup.password().isEmpty()) {
            words.addAll(List.of("AUTH", setup.password()));
        }
        words.add("KEYS");
        words.addAll(keys);
        return words;
    }
}
