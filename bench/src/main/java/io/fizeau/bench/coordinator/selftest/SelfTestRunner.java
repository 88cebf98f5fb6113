package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.common.stall.StallWindow;
import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.bench.coordinator.plan.Profile;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.plan.RunPlanner;
import io.fizeau.bench.coordinator.plan.SlicePlan;
import io.fizeau.bench.coordinator.plan.Slicing;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runner.ForkLaunch;
import io.fizeau.bench.coordinator.runner.GracefulShutdown;
import io.fizeau.bench.coordinator.runner.RoundRunner;
import io.fizeau.bench.coordinator.runner.RunMetadata;
import io.fizeau.bench.coordinator.runner.RunOutcome;
import io.fizeau.bench.coordinator.runner.UnimpairedRunLink;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.document.OutputFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The execution environment of self-tests. It runs forks through the same code path as {@code fizeau run}, including
 * the run folder, and simpler measurements in this JVM. Used by one thread.
 */
public final class SelfTestRunner {
    /** Below this stalled fraction, stalls change no result by more than the tolerances. */
    private static final double MAX_STALLED_FRACTION = 0.01;

    private final Path runsDirectory;
    private final BiFunction<String, List<ConfiguredTransport>, RunMetadata> metadataFactory;
    private final SelfTestProgress progress;
    private final GracefulShutdown shutdown;
    private final List<Path> folders = new ArrayList<>();
    private volatile double maxStalledFraction; // Set by the measuring thread.

    /**
     * Creates a runner.
     *
     * @param runsDirectory the parent directory of run folders.
     * @param metadataFactory creates the metadata of a run from its label and transports.
     * @param shutdown signals when to stop early.
     */
    public SelfTestRunner(
            final Path runsDirectory,
            final BiFunction<String, List<ConfiguredTransport>, RunMetadata> metadataFactory,
            final SelfTestProgress progress,
            final GracefulShutdown shutdown) {
        this.runsDirectory = runsDirectory;
        this.metadataFactory = metadataFactory;
        this.progress = progress;
        this.shutdown = shutdown;
    }

    /**
     * Runs a series of forks as {@code fizeau run} does.
     *
     * @throws TransportException if a fork fails, or shutdown was requested.
     */
    public ForkSeriesResults run(final ForkSeries series) {
        final JmhArguments jmh = JmhArguments.parse(List.of(
                "-wi", "1",
                "-w", milliseconds(series.warmUpTime()),
                "-i", Integer.toString(series.iterations()),
                "-r", milliseconds(series.iterationTime())));
        return run(series.label(), series.rows(), series.rounds(), jmh);
    }

    /**
     * Runs forks with the given JMH arguments. The warm-up is adaptive unless the arguments contain {@code -wi} or
     * {@code -w}.
     */
    ForkSeriesResults run(final String label, final List<PlannedRow> rows, final int rounds, final JmhArguments jmh) {
        return run(label, rows, rounds, jmh, SlicePlan.NONE);
    }

    /**
     * Runs one round in which the rows are interleaved in time slices. A row that turns out to be unsuitable for
     * slicing runs unsliced.
     */
    ForkSeriesResults runSliced(final String label, final List<PlannedRow> rows, final JmhArguments jmh) {
        final Map<PlannedRow, Slicing> slicingByRow = new HashMap<>();
        rows.forEach(row -> slicingByRow.put(row, Slicing.of(row, Profile.QUICK, jmh)));
        return run(label, rows, 1, jmh, new SlicePlan(slicingByRow, Map.of(), "time-sliced"));
    }

