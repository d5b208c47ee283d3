package io.clusterwire.examples.proxy;

import io.clusterwire.resp.HelloReply;
import io.clusterwire.resp.HelloRequest;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.command.CommandCursor;
import org.jspecify.annotations.Nullable;

/** Answers the commands that concern a client's own connection, and keeps the state of that connection. */
final class LocalCommands {
    private static final RespValue OK = RespText.simple("OK");
    private static final RespValue PONG = RespText.simple("PONG");
    private static final RespValue RESET = RespText.simple("RESET");
    private static final RespValue NOT_QUEUED = RespText.error("ERR the proxy has no transactions");
    private static final RespValue ABORTED = RespText.error("EXECABORT the proxy has no transactions");

    private final long id;
    private int protocol = 2;
    private boolean hasQuit;
    private boolean isInTransaction;

    LocalCommands(long id) {
        this.id = id;
    }

    int protocol() {
        return protocol;
    }

    boolean hasQuit() {
        return hasQuit;
    }

    boolean isInTransaction() {
        return isInTransaction;
    }

    /** Returns the reply, or null if the proxy does not execute this command itself. */
    @Nullable
    RespValue execute(CommandCursor command, Requests request) {
        int count = command.argumentCount();
        if (command.isWord(0, "quit")) {
            hasQuit = true;
            return OK;
        }
        if (command.isWord(0, "reset") && count == 1) {
            protocol = 2;
            isInTransaction = false;
            return RESET;
        }
        if (isInTransaction) {
            return refuseInTransaction(command);
        }
        if (command.isWord(0, "multi")) {
            isInTransaction = true;
            return OK; // After an error, a client that waits for this reply would never end the transaction.
        }
        if (command.isWord(0, "ping") && count <= 2) {
            return count == 1 ? PONG : RespText.bulk(arguments(request)[1]);
        }
        if (command.isWord(0, "hello")) {
            return hello(arguments(request));
        }
        boolean selectsDefault = count == 2 && command.isWord(0, "select") && command.isWord(1, "0");
        boolean namesLibrary = count == 4 && command.isWord(0, "client") && command.isWord(1, "setinfo");
        return selectsDefault || namesLibrary ? OK : null;
    }

    /** Clients need not wait for the reply to MULTI. If only that were refused, their commands would run one by one. */
    private RespValue refuseInTransaction(CommandCursor command) {
        boolean executes = command.isWord(0, "exec");
        boolean discards = command.isWord(0, "discard") && command.argumentCount() == 1;
        isInTransaction = !executes && !discards;
        return executes ? ABORTED : discards ? OK : NOT_QUEUED;
    }

    private static byte[][] arguments(Requests request) {
        return request.reader().copyArguments(request.buffer());
    }

    private @Nullable RespValue hello(byte[][] arguments) {
        HelloRequest hello;
        try {
            hello = HelloRequest.read(arguments);
        } catch (IllegalArgumentException e) {
            return RespText.error(String.valueOf(e.getMessage()));
        }
        if (hello.user() != null || hello.name() != null) {
            return null; // It is refused, as AUTH and CLIENT SETNAME are.
        }
        if (hello.protocol() != 0) {
            protocol = hello.protocol();
        }
        return HelloReply.empty()
                .with("server", "clusterwire-proxy")
                .with("version", "6.0.0") // Clients take it for a release of Redis. This is the first with HELLO.
                .with("proto", protocol)
                .with("id", id)
                .with("mode", "standalone")
                .with("role", "master")
                .with("modules", RespAggregate.array())
                .value();
    }
}
