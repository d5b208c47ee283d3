package io.clusterwire.routing.internal;

import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.resp.command.CommandInfo;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the commands without keys for which a client must not choose a node. */
public final class NodeCommands {
    /**
     * The first words of each command that changes one node. LASTSAVE counts as one, because no merged time shows when
     * all shards have saved. So does PUBSUB NUMPAT, because a sum would count a pattern once for each node.
     */
    private static final String[][] CHANGES = Stream.of("""
        acl|load acl|log|reset backup client|kill client|pause client|unblock client|unpause cluster|addslots
        cluster|addslotsrange cluster|bumpepoch cluster|cancelslotmigrations cluster|delslots cluster|delslotsrange
        cluster|failover cluster|flushslot cluster|flushslots cluster|forget cluster|meet cluster|migrateslots
        cluster|migration cluster|replicate cluster|reset cluster|saveconfig cluster|set-config-epoch cluster|setslot
        cluster|syncslots debug failover ft.config|set lastsave module|load module|loadex module|unload pubsub|numpat
        replicaof sflush shutdown slaveof swapdb trimslots
        """.strip().split("\\s+", -1))
            .map(name -> name.split("\\|", -1))
            .toArray(String[][]::new);

    /** Spares frequent commands, such as PUBLISH, the search. */
    private static final Set<String> FIRST_WORDS =
            Stream.of(CHANGES).map(words -> words[0]).collect(Collectors.toUnmodifiableSet());

    private static final Set<String> SAVES = Set.of("save", "bgsave", "bgrewriteaof");

    private NodeCommands() {}

    /**
     * {@return whether a command changes the state of the node that gets it, and is not meant for all nodes} Servers
     * give these commands no policy. Allocates nothing.
     */
    public static boolean changesNode(CommandCursor command) {
        CommandInfo info = command.info();
        if (info == null
                || command.keyCount() != 0
                || !(FIRST_WORDS.contains(info.name()) || info.name().contains("|"))) {
            return false;
        }
        for (String[] words : CHANGES) {
            int equal = 0;
            while (equal < Math.min(words.length, command.argumentCount()) && command.isWord(equal, words[equal])) {
                equal++;
            }
            if (equal == words.length) {
                return true;
            }
        }
        return false;
    }

    /** {@return whether it is SAVE or the like} Servers give these no policy, but a node saves only its own shard. */
    public static boolean isAboutSaving(@Nullable CommandInfo info) {
        return info != null && SAVES.contains(info.name());
    }
}
