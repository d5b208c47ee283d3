package io.clusterwire.netty.node.internal.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.netty.node.CommandDescription;
import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.client.Transaction;
import io.clusterwire.netty.node.internal.member.CopyChecks;
import io.clusterwire.netty.node.internal.migration.ValueCommands;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.resp.command.CommandInfo;
import io.clusterwire.resp.command.CommandTable;
import io.clusterwire.resp.command.internal.Declaration;
import io.netty.buffer.ByteBufUtil;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The commands of a node and of its store. */
public final class CommandCatalog {
    /** Who executes a command. */
    enum Group {
        CONNECTION(ConnectionCommands.COMMANDS),
        CLIENT(ClientCommands.COMMANDS),
        SERVER(ServerCommands.COMMANDS),
        SCRIPTS(ScriptCommands.COMMANDS),
        CHANNELS(ChannelCommands.COMMANDS),
        TRANSACTION(Transaction.COMMANDS),
        CLUSTER("cluster -2 loading"),
        ROLE("role 1 noscript,loading,stale,fast"),
        VALUES(ValueCommands.COMMANDS),
        STORE("");

        private final String table;

        Group(String table) {
            this.table = table;
        }
    }

    record Entry(CommandDescription description, Group group) {
        boolean isForStore() {
            return group == Group.STORE || group == Group.VALUES;
        }

        boolean allows(int arguments) {
            int arity = description.arity();
            return arity < 0 ? arguments >= -arity : arguments == arity;
        }
    }

    private static final List<Entry> OWN = Arrays.stream(Group.values())
            .flatMap(group -> CommandDescription.parse(group.table).stream().map(command -> new Entry(command, group)))
            .toList();

    private static final int MAX_NAME = 128;
    private static final Set<String> FREEING =
            Set.of(("del unlink getdel flushall flushdb migrate expire pexpire expireat pexpireat"
                            + " hdel lpop rpop lrem ltrim spop srem zpopmin zpopmax zrem")
                    .split(" ", -1));

    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, CommandDescription> listed = new LinkedHashMap<>();
    private final Set<String> containers = new HashSet<>();
    private final boolean isComplete;
    private final boolean declaresMemory;
    private final CommandTable table;

    public CommandCatalog(Backend store) {
        List<CommandDescription> declared = store.commands();
        // valkey-cli --cluster fix sends CLUSTER commands in a transaction. A store without declarations may execute
        // MULTI itself.
        boolean lendsMulti = !declared.isEmpty()
                && declared.stream().noneMatch(command -> command.name().equals("multi"));
        boolean lendsScript = !declared.isEmpty()
                && declared.stream().noneMatch(command -> command.name().matches("script(\\|load)?"));
        OWN.stream()
                .filter(entry -> entry.group != Group.SCRIPTS || lendsScript)
                .filter(entry -> entry.group != Group.TRANSACTION
                        || store.hasTransactions()
                        || (lendsMulti && !entry.description.name().endsWith("watch")))
                .filter(entry -> entry.group != Group.VALUES || store.migrates())
                .forEach(this::add);
        declared.forEach(command -> add(new Entry(command, Group.STORE)));
        isComplete = !declared.isEmpty();
        declaresMemory = declared.stream().anyMatch(command -> command.flags().contains("denyoom"));
        table = CommandTable.builtIn()
                .extendedBy(RespAggregate.of(
                        RespType.ARRAY,
                        false,
                        executed().stream().map(CommandCatalog::toReply).toList()));
        declared.forEach(this::requireRoutable);
    }

    private void add(Entry entry) {
        String name = entry.description.name();
        int bar = name.indexOf('|');
        if (bar > 0) {
            String container = name.substring(0, bar);
            containers.add(container);
            entries.putIfAbsent(
                    container, new Entry(new CommandDescription(container, -2, List.of(), 0, 0, 0), entry.group));
        } else {
            containers.remove(name);
        }
        entries.put(name, entry);
    }

