package io.clusterwire.netty.node.internal.command;

import io.clusterwire.netty.node.CommandDescription;
import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.client.Transaction;
import io.clusterwire.netty.node.internal.member.Data;
import io.clusterwire.netty.node.internal.migration.Values;
import io.clusterwire.resp.RespValue;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** What the commands need from the store. The methods are specified by the public store interfaces. */
public interface Backend extends Data, Transaction.Hooks, Values {
    List<CommandDescription> commands();

    /** Whether WATCH works, and a transaction may contain commands of the store. */
    boolean hasTransactions();

    /** Whether the methods of {@link Values} may be called. */
    boolean migrates();

    /** Passes a request to the store, which can use some functions of the node for it. */
    void execute(Call request, Services node);

    void info(Map<String, Map<String, Object>> sections);

    String explainUnknown(String command);

    /** What a store can ask for while it executes a request. */
    interface Services {
        void replyLater(Call request, CompletionStage<? extends RespValue> reply);

        void replyUnknown(Call request);

        void markReplica(Call request);
    }
}
