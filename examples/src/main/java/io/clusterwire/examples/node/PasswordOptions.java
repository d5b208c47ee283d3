package io.clusterwire.examples.node;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The password of the commands that start nodes. */
final class PasswordOptions {
    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Its first line is the password for clients and of the primary: requirepass and masterauth."
                    + " A password is needed unless --host is a loopback address.")
    private @Nullable Path file;

    @Option(
            names = "--password",
            paramLabel = "TEXT",
            description = "The password itself, which the process list shows. An empty one admits every client.")
    private @Nullable String text;

    /** Returns the password of a node at this address, empty for none. */
    String read(InetAddress host) throws IOException {
        if (file != null && text != null) {
            throw usage("give either --password-file or --password");
        }
        if (file != null) {
            return firstLine(file);
        }
        if (text == null && !host.isLoopbackAddress()) {
            throw usage("other hosts can reach " + host.getHostAddress()
                    + ": set a password with --password-file, or admit every client with --password ''");
        }
        return text == null ? "" : text;
    }

    /** An empty file is an accident, and must not open the node. */
    private static String firstLine(Path file) throws IOException {
        String content;
        try {
            content = Files.readString(file);
        } catch (IOException e) {
            throw new IOException("cannot read the password file " + file + ": " + e, e);
        }
        String line = content.replaceFirst("^\uFEFF", "").lines().findFirst().orElse("");
        if (line.isEmpty()) {
            throw new IOException("the first line of the password file " + file + " is empty");
        }
        return line;
    }

    private ParameterException usage(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }
}
