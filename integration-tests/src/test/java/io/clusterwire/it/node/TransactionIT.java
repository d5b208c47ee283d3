package io.clusterwire.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.Address;
import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.it.support.LocalCluster;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.internal.data.DataCommands;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends the same transactions, passwords and settings to a server and to a Java node, and compares all replies. */
@Live
class TransactionIT {
    @AutoClose
    private static TestCluster cluster;

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int COMMANDS = 2000;
    private static final List<String> WORDS = List.of(
            "MULTI",
            "MULTI",
            "EXEC",
            "EXEC",
            "DISCARD",
            "WATCH a",
            "WATCH {a}1 a",
            "UNWATCH",
            "SET a 1",
            "INCR a",
            "GET a",
            "SET a x",
            "APPEND {a}1 y",
            "GET {a}1",
            "PING",
            "SET b 1",
            "MGET a b",
            "ECHO text",
            "GET",
            "NOSUCH a",
            "WATCH");

    private static LocalCluster local;

    @BeforeAll
    static void start() throws IOException {
        cluster = LiveServers.builder().primaries(1).replicas(0).start();
        local = LocalCluster.start(1, 0, NodeOptions.of(cluster.node(0).version()));
    }

    @AfterAll
    static void end() {
        local.close();
    }

    /** The same client at both. */
    private static final class Pair implements AutoCloseable {
        private final Connection server;
        private final Connection node;

        Pair(int protocol) throws IOException {
            server = LiveServers.connect(cluster.node(0));
            InetSocketAddress address = local.addresses().get(0);
            node = new Connection(new Address(address.getHostString(), address.getPort()), LIMIT);
            if (protocol == 3) {
                server.hello(3);
                node.hello(3);
            }
        }

        /** {@return the difference between the replies, empty if there is none} */
        String compare(String command) throws IOException {
            String[] words = command.split(" ", -1);
            RespValue expected = server.call(words);
            RespValue found = node.call(words);
            if (found.isError()) {
                found = RespText.error(found.text().replace(" " + DataCommands.LACKING, ""));
            }
            return expected.equals(found) ? "" : command + ": " + found + " (expected: " + expected + ")";
        }

        @Override
        public void close() {
            server.close();
            node.close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void transactions(int protocol) throws IOException {
        Random random = new Random(protocol);
        List<String> differences = new ArrayList<>();
        try (Pair one = new Pair(protocol);
                Pair other = new Pair(protocol)) {
            for (int i = 0; i < COMMANDS; i++) {
                String command = WORDS.get(random.nextInt(WORDS.size()));
                differences.add((random.nextInt(4) == 0 ? other : one).compare(command));
            }
        }
        differences.removeIf(String::isEmpty);
        assertThat(differences).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void passwordsAndSettings(int protocol) throws IOException {
        List<String> differences = new ArrayList<>();
        try (Pair first = new Pair(protocol)) {
            for (String command : List.of(
                    "AUTH x",
                    "AUTH default x",
                    "AUTH other x",
                    "AUTH a b c",
                    "CONFIG GET requirepass",
                    "CONFIG GET Max*-policy",
                    "CONFIG GET databases",
                    "CONFIG GET nosuch",
                    "CONFIG SET nosuch 1",
                    "CONFIG SET requirepass",
                    "CONFIG SET cluster-enabled no",
                    "CONFIG SET requirepass secret",
                    "GET a",
                    "CONFIG GET requirepass")) {
                differences.add(first.compare(command));
            }
            try (Pair second = new Pair(2)) {
                for (String command : List.of(
                        "GET a",
                        "PING",
                        "NOSUCH",
                        "GET",
                        "MULTI",
                        "HELLO 3",
                        "HELLO",
                        "AUTH x",
                        "AUTH default x",
                        "AUTH other secret",
                        "HELLO 2 AUTH default x",
                        "GET a",
                        "AUTH secret",
                        "GET a",
                        "MULTI",
                        "GET a",
                        "RESET",
                        "GET a",
                        "EXEC",
                        "AUTH default secret",
                        "EXEC",
                        "GET a")) {
                    differences.add(second.compare(command));
                }
            }
            differences.add(first.compare("CONFIG SET requirepass "));
            differences.add(first.compare("GET a"));
        }
        differences.removeIf(String::isEmpty);
        assertThat(differences).isEmpty();
    }
}
