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
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-cp", classPath(), main.getName()));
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

    /** Maven can run the tests on the module path, with their classes patched into the module. */
    public static String classPath() {
        return String.join(
                File.pathSeparator,
                System.getProperty("java.class.path"),
                System.getProperty("jdk.module.path", "."),
                "target/test-classes");
    }
}
