package io.clusterwire.netty.node.internal.command;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.client.ClientConnection;
import io.clusterwire.netty.node.internal.client.ClientPort;
import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.netty.node.internal.member.LateWrites;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.netty.node.internal.migration.ValueCommands;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespValue;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/** Passes requests to the store. */
final class StoreCommands implements Backend.Services {
    private static final int MAX_QUOTED = 128;

    private final Backend store;
    private final Member member;
    private final RequestKeys keys;
    private final ClientPort clients;
    private final ServerVersion version;

    StoreCommands(Backend store, Member member, RequestKeys keys, ClientPort clients, ServerVersion version) {
        this.store = store;
        this.member = member;
        this.keys = keys;
        this.clients = clients;
        this.version = version;
    }

    void execute(Call request) {
        store.execute(request, this);
        request.client().requireOneReply(request);
    }

    @Override
    public void replyLater(Call request, CompletionStage<? extends RespValue> reply) {
        ClientConnection client = request.client();
        client.requireRunning(request);
        // A blocking command waits for a write of another client. If it counted as a key, its slot could never move.
        boolean isWrite = request.mayChangeKeys() && !client.transaction().isRunning() && !keys.isBlocking();
        LateWrites.Write write = isWrite ? member.lateWrite(request.slot(), keys.list(request), reply) : null;
        client.await(request, reply, value -> {
            if (write != null && write.isLost()) {
                throw new CommandException(Objects.requireNonNullElse(
                        client.view().redirection(write.slot(), false, false, 1, 0),
                        "TRYAGAIN The slot has moved during the write"));
            }
            request.reply().reply(value);
            client.requireOneReply(request);
        });
    }

    @Override
    public void replyUnknown(Call request) {
        request.reply().error(NodeLog.oneLine(unknown(request)));
    }

    @Override
    public void markReplica(Call request) {
        request.client().requireRunning(request);
        clients.markReplica(request.client());
    }

    /** Returns the error for an unknown command. */
    String unknown(Call request) {
        String explanation = store.explainUnknown(request.name());
        if (ValueCommands.NAMES.contains(request.name())) {
            // Tools print this error, and the arguments would hide the advice behind a payload.
            return ("ERR unknown command '" + request.quoted(0)
                            + "': the store of this node cannot move keys. Let it implement"
                            + " io.clusterwire.netty.node.MigratingStore. " + explanation)
                    .stripTrailing();
        }
        String error;
        if (request.name().contains("|")) {
            error = "ERR unknown subcommand '" + request.quoted(1) + "'. Try "
                    + request.quoted(0).toUpperCase(Locale.ROOT) + " HELP.";
        } else {
            StringBuilder start = new StringBuilder();
            for (int i = 1; i < request.size() && start.length() < MAX_QUOTED; i++) {
                String word = request.quoted(i);
                int length = Math.min(word.length(), MAX_QUOTED - start.length());
                start.append('\'').append(word, 0, length).append("' ");
            }
            boolean isBare = start.isEmpty() && version.isRedis(8, 6);
            error = "ERR unknown command '" + request.quoted(0)
                    + (isBare ? "'" : "', with args beginning with: " + start);
        }
        return explanation.isEmpty() ? error : error.stripTrailing() + " " + explanation;
    }
}
