package io.clusterwire.client.internal.send;

import io.clusterwire.client.internal.command.Footprint;
import io.clusterwire.client.internal.state.CoreCall;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The commands of a held slot that were executed, or may have been. Earlier ones that conflict are overtaken. */
final class ExecutedCommands {
    /** The sequence numbers of the latest commands that used some data. */
    private static final class Latest {
        long write;
        long any;

        void add(CoreCall call) {
            any = Math.max(any, call.sequence());
            write = call.traits().isRead() ? write : Math.max(write, call.sequence());
        }

        boolean overtakes(CoreCall call) {
            return (call.traits().isRead() ? write : any) > call.sequence();
        }
    }

    private final Map<String, Latest> byKey = new HashMap<>();
    private final Map<String, Latest> byChannel = new HashMap<>();
    private final Latest all = new Latest();
    private final Latest open = new Latest();

    void add(CoreCall call, Footprint footprint) {
        all.add(call);
        if (footprint.isOpen()) {
            open.add(call);
        }
        add(call, footprint.keys(), byKey);
        add(call, footprint.channels(), byChannel);
    }

    private static void add(CoreCall call, Set<String> names, Map<String, Latest> byName) {
        names.forEach(
                name -> byName.computeIfAbsent(name, absent -> new Latest()).add(call));
    }

    boolean hasLaterThan(CoreCall call) {
        return all.any > call.sequence();
    }

    boolean overtakes(CoreCall call, Footprint footprint) {
        // While a slot is on two nodes, a script can rely only on the keys that it names.
        boolean namedOnly = (call.asked() != null || call.attempts().hasMetMigration())
                && !footprint.names().isEmpty();
        if (!namedOnly && (footprint.isOpen() ? all : open).overtakes(call)) {
            return true;
        }
        return overtakes(call, footprint.keys(), byKey) || overtakes(call, footprint.channels(), byChannel);
    }

    private static boolean overtakes(CoreCall call, Set<String> names, Map<String, Latest> byName) {
        return names.stream().map(byName::get).anyMatch(latest -> latest != null && latest.overtakes(call));
    }
}
