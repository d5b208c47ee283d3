package io.clusterwire.examples.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientCore;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.examples.node.OneNode;
import io.clusterwire.testing.ChildJvm;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host name has several addresses. */
class HostNamesTest {
    private static final InetSocketAddress NAME = InetSocketAddress.createUnresolved("seeds.test", 7000);
    private static final List<InetSocketAddress> FOUND =
            List.of(new InetSocketAddress("192.0.2.1", 7000), new InetSocketAddress("192.0.2.2", 7000));

    private final ClientCore<String> core = new ClientCore<>(ClientOptions.DEFAULT, List.of(NAME), 1, 0);
    private final HostNames names = new HostNames();

    @Test
    void shouldLeaveAnAddressOnceIfSeveralOfItsConnectionsFail() {
        HostNames.Choice first = choose();
        HostNames.Choice second = choose();
        assertThat(second.address()).isEqualTo(first.address());
        first.closed(false);
        second.closed(false);

        HostNames.Choice third = choose();
        assertThat(third.address()).isEqualTo(FOUND.getLast());
        third.closed(false);
        assertThat(choose().address()).isEqualTo(FOUND.getFirst());
    }

    private HostNames.Choice choose() {
        HostNames.Choice choice = names.choice(NAME);
        choice.choose(core, 0, FOUND);
        return choice;
    }

    /** The node listens only on the second address. */
    @Test
    void shouldConnectToTheSecondAddress(@TempDir Path folder) throws Exception {
        try (OneNode node = new OneNode()) {
            Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.2 seeds.test\n127.0.0.1 seeds.test\n");
            List<String> options = List.of("-Djdk.net.hosts.file=" + hosts, "-XX:TieredStopAtLevel=1");
            ChildJvm.runToExit(0, options, Program.class, "" + node.address().getPort());
        }
    }

    static final class Program {
        public static void main(String[] arguments) {
            InetSocketAddress seed = InetSocketAddress.createUnresolved("seeds.test", Integer.parseInt(arguments[0]));
            try (BlockingClient client = BlockingClient.connect(seed)) {
                assertThat(client.call("GET", "key").isNull()).isTrue();
            }
        }
    }
}
