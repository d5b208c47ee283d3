package io.clusterwire.resp.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.util.AsciiString;
import org.jspecify.annotations.Nullable;

/**
 * Writes small pieces into a buffer with few calls of the buffer, because each call checks bounds and reference count.
 *
 * <p>Pieces go into the array of the destination if it has one, otherwise into an array of this class that is appended when it is full or on
 * {@link #commit()}. Small headers and byte arrays are written directly into memory outside the heap, which makes a short reply three times as fast
 * ({@code WriteReplyBenchmark}). Pieces that do not fit are appended at once.
 *
 * <p>The destination must not be used otherwise between {@link #open()} and {@link #commit()}.
 */
public final class OutputWindow {
    /** Length of the array for destinations without one (in bytes). */
    private static final int STAGE = 512;

    /** Little-endian, because the methods of a buffer without LE depend on its byte order. */
    private static final int CR_LF = 0x0a0d;

    /** Free bytes that every piece needs besides its payload: for a header and CR LF, or for a number with both. */
    private static final int MARGIN = IntegerPrinter.MAX_HEADER_LENGTH + DoublePrinter.MAX_LENGTH + 2;

    /** The value of {@link #bytes} for memory outside the heap. */
    private static final byte[] MEMORY = {};

    private final byte[] stage = new byte[STAGE];
    private byte[] bytes = stage;
    /** Index of the next byte. */
    private int at;
    /** Index after the last free byte. */
    private int end = STAGE;
    /** The same for memory outside the heap, for which {@link #end} is 0. */
    private int memoryEnd;
    /** Index in {@link #bytes} of the first byte of the destination. */
    private int offset;

    private @Nullable ByteBuf out;

    public void destination(ByteBuf destination) {
        out = destination;
    }

    /** {@return the destination} */
    private ByteBuf destination() {
        ByteBuf destination = out;
        if (destination == null) {
            throw new IllegalStateException("no buffer to write to (expected: a call of wrap first)");
        }
        return destination;
    }

    /** Starts at the writer index of the destination. Pieces that were not committed are discarded. */
    public void open() {
        ByteBuf destination = destination();
        if (destination.hasArray()) {
            byte[] array = destination.array();
            if (bytes != array) {
                bytes = array;
            }
            offset = destination.arrayOffset();
            at = offset + destination.writerIndex();
            end = offset + destination.capacity();
        } else if (destination.hasMemoryAddress()) {
            bytes = MEMORY;
            offset = 0;
            at = destination.writerIndex();
            end = 0;
            memoryEnd = destination.capacity();
        } else {
            openStage();
        }
    }

    private void openStage() {
        if (bytes != stage) {
            bytes = stage;
        }
        at = 0;
        end = STAGE;
    }

    /** Moves the writer index of the destination after all pieces. */
    public void commit() {
        if (bytes != stage) {
            ByteBuf destination = destination();
            if (bytes == MEMORY ? destination.capacity() != memoryEnd : destination.array() != bytes) {
                throw new IllegalStateException("the buffer was changed while a command was half-built"
                        + " (expected: no other use until the command is complete)");
            }
            destination.writerIndex(at - offset);
        } else if (at > 0) {
            destination().writeBytes(stage, 0, at);
            at = 0;
        }
    }

    /** Provides space for a piece and returns its index. May change {@link #bytes}. */
    private int reserve() {
        if (!fits(0)) {
            commit();
            open();
            if (!fits(0)) {
                openStage();
            }
        }
        return at;
    }

    /** {@return whether there is space for a payload and a piece before and after it} */
    private boolean fits(int payload) {
        return (long) end - at - MARGIN >= payload;
    }

    /** {@return whether a header and a payload can be written directly outside the heap} */
    private boolean fitsMemory(long number, int payload) {
        return bytes == MEMORY && memoryEnd - at - MARGIN >= payload && IntegerPrinter.isSmall(number);
    }

    public void header(char type, long number) {
        if (fitsMemory(number, 0)) {
            memoryHeader(type, number, destination());
            return;
        }
        int start = reserve();
        at = IntegerPrinter.header(type, number, bytes, start);
    }

    public void crlf() {
        int start = reserve();
        at = IntegerPrinter.crlf(bytes, start);
    }

    public void line(char type, char content) {
        int start = reserve();
        bytes[start] = (byte) type;
        bytes[start + 1] = (byte) content;
        at = IntegerPrinter.crlf(bytes, start + 2);
    }

    public void oneByte(char value) {
        int start = reserve();
        bytes[start] = (byte) value;
        at = start + 1;
    }

    /** Writes an integer as a bulk string. */
    public void bulk(long value) {
        int start = reserve();
        int digits = IntegerPrinter.header('$', IntegerPrinter.printedLength(value), bytes, start);
        at = IntegerPrinter.crlf(bytes, IntegerPrinter.print(value, bytes, digits));
    }

    /** Writes a double as a line of its own. */
    public void doubleLine(double value) {
        int start = reserve();
        bytes[start] = ',';
        at = IntegerPrinter.crlf(bytes, DoublePrinter.print(value, bytes, start + 1));
    }

