package io.clusterwire.client.internal.send;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Link;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.resp.HelloReply;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the calls that a server would confirm and then lose. Each connection is judged by its own greeting, because a
 * cluster can mix releases.
 */
public final class UnsafeCalls {
    private static final Pattern MSETEX_VERSIONS = Pattern.compile("9\\.1\\.[0-4]");
    private static final Trouble MSETEX = new Trouble(
            Reason.UNSUPPORTED,
            "Valkey 9.1.0 to 9.1.4 loses the writes of MSETEX when a slot moves."
                    + " Upgrade the servers, or send a SET with EX for each key");

    private UnsafeCalls() {}

    /** Fails a call that is in no queue, if it must not be written to a connection. Returns whether it did. */
    static boolean refuse(CoreCall call, Link link, Endings endings) {
        Trouble refusal = refusal(call, link);
        if (refusal != null) {
            endings.fail(call, refusal);
        }
        return refusal != null;
    }

    /** Fails such calls among those that have waited for the greeting of a connection. */
    public static void refuseWaiting(Link link, Endings endings) {
        if (!link.isReady()) {
            return;
        }
        for (CoreCall call : link.calls().toList()) {
            // A failed call can end others of its session.
            Trouble refusal = call.link() == link && !link.isClosed() ? refusal(call, link) : null;
            if (refusal != null) {
                endings.abort(call, refusal);
            }
        }
    }

    private static @Nullable Trouble refusal(CoreCall call, Link link) {
        if (call.traits().isSessionPublish() && link.greeting().isLoading()) {
            // Outside a session, it goes to another node.
            return new Trouble(
                    Reason.TRANSACTION_ABORTED,
                    link.node() + " loads its data, so the message would reach no other node");
        }
        return call.traits().hasMsetex() && link.isReady() && misroutesMsetex(link) ? MSETEX : null;
    }

    /** These releases of Valkey execute MSETEX at any primary, without MOVED or ASK. */
    private static boolean misroutesMsetex(Link link) {
        HelloReply hello = link.greeting().facts();
        return hello != null
                && "valkey".equals(hello.text("server"))
                && MSETEX_VERSIONS
                        .matcher(String.valueOf(hello.text("version")))
                        .matches()
                && hello.find("clusterwire_like") == null; // A Java node only has the version of such a release.
    }
}
