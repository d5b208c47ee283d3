package io.clusterwire.client.internal.command;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.clusterwire.resp.command.CommandCursor;
import io.netty.buffer.ByteBuf;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The scripts that the host has loaded. Nodes forget them in a restart, and a new primary does not have them. */
public final class Scripts {
    private static final int MOST = 1_000;

    private final CommandParser parser = new CommandParser();
    private final Map<String, byte[]> byDigest = new LinkedHashMap<>();

    /** Remembers the script of SCRIPT LOAD, and forgets all at SCRIPT FLUSH. Ignores other commands. */
    public void remember(CommandCursor command) {
        if (command.argumentCount() > 1 && command.isWord(0, "script") && command.isWord(1, "flush")) {
            byDigest.clear();
        }
        if (command.argumentCount() != 3 || !command.isWord(0, "script") || !command.isWord(1, "load")) {
            return;
        }
        byte[] script = argument(command, 2);
        byDigest.put(sha1(script), script);
        if (byDigest.size() > MOST) {
            byDigest.remove(byDigest.keySet().iterator().next());
        }
    }

    /** {@return the EVAL for an EVALSHA; null if the script is not known} */
    @Nullable
    public ByteBuf withScript(ByteBuf evalsha) {
        parser.next(evalsha);
        CommandCursor command = parser.command();
        boolean readOnly = command.isWord(0, "evalsha_ro");
        byte[] script = command.argumentCount() < 2
                ? null
                : byDigest.get(new String(argument(command, 1), US_ASCII).toLowerCase(Locale.ROOT));
        if (script == null || !(readOnly || command.isWord(0, "evalsha"))) {
            return null;
        }
        return parser.with(0, (readOnly ? "EVAL_RO" : "EVAL").getBytes(US_ASCII), script);
    }

    private static byte[] argument(CommandCursor command, int argument) {
        byte[] bytes = new byte[command.length(argument)];
        command.buffer().getBytes(command.index(argument), bytes);
        return bytes;
    }

    private static String sha1(byte[] script) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(script));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // Every JDK has it.
        }
    }
}
