package io.clusterwire.netty.node.internal.command;

import static io.clusterwire.netty.node.internal.client.Checks.require;
import static io.clusterwire.netty.node.internal.client.Checks.requireSyntax;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.client.ClientConnection;
import io.clusterwire.netty.node.internal.client.Session;
import io.clusterwire.netty.node.internal.client.Subscriptions;
import io.clusterwire.netty.node.internal.client.Subscriptions.Kind;
import io.clusterwire.netty.node.internal.io.Network;
import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.netty.node.internal.member.Pauses;
import io.clusterwire.nodes.ServerVersion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The subcommands of CLIENT. */
final class ClientCommands {
    static final String COMMANDS = """
        client|getname 2 noscript,loading,stale
        client|setname 3 noscript,loading,stale
        client|setinfo 4 noscript,loading,stale
        client|no-evict 3 admin,noscript,loading,stale
        client|no-touch 3 noscript,loading,stale
        client|id 2 noscript,loading,stale
        client|info 2 noscript,loading,stale
        client|list -2 admin,noscript,loading,stale
        client|kill -3 admin,noscript,loading,stale
        client|pause -3 admin,noscript,loading,stale
        client|unpause 2 admin,noscript,loading,stale
        """;
    private static final int MAX_LABEL = 1024;

    private final Set<ClientConnection> clients;
    private final Subscriptions subscriptions;
    private final Pauses pauses;
    /** Whether LIST has the filters of KILL, and both take several ids. */
    private final boolean hasCommonFilters;

    ClientCommands(Set<ClientConnection> clients, Subscriptions subscriptions, Pauses pauses, ServerVersion version) {
        this.pauses = pauses;
        this.clients = clients;
        this.subscriptions = subscriptions;
        hasCommonFilters = version.isValkey(8, 1);
    }

    void execute(Call request) {
        Session session = request.client().session();
        switch (request.word(1)) {
            case "id" -> request.reply().integer(request.client().id());
            case "info" -> request.reply().verbatimString("txt", line(request.client()));
            case "list" ->
                request.reply()
                        .verbatimString(
                                "txt", listed(request).stream().map(this::line).collect(Collectors.joining()));
            case "kill" -> kill(request);
            case "pause" -> pause(request);
            case "unpause" -> {
                pauses.unpauseClients();
                request.replyOk();
            }
            case "getname" -> {
                if (session.name.isEmpty()) {
                    request.reply().nullValue();
                } else {
                    request.reply().bulkString(session.name);
                }
            }
            default -> {
                set(request, session);
                request.replyOk();
            }
        }
    }

    /** CLIENT PAUSE milliseconds [WRITE | ALL] */
    private void pause(Call request) {
        require(
                request.size() <= 4,
                "ERR unknown subcommand or wrong number of arguments for '" + request.quoted(1)
                        + "'. Try CLIENT HELP.");
        String mode = request.size() == 4 ? request.word(3) : "all";
        require(mode.equals("all") || mode.equals("write"), "ERR CLIENT PAUSE mode must be WRITE or ALL");
        long millis = request.integer(2, "ERR timeout is not an integer or out of range");
        require(millis >= 0, "ERR timeout is negative");
        require(millis <= Long.MAX_VALUE - Member.now(), "ERR timeout is out of range");
        afterTransfers(
                request, () -> pauses.pauseClients(mode.equals("all") ? Pauses.Mode.ALL : Pauses.Mode.WRITE, millis));
    }

    /**
     * Servers end a MIGRATE before they read the next command, so it deletes no key during a pause. A transaction
     * cannot wait.
     */
    private void afterTransfers(Call request, Runnable pause) {
        CompletionStage<Boolean> ended = pauses.endOfTransfers();
        if (ended == null || request.client().transaction().isRunning()) {
            pause.run();
            request.replyOk();
            return;
        }
        CompletableFuture<Boolean> planned = pauses.planPause(); // No further MIGRATE starts.
        request.client().await(request, ended, done -> {
            if (planned.complete(true)) {
                pause.run();
            }
            request.replyOk();
        });
    }

    private static void set(Call request, Session session) {
        String option = request.word(2);
        if (request.word(1).equals("setname")) {
            session.name = label("Client names", request.bytes(2));
        } else if (!request.word(1).equals("setinfo")) {
            requireSyntax(option.equals("on") || option.equals("off"));
        } else if (option.equals("lib-name")) {
            session.library = label(request.quoted(2), request.bytes(3));
        } else {
            require(option.equals("lib-ver"), "ERR Unrecognized option '" + request.quoted(2) + "'");
            session.libraryVersion = label(request.quoted(2), request.bytes(3));
        }
    }

    /** Checks a text for CLIENT LIST, in which blanks separate fields and line ends separate clients. */
    static String label(String what, byte[] text) {
        require(text.length <= MAX_LABEL, "ERR " + what + " cannot be longer than " + MAX_LABEL + " bytes.");
        String label = new String(text, ISO_8859_1);
        require(
                label.chars().allMatch(c -> c >= '!' && c <= '~'),
                "ERR " + what + " cannot contain spaces, newlines or special characters.");
        return label;
    }

