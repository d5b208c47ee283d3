package io.clusterwire.testkit.internal.node;

import io.clusterwire.testkit.internal.data.DataCommands;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Logs the commands that a node has refused although servers have them, because frameworks can hide the error. Not
 * thread-safe.
 */
final class LackingCommands {
    /** The application's log gets one warning for each command, however many nodes and restarts there are. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    /** The log of each node has it too, for the report of a failed test. */
    private final Set<String> logged = new HashSet<>();

    private final Logger log;

    LackingCommands(Logger log) {
        this.log = log;
    }

    /** Returns the advice for the error. The name is that of a real command, so the sets stay small. */
    String explain(String name) {
        if (logged.add(name)) {
            log.log(
                    WARNED.add(name) ? Level.WARNING : Level.INFO,
                    "refused " + name.toUpperCase(Locale.ROOT).replace('|', ' ') + " " + DataCommands.LACKING);
        }
        return DataCommands.LACKING;
    }
}
