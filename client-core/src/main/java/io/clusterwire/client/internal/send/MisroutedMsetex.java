package io.clusterwire.client.internal.send;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Link;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.resp.HelloReply;
import java.util.regex.Pattern;

/**
 * Keeps MSETEX from the releases of Valkey that execute it at any primary, without MOVED or ASK. After a slot move, they
 * confirm a write that nobody can read. Each connection is judged by its own HELLO, because a cluster can mix releases.
 */
public final class MisroutedMsetex {
    private static final Pattern VERSIONS = Pattern.compile("9\\.1\\.[0-4]");
    private static final Trouble REFUSAL = new Trouble(
            Reason.UNSUPPORTED,
            "Valkey 9.1.0 to 9.1.4 loses the writes of MSETEX when a slot moves."
                    + " Upgrade the servers, or send a SET with EX for each key");

    private MisroutedMsetex() {}

    /** Fails a call that is in no queue, if it must not be written to a connection. Returns whether it did. */
    static boolean refuse(CoreCall call, Link link, Endings endings) {
        boolean refuses = call.traits().hasMsetex() && link.isReady() && isAffected(link);
        if (refuses) {
            endings.fail(call, REFUSAL);
        }
        return refuses;
    }

    /** Fails such calls among those that have waited for the greeting of a connection. */
    public static void refuseWaiting(Link link, Endings endings) {
        if (link.isReady() && isAffected(link)) {
            for (CoreCall call :
                    link.calls().filter(each -> each.traits().hasMsetex()).toList()) {
                // A failed call can end others of its session.
                if (call.link() == link && !link.isClosed()) {
                    endings.abort(call, REFUSAL);
                }
            }
        }
    }

    private static boolean isAffected(Link link) {
        HelloReply hello = link.greeting().facts();
        return hello != null
                && "valkey".equals(hello.text("server"))
                && VERSIONS.matcher(String.valueOf(hello.text("version"))).matches()
                && hello.find("clusterwire_like") == null; // A Java node only has the version of such a release.
    }
}
