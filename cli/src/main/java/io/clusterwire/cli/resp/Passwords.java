package io.clusterwire.cli.resp;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Masks passwords and their hashes in commands and replies. */
final class Passwords {
    private static final String MASK = "(masked)";
    private static final RespValue MASKED = RespText.bulk(MASK);
    private static final Set<String> SETTINGS = Set.of(
            "requirepass",
            "masterauth",
            "primaryauth",
            "tls-key-file-pass",
            "tls-client-key-file-pass",
            "auth-pass",
            "sentinel-pass");
    private static final Pattern HASH = Pattern.compile("#[0-9a-f]{64}");
    /** The settings are at depth 2 in the reply of EXEC. */
    private static final int MAX_DEPTH = 3;

    private Passwords() {}

    static Message inCommand(Message command) {
        List<RespValue> words = new ArrayList<>(command.words());
        String name = command.word(0);
        boolean setUser = command.is("acl", "setuser");
        for (int i = 1; i < words.size(); i++) {
            boolean secret = switch (name) {
                case "auth" -> i > 1 || words.size() != 3;
                case "hello" ->
                    (i > 2 && command.word(i - 2).equals("auth"))
                            || (i == words.size() - 1 && command.word(i - 1).equals("auth"));
                case "migrate" ->
                    i > 6
                            && (command.word(i - 1).equals("auth")
                                    || command.word(i - 2).equals("auth2"));
                case "config", "sentinel" ->
                    SETTINGS.contains(command.word(i - 1)) && !command.word(1).equals("get");
                default -> setUser && command.word(i).matches("(?s)[<>#!].*|.*\\s[<>#!].*+");
            };
            if (secret) {
                words.set(i, MASKED);
            }
        }
        return command.with(RespAggregate.of(RespType.ARRAY, false, words));
    }

    /** Masks the reply to a command, which is null if it was not captured. */
    static Message inReply(@Nullable Message command, Message reply) {
        RespValue value = reply.value();
        if (value.isError()) {
            // Servers quote the arguments of commands that they reject.
            boolean secret = command == null
                    || !command.whole()
                    || !inCommand(command).words().equals(command.words());
            String[] parts = value.text().split("['`]", 2);
            return secret && parts.length > 1 ? reply.with(RespText.error(parts[0] + MASK)) : reply;
        }
        if (command == null) {
            Message shown = reply.hasCommandShape() ? inCommand(reply) : reply;
            return shown.with(inSettings(shown.value(), 0));
        }
        if (command.is("acl", "genpass")) {
            return reply.with(MASKED);
        }
        return switch (command.word(0)) {
            case "config", "sentinel", "acl", "exec", "" -> reply.with(inSettings(value, 0));
            default -> reply;
        };
    }

    private static RespValue inSettings(RespValue value, int depth) {
        if (value.type() == RespType.BULK_STRING && HASH.matcher(value.text()).find()) {
            return RespText.bulk(HASH.matcher(value.text()).replaceAll(MASK));
        }
        if (depth == MAX_DEPTH || !(value instanceof RespAggregate aggregate)) {
            return value;
        }
        List<RespValue> children = new ArrayList<>();
        String previous = "";
        for (RespValue child : aggregate.children()) {
            children.add(
                    SETTINGS.contains(previous) || previous.equals("passwords")
                            ? MASKED
                            : inSettings(child, depth + 1));
            previous = Message.lowerCase(child);
        }
        return RespAggregate.of(aggregate.type(), aggregate.isStreamed(), children);
    }
}
