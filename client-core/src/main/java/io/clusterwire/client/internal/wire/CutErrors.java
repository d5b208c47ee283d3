package io.clusterwire.client.internal.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.regex.Pattern;

/**
 * Finds the error of a script that Redis 8.8 has sent with a line break, so that it reads as several replies. An error
 * that Lua raises ends with its place in the script, which is then on a later line. An error that a script returns has
 * no place, and never a line break. So only the bytes after an error without a place show which of the two it is.
 */
public final class CutErrors {
    /** So many bytes are awaited for the end of a line. */
    private static final int LONGEST_WAIT = 64 << 10;

    /** So many bytes are searched for {@link #OTHER_REPLY}. */
    private static final int SAMPLE = 4 << 10;

    private static final int LONGEST_PLACE = 512;
    /** Valkey 9.1 leaves out the name of the script, and replaces line breaks. */
    private static final Pattern PLACE = Pattern.compile(" script: (\\S+, )?on @user_\\w+:\\d+\\.$");

    private static final Pattern WHOLE_ERROR = Pattern.compile("-[A-Za-z]");
    private static final Pattern RAISED = Pattern.compile("ERR user_(script|function):\\d");
    /** A line that shows further replies, and not more text: the length of a string, or another error of Lua. */
    private static final Pattern OTHER_REPLY = Pattern.compile("(?m)^(\\$\\d+$|-" + RAISED + ")");

    // copiedBuffer would leave an encoder in the caller's thread, which keeps the class loader in memory.
    private static final ByteBuf MARKER = Unpooled.wrappedBuffer(", on @user_".getBytes(ISO_8859_1));
    private static final ByteBuf INNER_ERROR = Unpooled.wrappedBuffer("\n-".getBytes(ISO_8859_1));

    /** The reply before the next one may be the first line of an error. */
    private boolean isSuspect;
    /** That line starts as Lua's own errors do, so its rest counts even if it looks like a whole error. */
    private boolean isRaised;
    /** In the current input, no place comes before this index. Each byte is thus searched once. */
    private int searched;

    /** New bytes have arrived. */
    void restart() {
        searched = 0;
    }

    /** Takes the error reply of a script. */
    public void note(String error) {
        isSuspect = !PLACE.matcher(error).find();
        isRaised = RAISED.matcher(error).lookingAt();
    }

    /** Takes the reply of a transaction with a script. Returns whether it has a later line of an error. */
    public boolean isCutInside(ByteBuf reply) {
        int error = ByteBufUtil.indexOf(INNER_ERROR, reply);
        if (error < 0) {
            return false;
        }
        isSuspect = true;
        isRaised = false;
        for (int at = find(reply, error); at < reply.writerIndex(); at = find(reply, at + 1)) {
            if (endsCutError(reply, at)) {
                return true;
            }
        }
        return false;
    }

    /** {@return whether the next reply has to pass {@link #lacksBytes} and {@link #continuesIn}} */
    public boolean isSuspect() {
        return isSuspect;
    }

    /** {@return whether the bytes end inside a line} Its rest is on the way, and may be the place. */
    public static boolean lacksBytes(ByteBuf in) {
        return in.readableBytes() < LONGEST_WAIT && in.getByte(in.writerIndex() - 1) != '\n';
    }

    /** Returns whether the bytes after a suspect reply are the rest of an error, and ends the suspicion. */
    public boolean continuesIn(ByteBuf in) {
        isSuspect = false;
        if (searched <= in.readerIndex()) {
            searched = find(in, in.readerIndex());
        }
        if (searched < in.writerIndex()) {
            return endsCutError(in, searched);
        }
        return isRaised
                && in.readableBytes() >= LONGEST_WAIT
                && !OTHER_REPLY
                        .matcher(in.toString(in.readerIndex(), SAMPLE, ISO_8859_1))
                        .find();
    }

    private static int find(ByteBuf in, int from) {
        int found = ByteBufUtil.indexOf(MARKER, in.slice(from, in.writerIndex() - from));
        return found < 0 ? in.writerIndex() : from + found;
    }

    private boolean endsCutError(ByteBuf in, int at) {
        int start = Math.max(in.readerIndex(), in.indexOf(at, in.readerIndex(), (byte) '\n') + 1);
        int end = in.indexOf(at, Math.min(in.writerIndex(), at + LONGEST_PLACE), (byte) '\r');
        int from = Math.max(start, at - LONGEST_PLACE);
        if (end < 0 || !PLACE.matcher(in.toString(from, end - from, ISO_8859_1)).find() || isString(in, start, end)) {
            return false;
        }
        String line = in.toString(start, Math.min(end - start, LONGEST_PLACE), ISO_8859_1);
        return !(isRaised ? OTHER_REPLY : WHOLE_ERROR).matcher(line).lookingAt();
    }

    /** Applications store the texts of errors, and read them back. */
    private static boolean isString(ByteBuf in, int start, int end) {
        String header = "$" + (end - start) + "\r\n";
        int at = start - header.length();
        return at >= in.readerIndex() && header.equals(in.toString(at, header.length(), ISO_8859_1));
    }
}
