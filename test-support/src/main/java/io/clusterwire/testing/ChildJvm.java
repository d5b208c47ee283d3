package io.clusterwire.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a main class of the tests in another JVM. */
public final class ChildJvm {
    private ChildJvm() {}

    /** Returns what the JVM has printed. Fails unless it ends by itself within a minute, with this exit status. */
    public static String runToExit(int status, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        return runToExit(status, List.of(), main, arguments);
    }

    /** The same, with options for the JVM. */
    public static String runToExit(int status, List<String> options, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-cp", classPath(), main.getName()));
        command.addAll(1, options);
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile("child-jvm", ".log");
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertTrue(process.waitFor(1, TimeUnit.MINUTES), "the JVM has not ended");
            } finally {
                process.destroyForcibly().waitFor();
            }
            String printed = Files.readString(output);
            assertEquals(status, process.exitValue(), printed);
            return printed;
        } finally {
            Files.delete(output);
        }
    }

    /**
     * Returns how many blocks of direct memory a program frees with this heap, such as {@code 256m}. The JVM logs a
     * handshake with all threads for each. Netty 4.1 frees memory without one.
     */
    public static long countFreedBlocks(String heap, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        List<String> options = List.of("-Xmx" + heap, "-Xlog:handshake", "-XX:TieredStopAtLevel=1");
        return runToExit(0, options, main, arguments)
                .lines()
                .filter(line -> line.contains("CloseScopedMemory"))
                .count();
    }

    /** Maven can run the tests on the module path, with their classes patched into the module. */
    public static String classPath() {
        return String.join(
                File.pathSeparator,
                System.getProperty("java.class.path"),
                System.getProperty("jdk.module.path", "."),
                "target/test-classes");
    }
}
