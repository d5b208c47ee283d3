package io.clusterwire.resp;

import io.clusterwire.resp.internal.ArrayLines;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The short statuses that servers send. Their results are constants, so reading them allocates nothing. */
final class Statuses {
    /** By frequency. Each fits into a word with its type byte and CR. */
    private static final String[] TEXTS = {
        "OK", "QUEUED", "PONG", "string", "hash", "list", "set", "zset", "stream", "none"
    };

    private static final RespText[] VALUES =
            Arrays.stream(TEXTS).map(RespText::simple).toArray(RespText[]::new);

    private static final long[] WORDS = Arrays.stream(TEXTS)
            .mapToLong(
                    text -> ArrayLines.word(RespText.simple("+" + text + "\r").bytes(), 0))
            .toArray();

    /** The commonest status has its own test, which saves a twentieth ({@code ReadTrafficBenchmark}). */
    private static final int OK = (int) WORDS[0];

    private Statuses() {}

    /** {@return the number of the status that a word starts with, up to its CR; -1 if it is none of them} */
    static int find(long word) {
        if ((int) word == OK) {
            return 0;
        }
        long line = ArrayLines.upToControl(word);
        int status = 0;
        while (WORDS[status] != line) {
            if (++status == WORDS.length) {
                return -1;
            }
        }
        return status;
    }

    /** {@return the bytes of a status, with its type byte and CR LF} */
    static int length(int status) {
        return TEXTS[status].length() + 3;
    }

    static RespText value(int status) {
        return VALUES[status];
    }

    /** {@return the result of a decoder for a status, or {@link Conversions#UNREAD}} */
    static @Nullable Object result(int status, ReplyDecoder<?> decoder) {
        if (decoder == ReplyDecoder.STRING) {
            return TEXTS[status];
        }
        byte[] text = VALUES[status].bytes();
        return decoder.givesValue() ? VALUES[status] : Conversions.ofStatus(text, 0, text.length, decoder);
    }
}
