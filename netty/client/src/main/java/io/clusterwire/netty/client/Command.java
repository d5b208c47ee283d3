package io.clusterwire.netty.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.resp.RespWriter;

/** A copy of the words of a command, made on the thread of the caller and encoded on the event loop. Immutable. */
final class Command {
    static final Command MULTI = new Command(new String[] {"MULTI"});
    static final Command EXEC = new Command(new String[] {"EXEC"});

    /** {@code $n CR LF} and {@code CR LF} */
    private static final int FRAMING = 6;

    /** Each is a {@code String} or a {@code byte[]}. */
    private final Object[] words;

    private final long length;

    /** @throws IllegalArgumentException if there is no word, or one is null */
    Command(Object[] original) {
        if (original.length == 0) {
            throw new IllegalArgumentException("command: no words (expected: at least its name)");
        }
        words = original.clone();
        long sum = 0;
        for (int i = 0; i < words.length; i++) {
            if (words[i] instanceof String text) {
                sum += text.length();
            } else if (words[i] instanceof byte[] bytes) {
                words[i] = bytes.clone();
                sum += bytes.length;
            } else {
                throw new IllegalArgumentException("command: word " + i + " is null (expected: text or bytes)");
            }
        }
        length = sum + (long) FRAMING * words.length;
    }

    /** Returns a lower bound of the length on the wire, in bytes. */
    long length() {
        return length;
    }

    /** Returns whether it starts or ends a transaction. */
    boolean delimitsTransaction() {
        String name = words[0] instanceof byte[] bytes ? new String(bytes, UTF_8) : (String) words[0];
        return name.equalsIgnoreCase("MULTI") || name.equalsIgnoreCase("EXEC") || name.equalsIgnoreCase("DISCARD");
    }

    void writeTo(RespWriter writer) {
        if (words instanceof String[] texts) {
            writer.command(texts);
        } else {
            writer.command((byte[][]) words);
        }
    }
}
