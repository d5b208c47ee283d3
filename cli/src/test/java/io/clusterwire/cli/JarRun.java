package io.clusterwire.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One run of the packaged jar as a process of its own, in the C locale, where nothing but ASCII survives by luck.
 *
 * @param status exit status
 * @param out standard output
 * @param err standard error
 */
public record JarRun(int status, String out, String err) {
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String JAR =
            Path.of("target", "clusterwire.jar").toAbsolutePath().toString();

    public static JarRun of(String... args) throws IOException, InterruptedException {
        return with(new byte[0], args);
    }

    public static JarRun with(byte[] input, String... args) throws IOException, InterruptedException {
        return run(List.of(JAVA, "-jar", JAR), input, args);
    }

    /** With standard input closed, by a POSIX shell. */
    public static JarRun withoutInput(String... args) throws IOException, InterruptedException {
        return run(List.of("sh", "-c", "exec \"$0\" \"$@\" <&-", JAVA, "-jar", JAR), new byte[0], args);
    }

    /** Runs a line of a POSIX shell, in which {@code "$JAVA" -jar "$JAR"} is the program. */
    public static JarRun inShell(String line) throws IOException, InterruptedException {
        return run(List.of("env", "JAVA=" + JAVA, "JAR=" + JAR, "sh", "-c", line), new byte[0]);
    }

    private static JarRun run(List<String> program, byte[] input, String... args)
            throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("clusterwire-it");
        Path in = Files.write(folder.resolve("in"), input);
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        try {
            List<String> command = new ArrayList<>(program);
            command.addAll(List.of(args));
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectInput(in.toFile())
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile());
            builder.environment().put("LC_ALL", "C");
            builder.environment().remove("JAVA_TOOL_OPTIONS");
            int status = builder.start().waitFor();
            return new JarRun(
                    status,
                    Files.readString(out, StandardCharsets.UTF_8),
                    Files.readString(err, StandardCharsets.UTF_8));
        } finally {
            for (Path file : List.of(in, out, err, folder)) {
                Files.deleteIfExists(file);
            }
        }
    }
}