    /** Writes a double as a bulk string. */
    public void bulk(double value) {
        // The text is printed after a header of four bytes, and moved by one if it has ten bytes or more.
        int header = reserve();
        int text = header + 4;
        int length = DoublePrinter.print(value, bytes, text) - text;
        bytes[header] = '$';
        bytes[header + 1] = (byte) ('0' + length);
        if (length > 9) {
            System.arraycopy(bytes, text, bytes, ++text, length);
            bytes[header + 1] = (byte) ('0' + length / 10);
            bytes[header + 2] = (byte) ('0' + length % 10);
        }
        bytes[text - 2] = '\r';
        bytes[text - 1] = '\n';
        at = IntegerPrinter.crlf(bytes, text + length);
    }

    /** Writes a header with the length, the payload and CR LF. */
    public void lengthPrefixed(char type, byte[] source) {
        int count = source.length;
        if (fits(count)) {
            int start = IntegerPrinter.header(type, count, bytes, at);
            at = IntegerPrinter.payload(source, bytes, start);
        } else if (fitsMemory(count, count)) {
            ByteBuf destination = destination();
            memoryHeader(type, count, destination);
            memoryPayload(source, destination);
        } else {
            header(type, count);
            commit();
            destination().writeBytes(source).writeShortLE(CR_LF);
            open();
        }
    }

    private void memoryHeader(char type, long number, ByteBuf destination) {
        long line = IntegerPrinter.smallHeader(type, number);
        destination.setLongLE(at, line);
        at += IntegerPrinter.smallHeaderLength(line);
    }

    /** The same as {@link IntegerPrinter#payload}, outside the heap. */
    private void memoryPayload(byte[] source, ByteBuf destination) {
        int count = source.length;
        if (count > 2 * Long.BYTES) {
            destination.setBytes(at, source);
        } else if (count >= Long.BYTES) {
            destination.setLongLE(at, IntegerPrinter.word(source, 0));
            destination.setLongLE(at + count - Long.BYTES, IntegerPrinter.word(source, count - Long.BYTES));
        } else {
            destination.setLongLE(at, IntegerPrinter.shortWord(source));
        }
        destination.setShortLE(at + count, CR_LF);
        at += count + 2;
    }

    /** Writes a header with the length, the payload and CR LF. The range must be valid. */
    public void lengthPrefixed(char type, ByteBuf source, int index, int count) {
        header(type, count);
        payload(source, index, count);
        crlf();
    }

    public void payload(byte[] source) {
        int count = source.length;
        if (fits(count)) {
            System.arraycopy(source, 0, bytes, at, count);
            at += count;
        } else {
            commit();
            destination().writeBytes(source);
            open();
        }
    }

    public void payload(ByteBuf source, int index, int count) {
        if (fits(count)) {
            BufferCopy.get(source, index, bytes, at, count);
            at += count;
        } else {
            commit();
            BufferCopy.append(source, index, count, destination(), stage);
            open();
        }
    }

    /** Writes a header with the length, text as UTF-8 and CR LF. */
    public void lengthPrefixed(char type, CharSequence text) {
        int chars = text.length();
        if (fits(chars)) {
            int start = IntegerPrinter.header(type, chars, bytes, at);
            if (ascii(text, chars, start)) {
                at = IntegerPrinter.crlf(bytes, start + chars);
                return;
            }
        }
        CharSequence valid = wellFormed(text);
        int count = ByteBufUtil.utf8Bytes(valid);
        header(type, count);
        utf8(valid, count);
        crlf();
    }

    /** Writes text as UTF-8. */
    public void text(CharSequence text) {
        int chars = text.length();
        if (fits(chars) && ascii(text, chars, at)) {
            at += chars;
        } else {
            CharSequence valid = wellFormed(text);
            utf8(valid, ByteBufUtil.utf8Bytes(valid));
        }
    }

    /**
     * Returns a text that Netty encodes as {@code String.getBytes} does, because the slot of a key is that of these bytes. After an unpaired high
     * surrogate, Netty writes only the low byte of the next character. It writes the characters of an {@code AsciiString} as Latin-1.
     */
    public static CharSequence wellFormed(CharSequence text) {
        if (text instanceof AsciiString) {
            for (int i = 0; i < text.length(); i++) {
                if (text.charAt(i) >= 0x80) {
                    return text.toString();
                }
            }
        }
        for (int i = 1; i < text.length(); i++) {
            if (Character.isHighSurrogate(text.charAt(i - 1)) && !Character.isLowSurrogate(text.charAt(i))) {
                return new String(text.toString().getBytes(UTF_8), UTF_8);
            }
        }
        return text;
    }

    private boolean ascii(CharSequence text, int chars, int start) {
        for (int i = 0; i < chars; i++) {
            char c = text.charAt(i);
            if (c >= 0x80) {
                return false;
            }
            bytes[start + i] = (byte) c;
        }
        return true;
    }

    private void utf8(CharSequence text, int count) {
        commit();
        ByteBufUtil.reserveAndWriteUtf8(destination(), text, count);
        open();
    }
}