    /** A command whose keys are not found would be executed at any node. */
    private void requireRoutable(CommandDescription command) {
        boolean hasCount = command.flags().stream().anyMatch(Declaration.KEY_COUNT.asMatchPredicate());
        boolean hasKeys = hasCount || command.firstKey() > 0 || command.flags().contains("write");
        if ((command.flags().contains("movablekeys") && !hasCount)
                || (command.name().contains("|") && hasKeys)) {
            CommandCursor cursor = new CommandCursor(CommandTable.builtIn())
                    .read(Arrays.stream(command.name().split("\\|", -1))
                            .map(word -> word.getBytes(UTF_8))
                            .toArray(byte[][]::new));
            CommandInfo known = cursor.info();
            // Without its arguments, a command of servers that has keys is invalid.
            boolean lacksKeys = command.flags().contains("movablekeys") && cursor.keyCount() == 0;
            if (known == null
                    || known.isProvisional()
                    || !known.name().equals(command.name())
                    || (lacksKeys && !known.isScript())) {
                throw new IllegalArgumentException("command " + command.name()
                        + " cannot be routed (expected: a command of servers, or one without"
                        + " subcommands and with keys at fixed positions or after numkeys=)");
            }
        }
    }

    CommandTable table() {
        return table;
    }

    /** Whether the store has declared its commands, so that all others are unknown. */
    boolean isComplete() {
        return isComplete;
    }

    public CopyChecks.Psync psync() {
        if (!isComplete) {
            return CopyChecks.Psync.UNKNOWN;
        }
        return entries.containsKey("psync") ? CopyChecks.Psync.DECLARED : CopyChecks.Psync.LACKING;
    }

    /** Returns the name of the request that a cursor is on. Allocates nothing for a known command without subcommands. */
    String name(CommandCursor cursor) {
        CommandInfo info = cursor.info();
        if (info != null && !containers.contains(info.name()) && info.name().indexOf('|') < 0) {
            return info.name();
        }
        byte[][] words = new byte[Math.min(2, cursor.argumentCount())][];
        Arrays.setAll(
                words,
                i -> ByteBufUtil.getBytes(cursor.buffer(), cursor.index(i), Math.min(cursor.length(i), MAX_NAME)));
        return name(words);
    }

    /** Whether a write is refused while the heap is full. Unless the store has declared that, only commands that free memory are not. */
    boolean needsMemory(String name, @Nullable Entry entry) {
        return (declaresMemory && entry != null)
                ? entry.description.flags().contains("denyoom")
                : !FREEING.contains(name);
    }

    /** Returns the name under which a request is listed, or would be. */
    String name(byte[][] request) {
        String name = word(request[0]);
        if (request.length == 1 || !containers.contains(name)) {
            return name;
        }
        String subcommand = name + "|" + word(request[1]);
        return name.equals("cluster") && !entries.containsKey(subcommand) ? name : subcommand;
    }

    /** Returns a word of a command name. A bar is replaced, so that a client cannot send {@code cluster|nodes}. */
    private static String word(byte[] argument) {
        return Call.quoted(argument).toLowerCase(Locale.ROOT).replace('|', '?');
    }

    @Nullable
    Entry find(String name) {
        return entries.get(name);
    }

    /**
     * Returns the commands for COMMAND, by name. They include the data commands of servers, because redis-py reads the
     * list of one node, and refuses other commands for all nodes. PSYNC is not among them: it marks a server.
     */
    Map<String, CommandDescription> list() {
        if (listed.isEmpty()) {
            for (CommandDescription command :
                    CommandDescription.parse(CommandTable.builtIn().declarations())) {
                String name = command.name().split("\\|", -1)[0];
                if (name.equals(command.name())
                        && (hasKeys(command) || !command.flags().isEmpty())) {
                    listed.put(name, command);
                } else if (hasKeys(command)) {
                    listed.put(name, new CommandDescription(name, -2, List.of("movablekeys"), 0, 0, 0));
                }
            }
            executed()
                    .forEach(own -> listed.merge(
                            own.name(), own, (known, same) -> hasKeys(known) && !hasKeys(own) ? known : own));
        }
        return listed;
    }

    private static boolean hasKeys(CommandDescription command) {
        return command.firstKey() > 0 || command.flags().contains("movablekeys");
    }

    /** Returns the commands of the node and the declared ones, without the subcommands. */
    private List<CommandDescription> executed() {
        return entries.values().stream()
                .map(Entry::description)
                .filter(command -> !command.name().contains("|"))
                .toList();
    }

    /** The entry in the form of Redis 6.2: later releases add fields that clients do not need. */
    static RespValue toReply(CommandDescription command) {
        List<RespValue> words =
                command.flags().stream().<RespValue>map(RespText::simple).toList();
        return RespAggregate.array(
                RespText.bulk(command.name()),
                RespScalar.of(command.arity()),
                RespAggregate.of(RespType.SET, false, words),
                RespScalar.of(command.firstKey()),
                RespScalar.of(command.lastKey()),
                RespScalar.of(command.step()),
                RespAggregate.of(RespType.SET, false, List.of()));
    }
}
