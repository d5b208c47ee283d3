package io.clusterwire.testkit.internal.relay;

import java.util.Locale;
import java.util.UUID;

/**
 * The failure of a command. The node gets an invalid request in its place, so the node itself keeps the order of the
 * replies and aborts a transaction. The proxy only replaces the text of the error.
 *
 * @param command in lower case, such as {@code set} or {@code cluster|slots}
 * @param substitute the invalid request, inline
 * @param marker a part of the node's error for that request
 */
record Refusal(String command, String substitute, String marker, String error) {
    static Refusal of(String command, String error) {
        if (!command.matches("[^\\s|]+([ |][^\\s|]+)?") || error.isBlank()) {
            throw new IllegalArgumentException("command '" + command + "' with error '" + error
                    + "' (expected: a name such as SET or CLUSTER SLOTS, and a text such as ERR failed)");
        }
        String name = command.toLowerCase(Locale.ROOT).replace(' ', '|');
        String line = error.replaceAll("[\r\n]", " ");
        String unknown = "clusterwire-" + UUID.randomUUID();
        // Only a refused EXEC ends a transaction. Before the login, Valkey 9 replies NOAUTH to an unknown command.
        return switch (name) {
            case "exec" -> new Refusal(name, "EXEC x", "arguments for 'exec'", line);
            case "auth" -> new Refusal(name, "AUTH", "arguments for 'auth'", line);
            case "hello" -> new Refusal(name, "RESET x", "arguments for 'reset'", line);
            default -> new Refusal(name, unknown, unknown, line);
        };
    }
}
