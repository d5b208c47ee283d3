package io.clusterwire.netty.node.internal.command;

import static io.clusterwire.netty.node.internal.client.Checks.require;

import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.resp.RespWriter;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** SCRIPT for a store without scripts. Clients send it to every primary, even if only servers run their scripts. */
final class ScriptCommands {
    static final String COMMANDS = "script|load 3 noscript,stale\nscript|exists -3 noscript\nscript|flush -2 noscript";
    /** A client loads a forgotten script again. */
    private static final int MAX_DIGESTS = 10_000;

    private final SequencedSet<String> digests = new LinkedHashSet<>();

    /** Returns false, without a reply, for another subcommand or a wrong number of arguments. */
    boolean execute(Call request) {
        int size = request.size();
        if (size == 3 && request.word(1).equals("load")) {
            String digest = digest(request.bytes(2));
            if (!digests.remove(digest) && digests.size() == MAX_DIGESTS) {
                digests.removeFirst();
            }
            digests.add(digest);
            request.reply().bulkString(digest);
        } else if (size >= 3 && request.word(1).equals("exists")) {
            RespWriter reply = request.reply().array(size - 2);
            for (int i = 2; i < size; i++) {
                reply.integer(digests.contains(request.word(i)) ? 1 : 0);
            }
        } else if (size >= 2 && request.word(1).equals("flush")) {
            boolean isValid = size == 2 || (size == 3 && request.word(2).matches("a?sync"));
            require(isValid, "ERR SCRIPT FLUSH only support SYNC|ASYNC option");
            digests.clear();
            request.replyOk();
        } else {
            return false;
        }
        return true;
    }

    private static String digest(byte[] script) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(script));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
