package io.clusterwire.netty.node.internal.command;

import static io.clusterwire.netty.node.internal.client.Checks.require;
import static io.clusterwire.netty.node.internal.client.Checks.requireSyntax;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.client.ClientConnection;
import io.clusterwire.netty.node.internal.client.Passwords;
import io.clusterwire.netty.node.internal.client.Subscriptions;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.HelloReply;
import io.clusterwire.resp.HelloRequest;
import io.clusterwire.resp.RespAggregate;

/** Commands with which a client sets up and checks its connection. */
final class ConnectionCommands {
    static final String COMMANDS = """
        ping -1 fast
        echo 2 loading,stale,fast
        hello -1 noscript,loading,stale,fast,no_auth,allow_busy
        auth -2 noscript,loading,stale,fast,no_auth,allow_busy
        quit -1 noscript,loading,stale,fast,no_auth,allow_busy
        reset 1 noscript,loading,stale,fast,no_auth,allow_busy
        select 2 loading,stale,fast
        readonly 1 loading,stale,fast
        readwrite 1 loading,stale,fast
        asking 1 fast
        """;

    private final Member member;
    private final Passwords passwords;
    private final Subscriptions subscriptions;
    private final ServerVersion version;

    ConnectionCommands(Member member, Passwords passwords, Subscriptions subscriptions, ServerVersion version) {
        this.member = member;
        this.passwords = passwords;
        this.subscriptions = subscriptions;
        this.version = version;
    }

    void execute(Call request) {
        switch (request.name()) {
            case "ping" -> ping(request);
            case "echo" -> request.reply().bulkString(request.bytes(1));
            case "hello" -> hello(request);
            case "reset" -> reset(request.client());
            default -> {
                set(request);
                request.replyOk();
            }
        }
    }

    private void set(Call request) {
        switch (request.name()) {
            case "auth" -> authenticate(request);
            case "quit" -> request.client().quit();
            case "asking" -> request.client().session().isAsking = true;
            case "select" -> select(request);
            default -> request.client().session().isReadOnly = request.name().equals("readonly");
        }
    }

    private void select(Call request) {
        request.client().session().wantsOtherDatabase = true;
        require(
                request.integer(1) == 0,
                version.isValkey(9, 0) ? "ERR DB index is out of range" : "ERR SELECT is not allowed in cluster mode");
        request.client().session().wantsOtherDatabase = false;
    }

    private void ping(Call request) {
        if (request.size() > 2) {
            throw new CommandException(request.wrongArity());
        }
        if (request.client().protocol() == 2 && subscriptions.has(request.client())) {
            request.reply().array(2).bulkString("pong").bulkString(request.size() > 1 ? request.bytes(1) : new byte[0]);
        } else if (request.size() > 1) {
            request.reply().bulkString(request.bytes(1));
        } else {
            request.reply().simpleString("PONG");
        }
    }

    /** AUTH [user] password. There is one user, default. */
    private void authenticate(Call request) {
        requireSyntax(request.size() <= 3);
        require(
                request.size() == 3 || passwords.isRequired(),
                "ERR AUTH <password> called without any password configured for the default user. Are you"
                        + " sure your configuration is correct?");
        logIn(request.client(), request.size() == 2 ? "default" : request.quoted(1), request.bytes(request.size() - 1));
    }

    private void logIn(ClientConnection client, String user, byte[] password) {
        require(
                user.equals("default") && passwords.accepts(password),
                "WRONGPASS invalid username-password pair or user is disabled.");
        client.session().isAuthenticated = true;
    }

    private void hello(Call request) {
        ClientConnection client = request.client();
        HelloRequest hello;
        try {
            hello = HelloRequest.read(request.arguments());
        } catch (IllegalArgumentException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
        String name = hello.name() == null
                ? client.session().name
                : ClientCommands.label("Client names", hello.name().toByteArray());
        if (hello.user() != null && hello.password() != null) {
            logIn(client, hello.user().text(), hello.password().toByteArray());
        }
        require(
                !client.needsPassword(),
                "NOAUTH HELLO must be called with the client already authenticated, otherwise the "
                        + (version.isAtLeast(7, 2, 0) ? "HELLO <proto> AUTH" : "HELLO AUTH")
                        + " <user> <pass> option can be used to authenticate the client and select the RESP"
                        + " protocol version at the same time");
        client.session().name = name;
        if (hello.protocol() != 0) {
            client.protocol(hello.protocol());
        }
        HelloReply.empty()
                .with("server", version.family() == ServerVersion.Family.VALKEY ? "valkey" : "redis")
                .with("version", ServerInfo.number(version))
                .with("proto", client.protocol())
                .with("id", client.id())
                .with("mode", "cluster")
                .with("role", member.isPrimary() ? "master" : "replica")
                .with("modules", RespAggregate.array())
                .with("clusterwire_like", version.toString()) // for clients that avoid a bug of that release
                .writeTo(request.reply());
    }

    private void reset(ClientConnection client) {
        require(!client.isReplica(), "ERR can only reset normal client connections");
        subscriptions.remove(client);
        client.transaction().discard();
        client.protocol(2);
        client.session().name = "";
        client.session().isReadOnly = false;
        client.session().wantsOtherDatabase = false;
        client.session().isAuthenticated = !passwords.isRequired();
        client.reply().simpleString("RESET");
    }
}