    private ForkSeriesResults run(
            final String label,
            final List<PlannedRow> rows,
            final int rounds,
            final JmhArguments jmh,
            final SlicePlan slices) {
        final List<ConfiguredTransport> transports = rows.stream()
                .filter(row -> row.params().containsKey("transport"))
                .map(row -> Transports.installed().resolve(row.transport()))
                .toList();
        final Duration forkTime = jmh.forkTime(Profile.QUICK).plus(RunPlanner.FORK_OVERHEAD);
        final RunPlan plan = new RunPlan(rows, rounds, 1, transports, forkTime).withSlices(slices, forkTime);
        final Map<PlannedRow, List<SelfTestForkResult>> forks = new HashMap<>();
        final RunFolder folder = RunFolder.create(runsDirectory, Instant.now(), label);
        folders.add(folder.path());
        progress.onSeriesStart(plan.forkCount());
        final RunOutcome outcome = new RoundRunner(
                        plan, Profile.QUICK, jmh, UnimpairedRunLink.LOOPBACK, progress, shutdown)
                .run(
                        folder,
                        metadataFactory.apply(label, transports),
                        Map.of("", ForkLaunch.ofThisProcess(jmh.jvm())),
                        Optional.empty(),
                        (row, result) -> {
                            final SelfTestForkResult forkResult = new SelfTestForkResult(result);
                            forks.computeIfAbsent(row, any -> new ArrayList<>()).add(forkResult);
                            maxStalledFraction = Math.max(maxStalledFraction, forkResult.stalledFraction());
                        });
        requireNotInterrupted();
        if (!outcome.writeError().isEmpty()) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, outcome.writeError());
        }
        for (final PlannedRow row : rows) {
            if (forks.getOrDefault(row, List.of()).size() < row.rounds()) {
                throw new TransportException(
                        RecoveryAction.FAIL_BENCHMARK,
                        "a fork failed: " + Objects.requireNonNullElse(progress.lastFailure(), "its result is missing")
                                + "; JMH's output is in " + folder.jmhLog());
            }
        }
        return new ForkSeriesResults(folder.path(), forks);
    }

    /**
     * Returns the warnings about host noise since {@link #resetNoise()}; empty if there was none, or it cannot be
     * detected.
     */
    List<String> noiseWarnings() {
        final Stream<String> stallWarnings = maxStalledFraction > MAX_STALLED_FRACTION
                ? Stream.of(String.format(
                        Locale.ROOT,
                        "the host stalled client or server for %.0f %% of the time",
                        100 * maxStalledFraction))
                : Stream.empty();
        return Stream.concat(
                        stallWarnings,
                        folders.stream().map(SelfTestResults::of).flatMap(results -> results.noiseWarnings().stream()))
                .distinct()
                .toList();
    }

    /** Discards the noise observed so far. */
    void resetNoise() {
        maxStalledFraction = 0;
        folders.clear();
    }

    /** Runs work in this JVM and records its stalls. On shutdown, the process exits without waiting for it. */
    public <T> T runInProcess(final Supplier<T> work) {
        final T value = shutdown.runInterruptibly(() -> {
            try (StallDetector detector = StallDetector.open()) {
                final long startNs = System.nanoTime();
                final T result = work.get();
                final long endNs = System.nanoTime();
                detector.heartbeat(endNs);
                detector.drain()
                        .ifPresent(log -> maxStalledFraction =
                                Math.max(maxStalledFraction, new StallWindow(log, startNs, endNs).stalledFraction()));
                return result;
            }
        });
        requireNotInterrupted();
        return value;
    }

    /** Returns whether shutdown has been requested. */
    public boolean isInterrupted() {
        return shutdown.isRequested();
    }

    /** Prints details that do not fit into a {@link SelfTestOutcome}. */
    void print(final String text) {
        progress.onMessage(text);
    }

    /** Writes or replaces a file next to the run folders, and prints its path. */
    void save(final String fileName, final String text) throws IOException {
        final Path file = runsDirectory.resolve(fileName);
        OutputFile.writeNoFollow(file, text);
        print("Wrote " + file);
    }

    private void requireNotInterrupted() {
        if (shutdown.isRequested()) {
            throw TransportException.badRequest("interrupted");
        }
    }

    private static String milliseconds(final Duration duration) {
        return duration.toMillis() + "ms";
    }
}
