package io.clusterwire.cli.console;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.SerializableString;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/** A buffered stream of UTF-8 lines and JSON values, one value a line. Not thread-safe. */
public final class Output {
    private static final int BUFFER_BYTES = 1 << 16;

    /** Writes control characters as {@code \\uXXXX}, so that a terminal does not obey them. A JSON parser reads the same text. */
    private static final class InvisibleEscapes extends CharacterEscapes {
        private static final long serialVersionUID = 1L;

        /** In this class, so that commands that print text do not initialise Jackson. */
        static final JsonFactory JSON = JsonFactory.builder()
                .characterEscapes(new InvisibleEscapes())
                .rootValueSeparator("")
                .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
                // Characters above U+FFFF are escaped too, because some of them are invisible.
                .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
                // A reply may be nested as deeply as its limit allows.
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(Integer.MAX_VALUE)
                        .build())
                .build();

        @Override
        public int[] getEscapeCodesForAscii() {
            int[] escapes = standardAsciiEscapesForJSON();
            escapes[0x7f] = ESCAPE_STANDARD;
            return escapes;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int c) {
            boolean invisible = (c >= 0x80 && c < 0xa0) || EscapedText.isInvisible(c);
            return invisible ? new SerializedString(String.format(Locale.ROOT, "\\u%04x", c)) : null;
        }
    }

    private final Buffer buffer;
    private @Nullable JsonGenerator json;

    public Output(OutputStream target) {
        this.buffer = new Buffer(target);
    }

    /** Returns an output for error messages. Its own failures are ignored, since nothing could report them. */
    public static Output ofComplaints(OutputStream target) {
        return new Output(new OutputStream() {
            @Override
            public void write(int b) {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                try {
                    target.write(bytes, offset, length);
                } catch (IOException e) {
                    // The exit status still reports the error.
                }
            }
        });
    }

    /** Writes {@code text} as it is, without a line end. */
    public Output text(String text) {
        buffer.write(text.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    /** Writes the UTF-8 in {@code text[from..to)}. */
    public Output bytes(byte[] text, int from, int to) {
        buffer.write(text, from, to - from);
        return this;
    }

    /** Writes a character of ASCII. */
    public Output character(char ascii) {
        buffer.write(ascii);
        return this;
    }

    /** Writes {@code text} and a line end. */
    public Output line(String text) {
        text(text);
        buffer.write('\n');
        return this;
    }

    /** Writes one JSON value with {@code writer}, and a line end. */
    public Output json(JsonWriter writer) {
        JsonGenerator generator = json;
        if (generator == null) {
            generator = InvisibleEscapes.JSON.createGenerator(ObjectWriteContext.empty(), buffer);
            json = generator;
        }
        writer.write(generator);
        generator.flush();
        buffer.write('\n');
        return this;
    }

    /** Flushes the output. */
    public void flush() {
        buffer.flush();
    }

    /** Writes one JSON value through Jackson. */
    @FunctionalInterface
    public interface JsonWriter {
        void write(JsonGenerator json);
    }

    /** The output cannot be written. No command can continue then. */
    public static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final String reason;

        private Failure(IOException cause) {
            super(cause);
            this.reason = String.valueOf(cause.getMessage());
        }

        /** Whether the reader of the output has closed it, as {@code head} does. The command then ends without a message. */
        public boolean isClosedPipe() {
            // No exception type exists for this. Linux and macOS report "Broken pipe", Windows "The pipe has been
            // ended".
            return reason.toLowerCase(Locale.ROOT).contains("pipe");
        }

        /** The message of the system. */
        public String reason() {
            return reason;
        }
    }

    /** A buffer whose writes throw {@link Failure}, since no command can handle them. Jackson would wrap an IOException. */
    private static final class Buffer extends FilterOutputStream {
        private final byte[] bytes = new byte[BUFFER_BYTES];
        private int length;

        private Buffer(OutputStream target) {
            super(target);
        }

        @Override
        public void write(int b) {
            if (length == bytes.length) {
                drain();
            }
            bytes[length++] = (byte) b;
        }

        @Override
        public void write(byte[] source) {
            write(source, 0, source.length);
        }

        @Override
        public void write(byte[] source, int offset, int count) {
            int done = 0;
            while (count - done > bytes.length - length) {
                int step = bytes.length - length;
                System.arraycopy(source, offset + done, bytes, length, step);
                length += step;
                done += step;
                drain();
            }
            System.arraycopy(source, offset + done, bytes, length, count - done);
            length += count - done;
        }

        @Override
        public void flush() {
            drain();
            try {
                out.flush();
            } catch (IOException e) {
                throw new Failure(e);
            }
        }

        private void drain() {
            int pending = length;
            length = 0;
            try {
                out.write(bytes, 0, pending);
            } catch (IOException e) {
                throw new Failure(e);
            }
        }
    }
}
