package io.clusterwire.testkit.internal.backend;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of a cluster. The lists are not copied: they are read whenever a node is created or started.
 *
 * @param programs the servers, used in turn; empty for Java nodes
 * @param settings further lines of redis.conf, as names and values
 * @param password empty for none
 * @param waitLimit the longest time for one wait or reply
 */
public record Setup(
        List<Path> programs,
        List<Map.Entry<String, String>> settings,
        Duration nodeTimeout,
        String password,
        boolean tls,
        Duration waitLimit) {
    /** Whether servers can be cut off: that needs these settings for itself. */
    boolean canIsolate() {
        return settings.stream()
                .noneMatch(setting ->
                        setting.getKey().matches("cluster-announce-bus-port|aclfile|(master|primary)(user|auth)"));
    }

    /** {@return valkey-server or redis-server from the path} */
    public static Optional<Path> installedServer() {
        List<String> folders = List.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1));
        return Stream.of("valkey-server", "redis-server")
                .flatMap(name -> folders.stream().map(folder -> new File(folder, name)))
                .filter(file -> file.isFile() && file.canExecute())
                .map(file -> file.toPath().toAbsolutePath())
                .findFirst();
    }
}
