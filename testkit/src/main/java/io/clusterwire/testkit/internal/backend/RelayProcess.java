package io.clusterwire.testkit.internal.backend;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.testkit.internal.relay.BusRelay;
import io.clusterwire.testkit.internal.relay.Route;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Starts and controls the {@link BusRelay} of a cluster. Its JVM starts while the servers do, and ends with the workspace. Thread-safe. */
final class RelayProcess {
    /** A small JVM that starts quickly. */
    private static final List<String> OPTIONS = List.of(
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-Xms16m",
            "-Xmx512m",
            "-Dio.netty.allocator.type=unpooled",
            "-Dio.netty.leakDetection.level=disabled",
            "-Dio.netty.jfr.enabled=false",
            "-Dio.netty.machineId=00:00:00:00:00:01");

    /** A class of each jar that the relay needs. */
    private static final List<String> CLASSES = List.of(
            BusRelay.class.getName(),
            "io.netty.util.Version",
            "io.netty.buffer.ByteBuf",
            "io.netty.resolver.AddressResolver",
            "io.netty.channel.Channel",
            "io.netty.channel.unix.UnixChannel",
            "io.netty.handler.codec.ByteToMessageDecoder",
            "io.netty.handler.ssl.SslContext");

    private final Path log;
    private final PrintWriter input;
    private final BufferedReader output;

    RelayProcess(Workspace workspace, @Nullable Tls tls, Duration nodeTimeout) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(classOptions());
        command.addAll(List.of(BusRelay.class.getName(), "" + nodeTimeout.toMillis()));
        if (tls != null) {
            command.addAll(List.of(tls.certificate.toString(), tls.privateKey.toString()));
        }
        log = workspace.folder.resolve("relay.log");
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(log.toFile());
        // These can name a debugger's port, an agent or another collector.
        builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        Process process = workspace.start(builder);
        input = new PrintWriter(process.outputWriter(US_ASCII), true);
        output = process.inputReader(US_ASCII);
    }

    /** Test runners hide the real class path, so it is collected from the classes. */
    private static List<String> classOptions() throws IOException {
        Set<String> entries = new LinkedHashSet<>();
        Set<String> modules = new LinkedHashSet<>();
        for (String name : CLASSES) {
            try {
                Class<?> type = Class.forName(name, false, RelayProcess.class.getClassLoader());
                CodeSource source = type.getProtectionDomain().getCodeSource();
                URL location = source == null ? null : source.getLocation();
                if (location != null && location.getProtocol().equals("file")) {
                    entries.add(Path.of(location.toURI()).toString());
                } else if (location != null && location.getProtocol().equals("jrt")) {
                    modules.add("--add-modules=" + type.getModule().getName());
                } else {
                    throw noRelay(name + " is not in a jar file or folder", null);
                }
            } catch (ClassNotFoundException e) {
                // A minimized jar lacks the classes that nothing uses.
            } catch (URISyntaxException e) {
                throw noRelay("the jar of " + name + " was not found", e);
            }
        }
        List<String> options = new ArrayList<>(modules);
        options.addAll(List.of("-cp", String.join(File.pathSeparator, entries)));
        return options;
    }

    private static IOException noRelay(String reason, @Nullable Exception cause) {
        return new IOException(
                "cannot start the relay for isolate(): " + reason
                        + ". To run without it, add setting(\"cluster-announce-bus-port\", \"0\")",
                cause);
    }

    /** Sends the state of a server, without waiting. {@link #sync} reports a failure. */
    synchronized void update(Route route) {
        input.println(route.toLine());
    }

    /** Frees a port of the relay, and waits for that. */
    synchronized void close(int relayPort) {
        input.println(relayPort);
        takenPorts();
    }

    /** Waits until the relay has applied all updates. Throws unless it listens on the port. */
    synchronized void sync(int relayPort) throws IOException {
        List<String> taken = takenPorts();
        if (taken == null) {
            throw new IOException(
                    "the relay of the cluster bus has ended:\n" + new String(Files.readAllBytes(log), UTF_8));
        }
        if (taken.contains("" + relayPort)) {
            throw new TakenPortException(
                    "the relay of the cluster bus cannot listen: port " + relayPort + " is in use");
        }
    }

    /** Waits until the relay has applied all updates. Returns null if it has ended. */
    private @Nullable List<String> takenPorts() {
        input.println(BusRelay.SYNC);
        try {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                List<String> words = List.of(line.split(" ", -1));
                if (words.get(0).equals(BusRelay.SYNC)) { // The JVM can print warnings.
                    return words.subList(1, words.size());
                }
            }
            return null;
        } catch (IOException e) {
            return null; // The streams of a process close when it is killed.
        }
    }
}
