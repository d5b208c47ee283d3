package io.clusterwire.testkit.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.netty.node.CommandDescription;
import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.Request;
import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.resp.command.CommandTable;
import io.clusterwire.testkit.internal.data.DataCommands;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which commands the Java node executes for clients, beside those of its host, and which it lacks. */
final class Commands {

    /** As for {@link CommandDescription#parse}; the arity is * if {@link DataCommands} knows it. */
    private static final String TABLE = """
            get * readonly,fast 1 1 1
            set * write,denyoom 1 1 1
            setnx * write,denyoom,fast 1 1 1
            setex * write,denyoom 1 1 1
            psetex * write,denyoom 1 1 1
            getset * write,denyoom,fast 1 1 1
            getdel * write,fast 1 1 1
            getex * write,fast 1 1 1
            append * write,denyoom,fast 1 1 1
            strlen * readonly,fast 1 1 1
            incr * write,denyoom,fast 1 1 1
            decr * write,denyoom,fast 1 1 1
            incrby * write,denyoom,fast 1 1 1
            decrby * write,denyoom,fast 1 1 1
            mget * readonly,fast 1 -1 1
            mset * write,denyoom 1 -1 2
            msetnx * write,denyoom 1 -1 2
            del * write 1 -1 1
            unlink * write,fast 1 -1 1
            exists * readonly,fast 1 -1 1
            touch * readonly,fast 1 -1 1
            type * readonly,fast 1 1 1
            expire * write,fast 1 1 1
            pexpire * write,fast 1 1 1
            expireat * write,fast 1 1 1
            pexpireat * write,fast 1 1 1
            ttl * readonly,fast 1 1 1
            pttl * readonly,fast 1 1 1
            expiretime * readonly,fast 1 1 1
            pexpiretime * readonly,fast 1 1 1
            persist * write,fast 1 1 1
            keys * readonly
            scan * readonly
            randomkey * readonly
            dbsize * readonly,fast
            flushall * write
            flushdb * write
            copy * write,denyoom 1 2 1
            getrange * readonly 1 1 1
            incrbyfloat * write,denyoom,fast 1 1 1
            rename * write 1 2 1
            renamenx * write,fast 1 2 1
            setrange * write,denyoom 1 1 1
            substr * readonly 1 1 1
            config|resetstat 2 admin,noscript,loading,stale
            role 1 noscript,loading,stale,fast
            wait 3 blocking
            debug -2 admin,noscript,loading,stale
            save 1 admin,noscript,no_async_loading,no_multi
            shutdown -1 admin,noscript,loading,stale,no_multi,allow_busy
            replconf -1 admin,noscript,loading,stale,allow_busy
            sync 1 admin,noscript,no_async_loading,no_multi
            psync -3 admin,noscript,no_async_loading,no_multi
            """;

    /** The subcommands of Valkey 9.1 and Redis 8.8 that the node lacks although it has their command. */
    private static final List<String> LACKING_SUBCOMMANDS = List.of("""
            client|caching client|capa client|getredir client|help client|import-source client|reply
            client|tracking client|trackinginfo client|unblock
            cluster|cancelslotmigrations cluster|flushslot cluster|getslotmigrations cluster|migrateslots
            cluster|migration cluster|slot-stats cluster|syncslots
            command|getkeysandflags command|help command|list config|help pubsub|help
            function|delete function|flush function|help function|kill function|load function|stats
            script|debug script|help script|kill script|show
            """.strip().split("\\s+", -1));

    /** The node knows these commands, but executes them for some arguments only, or for none. */
    private static final List<String> PARTIAL =
            List.of("config|set", "config|rewrite", "function|dump", "function|restore");

    /** Those of CLUSTER are declared too, because the host would refuse them without the explanation. */
    static final List<CommandDescription> DECLARED = CommandDescription.parse(Stream.concat(
                    TABLE.lines()
                            .map(line ->
                                    line.replace("*", "" + DataCommands.arity(line.substring(0, line.indexOf(' '))))),
                    LACKING_SUBCOMMANDS.stream()
                            .filter(name -> name.startsWith("cluster|"))
                            .map(name -> name + " -2"))
            .collect(Collectors.joining("\n")));

    private static final Map<String, CommandDescription> BY_NAME =
            DECLARED.stream().collect(Collectors.toMap(CommandDescription::name, command -> command));

    private Commands() {}

    /** Returns the keys that a request reads without writing. */
    static List<byte[]> readKeys(Request request) {
        CommandDescription command = BY_NAME.get(request.name());
        if (command == null || command.firstKey() == 0 || !command.flags().contains("readonly")) {
            return List.of();
        }
        return Arrays.asList(request.arguments()).subList(1, command.lastKey() < 0 ? request.size() : 2);
    }

    /** Whether servers have a command that the node does not know. */
    static boolean isReal(String name) {
        return LACKING_SUBCOMMANDS.contains(name)
                || PARTIAL.contains(name)
                || new CommandCursor(CommandTable.builtIn())
                                .read(name.getBytes(UTF_8))
                                .info()
                        != null;
    }

    static byte[][] of(String... words) {
        return Arrays.stream(words).map(word -> word.getBytes(UTF_8)).toArray(byte[][]::new);
    }

    static String word(Request request, int index) {
        return request.text(index).toLowerCase(Locale.ROOT);
    }

    static void require(boolean condition, String error) {
        if (!condition) {
            throw new CommandException(error);
        }
    }
}
