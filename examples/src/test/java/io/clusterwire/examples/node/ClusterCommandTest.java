package io.clusterwire.examples.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.util.DefaultLocale;
import picocli.CommandLine;

class ClusterCommandTest {
    @Test
    @DefaultLocale("ar-EG")
    void shouldPrintAsciiPortsInALocaleWithOtherDigits() throws IOException {
        int port = Ports.free(InetAddress.getLoopbackAddress(), 1);
        StringWriter text = new StringWriter() {
            @Override
            public void flush() {
                Thread.currentThread().interrupt(); // The command runs until it is interrupted.
            }
        };
        ClusterCommand command = new ClusterCommand();
        new CommandLine(command)
                .setOut(new PrintWriter(text))
                .parseArgs("--primaries=1", "--replicas=0", "--port=" + port);

        assertThatThrownBy(command::call).isInstanceOf(InterruptedException.class);

        assertThat(text.toString())
                .contains("redis-cli -c -h 127.0.0.1 -p " + port)
                .isASCII();
    }
}
