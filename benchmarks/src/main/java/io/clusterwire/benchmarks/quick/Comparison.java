package io.clusterwire.benchmarks.quick;

import io.clusterwire.benchmarks.CompilerLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Methods of one benchmark class with one choice of parameters. JMH runs them one after the other, so that they meet the same state of the machine. */
record Comparison(List<BenchmarkListEntry> methods, Map<String, String> parameters) {
    private static final double SECONDS_TO_START = 0.4;

    /** Methods that share this JVM take turns so often, because the speed of a machine drifts. */
    private static final int ROUNDS = 9;

    /** Keep this at 15 or more: turns of 1 ms understate the ratio of large writes by up to a third. */
    private static final int TURN_MILLIS = 20;

    /** Before each turn, because another library has used the caches. */
    private static final int WARM_UP_MILLIS = 10;

    private static final int MOST_WARM_UPS = 30;
    private static final int QUIET_PERCENT = 20;

    /** Roughly what JMH takes to set up a turn and to report it. */
    private static final int SET_UP_MILLIS = 50;

    /** Returns the comparisons of the methods that match, for the given values of parameters and all values of the others. */
    static List<Comparison> select(String regex, List<String> assignments) {
        Map<String, List<String>> chosen = new TreeMap<>();
        for (String assignment : assignments) {
            String[] parts = assignment.split("=", 2);
            chosen.put(parts[0], List.of(parts[1].split(",", -1)));
        }
        Map<String, List<BenchmarkListEntry>> classes = find(regex)
                .collect(Collectors.groupingBy(
                        BenchmarkListEntry::getUserClassQName, TreeMap::new, Collectors.toList()));
        if (classes.isEmpty()) {
            throw new IllegalArgumentException("no benchmark matches " + regex + " (expected: a part of one of "
                    + find("").map(Comparison::className).distinct().toList() + ")");
        }
        List<Comparison> all = new ArrayList<>();
        for (List<BenchmarkListEntry> methods : classes.values()) {
            Stream<Comparison> choices = Stream.of(new Comparison(methods, Map.of()));
            for (Map.Entry<String, String[]> parameter :
                    methods.get(0).getParams().orElse(Map.of()).entrySet()) {
                List<String> values = chosen.getOrDefault(parameter.getKey(), List.of(parameter.getValue()));
                choices =
                        choices.flatMap(choice -> values.stream().map(value -> choice.with(parameter.getKey(), value)));
            }
            choices.forEach(all::add);
        }
        all.forEach(comparison -> chosen.keySet().removeAll(comparison.parameters.keySet()));
        chosen.keySet()
                .forEach(name -> System.err.println("quick.sh: no selected benchmark has the parameter " + name));
        return all;
    }

    private static Stream<BenchmarkListEntry> find(String regex) {
        return BenchmarkList.defaultList()
                .find(
                        OutputFormatFactory.createFormatInstance(System.err, VerboseMode.SILENT),
                        List.of(regex),
                        List.of())
                .stream();
    }

    private static String className(BenchmarkListEntry method) {
        return method.getUserClassQName().replaceAll(".*\\.", "");
    }

    private Comparison with(String name, String value) {
        Map<String, String> more = new TreeMap<>(parameters);
        more.put(name, value);
        return new Comparison(methods, more);
    }

    /** Whether the methods run in the calling JVM, where JMH would otherwise start JVMs for each method. */
    boolean sharesJvm() {
        return methods.get(0).getForks().get() == 0;
    }

    /** The first argument of {@link #select} that returns just this comparison. */
    String regex() {
        return methods.stream()
                .map(method -> Pattern.quote(method.getUsername()) + "$")
                .collect(Collectors.joining("|"));
    }

    /** The second argument of {@link #select} that returns just this comparison. */
    List<String> assignments() {
        return parameters.entrySet().stream().map(Object::toString).toList();
    }

    /** An estimate of the duration of {@link #run}. */
    double seconds() {
        BenchmarkListEntry method = methods.get(0);
        long millis = method.getWarmupIterations().get()
                        * method.getWarmupTime().get().convertTo(TimeUnit.MILLISECONDS)
                + method.getMeasurementIterations().get()
                        * method.getMeasurementTime().get().convertTo(TimeUnit.MILLISECONDS);
        int forks = method.getForks().get();
        long turns = (ROUNDS + 2) * (SET_UP_MILLIS + WARM_UP_MILLIS + TURN_MILLIS);
        return methods.size() * (forks == 0 ? (millis + turns) / 1000.0 : forks * (millis / 1000.0 + SECONDS_TO_START));
    }

    /** Runs JMH and returns the scores, fastest first. A method that fails has none, and JMH's log goes to standard error. */
    List<Score> run(List<String> jvmArguments) throws IOException, RunnerException {
        List<Score> scores = runOnce(new OptionsBuilder().jvmArgsAppend(jvmArguments.toArray(String[]::new)));
        if (sharesJvm() && scores.size() == methods.size()) {
            awaitQuietCompiler();
            List<Score> rounds = new ArrayList<>();
            for (int i = 0; i < ROUNDS; i++) {
                rounds.addAll(runRound());
            }
            boolean paired = rounds.size() == ROUNDS * methods.size();
            scores = rounds.stream().collect(Collectors.groupingBy(Score::method)).values().stream()
                    .filter(each -> each.size() == ROUNDS)
                    .map(turns -> Score.poolRounds(turns, paired))
                    .toList();
        }
        return scores.stream()
                .sorted(Comparator.comparingDouble(Score::nanoseconds))
                .toList();
    }

    /** Each comparison brings new loops of JMH. A long compilation counts only at its end, so one round shows little. */
    private void awaitQuietCompiler() throws IOException, RunnerException {
        int quietRounds = 0;
        for (int i = 0; i < MOST_WARM_UPS && quietRounds < 2; i++) {
            CompilerLoad compiler = new CompilerLoad();
            runRound();
            quietRounds = compiler.percent() < QUIET_PERCENT ? quietRounds + 1 : 0;
        }
    }

    private List<Score> runRound() throws IOException, RunnerException {
        return runOnce(new OptionsBuilder()
                .warmupTime(TimeValue.milliseconds(WARM_UP_MILLIS))
                .measurementIterations(1)
                .measurementTime(TimeValue.milliseconds(TURN_MILLIS)));
    }

    private List<Score> runOnce(ChainedOptionsBuilder options) throws IOException, RunnerException {
        Path json = temporaryFile();
        Path log = temporaryFile();
        options.include(regex())
                .addProfiler(GCProfiler.class)
                .resultFormat(ResultFormatType.JSON)
                .result(json.toString())
                .output(log.toString());
        parameters.forEach(options::param);
        new Runner(options.build()).run();
        List<Score> scores = Score.read(Files.readString(json));
        if (scores.size() < methods.size()) {
            Files.copy(log, System.err);
        }
        return scores;
    }

    static Path temporaryFile() throws IOException {
        Path file = Files.createTempFile("clusterwire-benchmark", "");
        file.toFile().deleteOnExit();
        return file;
    }

    @Override
    public String toString() {
        return className(methods.get(0)) + " " + parameters;
    }
}
