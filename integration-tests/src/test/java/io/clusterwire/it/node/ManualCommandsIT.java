package io.clusterwire.it.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.store.DiskStore;
import io.clusterwire.examples.store.MapStore;
import io.clusterwire.it.support.NodeHost;
import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.slot.HashTag;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the shell blocks of the node's manual as scripts. A step that fails must stop its block, and show in the status.
 */
@Tag("long")
class ManualCommandsIT {
    @TempDir
    Path folder;

    private String output;

    private static String block(String page, String text) throws IOException {
        return Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Files.readString(Path.of("..", page)))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow();
    }

    private int run(String script) throws Exception {
        Process shell = new ProcessBuilder(Programs.require("sh").toString(), "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        return shell.waitFor();
    }

    private int backUp(String prelude) throws Exception {
        Programs.require("sqlite3");
        return run(prelude + block("examples/README.md", "VACUUM INTO"));
    }

    private int restore(String prelude) throws Exception {
        return run(prelude + block("examples/README.md", "disk7006.old"));
    }

    private NettyNode start() throws IOException {
        Path own = folder.resolve("disk7006");
        return NettyNode.builder(new DiskStore(own)).folder(own).start();
    }

    private NettyNode startWithKey() throws Exception {
        NettyNode node = start();
        PlainClient.ask(node.address(), "CLUSTER ADDSLOTSRANGE 0 16383");
        PlainClient.await(() -> PlainClient.ask(node.address(), "SET a saved").equals("+OK"));
        return node;
    }

    private void assertStartsWith(int keys) throws Exception {
        try (NettyNode node = start()) {
            PlainClient.await(() -> PlainClient.ask(node.address(), "GET a").equals("saved"));
            for (int key = 0; key < keys; key++) {
                assertThat(PlainClient.ask(node.address(), "GET " + key)).isEqualTo("value");
            }
        }
    }

    @Test
    void shouldRestoreEachWriteThatWasConfirmedBeforeTheBackup() throws Exception {
        int saved;
        try (NettyNode node = startWithKey()) {
            AtomicInteger confirmed = new AtomicInteger();
            AtomicBoolean isWriting = new AtomicBoolean(true);
            FutureTask<?> writer = new FutureTask<>(() -> {
                try (PlainClient client = new PlainClient(node.address())) {
                    for (; isWriting.get(); confirmed.incrementAndGet()) {
                        assertThat(client.call("SET " + confirmed + " value")).isEqualTo("+OK");
                    }
                }
                return null;
            });
            new Thread(writer).start();
            try {
                PlainClient.await(() -> confirmed.get() >= 20);
                saved = confirmed.get();
                assertThat(backUp("")).as(output).isZero();
            } finally {
                isWriting.set(false);
                writer.get();
            }
            assertThat(PlainClient.ask(node.address(), "SET a later")).isEqualTo("+OK");
            assertThat(backUp("")).as("a second backup under the same name").isNotZero();
        }
        assertThat(restore("")).as(output).isZero();
        assertStartsWith(saved);
        assertThat(restore("")).as("disk7006.old exists").isNotZero();

        assertThat(run("rm -r disk7006 disk7006.old")).isZero();
        assertThat(restore("")).as("after the loss of the folder").isZero();
        assertStartsWith(saved);
    }

    @Test
    void shouldRestoreKeptKeys() throws Exception {
        try (NettyNode owner = NettyNode.builder(new MapStore()).start()) {
            PlainClient.ask(owner.address(), "CLUSTER SET-CONFIG-EPOCH 1");
            PlainClient.ask(owner.address(), "CLUSTER ADDSLOTS 15495");
            try (NettyNode node = startWithKey()) {
                node.meet("127.0.0.1", owner.address().getPort());
                PlainClient.await(
                        () -> node.call(core -> core.state().keptSlots().contains(15_495)));
                assertThat(backUp("")).as(output).isZero();
            }
            assertThat(restore("")).as(output).isZero();
            try (NettyNode node = start()) {
                assertThat(PlainClient.ask(node.address(), "CLUSTER GETKEYSINSLOT 15495 9"))
                        .isEqualTo("[a]");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mktemp", "sqlite3", "cp", "mv"})
    void shouldLeaveNoBackupAndKeepTheFolderIfAStepFails(String program) throws Exception {
        String failing = program + "() { return 1; }\n";
        startWithKey().close();
        assertThat(backUp(failing)).isNotZero();
        assertThat(folder.resolve("backup7006")).doesNotExist();
        assertThat(restore("")).as("without a backup").isNotZero();

        assertThat(backUp("")).as(output).isZero();
        if (!program.equals("sqlite3")) {
            assertThat(restore(failing)).isNotZero();
        }
        assertThat(folder.resolve("disk7006.old")).doesNotExist();
        assertStartsWith(0);
    }

    @Test
    void shouldHandOverOnlyAnEmptySlot() throws Exception {
        Path cli = Programs.cli();
        try (TestCluster cluster = Members.servers(1, 0)
                        .nodeTimeout(Duration.ofSeconds(15))
                        .start();
                NodeHost node = Members.met(cluster, Members.like(cluster).nodeTimeout(15_000))) {
            TestNode server = cluster.node(0);
            String target = PlainClient.ask(node.address(), "CLUSTER MYID");
            String script = block("docs/node/resharding.md", "COUNTKEYSINSLOT")
                    .replace("valkey-cli", "'" + cli + "'")
                    .replace("-p 7000 ", "-p " + server.port() + " ")
                    .replace("-p 7006 ", "-p " + node.address().getPort() + " ")
                    .replace(" ID-OF-7000", " " + server.id());
            String key = "{" + HashTag.forSlot(5) + "}";
            server.call("SET", key, "value");
            assertThat(run(script.replace(" ID", " " + "f".repeat(40)))).isNotZero();
            assertThat(output).contains("I don't know about node");

            assertThat(run(script.replace(" ID", " " + target))).isNotZero();
            assertThat(output.lines()).containsExactly("OK", "OK");
            assertThat(server.text("GET", key)).isEqualTo("value");

            server.call("DEL", key);
            assertThat(run(script.replace(" ID", " " + target))).as(output).isZero();
            assertThat(PlainClient.ask(node.address(), "SET " + key + " new")).isEqualTo("+OK");
            assertThat(server.slots().contains(5)).isFalse();
        }
    }
}
