package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketException;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriterMisuseTest {
    @Test
    void shouldWriteACharacterAsText() {
        ByteBuf out = Unpooled.buffer();
        new RespWriter().wrap(out).command(3).argument('*').argument('\u00e9').argument((byte) 42);
        assertThat(out.toString(ISO_8859_1)).isEqualTo("*3\r\n$1\r\n*\r\n$2\r\n\u00c3\u00a9\r\n$2\r\n42\r\n");
    }

    @Test
    void shouldNoticeABufferThatChangesBetweenArguments() {
        List<Consumer<ByteBuf>> changes =
                List.of(ByteBuf::clear, out -> out.skipBytes(4).discardReadBytes(), out -> out.writeByte('x'));
        for (Consumer<ByteBuf> change : changes) {
            for (ByteBuf out : List.of(Unpooled.buffer(1024), Unpooled.directBuffer(1024))) {
                RespWriter writer = new RespWriter().wrap(out).command("INCR", "orders");
                writer.command(2).argument("GET");
                change.accept(out);
                int length = out.writerIndex();
                assertThatIllegalStateException().isThrownBy(() -> writer.argument("key"));
                assertThat(out.writerIndex()).isEqualTo(length);
                out.release();
            }
        }
    }

    @Test
    void shouldRefuseANegativeNumberOfPairs() {
        RespWriter writer = new RespWriter().wrap(Unpooled.buffer());
        assertThatIllegalArgumentException().isThrownBy(() -> writer.map(Integer.MIN_VALUE));
    }

    @Test
    void shouldWriteLineBreaksInAnErrorAsSpaces() {
        ByteBuf out = Unpooled.buffer();
        String text = "ERR a\r\n+b\r\n";
        new RespWriter()
                .wrap(out)
                .error(text)
                .reply(RespText.error(text))
                .reply(RespText.of(RespType.SIMPLE_ERROR, text.getBytes(ISO_8859_1)));
        assertThat(out.toString(ISO_8859_1)).isEqualTo("-ERR a  +b\r\n".repeat(3));
    }

    @Test
    void shouldRefuseANameThatServersRefuse() {
        assertThat(HelloRequest.of(3).withName("!~").name()).isEqualTo(RespText.bulk("!~"));
        assertThatIllegalArgumentException().isThrownBy(() -> HelloRequest.of(3).withName("a b"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCloseAStreamThatFailsInsideACommand(boolean isUpload) {
        IOException failure = new IOException("broken");
        boolean[] closed = {false};
        OutputStream out = new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                throw failure;
            }

            @Override
            public void close() throws IOException {
                closed[0] = true;
                throw failure;
            }
        };
        List<byte[]> words = List.of(new byte[3]);
        assertThatThrownBy(() -> {
                    if (isUpload) {
                        RespWriter.writeCommand(out, words, InputStream.nullInputStream(), 0);
                    } else {
                        RespWriter.writeCommand(out, words);
                    }
                })
                .isSameAs(failure);
        assertThat(closed[0]).isTrue();
    }

    /** Closing would discard replies that have arrived, such as "max number of clients reached". */
    @ParameterizedTest
    @ValueSource(ints = {0, 70_000, 200_000})
    void shouldLeaveABrokenSocketOpen(int accepted) {
        byte[] value = new byte[200_000];
        BreakingSocket whole = new BreakingSocket(accepted);
        assertThatThrownBy(() -> RespWriter.writeCommand(whole, List.of(value))).isInstanceOf(SocketException.class);
        assertThat(whole.isClosed).isFalse();

        BreakingSocket upload = new BreakingSocket(accepted);
        InputStream last = new ByteArrayInputStream(value);
        assertThatThrownBy(() -> RespWriter.writeCommand(upload, List.of(new byte[3]), last, value.length))
                .isInstanceOf(SocketException.class);
        assertThat(upload.isClosed).isFalse();
    }

    @Test
    void shouldCloseTheStreamIfTheSocketOfTheArgumentBreaks() {
        BreakingSocket out = new BreakingSocket(Integer.MAX_VALUE);
        InputStream last = new FilterInputStream(new ByteArrayInputStream(new byte[70_000])) {
            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                if (available() == 0) {
                    throw new SocketException("Connection reset");
                }
                return super.read(bytes, from, length);
            }
        };
        assertThatThrownBy(() -> RespWriter.writeCommand(out, List.of(new byte[3]), last, 200_000))
                .isInstanceOf(SocketException.class);
        assertThat(out.isClosed).isTrue();
    }

    private static final class BreakingSocket extends OutputStream {
        private int accepted;
        private boolean isClosed;

        BreakingSocket(int accepted) {
            this.accepted = accepted;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[1], 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            accepted -= length;
            if (accepted < 0) {
                throw new SocketException("Broken pipe");
            }
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
