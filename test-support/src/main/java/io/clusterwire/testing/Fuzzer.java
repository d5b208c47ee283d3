package io.clusterwire.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link FuzzTarget}s: under the coverage-guided fuzzer Jazzer, which the script {@code .ci/fuzz} puts on the class path, or with known inputs and
 * random changes of them, as a part of the normal tests.
 */
public final class Fuzzer {
    private static final String JAZZER = "com.code_intelligence.jazzer.Jazzer";
    private static final List<String> REGEX_HOOKS = List.of(
            "com.code_intelligence.jazzer.sanitizers.RegexInjection",
            "com.code_intelligence.jazzer.sanitizers.RegexRoadblocks");
    private static final int LONGEST_CHANGE = 32;

    private static @Nullable FuzzTarget target;

    private Fuzzer() {}

    /**
     * Fuzzes a target until it fails or time is over.
     *
     * @param arguments class name of the target, folder of its corpus, which may have inputs of earlier runs, and options of Jazzer and libFuzzer
     */
    public static void main(String[] arguments) throws ReflectiveOperationException, IOException {
        Path corpus = Files.createDirectories(Path.of(arguments[1]));
        List<String> options = new ArrayList<>(List.of(
                "--target_class=" + Fuzzer.class.getName(),
                "--target_args=" + arguments[0] + " " + corpus,
                "--instrumentation_includes=io.clusterwire.**",
                "--custom_hook_includes=io.clusterwire.**",
                // What is switched off here allocates, and the checks of memory would count that.
                "--trace=cov",
                "--disabled_hooks=" + String.join(":", REGEX_HOOKS)));
        options.addAll(Arrays.asList(arguments).subList(2, arguments.length));
        options.add(corpus.toString());
        Class.forName(JAZZER).getMethod("main", String[].class).invoke(null, (Object) options.toArray(String[]::new));
    }

    /** Called by Jazzer before it reads the corpus. No class of the target may be loaded earlier, or it has no counters of coverage. */
    public static void fuzzerInitialize(String[] arguments) throws ReflectiveOperationException, IOException {
        target = load(arguments[0]);
        List<byte[]> seeds = target.seeds();
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(Path.of(arguments[1], "seed-" + i), seeds.get(i));
        }
    }

    /** Called by Jazzer with each input. */
    public static void fuzzerTestOneInput(byte[] input) {
        Objects.requireNonNull(target).check(input);
    }

    static boolean isFuzzing() {
        return target != null;
    }

    private static FuzzTarget load(String name) throws ReflectiveOperationException {
        var constructor = Class.forName(name).getDeclaredConstructor();
        constructor.setAccessible(true);
        return (FuzzTarget) constructor.newInstance();
    }

    /**
     * Checks the seeds of a target and some changes of them, the same in every run.
     *
     * @param target the target
     * @param changes how many changed inputs to check
     */
    public static void replay(FuzzTarget target, int changes) {
        List<byte[]> seeds = target.seeds();
        seeds.forEach(seed -> check(target, seed));
        Random random = new Random(changes);
        for (int i = 0; i < Repetitions.of(changes); i++) {
            byte[] input = seeds.get(random.nextInt(seeds.size()));
            for (int change = random.nextInt(4); change >= 0; change--) {
                input = changed(input, seeds.get(random.nextInt(seeds.size())), random);
            }
            check(target, input);
        }
    }

    private static void check(FuzzTarget target, byte[] input) {
        try {
            target.check(input);
        } catch (RuntimeException | Error e) {
            throw new AssertionError(
                    target.getClass().getSimpleName() + " fails with "
                            + HexFormat.of().formatHex(input),
                    e);
        }
    }

    /** Replaces some bytes by other ones, or by bytes of another seed. */
    private static byte[] changed(byte[] input, byte[] other, Random random) {
        int from = random.nextInt(input.length + 1);
        int to = Math.min(input.length, from + random.nextInt(LONGEST_CHANGE));
        int start = random.nextInt(other.length + 1);
        int end = Math.min(other.length, start + random.nextInt(LONGEST_CHANGE));
        byte[] middle = Arrays.copyOfRange(other, start, end);
        if (random.nextBoolean()) {
            to = Math.min(input.length, from + 1);
            middle = new byte[] {(byte) random.nextInt(256)};
        }
        byte[] result = Arrays.copyOf(input, from + middle.length + input.length - to);
        System.arraycopy(middle, 0, result, from, middle.length);
        System.arraycopy(input, to, result, from + middle.length, input.length - to);
        return result;
    }
}
