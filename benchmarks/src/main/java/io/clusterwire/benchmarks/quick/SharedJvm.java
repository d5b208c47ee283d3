package io.clusterwire.benchmarks.quick;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.runner.RunnerException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.ObjectMapper;

/**
 * A child JVM that runs comparisons one after the other, so that its compiler has seen all their kinds of work. The
 * parent sends a line of JSON for each comparison, and gets a line with the scores.
 */
final class SharedJvm implements AutoCloseable {
    /** How many such JVMs repeat each comparison. Each JVM compiles the code differently. */
    static final int COUNT = 5;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SCORES = "scores: ";

    private record Request(String regex, List<String> assignments) {}

    private final Process process;
    private final Writer requests;
    private final BufferedReader replies;

    /** Starts a JVM with the options and the class path of this one. */
    SharedJvm() throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), SharedJvm.class.getName()));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        requests = process.outputWriter(UTF_8);
        replies = process.inputReader(UTF_8);
    }

    /** Returns the scores of the methods that did not fail. */
    List<Score> run(Comparison comparison) throws IOException {
        requests.write(JSON.writeValueAsString(new Request(comparison.regex(), comparison.assignments())) + "\n");
        requests.flush();
        for (String line = replies.readLine(); line != null; line = replies.readLine()) {
            if (line.startsWith(SCORES)) {
                return JSON.readValue(line.substring(SCORES.length()), new TypeReference<>() {});
            }
            System.err.println(line); // such as the output of -verbose:gc
        }
        throw new IOException("the JVM ended while it measured " + comparison + ": see the log above");
    }

    /** Waits until the JVM has ended, so that it does not disturb the next measurement. */
    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }

    /** The child's side. It also ends with its parent, which closes the standard input. */
    public static void main(String[] arguments) throws IOException, RunnerException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        OutputStream out = System.out;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            Request request = JSON.readValue(line, Request.class);
            List<Score> scores =
                    Comparison.select(request.regex, request.assignments).get(0).run(List.of());
            out.write((SCORES + JSON.writeValueAsString(scores) + "\n").getBytes(UTF_8));
            out.flush();
        }
    }
}
