package io.clusterwire.benchmarks.quick;

import io.clusterwire.benchmarks.KeyList;
import io.clusterwire.benchmarks.MixState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.openjdk.jmh.runner.RunnerException;

/** The program of {@code quick.sh}: runs the selected benchmarks with JMH and compares them. */
public final class QuickRun {
    private static final String USAGE =
            "usage: quick.sh [REGEX] [PARAMETER=VALUE,...] [--keys FILE] [--main] [--json FILE] [--charts FOLDER]";

    private final List<Comparison> comparisons = new ArrayList<>();
    private final List<String> jvmArguments = new ArrayList<>();
    private final List<Score> scores = new CopyOnWriteArrayList<>();
    private final Map<String, Path> files = new TreeMap<>();

    QuickRun(String... arguments) throws IOException {
        String regex = "";
        List<String> parameters = new ArrayList<>();
        for (int i = 0; i < arguments.length; i++) {
            String argument = arguments[i];
            if (List.of("--json", "--charts", "--keys").contains(argument) && i + 1 < arguments.length) {
                files.put(argument, Path.of(arguments[++i]));
            } else if (argument.equals("--main")) {
                comparisons.addAll(MainResults.comparisons());
            } else if (argument.startsWith("-")) {
                throw new IllegalArgumentException(
                        "unknown option, or one without its value: " + argument + "\n" + USAGE);
            } else if (argument.contains("=")) {
                parameters.add(argument);
            } else {
                regex = argument;
            }
        }
        Path keys = files.get("--keys");
        if (keys != null) {
            jvmArguments.add("-D" + MixState.FILE + "=" + copyKeys(keys));
            parameters.add("keys=file");
            regex = regex.isEmpty() ? "MixOf" : regex;
        }
        if (!regex.isEmpty() || !parameters.isEmpty()) {
            comparisons.addAll(Comparison.select(regex, parameters));
        } else if (comparisons.isEmpty()) {
            comparisons.addAll(Comparison.select(
                    "MixOf|SlotOfBytesBenchmark\\.(?!floor)", List.of("length=16", "tag=none,front")));
        }
    }

    /** Exits with 1 if an argument is invalid or a benchmark fails. */
    public static void main(String[] args) throws IOException, InterruptedException {
        if (List.of(args).contains("--help")) {
            System.out.println(USAGE);
            return;
        }
        try {
            new QuickRun(args).run();
        } catch (IllegalArgumentException | IOException | RunnerException e) {
            System.err.println("quick.sh: " + e.getMessage());
            System.exit(1);
        }
    }

    List<Comparison> comparisons() {
        return comparisons;
    }

    /** The file is read once, because it may be large or a pipe. */
    private static Path copyKeys(Path file) throws IOException {
        List<byte[]> keys = KeyList.read(file);
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (byte[] key : keys) {
            lines.write('\n');
            lines.writeBytes(key);
        }
        System.err.printf(
                "Measuring %s keys of %s, %s bytes on average.%n", keys.size(), file, lines.size() / keys.size() - 1);
        return Files.write(Comparison.temporaryFile(), lines.toByteArray());
    }

    private void run() throws IOException, RunnerException {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        out.println(QuickReport.machine());
        Thread interrupted =
                new Thread(() -> out.print(QuickReport.pooling(scores).text()));
        Runtime.getRuntime().addShutdownHook(interrupted);
        // The compiled code depends on the classes of buffers that a JVM has seen.
        Collection<List<Comparison>> mixes = comparisons.stream()
                .filter(Comparison::sharesJvm)
                .collect(Collectors.groupingBy(each -> each.parameters().get("buffer")))
                .values();
        List<List<Comparison>> jvms = new ArrayList<>();
        Collections.nCopies(SharedJvm.COUNT, mixes).forEach(jvms::addAll);
        List<Comparison> steps = new ArrayList<>();
        jvms.forEach(steps::addAll);
        comparisons.stream().filter(comparison -> !comparison.sharesJvm()).forEach(steps::add);
        int step = 0;
        for (List<Comparison> shared : jvms) {
            try (SharedJvm jvm = new SharedJvm()) {
                for (Comparison comparison : shared) {
                    showProgress(steps, step++);
                    scores.addAll(jvm.run(comparison));
                }
            }
        }
        for (; step < steps.size(); step++) {
            showProgress(steps, step);
            scores.addAll(steps.get(step).run(jvmArguments));
        }
        int methods = steps.stream().mapToInt(each -> each.methods().size()).sum();
        QuickReport report = QuickReport.pooling(scores);
        Runtime.getRuntime().removeShutdownHook(interrupted);
        out.print(report.text());
        Path charts = files.get("--charts");
        if (charts != null) {
            MainResults results = new MainResults(report);
            out.print("\n" + results.markdown());
            results.writeCharts(charts);
        }
        Path json = files.get("--json");
        if (json != null) {
            Files.writeString(json, report.json());
        }
        if (scores.size() < methods) {
            throw new RunnerException(
                    (methods - scores.size()) + " of " + methods + " benchmarks failed: see the log above");
        }
    }

    private static void showProgress(List<Comparison> steps, int step) {
        long left = Math.round(
                steps.stream().skip(step).mapToDouble(Comparison::seconds).sum());
        System.err.printf(
                Locale.ROOT,
                "[%d/%d, about %d min %02d s left] %s%n",
                step + 1,
                steps.size(),
                left / 60,
                left % 60,
                steps.get(step));
    }
}