    private String line(ClientConnection client) {
        Session session = client.session();
        String flags = (client.isReplica() ? "S" : "")
                + (subscriptions.has(client) ? "P" : "")
                + (client.transaction().isOpen() ? "x" : "")
                + (session.isReadOnly ? "r" : "");
        return String.join(
                " ",
                "id=" + client.id(),
                "addr=" + NodeLog.text(client.channel().remoteAddress()),
                "laddr=" + NodeLog.text(client.channel().localAddress()),
                "name=" + session.name,
                "age=" + age(client),
                "idle=" + Math.max(0, Member.now() - session.activeAtMillis) / 1000,
                "flags=" + (flags.isEmpty() ? "N" : flags),
                "db=0",
                "sub=" + subscriptions.names(client, Kind.CHANNEL).size(),
                "psub=" + subscriptions.names(client, Kind.PATTERN).size(),
                "ssub=" + subscriptions.names(client, Kind.SHARD).size(),
                "multi=" + (client.transaction().isOpen() ? client.transaction().size() : -1),
                client.describeBuffers(),
                "cmd=" + session.lastCommand,
                "user=default",
                "resp=" + client.protocol(),
                "lib-name=" + session.library,
                "lib-ver=" + session.libraryVersion + "\n");
    }

    private static long age(ClientConnection client) {
        return (Member.now() - client.since()) / 1000;
    }

    private List<ClientConnection> listed(Call request) {
        if (!hasCommonFilters && request.size() > 3 && request.word(2).equals("id")) {
            Set<Long> ids = IntStream.range(3, request.size())
                    .mapToObj(i -> request.integer(i, "ERR Invalid client ID"))
                    .collect(Collectors.toSet());
            return clients.stream().filter(client -> ids.contains(client.id())).toList();
        }
        requireSyntax(hasCommonFilters
                || request.size() == 2
                || (request.size() == 4 && request.word(2).equals("type")));
        return matching(request, false);
    }

    private void kill(Call request) {
        boolean isShort = request.size() == 3;
        List<ClientConnection> found =
                isShort ? clients.stream().filter(filter("addr", request, 2)).toList() : matching(request, true);
        for (ClientConnection client : found) {
            if (client == request.client()) {
                client.quit();
            } else {
                Network.abort(client.channel());
            }
        }
        if (isShort) {
            require(!found.isEmpty(), "ERR No such client");
            request.replyOk();
        } else {
            request.reply().integer(found.size());
        }
    }

    /** Returns the clients that match all filters. Of a repeated filter, the last one counts. */
    private List<ClientConnection> matching(Call request, boolean skipsCaller) {
        Map<String, Predicate<ClientConnection>> filters = new HashMap<>();
        filters.put("skipme", client -> !skipsCaller || client != request.client());
        int next = 2;
        while (next < request.size()) {
            String name = request.word(next++);
            requireSyntax(next < request.size());
            if (name.equals("id")) {
                Set<Long> ids = new HashSet<>();
                do {
                    ids.add(id(request, next++));
                } while (hasCommonFilters
                        && next < request.size()
                        && request.quoted(next).matches("-?[0-9]+"));
                filters.put(name, client -> ids.contains(client.id()));
            } else {
                filters.put(name, filter(name, request, next++));
            }
        }
        return clients.stream()
                .filter(client -> filters.values().stream().allMatch(filter -> filter.test(client)))
                .toList();
    }

    private long id(Call request, int index) {
        String invalid = "ERR client-id should be greater than 0";
        long id = request.integer(index, hasCommonFilters ? "ERR syntax error" : invalid);
        require(id > 0, invalid);
        return id;
    }

    private Predicate<ClientConnection> filter(String name, Call request, int index) {
        String value = request.quoted(index);
        String word = request.word(index);
        return switch (name) {
            case "addr" -> client -> value.equals(NodeLog.text(client.channel().remoteAddress()));
            case "laddr" -> client -> value.equals(NodeLog.text(client.channel().localAddress()));
            case "type" ->
                switch (word) {
                    case "normal" -> client -> !client.isReplica() && !subscriptions.has(client);
                    case "pubsub" -> subscriptions::has;
                    case "replica", "slave" -> ClientConnection::isReplica;
                    case "master", "primary" -> client -> false;
                    default -> throw new CommandException("ERR Unknown client type '" + value + "'");
                };
            case "user" -> {
                require(value.equals("default"), "ERR No such user '" + value + "'");
                yield client -> true;
            }
            case "skipme" -> {
                requireSyntax(word.equals("yes") || word.equals("no"));
                yield client -> word.equals("no") || client != request.client();
            }
            case "maxage" -> {
                long seconds = request.integer(index, "ERR maxage is not an integer or out of range");
                require(seconds > 0, "ERR maxage should be greater than 0");
                yield client -> age(client) >= seconds;
            }
            default -> throw new CommandException("ERR syntax error");
        };
    }
}
