package io.clusterwire.cli.resp;

import io.clusterwire.resp.Push;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import java.util.Set;
import java.util.regex.Pattern;

/** Which messages show that a connection is RESP. The lines of FTP, POP3, NATS and memcached can look like its errors and inline commands. */
final class Evidence {
    private static final Pattern SERVER_ERROR = Pattern.compile(
            "(?:NOAUTH|NOPERM|NOPROTO|WRONGPASS|WRONGTYPE|DENIED|LOADING|BUSY|BUSYKEY|CLUSTERDOWN|MASTERDOWN|CROSSSLOT|TRYAGAIN|READONLY|OOM|MISCONF|NOSCRIPT|EXECABORT) "
                    + "|ERR (?:max number of clients|Protocol error: |unknown command ['`]|wrong number of arguments for)");
    private static final Set<String> COMMON_COMMANDS =
            Set.of("ping", "quit", "auth", "info", "echo", "hello", "select", "time", "sync", "reset", "type");
    private static final Set<String> MEMCACHED_COMMANDS =
            Set.of("get", "set", "append", "incr", "decr", "touch", "shutdown");

    private Evidence() {}

    /** Whether a reply is an error that only a Redis or Valkey server sends. */
    static boolean isServerError(Message reply) {
        return reply.value().isError()
                && (Redirections.of(reply.value()) != null
                        || SERVER_ERROR.matcher(reply.value().text()).lookingAt());
    }

    static boolean isPush(Message message) {
        Push push = Push.ofSubscriber(message.value());
        return push != null && (push.isMessage() || !message.hasCommandShape());
    }

    /** Whether a reply has lengths that fit its content, which no line of text has. */
    static boolean hasLengths(Message reply) {
        return reply.whole()
                && (reply.value().type() == RespType.BULK_STRING
                        || !reply.words().isEmpty());
    }

    /** Whether a value can be the reply to an inline command of this name. */
    static boolean canAnswer(String name, RespValue reply) {
        if (reply.isError()) {
            return reply.text().startsWith("ERR ") && !COMMON_COMMANDS.contains(name);
        }
        return reply.type() != RespType.SIMPLE_STRING
                || reply.equals(RespText.simple(name.equals("ping") ? "PONG" : "OK"))
                || (!COMMON_COMMANDS.contains(name) && reply.text().indexOf(' ') < 0);
    }

    /** Whether an inline command of Redis is none of another protocol. Those of memcached are in lower case. */
    static boolean isDistinct(Message command) {
        return !COMMON_COMMANDS.contains(command.word(0))
                && !MEMCACHED_COMMANDS.contains(command.words().get(0).text());
    }
}
