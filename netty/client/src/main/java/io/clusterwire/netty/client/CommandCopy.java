package io.clusterwire.netty.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespWriter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A copy of the words of a command, made on the thread of the caller and encoded on the event loop. Immutable. */
final class CommandCopy {
    static final CommandCopy MULTI = new CommandCopy(new String[] {"MULTI"});
    static final CommandCopy EXEC = new CommandCopy(new String[] {"EXEC"});

    private static final String NO_NAME = "INVALID";
    private static final int LONGEST_NAME = 64;
    private static final double LARGEST_WHOLE = 0x1p63;

    /** {@code $n CR LF} and {@code CR LF} */
    private static final int FRAMING = 6;

    /** Each is a {@code String} or a {@code byte[]}. */
    private final Object[] words;

    private final long length;

    /** @throws IllegalArgumentException if there is no word, or one is null or of an unknown type */
    CommandCopy(Object[] original) {
        if (original.length == 0) {
            throw new IllegalArgumentException("command: no words (expected: at least its name)");
        }
        words = original.clone();
        long sum = 0;
        for (int i = 0; i < words.length; i++) {
            if (!(words[i] instanceof String)) {
                words[i] = copy(i);
            }
            sum += words[i] instanceof String text ? text.length() : ((byte[]) words[i]).length;
        }
        length = sum + (long) FRAMING * words.length;
    }

    private Object copy(int index) {
        Object word = words[index];
        if (word instanceof byte[] bytes) {
            return bytes.clone();
        }
        if (word instanceof RespText text) {
            return text.toByteArray();
        }
        if (word instanceof Integer || word instanceof Long) {
            return word.toString();
        }
        if (word instanceof Double number) {
            return text(number, index);
        }
        throw new IllegalArgumentException(name(words[0]) + ": word " + index + " is "
                + (word == null ? "null" : "a " + word.getClass().getTypeName())
                + " (expected: a String, byte[], RespText, Integer, Long or Double)");
    }

    /** A whole number has no fraction, so that it is also valid where servers expect an integer. */
    private String text(double number, int index) {
        if (Double.isNaN(number)) {
            throw new IllegalArgumentException(name(words[0]) + ": word " + index + " is NaN, which no server accepts");
        }
        return Double.isInfinite(number)
                ? (number > 0 ? "+inf" : "-inf")
                : number == Math.rint(number) && Math.abs(number) < LARGEST_WHOLE
                        ? Long.toString((long) number)
                        : Double.toString(number);
    }

    /** Returns a command that stands for invalid words in the listener. */
    static CommandCopy nameOf(Object[] invalid) {
        return new CommandCopy(new String[] {invalid.length == 0 ? NO_NAME : name(invalid[0])});
    }

    /** Returns the name in upper case. It ends at a space, so that a whole command in one word does not put its arguments into metrics and logs. */
    static String name(@Nullable Object firstWord) {
        String word = firstWord instanceof byte[] bytes
                ? new String(bytes, 0, Math.min(bytes.length, LONGEST_NAME), UTF_8)
                : firstWord instanceof String text ? text : "";
        int end = 0;
        while (end < Math.min(word.length(), LONGEST_NAME) && word.charAt(end) > ' ') {
            end++;
        }
        return end == 0 ? NO_NAME : word.substring(0, end).toUpperCase(Locale.ROOT);
    }

    Object firstWord() {
        return words[0];
    }

    /** Returns a copy of the words. */
    List<Object> words() {
        return Stream.of(words)
                .map(word -> word instanceof byte[] bytes ? bytes.clone() : word)
                .toList();
    }

    /** Returns a lower bound of the length on the wire, in bytes. */
    long length() {
        return length;
    }

    /** Returns whether it starts or ends a transaction. */
    boolean delimitsTransaction() {
        String name = name(words[0]);
        return name.equals("MULTI") || name.equals("EXEC") || name.equals("DISCARD");
    }

    void writeTo(RespWriter writer) {
        if (words instanceof String[] texts) {
            writer.command(texts);
            return;
        }
        writer.command(words.length);
        for (Object word : words) {
            if (word instanceof String text) {
                writer.argument(text);
            } else {
                writer.argument((byte[]) word);
            }
        }
    }
}
