package io.clusterwire.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.node.Ports;
import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The password of the commands that start nodes. */
class PasswordOptionsTest {
    private final StringWriter printed = new StringWriter();

    @TempDir
    Path folder;

    private int run(String... arguments) {
        PrintWriter out = new PrintWriter(printed);
        return Main.run(out, out, arguments);
    }

    private String file(String content) throws IOException {
        return "--password-file=" + Files.writeString(folder.resolve("password"), content);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "cluster"})
    void shouldNeedAPasswordAtAnAddressThatOtherHostsCanReach(String command) {
        assertThat(run(command, "--host=192.0.2.1")).isEqualTo(64);
        assertThat(printed.toString()).contains("--password-file", "--password ''");
    }

    /** The invalid timeout ends the command after the check of the password, and before a port is opened. */
    @Test
    void shouldAcceptAnEmptyPasswordThere() {
        assertThat(run("node", "--host=192.0.2.1", "--password", "", "--node-timeout=0"))
                .isEqualTo(1);
        assertThat(printed.toString()).contains("node timeout");
    }

    @Test
    void shouldRefuseAFileWithoutAPassword() throws IOException {
        assertThat(run("node", file("\nsecret"))).isEqualTo(1);
        assertThat(run("node", "--password-file=" + folder.resolve("missing"))).isEqualTo(1);
        assertThat(run("node", file("secret"), "--password=other")).isEqualTo(64);
        assertThat(printed.toString())
                .contains("is empty", "cannot read", "either")
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "cluster --primaries=1 --replicas=0"})
    void shouldTakeThePasswordFromAFile(String command) throws Exception {
        InetSocketAddress address = Ports.freeAddress();
        String file = file("\uFEFFsecret\r\nrest");
        String[] arguments = (command + " --port=" + address.getPort() + " FILE").split(" ", -1);
        arguments[arguments.length - 1] = file;
        Thread thread = new Thread(() -> run(arguments));
        thread.start();
        try {
            PlainClient.await(() -> printed.toString().contains("" + address.getPort()));
            assertThat(PlainClient.ask(address, "DBSIZE")).startsWith("-NOAUTH");
            assertThat(PlainClient.ask(address, "AUTH secret")).isEqualTo("+OK");
        } finally {
            thread.interrupt();
            thread.join();
        }
    }
}
