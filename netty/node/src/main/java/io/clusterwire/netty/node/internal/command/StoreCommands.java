package io.clusterwire.netty.node.internal.command;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.client.ClientConnection;
import io.clusterwire.netty.node.internal.client.ClientRegistry;
import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.netty.node.internal.migration.ValueCommands;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespValue;
import java.util.Locale;
import java.util.concurrent.CompletionStage;

/** Passes requests to the store. */
final class StoreCommands implements Backend.Services {
    private static final int MAX_QUOTED = 128;

    final ScriptCommands scripts = new ScriptCommands();
    private final Backend store;
    private final CommandCatalog catalog;
    private final Member member;
    private final LateReplies late;
    private final ReplicaHandshakes handshakes;
    private final ClientRegistry clients;
    private final ServerVersion version;

    StoreCommands(
            Backend store,
            CommandCatalog catalog,
            Member member,
            RequestKeys keys,
            ReplicaHandshakes handshakes,
            ClientRegistry clients,
            ServerVersion version) {
        this.store = store;
        this.catalog = catalog;
        this.member = member;
        this.handshakes = handshakes;
        this.clients = clients;
        this.version = version;
        late = new LateReplies(member, keys);
    }

    void execute(Call request) {
        if (!handshakes.isUndeclaredPsync(request)) {
            pass(request);
        } else if (isRefused(request)) {
            request.reply().error(ReplicaHandshakes.RETRY_LATER);
        }
    }

    /** For a store without declarations, which may execute ROLE itself. */
    void executeRole(Call request) {
        if (isRefused(request)) {
            ReplicationReport.writeRole(member, store, request.reply());
        }
    }

    private void pass(Call request) {
        ValueCommands.requireDatabase(request);
        store.execute(request, this);
        request.client().requireOneReply(request);
        if (request.name().equals("config|resetstat")) {
            clients.context.admittedClients = 0;
            clients.context.executedCommands = 0;
        }
    }

    /** Executes a request, and removes its reply if that is an error. */
    private boolean isRefused(Call request) {
        boolean isRefused;
        try {
            pass(request);
            isRefused = request.client().hasRepliedError();
        } catch (CommandException e) {
            isRefused = true;
        }
        if (isRefused) {
            request.client().retractReply();
        }
        return isRefused;
    }

    void closed(ClientConnection client) {
        late.closed(client);
        handshakes.closed(client);
    }

    @Override
    public void replyLater(Call request, CompletionStage<? extends RespValue> reply) {
        late.await(request, reply);
    }

    @Override
    public void replyUnknown(Call request) {
        request.client().requireRunning(request);
        // A store that declares SCRIPT has scripts of its own, which the node can neither find nor flush.
        boolean isScript = request.name().equals("script") && !catalog.isComplete();
        if (!(isScript && scripts.execute(request))) {
            request.reply().error(NodeLog.oneLine(unknown(request)));
        }
    }

    @Override
    public void markReplica(Call request) {
        request.client().requireRunning(request);
        clients.markReplica(request.client());
        handshakes.accepted(request);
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
