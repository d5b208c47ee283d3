package io.clusterwire.testkit.internal.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.slot.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A valkey-server or redis-server with a folder of its own. */
public final class ServerProcess extends Node {
    /** Replicas log in as this user, so that a node can refuse them and still serve its clients. */
    private static final String REPLICA_USER = "clusterwire-replica";

    private static final String UNKNOWN_USER = "clusterwire-isolated";
    private static final int SHOWN_LINES = 20;

    /** The pings give a new replica an offset above 0, without which CLUSTER SLOTS does not list it. */
    private static final String DEFAULTS = """
            cluster-enabled yes
            save ""
            repl-diskless-sync yes
            repl-diskless-sync-delay 0
            repl-ping-replica-period 1
            """;

    private final Path program;
    private final Path folder;
    private final int announcedBusPort;
    private volatile @Nullable Process process;
    private volatile boolean isStopped;

    ServerProcess(Backend backend, Path program) throws IOException {
        super(backend);
        this.program = program;
        folder = Files.createDirectories(backend.workspace().folder.resolve("" + port()));
        announcedBusPort = backend.setup.canIsolate() ? backend.relay().open(this, super.busPort()) : super.busPort();
    }

    @Override
    public int busPort() {
        return announcedBusPort;
    }

    public Path logFile() {
        return folder.resolve("server.log");
    }

    public Path nodesConf() {
        return folder.resolve("nodes.conf");
    }

    /** {@return the process of the last run} */
    public Process process() {
        return Objects.requireNonNull(process);
    }

    @Override
    public synchronized void start() throws IOException {
        requireDown();
        Path file = Files.writeString(folder.resolve("redis.conf"), configuration());
        Process started = backend.workspace()
                .start(new ProcessBuilder(program.toString(), file.toString())
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(logFile().toFile())));
        isStopped = false;
        process = started;
        started.getOutputStream().close();
        await("the start", () -> started.isAlive() ? greet(started) : Optional.empty());
        if (!started.isAlive()) {
            throw new IOException(
                    program + " at " + this + " ended with status " + started.exitValue() + ":\n" + endOfLog());
        }
    }

    private Optional<String> greet(Process started) throws IOException {
        // Whatever else has taken the port may never reply.
        try (Connection connection = new Connection(this, Duration.ofSeconds(2))) {
            Map<String, String> info = Connection.fields(List.of(connection.ask("INFO")));
            if (!("" + started.pid()).equals(info.get("process_id"))) {
                return Optional.of("another process replies at its port (expected: " + program
                        + " itself; a script must use exec)");
            }
            identify(NodeId.parse(connection.ask("CLUSTER", "MYID").text()));
            return Poll.unless("0".equals(info.get("loading")), "it is loading its data");
        }
    }

    private String configuration() throws IOException {
        Setup setup = backend.setup;
        List<String> lines = new ArrayList<>(DEFAULTS.lines().toList());
        lines.add("bind " + HOST);
        lines.add("port " + (setup.tls() ? 0 : port()));
        lines.add("cluster-node-timeout " + setup.nodeTimeout().toMillis());
        if (setup.tls()) {
            Tls tls = backend.tls();
            lines.addAll(List.of("tls-port " + port(), "tls-cluster yes", "tls-replication yes"));
            lines.add("tls-auth-clients no");
            lines.add("tls-cert-file " + quoted(tls.certificate));
            lines.add("tls-ca-cert-file " + quoted(tls.certificate));
            lines.add("tls-key-file " + quoted(tls.privateKey));
        }
        String password = setup.password();
        if (!password.isEmpty()) {
            lines.addAll(List.of("requirepass " + quoted(password), "masterauth " + quoted(password)));
        }
        if (setup.canIsolate()) {
            String secret = password.isEmpty() ? REPLICA_USER : password;
            lines.add("cluster-announce-bus-port " + announcedBusPort);
            lines.add(
                    "user " + REPLICA_USER + (isIsolated() ? " off " : " on ") + quoted(">" + secret) + " ~* &* +@all");
            lines.addAll(List.of("masteruser " + ownUser(), "masterauth " + quoted(secret)));
        }
        setup.settings().forEach(setting -> lines.add(setting.getKey() + " " + setting.getValue()));
        return String.join("\n", lines) + "\n";
    }

    private String ownUser() {
        return isIsolated() ? UNKNOWN_USER : REPLICA_USER;
    }

    private static String quoted(Object text) {
        return "\"" + HexFormat.of().withPrefix("\\x").formatHex(text.toString().getBytes(UTF_8)) + "\"";
    }

    @Override
    void applyIsolation() throws IOException {
        backend.relay().cutIsolated();
        await("the connections", () -> {
            try (Connection connection = new Connection(this, backend.setup.waitLimit())) {
                connection.ask("ACL", "SETUSER", REPLICA_USER, isIsolated() ? "off" : "on");
                connection.ask("CONFIG", "SET", "masteruser", ownUser());
                if (!isIsolated()) {
                    return Optional.empty();
                }
                connection.ask("CLIENT", "KILL", "USER", REPLICA_USER);
                connection.ask("CLIENT", "KILL", "TYPE", "master");
                // A link can be closed only when its snapshot is complete.
                Map<String, String> info = Connection.fields(List.of(connection.ask("INFO", "replication")));
                return Poll.unless(
                        !"1".equals(info.get("master_sync_in_progress"))
                                && !"up".equals(info.get("master_link_status")),
                        "it still replicates");
            }
        });
    }

    @Override
    public synchronized void kill() {
        if (process != null) {
            Workspace.kill(process());
        }
    }

    @Override
    public synchronized void shutDown() throws IOException {
        freeze(false);
        await("the end", () -> {
            process().destroy(); // Repeated: a server refuses while it writes its first append-only file.
            return Poll.unless(process().waitFor(1, TimeUnit.SECONDS), "it still runs");
        });
    }

    @Override
    public synchronized void wipe() throws IOException {
        kill();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(file -> !file.equals(logFile())).toList()) {
                Workspace.delete(file);
            }
        }
    }

    @Override
    public synchronized void renew() throws IOException {
        super.renew();
        Files.writeString(nodesConf(), emptyNodesConf());
    }

    @Override
    public synchronized void freeze(boolean frozen) throws IOException {
        if (frozen != isFrozen()) {
            String command = frozen ? "kill -STOP $0" : "kill -CONT $0";
            if (!isRunning()
                    || Workspace.awaitExit(
                                    Workspace.shell(command, "" + process().pid()))
                            != 0) {
                throw new IOException("cannot send a signal to " + this);
            }
            isStopped = frozen;
        }
    }

    @Override
    public boolean isRunning() {
        return process != null && process().isAlive();
    }

    @Override
    public boolean isFrozen() {
        return isStopped && isRunning();
    }

    @Override
    public List<String> log() {
        try {
            return new String(Files.readAllBytes(logFile()), UTF_8).lines().toList();
        } catch (IOException e) {
            return List.of("cannot read the log: " + e);
        }
    }

    private void await(String what, Poll.Check check) {
        Poll.until(what + " of " + this, backend.setup.waitLimit(), check, this::endOfLog);
    }

    private String endOfLog() {
        List<String> lines = log();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
    }
}
