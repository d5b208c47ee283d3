package io.clusterwire.cli.simulate;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.Progress;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.simulation.FailureReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/** Executes the runs in parallel, as many as processors and memory allow, and shows their progress on a terminal. */
final class Runs {
    /** The bytes that a node keeps for each node that it knows: 530 to 580 in a cluster of 1000 without faults. */
    private static final long BYTES_PER_PAIR = 600;
    /** Runs are parallel only with so many times that memory for each, for garbage and mass failures. */
    private static final int RESERVE = 5;

    private static final int MAX_NODES = 16_384;
    private static final int PROGRESS_MILLIS = 250;

    private final int runs;
    private final int size;
    private final int threads;
    /** The virtual milliseconds that each run has reached. */
    private final AtomicLongArray elapsed;

    /** Throws a {@link CliException} if not even one cluster of this size fits into a heap of so many bytes. */
    Runs(int runs, int size, long heap) {
        long needed = BYTES_PER_PAIR * size * size;
        if (needed > heap || size > MAX_NODES) {
            throw CliException.unreadable(
                    "too little memory for " + size + " nodes: they need at least " + (needed >> 20)
                            + " MiB, the heap has " + (heap >> 20) + " MiB (simulate fewer nodes, " + MAX_NODES
                            + " at most, or give java more with -Xmx)");
        }
        this.runs = runs;
        this.size = size;
        threads = (int) Math.max(
                1, Math.min(Math.min(runs, Runtime.getRuntime().availableProcessors()), heap / RESERVE / needed));
        elapsed = new AtomicLongArray(runs);
    }

    /** Calls {@code trial} with the number of each run and a receiver of its virtual time. */
    List<FailureReport> execute(Terminal terminal, BiFunction<Integer, LongConsumer, FailureReport> trial) {
        Progress progress = new Progress(terminal, runs);
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            List<Future<FailureReport>> running = IntStream.range(0, runs)
                    .mapToObj(number ->
                            executor.submit(() -> trial.apply(number, millis -> elapsed.set(number, millis))))
                    .toList();
            List<FailureReport> reports = new ArrayList<>();
            while (reports.size() < runs) {
                int number = reports.size();
                progress.show(
                        "run " + (number + 1) + " of " + runs + ": " + elapsed.get(number) / 1000 + " s simulated");
                poll(running.get(number)).ifPresent(reports::add);
            }
            return reports;
        } finally {
            progress.clear();
            executor.shutdownNow();
        }
    }

    private Optional<FailureReport> poll(Future<FailureReport> run) {
        try {
            return Optional.of(run.get(PROGRESS_MILLIS, TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof OutOfMemoryError) {
                throw CliException.unreadable("too little memory for " + size + " nodes (give java more with -Xmx)");
            }
            throw e.getCause() instanceof CliException refusal ? refusal : new IllegalStateException(e.getCause());
        }
    }
}
