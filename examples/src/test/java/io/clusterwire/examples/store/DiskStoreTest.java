package io.clusterwire.examples.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.NodeBuilder;
import io.clusterwire.netty.node.StoredValue;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** DiskNodeIT tests signals, a full disk and resharding. */
class DiskStoreTest {
    @TempDir
    Path folder;

    private DiskStore store;
    private NettyNode node;

    private NodeBuilder builder() {
        store = new DiskStore(folder);
        return NettyNode.builder(store).folder(folder);
    }

    @BeforeEach
    void start() throws IOException {
        node = builder().bind();
        String line =
                "%s 127.0.0.1:%d@%d myself,master - 0 0 1 connected 0-16383\nvars currentEpoch 1 lastVoteEpoch 0\n"
                        .formatted("a".repeat(40), node.address().getPort(), node.busPort());
        node.start(NodesTextReader.NODES_CONF.parse(bytes(line)));
    }

    @AfterEach
    void stop() {
        node.kill();
    }

    /** Opens the folder again without a node, so that this thread may call the store. */
    private void reopen() throws IOException {
        node.close();
        store.stop(false);
        store = new DiskStore(folder);
        store.start(node);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    private String ask(String line) throws IOException {
        return PlainClient.ask(node.address(), line);
    }

    private Object field(String name) throws ReflectiveOperationException {
        Field field = DiskStore.class.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(store);
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> contents = new HashMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                contents.put(file, Files.readString(file, ISO_8859_1));
            }
        }
        return contents;
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "", "\0\377\r\n"})
    void shouldGetSetAndDelete(String key) throws IOException {
        assertThat(ask("GET " + key)).isEqualTo("nil");
        assertThat(ask("SET " + key + " old")).isEqualTo("+OK");
        assertThat(ask("SET " + key + " " + key)).isEqualTo("+OK");
        assertThat(ask("GET " + key)).isEqualTo(key);
        assertThat(ask("CLUSTER GETKEYSINSLOT " + SlotHash.slot(bytes(key)) + " 9"))
                .isEqualTo("[" + key + "]");
        assertThat(ask("DBSIZE")).isEqualTo(":1");
        assertThat(ask("DEL " + key)).isEqualTo(":1");
        assertThat(ask("DEL " + key)).isEqualTo(":0");
        assertThat(ask("DBSIZE")).isEqualTo(":0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReplyWithTheOutcomeOfOneSharedCommit(boolean fails) throws Exception {
        MVStore database = (MVStore) field("database");
        long version = database.getCurrentVersion();
        CompletableFuture<Boolean> slowDisk = new CompletableFuture<>();
        ((Executor) field("committer")).execute(slowDisk::join);
        try (PlainClient first = new PlainClient(node.address());
                PlainClient second = new PlainClient(node.address());
                PlainClient reader = new PlainClient(node.address())) {
            first.write(PlainClient.request("SET a 1"));
            second.write(PlainClient.request("SET b 2"));
            PlainClient.await(() -> ask("DBSIZE").equals(":2"));
            reader.write(PlainClient.request("PING") + PlainClient.request("GET a"));
            assertThat(reader.read()).isEqualTo("+PONG");
            assertThat(ask("GET other")).isEqualTo("nil");
            if (fails) {
                database.getFileStore().close();
            }
            slowDisk.complete(true);
            List<String> replies = List.of(first.read(), second.read(), reader.read());
            if (fails) {
                assertThat(replies).allMatch(reply -> reply.startsWith("-ERR"));
                assertThat(ask("SET c 3")).startsWith("-ERR");
                assertThat(ask("CLUSTER DELSLOTS 0")).startsWith("-ERR");
                assertThatThrownBy(node::close).hasMessageContaining("cannot write");
            } else {
                assertThat(replies).containsExactly("+OK", "+OK", "1");
                assertThat(database.getCurrentVersion()).isEqualTo(version + 1);
            }
        } finally {
            slowDisk.complete(true);
        }
    }

    @Test
    void shouldKeepSlotsApartAndKeepExpiries() throws IOException {
        reopen();
        for (int slot : List.of(0, 1, 2, 16383)) {
            for (int i = 0; i < (slot == 1 ? 1001 : 2); i++) {
                StoredValue value = StoredValue.ofList(List.of(bytes("x"))).withExpiry(i == 0 ? 1 : Long.MAX_VALUE);
                store.write(bytes("{" + HashTag.forSlot(slot) + "}" + i), value);
            }
        }
        store.drop(1);
        reopen();
        assertThat(store.count(1)).isZero();
        assertThat(store.keys(1, 9)).isEmpty();
        for (int slot : List.of(0, 2, 16383)) {
            String tag = "{" + HashTag.forSlot(slot) + "}";
            assertThat(store.keys(slot, 9)).containsExactlyInAnyOrder(bytes(tag + 0), bytes(tag + 1));
            assertThat(store.keys(slot, 1)).hasSize(1);
            assertThat(store.read(bytes(tag + 0))).isNull();
            assertThat(store.read(bytes(tag + 1)).expiresAt()).isEqualTo(Long.MAX_VALUE);
        }
        store.stop(true);
    }

    /** The values look like headers of H2, and their sizes make it place commits in gaps of the file. */
    @Test
    void shouldFindTheLastCommitAndReuseSpace() throws IOException {
        Random random = new Random(Long.getLong("disk.seed", 1));
        Map<String, byte[]> expected = new HashMap<>();
        reopen();
        for (int round = 0; round < Integer.getInteger("disk.restarts", 60); round++) {
            for (int i = random.nextInt(12); i >= 0; i--) {
                String key = "chunk:" + random.nextInt(20);
                expected.put(key, bytes("chunk:1\n".repeat(random.nextInt(2000))));
                store.write(bytes(key), StoredValue.ofString(expected.get(key)));
                store.whenDurable().join();
            }
            reopen();
            expected.forEach((key, value) ->
                    assertThat(store.read(bytes(key)).asString()).isEqualTo(value));
        }
        store.stop(true);
        assertThat(Files.size(folder.resolve("data.mv"))).isLessThan(2_000_000);
    }

    @Test
    void shouldRefuseAFolderInUse() throws IOException {
        assertThat(ask("SET a 1")).isEqualTo("+OK");
        assertThatThrownBy(() -> builder().start()).hasMessageContaining("used by another node");
        assertThatThrownBy(() -> new DiskStore(folder).start(node)).hasMessageContaining("locked");
        assertThat(ask("DEL a")).isEqualTo(":1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "empty", "text", "headers only", "last byte", "last block", "key", "value"})
    void shouldRefuseADamagedFileAndLeaveIt(String damage) throws IOException {
        assertThat(ask("SET first 1")).isEqualTo("+OK");
        assertThat(ask("SET second " + "v".repeat(99))).isEqualTo("+OK");
        node.close();
        Path data = folder.resolve("data.mv");
        String whole = Files.readString(data, ISO_8859_1);
        String damaged = switch (damage) {
            case "text" -> "no database\n".repeat(1000);
            case "headers only" -> whole.substring(0, 8192);
            case "last byte" -> whole.substring(0, whole.length() - 1);
            case "last block" -> whole.substring(0, whole.length() - 4096);
            case "key" -> whole.replace(base64("second"), base64("sekond"));
            case "value" -> whole.replace(base64("vvv"), base64("vwv"));
            default -> "";
        };
        Files.writeString(data, damaged, ISO_8859_1);
        if (damage.equals("missing")) {
            Files.delete(data);
        }
        Map<Path, String> before = files();
        assertThatThrownBy(() -> builder().start())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot open " + data);
        assertThat(files()).isEqualTo(before);

        Files.writeString(data, whole, ISO_8859_1);
        node = builder().start();
        assertThat(ask("DBSIZE")).isEqualTo(":2");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 50})
    void shouldRefuseAFolderWithBothFilesTruncated(int percent) throws IOException {
        for (int i = 0; i < 12; i++) {
            assertThat(ask("SET " + i + " " + "v".repeat(5000))).isEqualTo("+OK");
        }
        node.close();
        for (Path file : List.of(folder.resolve("data.mv"), folder.resolve("data.version"))) {
            byte[] whole = Files.readAllBytes(file);
            Files.write(file, Arrays.copyOf(whole, whole.length * percent / 100));
        }
        Map<Path, String> before = files();
        assertThatThrownBy(() -> node = builder().start()).hasMessageContaining("data.version is damaged");
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void shouldOpenABackupOnlyWithoutTheNewerVersion() throws IOException {
        assertThat(ask("SET a 1")).isEqualTo("+OK");
        node.close();
        byte[] backup = Files.readAllBytes(folder.resolve("data.mv"));
        reopen();
        store.delete(bytes("a"));
        store.stop(true);
        Files.write(folder.resolve("data.mv"), backup);
        assertThatThrownBy(() -> builder().start()).hasMessageContaining("lacks confirmed writes");

        Files.delete(folder.resolve("data.version"));
        node = builder().start();
        assertThat(ask("DBSIZE")).isEqualTo(":1");
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(bytes(text));
    }
}
