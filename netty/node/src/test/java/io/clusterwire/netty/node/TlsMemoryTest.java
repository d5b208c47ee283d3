package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.Certificates;
import io.clusterwire.testing.ChildJvm;
import io.clusterwire.testing.PlainClient;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with TLS, many connections and 10 MB of direct memory. Netty allocates differently above 512 MB of heap. */
class TlsMemoryTest {
    private static final int CLIENTS = 120;

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx512m", "-Xmx1g"})
    void shouldConfirmEachWriteWhileAllConnectionsHaveAnIncompleteRecord(String heap, @TempDir Path folder)
            throws Exception {
        List<String> options = List.of(heap, "-XX:MaxDirectMemorySize=10m");
        ChildJvm.runToExit(0, options, Program.class, folder.toString());
    }

    static final class Program extends NodeFixture {
        public static void main(String[] arguments) throws Exception {
            Program program = new Program();
            try {
                program.write(Certificates.local(Path.of(arguments[0])));
            } finally {
                program.closeAll();
            }
        }

        private void write(Certificates files) throws Exception {
            File certificate = files.certificate().toFile();
            SslContext server = SslContextBuilder.forServer(
                            certificate, files.key().toFile())
                    .build();
            JdkSslContext context = (JdkSslContext) SslContextBuilder.forClient()
                    .sslProvider(SslProvider.JDK)
                    .trustManager(certificate)
                    .build();
            NettyNode node = serving(builder().clusterTls(server, context));
            List<Client> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(new Client(node.address(), context.context().getSocketFactory()));
                clients.getLast().sendAllButOneByte("SET page " + "x".repeat(200_000));
            }
            for (Client client : clients) {
                assertThat(client.finish()).as("%s", log).isEqualTo("+OK\r\n");
            }
        }
    }

    /** Holds back the last encrypted byte of a request. */
    private static final class Client extends Socket {
        private final ByteArrayOutputStream records = new ByteArrayOutputStream();
        private final SSLSocket tls;
        private boolean isHolding;

        Client(InetSocketAddress node, SSLSocketFactory factory) throws IOException {
            super(node.getAddress(), node.getPort());
            setTcpNoDelay(true);
            tls = (SSLSocket) factory.createSocket(this, "localhost", node.getPort(), true);
            tls.startHandshake();
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(byte[] bytes, int from, int length) throws IOException {
                    (isHolding ? records : out).write(bytes, from, length);
                }
            };
        }

        void sendAllButOneByte(String line) throws IOException {
            isHolding = true;
            tls.getOutputStream().write(PlainClient.request(line).getBytes(ISO_8859_1));
            super.getOutputStream().write(records.toByteArray(), 0, records.size() - 1);
        }

        String finish() throws IOException {
            super.getOutputStream().write(records.toByteArray(), records.size() - 1, 1);
            return new String(tls.getInputStream().readNBytes(5), ISO_8859_1);
        }
    }
}
