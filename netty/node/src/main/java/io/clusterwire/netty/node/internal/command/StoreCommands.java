package io.clusterwire.netty.node.internal.command;

import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.client.ClientPort;
import io.clusterwire.netty.node.internal.io.NodeLog;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespValue;
import java.util.Locale;
import java.util.concurrent.CompletionStage;

/** Passes requests to the store. */
final class StoreCommands implements Backend.Services {
    private static final int MAX_QUOTED = 128;

    private final Backend store;
    private final ClientPort clients;
    private final ServerVersion version;

    StoreCommands(Backend store, ClientPort clients, ServerVersion version) {
        this.store = store;
        this.clients = clients;
        this.version = version;
    }

    void execute(Call request) {
        store.execute(request, this);
    }

    @Override
    public void replyLater(Call request, CompletionStage<? extends RespValue> reply) {
        request.client().await(request, reply, value -> request.reply().value(value));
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
