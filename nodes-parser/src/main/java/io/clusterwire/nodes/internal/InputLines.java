package io.clusterwire.nodes.internal;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.slot.internal.Words;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of a stream. They end in LF, CR LF or CR. A text in UTF-16 with a byte order mark, in which Windows PowerShell saves the output of a
 * command, is converted to UTF-8.
 */
public final class InputLines {
    private static final int LARGEST_READ = 1 << 16;

    private final InputStream in;
    private final @Nullable Reader utf16;
    private byte[] buffer = new byte[0];
    private int readSize = 512;
    private int at;
    private int number;
    private boolean carriageReturn;

    /** Reads {@code head}, which has the byte order mark if there is one, and then the rest. */
    public InputLines(byte[] head, InputStream rest) throws IOException {
        int mark = head.length < 2 ? 0 : (head[0] & 0xff) << 8 | (head[1] & 0xff);
        PushbackInputStream all = new PushbackInputStream(rest, head.length + 1);
        all.unread(head);
        in = all;
        utf16 = mark == 0xfffe || mark == 0xfeff ? new InputStreamReader(all, UTF_16) : null;
    }

    /** The next line without its end; null after the last. */
    public byte @Nullable [] next() throws IOException {
        if (!hasMore()) {
            return null;
        }
        number++;
        Limit.LINES.check(number, number);
        byte[] line = part();
        if (at == buffer.length) {
            ByteArrayOutputStream whole = new ByteArrayOutputStream();
            whole.writeBytes(line);
            while (at == buffer.length && hasMore()) {
                byte[] part = part();
                Limit.LINE_BYTES.check(whole.size() + part.length, number);
                whole.writeBytes(part);
            }
            line = whole.toByteArray();
        }
        carriageReturn = false;
        // A terminal turns the CR LF of INFO into CR CR LF.
        while (hasMore() && buffer[at] == '\r') {
            carriageReturn = true;
            at++;
        }
        if (hasMore() && buffer[at] == '\n') {
            at++;
        }
        return line;
    }

    /** The number of the last line, from 1. */
    public int number() {
        return number;
    }

    /** Whether the end of the last line has a CR. */
    public boolean hasCarriageReturn() {
        return carriageReturn;
    }

    private byte[] part() {
        byte[] bytes = buffer;
        int from = at;
        int end = from;
        while (end <= bytes.length - Long.BYTES && Words.within(Words.get(bytes, end), '\n', '\r') == 0) {
            end += Long.BYTES;
        }
        while (end < bytes.length && bytes[end] != '\n' && bytes[end] != '\r') {
            end++;
        }
        at = end;
        return Arrays.copyOfRange(bytes, from, end);
    }

    private boolean hasMore() throws IOException {
        if (at == buffer.length && readSize > 0) {
            buffer = utf16 == null ? in.readNBytes(readSize) : decode(utf16);
            at = 0;
            readSize = buffer.length == 0 ? 0 : Math.min(LARGEST_READ, 2 * readSize);
        }
        return at < buffer.length;
    }

    private byte[] decode(Reader reader) throws IOException {
        char[] chars = new char[readSize + 1];
        int count = Math.max(0, reader.read(chars, 0, readSize));
        if (count > 0 && Character.isHighSurrogate(chars[count - 1])) {
            count += Math.max(0, reader.read(chars, count, 1));
        }
        return new String(chars, 0, count).getBytes(UTF_8);
    }
}
