package io.clusterwire.nodes.internal;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.slot.internal.Words;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.CodingErrorAction;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of a stream. They end in LF, CR LF or CR. A text in UTF-16 with a byte order mark, in which Windows PowerShell saves the output of a
 * command, is converted to UTF-8.
 */
public final class InputLines {
    private static final int LARGEST_READ = 1 << 16;
    private static final byte[] UTF_8_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

    private final InputStream in;
    private byte[] buffer = new byte[0];
    private int readSize = 512;
    private int at;
    private int number;
    private boolean carriageReturn;

    /** Reads {@code head}, which has the byte order mark if there is one, and then the rest. */
    public InputLines(byte[] head, InputStream rest) throws IOException {
        in = asUtf8(head, rest, CodingErrorAction.REPLACE);
    }

    /**
     * Returns the bytes of a stream without its byte order mark. After the mark of UTF-16, they are converted to UTF-8,
     * and a read of malformed text throws a {@link java.nio.charset.CharacterCodingException}.
     */
    public static InputStream withoutMark(InputStream source) throws IOException {
        byte[] head = new byte[UTF_8_MARK.length];
        head = Arrays.copyOf(head, source.readNBytes(head, 0, head.length));
        return Arrays.equals(head, UTF_8_MARK) ? source : asUtf8(head, source, CodingErrorAction.REPORT);
    }

    private static InputStream asUtf8(byte[] head, InputStream rest, CodingErrorAction malformed) throws IOException {
        int mark = head.length < 2 ? 0 : (head[0] & 0xff) << 8 | (head[1] & 0xff);
        PushbackInputStream all = new PushbackInputStream(rest, head.length + 1);
        all.unread(head);
        return mark == 0xfffe || mark == 0xfeff
                ? new Encoded(new InputStreamReader(all, UTF_16.newDecoder().onMalformedInput(malformed)))
                : all;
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
            buffer = in.readNBytes(readSize);
            at = 0;
            readSize = buffer.length == 0 ? 0 : Math.min(LARGEST_READ, 2 * readSize);
        }
        return at < buffer.length;
    }

    /** The text of a reader in UTF-8. */
    private static final class Encoded extends InputStream {
        private final Reader reader;
        private final char[] chars = new char[4096];
        private ByteArrayInputStream part = new ByteArrayInputStream(new byte[0]);

        Encoded(Reader reader) {
            this.reader = reader;
        }

        @Override
        public int read() throws IOException {
            return part().read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return length == 0 ? 0 : part().read(bytes, offset, length);
        }

        private InputStream part() throws IOException {
            if (part.available() == 0) {
                int count = reader.read(chars); // The decoder returns both halves of a surrogate pair in one call.
                part = new ByteArrayInputStream(new String(chars, 0, Math.max(0, count)).getBytes(UTF_8));
            }
            return part;
        }
    }
}
