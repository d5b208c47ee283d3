package io.clusterwire.netty.node.internal.command;

import static io.clusterwire.netty.node.internal.client.Checks.require;

import io.clusterwire.netty.node.CommandDescription;
import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.resp.command.CommandCursor;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The commands about the server that clients send when they connect, and that {@code redis-cli --cluster} needs. */
final class ServerCommands {
    static final String COMMANDS = """
        info -1 loading,stale
        time 1 loading,stale,fast
        dbsize 1 readonly,fast
        config|get -3 admin,noscript,loading,stale
        config|set -4 admin,noscript,loading,stale
        config|rewrite 2 admin,noscript,loading,stale
        command -1 loading,stale
        command|info -2 loading,stale
        command|count 2 loading,stale
        command|getkeys -3 loading,stale
        command|docs -2 loading,stale
        function|list -2 noscript
        function|dump 2 noscript
        function|restore -3 write,denyoom,noscript
        """;
    /** The length of a payload without libraries: a version and a checksum. */
    private static final int EMPTY_PAYLOAD = 10;

    private static final byte LIBRARY = (byte) 0xf5;
    private static final String NO_FUNCTIONS = "ERR this node runs no functions";

    private final ServerInfo info;
    private final Settings settings;
    private final CommandCatalog catalog;
    private final Backend store;

    ServerCommands(ServerInfo info, Settings settings, CommandCatalog catalog, Backend store) {
        this.store = store;
        this.info = info;
        this.settings = settings;
        this.catalog = catalog;
    }

    void execute(Call request) {
        RespWriter reply = request.reply();
        long now = Member.now();
        switch (request.name()) {
            case "info" ->
                reply.verbatimString(
                        "txt",
                        info.text(IntStream.range(1, request.size())
                                .mapToObj(request::word)
                                .toList()));
            case "time" -> reply.array(2).bulkString("" + now / 1000).bulkString("" + now % 1000 * 1000);
            case "dbsize" -> reply.integer(info.keys());
            case "config|get" -> settings.get(request);
            case "config|set" -> settings.set(request, () -> explanation(request));
            case "config|rewrite" ->
                reply.error("ERR The server is running without a config file" + explanation(request));
            case "command", "command|info" -> describe(request, reply);
            case "command|count" -> reply.integer(catalog.list().size());
            case "command|docs" -> reply.map(0);
            case "command|getkeys" -> keys(request.from(2).toArray(byte[][]::new), reply);
            case "function|list" -> listFunctions(request);
            case "function|restore" -> restoreFunctions(request);
            default -> throw new CommandException(NO_FUNCTIONS + explanation(request));
        }
    }

    /** What the store appends to the error for something that the node lacks. */
    private String explanation(Call request) {
        String text = store.explainUnknown(request.name());
        return text.isEmpty() ? "" : " " + text;
    }

    private void describe(Call request, RespWriter reply) {
        if (request.size() <= 2) {
            reply.array(catalog.list().size());
            catalog.list().values().forEach(command -> reply.value(CommandCatalog.toReply(command)));
            return;
        }
        reply.array(request.size() - 2);
        for (int i = 2; i < request.size(); i++) {
            CommandCatalog.Entry entry = catalog.find(request.word(i));
            CommandDescription command = entry == null ? catalog.list().get(request.word(i)) : entry.description();
            if (command == null) {
                reply.nullValue();
            } else {
                reply.value(CommandCatalog.toReply(command));
            }
        }
    }

    private void keys(byte[][] command, RespWriter reply) {
        CommandCursor cursor = new CommandCursor(catalog.table()).read(command);
        CommandCatalog.Entry entry = catalog.find(catalog.name(command));
        require(cursor.info() != null, "ERR Invalid command specified");
        require(cursor.keyCount() != 0, "ERR The command has no key arguments");
        require(entry == null || entry.allows(command.length), "ERR Invalid number of arguments specified for command");
        require(cursor.keyCount() > 0, "ERR Invalid arguments specified for command");
        reply.array(cursor.keyCount());
        for (int i = 0; i < cursor.keyCount(); i++) {
            reply.bulkString(command[cursor.keyArgument(i)]);
        }
    }

    private static void listFunctions(Call request) {
        Set<String> options = new HashSet<>(List.of("withcode", "libraryname"));
        for (int i = 2; i < request.size(); i++) {
            require(options.remove(request.word(i)), "ERR Unknown argument " + request.quoted(i));
            if (request.word(i).equals("libraryname")) {
                require(++i < request.size(), "ERR library name argument was not given");
            }
        }
        request.reply().array(0);
    }

    /** redis-cli copies the functions of the cluster to a new node, even if there are none. */
    private void restoreFunctions(Call request) {
        require(
                request.size() <= 4,
                "ERR unknown subcommand or wrong number of arguments for '" + request.quoted(1)
                        + "'. Try FUNCTION HELP.");
        require(
                request.size() == 3 || List.of("flush", "append", "replace").contains(request.word(3)),
                "ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
        byte[] payload = request.bytes(2);
        require(payload.length == 0 || payload[0] != LIBRARY, NO_FUNCTIONS + explanation(request));
        require(payload.length == EMPTY_PAYLOAD, "ERR DUMP payload version or checksum are wrong");
        request.replyOk();
    }
}
