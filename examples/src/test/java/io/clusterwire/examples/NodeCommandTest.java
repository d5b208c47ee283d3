package io.clusterwire.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.node.ClusterCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class NodeCommandTest {
    @Test
    void shouldNameTheReleaseOfANodeThatIsItsOwnSeed() {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        assertThat(Main.run(out, out, "node", "--help")).isZero();
        assertThat(text.toString()).containsIgnoringWhitespaces("its own seed follows " + ClusterCommand.VERSION);
    }

    @Test
    void shouldSayHowToStartWhileTheSeedIsDown() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0));
            String seed = "127.0.0.1:" + notListening.getLocalPort();
            StringWriter text = new StringWriter();
            PrintWriter out = new PrintWriter(text);
            assertThat(Main.run(out, out, "node", "--meet", seed)).isEqualTo(1);
            assertThat(text.toString()).contains("no connection to " + seed, "use --like");
        }
    }
}
