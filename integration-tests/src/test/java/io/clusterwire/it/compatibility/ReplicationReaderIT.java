package io.clusterwire.it.compatibility;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.it.support.Live;
import io.clusterwire.resp.ReplicationReader;
import io.clusterwire.resp.ReplicationReader.Event;
import io.clusterwire.resp.RespException;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.testing.PlainClient;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the replication stream and the append-only files of a server. */
@Live
class ReplicationReaderIT {
    private static final String LARGE = "x".repeat(300_000);

    @TempDir
    Path folder;

    private LoneServer server;

    @BeforeEach
    void start() throws Exception {
        server = LoneServer.standalone(folder);
        // No PING moves the offset between a write and INFO.
        server.call("CONFIG", "SET", "repl-ping-replica-period", "3600", "repl-diskless-sync-delay", "0");
        server.call("CONFIG", "SET", "rdbcompression", "no");
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theProgramOfTheManualPrintsEachWriteWithItsOffset(boolean diskless, @TempDir Path copy) throws Exception {
        // The slow snapshot makes the server send keep-alive newlines.
        server.call("CONFIG", "SET", "repl-diskless-sync", diskless ? "yes" : "no");
        server.call("CONFIG", "SET", "repl-diskless-sync-delay", "2", "rdb-key-save-delay", diskless ? "0" : "2000000");
        server.call("SET", "before", LARGE);
        Path output = copy.resolve("output");
        Process program = startProgram(server, copy);
        try {
            PlainClient.await(() -> server.call("INFO", "replication").text().contains("state=online"));
            server.call("SET", "a", "1");
            String first = info("master_repl_offset") + " [SET, a, 1]";
            transaction("RPUSH", "list", LARGE);
            long end = Long.parseLong(info("master_repl_offset"));
            assertThat(server.call("WAIT", "1", "50000").longValue()).isEqualTo(1);
            server.call("CLIENT", "KILL", "TYPE", "replica");
            assertThat(program.waitFor(60, TimeUnit.SECONDS)).isTrue();
            List<String> lines = Files.readAllLines(output);
            assertThat(lines.stream().map(line -> line.replaceAll("^\\d+ \\[|[],].*", "")))
                    .as(Files.readString(copy.resolve("errors")))
                    .containsExactly("SELECT", "SET", "MULTI", "RPUSH", "RPUSH", "EXEC");
            assertThat(lines).contains(first, end + " [EXEC]");
        } finally {
            program.destroyForcibly().waitFor();
        }
        assertThat(Files.readString(folder.resolve("log")))
                .contains(diskless ? "target: replicas sockets" : "target: disk");
        try (LoneServer loaded = LoneServer.standalone(copy)) {
            assertThat(loaded.call("GET", "before").text()).isEqualTo(LARGE);
        }
        // The file ends with the snapshot: its end opcode and a checksum.
        byte[] snapshot = Files.readAllBytes(copy.resolve("dump.rdb"));
        assertThat(snapshot[snapshot.length - 9]).isEqualTo((byte) 0xff);
    }

    private static Process startProgram(LoneServer source, Path copy) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.clusterwire.examples.guide.FollowPrimary",
                        "127.0.0.1",
                        "" + source.port(),
                        copy.resolve("dump.rdb").toString())
                .redirectOutput(copy.resolve("output").toFile())
                .redirectError(copy.resolve("errors").toFile())
                .start();
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "yes"})
    void behindAReplicaTheSnapshotNamesTheDatabase(String diskless, @TempDir Path other, @TempDir Path copy)
            throws Exception {
        try (LoneServer replica = LoneServer.standalone(other)) {
            replica.call("CONFIG", "SET", "repl-diskless-sync", diskless, "repl-diskless-sync-delay", "0");
            replica.call("REPLICAOF", "127.0.0.1", "" + server.port());
            PlainClient.await(() -> replica.call("INFO").text().contains("master_link_status:up"));
            server.call("SELECT", "3");
            server.call("SET", "before", "1");
            PlainClient.await(() -> replica.call("INFO").text().contains("db3:keys=1"));

            ReplicationReader reader = ReplicationReader.afterPsync("?", -1);
            follow(replica, reader, "?", -1, Event.SNAPSHOT_END);
            assertThat(reader.database()).isEqualTo(3);

            Process program = startProgram(replica, copy);
            try {
                PlainClient.await(() -> replica.call("INFO", "stats").text().contains("sync_full:2")
                        && replica.call("INFO", "replication").text().contains("state=online"));
                server.call("SET", "after", "2");
                PlainClient.await(() -> Files.readString(copy.resolve("output")).contains("\n"));
                assertThat(Files.readAllLines(copy.resolve("output")))
                        .containsExactly(info("master_repl_offset") + " [SET, after, 2] in database 3");
            } finally {
                program.destroyForcibly().waitFor();
            }
            assertThat(Files.readString(other.resolve("log")))
                    .contains(diskless.equals("yes") ? "target: replicas sockets" : "target: disk");
        }
    }

    @Test
    void aContinuedStreamKeepsItsDatabase() throws Exception {
        ReplicationReader reader = ReplicationReader.afterPsync("?", -1);
        follow(server, reader, "?", -1, Event.SNAPSHOT_END);
        server.call("SELECT", "3");
        // Only the first write has a SELECT before it.
        for (int commands : new int[] {2, 1}) {
            server.call("SET", "a", "1");
            String id = reader.replicationId();
            long offset = reader.committedOffset() + 1;
            reader = ReplicationReader.afterPsync(id, offset).startInDatabase(reader.committedDatabase());
            assertThat(follow(server, reader, id, offset, Event.COMMAND))
                    .startsWith(Event.CONTINUE)
                    .hasSize(1 + commands);
            assertThat(reader.database()).isEqualTo(3);
        }
    }

    @Test
    void aStreamContinuesAtItsCommittedOffset() throws Exception {
        ReplicationReader first = ReplicationReader.afterPsync("?", -1);
        assertThat(follow(server, first, "?", -1, Event.SNAPSHOT_END)).startsWith(Event.FULL_RESYNC);
        server.call("SET", "a", "1");
        String end = info("master_repl_offset");
        long next = first.committedOffset() + 1;
        ReplicationReader second = ReplicationReader.afterPsync(first.replicationId(), next);
        assertThat(follow(server, second, first.replicationId(), next, Event.COMMAND))
                .startsWith(Event.CONTINUE, Event.COMMAND, Event.COMMAND);
        assertThat(second.replicationId()).isEqualTo(info("master_replid"));
        assertThat(second.committedOffset()).hasToString(end);
    }

    /** Reads up to an event at the current offset of the server. */
    private List<Event> follow(LoneServer source, ReplicationReader reader, String id, long offset, Event last)
            throws IOException {
        long end = Long.parseLong(info("master_repl_offset"));
        List<Event> events = new ArrayList<>();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), source.port())) {
            socket.setSoTimeout(60_000);
            RespWriter.writeCommand(socket.getOutputStream(), "REPLCONF", "capa", "eof", "capa", "psync2");
            assertThat(socket.getInputStream().readNBytes(5))
                    .asString(ISO_8859_1)
                    .isEqualTo("+OK\r\n");
            RespWriter.writeCommand(socket.getOutputStream(), "PSYNC", id, Long.toString(offset));
            ByteBuf in = Unpooled.buffer();
            for (Event event = Event.NEED_MORE; event != last || reader.offset() < end; ) {
                event = reader.next(in);
                if (event == Event.NEED_MORE) {
                    assertThat(in.writeBytes(socket.getInputStream(), 7)).isPositive();
                } else {
                    events.add(event);
                }
            }
        }
        return events;
    }

    @Test
    void aServerTruncatesAnAofWhereTheReaderSays(@TempDir Path copies) throws Exception {
        server.call("CONFIG", "SET", "aof-timestamp-enabled", "yes", "appendfsync", "always", "appendonly", "yes");
        PlainClient.await(() -> info("aof_rewrite_in_progress").equals("0"));
        server.call("SET", "a", "#1\r\n");
        transaction("INCR", "b");
        byte[] whole = Files.readAllBytes(aof(folder, ".incr.aof"));
        ReplicationReader reader = ReplicationReader.ofAof();
        assertThat(items(reader, whole))
                .startsWith("TS")
                .filteredOn(item -> !item.equals("TS"))
                .containsExactly("SELECT", "SET", "MULTI", "INCR", "INCR", "EXEC");
        reader.requireComplete();
        assertThatThrownBy(() -> items(ReplicationReader.ofAof(), Files.readAllBytes(aof(folder, ".base.rdb"))))
                .isInstanceOf(RespException.class)
                .hasMessageContaining("RDB preamble");

        // Not inside a command of the transaction: servers then leave the MULTI in the file.
        String text = new String(whole, ISO_8859_1);
        for (int size : new int[] {text.indexOf("#1"), text.lastIndexOf('*')}) {
            byte[] truncated = Arrays.copyOf(whole, size);
            ReplicationReader cut = ReplicationReader.ofAof();
            items(cut, truncated);
            Path copy = Files.createDirectory(copies.resolve("cut" + size));
            Files.write(copy.resolve("appendonly.aof"), truncated);
            LoneServer.standalone(copy, "appendonly", "yes").close();
            assertThatThrownBy(cut::requireComplete)
                    .hasFieldOrPropertyWithValue("offset", Files.size(aof(copy, "appendonly.aof")));
        }
    }

    @Test
    void aFolderWithoutRdbPreambleIsReadInTheOrderOfItsManifest() throws Exception {
        server.call("SELECT", "3");
        server.call("SET", "a", "1");
        server.call("CONFIG", "SET", "aof-use-rdb-preamble", "no", "appendfsync", "always", "appendonly", "yes");
        PlainClient.await(() -> info("aof_rewrite_in_progress").equals("0"));
        server.call("DEL", "a");
        List<String> read = new ArrayList<>();
        for (String line : Files.readAllLines(aof(folder, ".manifest"))) {
            String[] words = line.split(" ", -1); // file NAME seq N type T
            ReplicationReader reader = ReplicationReader.ofAof();
            List<String> items = items(reader, Files.readAllBytes(aof(folder, words[1])));
            read.add(words[5] + " " + items + " " + reader.database());
        }
        assertThat(read).containsExactly("b [SELECT, SET] 3", "i [SELECT, DEL] 3");
    }

    private static List<String> items(ReplicationReader reader, byte[] file) {
        List<String> items = new ArrayList<>();
        ByteBuf in = Unpooled.wrappedBuffer(file);
        for (Event event = reader.next(in); event != Event.NEED_MORE; event = reader.next(in)) {
            items.add(
                    event == Event.COMMAND
                            ? new String(reader.command().copyArguments(in)[0], ISO_8859_1)
                            : in.toString(reader.index(), reader.length(), ISO_8859_1)
                                    .replaceFirst(":\\d+$", ""));
        }
        return items;
    }

    private static Path aof(Path folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("appendonlydir"))) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Servers leave out MULTI and EXEC around a single write, so the command runs twice. */
    private void transaction(String... command) throws IOException {
        server.call("MULTI");
        server.call(command);
        server.call(command);
        server.call("EXEC");
    }

    private String info(String field) throws IOException {
        return server.call("INFO").text().replaceFirst("(?s).*\n" + field + ":(\\S*).*", "$1");
    }
}
