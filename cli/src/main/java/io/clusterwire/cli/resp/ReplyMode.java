package io.clusterwire.cli.resp;

import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import java.util.Locale;
import java.util.regex.Pattern;

/** Follows CLIENT REPLY on one connection: which commands get no reply. */
final class ReplyMode {
    /** Whether a reply belongs to a CLIENT REPLY that would turn replies off. */
    enum Verdict {
        /** The server has accepted the command in silence. */
        NO,
        YES,
        /** The reply can also be that of a later command. */
        PROBABLY
    }

    private static final Pattern NAMES_IT = Pattern.compile("['`]client['`|]|['`]reply['`]|client reply");
    private static final Pattern NAMES_ANOTHER = Pattern.compile("['`]|\\bkeys?\\b|\\bchannels?\\b");
    private static final Pattern REFUSAL = Pattern.compile(
            "(?:noperm|noauth|denied|busy) .*|.*(?:unknown|unsupported|not supported|not allowed|disabled|syntax).*",
            Pattern.DOTALL);

    private boolean off;
    private boolean skipNext;
    private boolean inTransaction;
    private boolean changesInTransaction;

    private static String mode(Message command) {
        return command.is("client", "reply") && command.words().size() == 3 ? command.word(2) : "";
    }

    private boolean turnsOn(Message command) {
        return (mode(command).equals("on") && !inTransaction)
                || (command.word(0).equals("reset") && !skipNext);
    }

    /** Whether the next command gets no reply, whatever the server thinks of it. */
    boolean silences(Message command) {
        return (off || skipNext) && !turnsOn(command);
    }

    /** Whether a command gets a reply only if the server refuses it. */
    static boolean asksForSilence(Message command) {
        return mode(command).equals("off") || mode(command).equals("skip");
    }

    /** Judges the first reply after a command that {@link #asksForSilence}; {@code last} if no other command waits. */
    Verdict isReplyTo(RespValue reply, boolean last, boolean subscribed) {
        if ((last && reply.isError()) || (inTransaction && reply.equals(RespText.simple("QUEUED")))) {
            return Verdict.YES;
        }
        String error = reply.isError() ? reply.text().toLowerCase(Locale.ROOT) : "";
        if (NAMES_IT.matcher(error).find()) {
            // These two refusals depend on a state that a command without a reply can have started.
            boolean later = (error.contains("inside a transaction") && !inTransaction)
                    || (error.contains("only (p") && !subscribed);
            return later ? Verdict.NO : Verdict.YES;
        }
        return !NAMES_ANOTHER.matcher(error).find() && REFUSAL.matcher(error).matches() ? Verdict.PROBABLY : Verdict.NO;
    }

    /** Whether a transaction that the command runs has CLIENT REPLY. Its effect on the reply of EXEC differs between releases. */
    boolean isUnclearAfter(Message command) {
        return changesInTransaction && command.word(0).equals("exec");
    }

    /** Notes that the server has run or queued the next command. */
    void ran(Message command) {
        String mode = inTransaction ? "" : mode(command);
        changesInTransaction =
                inTransaction && (changesInTransaction || !mode(command).isEmpty());
        inTransaction = switch (command.word(0)) {
            case "multi" -> true;
            case "exec", "discard", "reset" -> false;
            default -> inTransaction;
        };
        off = !turnsOn(command) && (off || mode.equals("off"));
        skipNext = !off && mode.equals("skip");
    }
}
