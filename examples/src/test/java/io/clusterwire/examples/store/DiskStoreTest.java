package io.clusterwire.examples.store;

import static io.clusterwire.examples.store.Folders.bytes;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.StoredValue;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store as clients see it. DiskNodeIT tests signals, a full disk and resharding. */
class DiskStoreTest {
    @TempDir
    Path folder;

    private SlowDatabase database;
    private NettyNode node;

    @BeforeEach
    void start() throws IOException {
        DiskStore store = new DiskStore(() -> database = new SlowDatabase(new DataFolder(folder).open()));
        node = NettyNode.builder(store).folder(folder).bind();
        String line =
                "%s 127.0.0.1:%d@%d myself,master - 0 0 1 connected 0-16383\nvars currentEpoch 1 lastVoteEpoch 0\n"
                        .formatted("a".repeat(40), node.address().getPort(), node.busPort());
        node.start(NodesTextReader.NODES_CONF.parse(bytes(line)));
    }

    @AfterEach
    void stop() {
        database.resume();
        node.kill();
    }

    private String ask(String line) throws IOException {
        return PlainClient.ask(node.address(), line);
    }

    private PlainClient send(String line) throws IOException {
        PlainClient client = new PlainClient(node.address());
        // Both requests arrive together, so the node has executed the second when it replies to the first.
        client.write(PlainClient.request("PING") + PlainClient.request(line));
        assertThat(client.read()).isEqualTo("+PONG");
        return client;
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

    /** A reply that precedes its commit cannot be an error. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReplyWithTheOutcomeOfOneSharedCommit(boolean fails) throws Exception {
        assertThat(ask("SET old 0")).isEqualTo("+OK");
        database.pause();
        try (PlainClient first = send("SET first 1")) {
            database.awaitWaitingCommit();
            try (PlainClient set = send("SET a 2");
                    PlainClient get = send("GET a");
                    PlainClient del = send("DEL old");
                    PlainClient getDeleted = send("GET old");
                    PlainClient delDeleted = send("DEL old")) {
                assertThat(ask("GET other")).isEqualTo("nil");
                database.allowOneCommit();
                assertThat(first.read()).isEqualTo("+OK");
                database.fails = fails;
                database.resume();
                List<String> replies =
                        List.of(set.read(), get.read(), del.read(), getDeleted.read(), delDeleted.read());
                if (fails) {
                    assertThat(replies).allMatch(reply -> reply.startsWith("-ERR a commit has failed"));
                } else {
                    assertThat(replies).containsExactly("+OK", "2", ":1", "nil", ":0");
                }
                assertThat(database.commits).hasValue(3);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDumpOnlyWhatIsCommitted(boolean fails) throws Exception {
        assertThat(ask("DUMP a")).isEqualTo("nil");
        database.pause();
        try (PlainClient set = send("SET a 1");
                PlainClient dump = send("DUMP a")) {
            database.fails = fails;
            database.resume();
            if (fails) {
                assertThat(List.of(set.read(), dump.read())).allMatch(reply -> reply.startsWith("-ERR a commit"));
            } else {
                assertThat(StoredValue.ofDump(bytes(dump.read())).asString()).isEqualTo(bytes("1"));
            }
        }
    }

    /** A kill keeps the page cache, so no test of a crash notices a missing sync. */
    @Test
    void shouldCommitWithASyncBeforeItReplies() throws Exception {
        assertThat(ask("SET a 1")).isEqualTo("+OK");
        assertThat(Folders.query(folder, "SELECT slot, CAST(key AS TEXT), expires_at FROM entries"))
                .containsExactly("15495|a|null");

        Field field = SqliteDatabase.class.getDeclaredField("writer");
        field.setAccessible(true);
        Connection writer = (Connection) field.get(database.real);
        assertThat(Folders.query(writer, "PRAGMA journal_mode")).containsExactly("wal");
        assertThat(Folders.query(writer, "PRAGMA synchronous")).as("FULL").containsExactly("2");
        assertThat(Folders.query(writer, "PRAGMA fullfsync")).containsExactly("1");
    }

    @Test
    void shouldReportAFailedCommitOnceAndRefuseFurtherRequests() throws Exception {
        assertThat(ask("SET a 1")).isEqualTo("+OK");
        assertThat(ask("INFO persistence")).contains("last_commit_status:ok");
        List<Throwable> logged = new CopyOnWriteArrayList<>();
        Handler log = new Handler() {
            @Override
            public void publish(LogRecord entry) {
                if (entry.getThrown() != null) {
                    logged.add(entry.getThrown());
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Logger.getLogger("").addHandler(log);
        try {
            database.fails = true;
            assertThat(ask("SET b 2")).startsWith("-ERR a commit has failed");
            database.fails = false;
            for (String line : List.of("SET c 3", "GET a", "GET b", "DEL a", "DEL c", "DUMP a")) {
                assertThat(ask(line)).as(line).startsWith("-ERR a commit has failed");
            }
            assertThat(ask("INFO persistence")).contains("last_commit_status:err");
            assertThat(logged).extracting(Throwable::getMessage).containsExactly("the disk is full");

            assertThat(ask("CLUSTER DELSLOTS 0")).startsWith("-ERR");
            logged.clear();
            assertThat(ask("CLUSTER DELSLOTS 0")).startsWith("-ERR");
            assertThat(logged).isEmpty();
        } finally {
            Logger.getLogger("").removeHandler(log);
        }
        assertThatThrownBy(node::close).hasMessageContaining("cannot write");
    }

    @Test
    void shouldRefuseOnlyTheRowThatIsTooLarge() throws IOException {
        database.maxRowBytes = 14; // A key of one byte, and a dump of twelve bytes more than its string.
        assertThat(ask("SET a 12")).isEqualTo("-ERR the key and its value exceed 14 bytes");
        assertThat(ask("DBSIZE")).isEqualTo(":0");
        assertThat(ask("SET a 1")).isEqualTo("+OK");
    }

    @Test
    void shouldFailOnlyTheCommandWhoseRowTheDatabaseRefuses() throws Exception {
        database.maxKeyBytes = 3;
        String dump = new String(StoredValue.ofString(bytes("1")).toDump(), ISO_8859_1);
        database.pause();
        try (PlainClient waiting = send("SET abc 1")) {
            assertThat(ask("SET abcd 1")).isEqualTo("-ERR the key exceeds 3 bytes");
            assertThat(ask("RESTORE abcd 0 " + dump)).isEqualTo("-ERR the key exceeds 3 bytes");
            database.resume();
            assertThat(waiting.read()).isEqualTo("+OK");
        }
        assertThat(ask("GET abcd")).isEqualTo("nil");
        assertThat(ask("DEL abcd")).isEqualTo(":0");
        assertThat(ask("SET b 2")).isEqualTo("+OK");
        assertThat(ask("DBSIZE")).isEqualTo(":2");
    }

    @Test
    void shouldRefuseAFolderInUse() throws IOException {
        assertThat(ask("SET a 1")).isEqualTo("+OK");
        assertThatThrownBy(() ->
                        NettyNode.builder(new DiskStore(folder)).folder(folder).start())
                .hasMessageContaining("used by another node");
        assertThatThrownBy(() -> new DiskStore(folder).start(node)).hasMessageContaining("locked");
        assertThat(ask("DEL a")).isEqualTo(":1");
    }
}
