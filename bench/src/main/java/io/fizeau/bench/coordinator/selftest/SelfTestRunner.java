package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.plan.RunPlanner;
import io.fizeau.bench.coordinator.plan.SlicePlan;
import io.fizeau.bench.coordinator.plan.Slicing;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runner.ForkLaunch;
import io.fizeau.bench.coordinator.runner.RunMetadata;
import io.fizeau.bench.coordinator.runner.SuiteRunner;
import io.fizeau.bench.coordinator.runner.UnimpairedRunLink;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The execution environment of self-tests. It runs forks through the same code path as {@code fizeau run}, including
 * the run folder, and simpler measurements in this JVM. Used by one thread.
 */
public final class SelfTestRunner {
    private final Path runsDirectory;
    private final BiFunction<String, List<ConfiguredTransport>, RunMetadata> metadataFactory;
    private final SelfTestProgress progress;
    private final GracefulShutdown shutdown;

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
        rows.forEach(row -> slicingByRow.put(row, Slicing.of(row, jmh)));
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
                .map(row -> Transports.installed().resolve(TransportRows.transport(row)))
                .toList();
        final Duration forkTime = jmh.forkTime(TransportSuites.ROUND_TRIP).plus(RunPlanner.FORK_OVERHEAD);
        final RunPlan plan = new RunPlan(rows, rounds, 1, transports, forkTime, jmh).withSlices(slices, forkTime);
        final Map<PlannedRow, List<SelfTestForkResult>> forks = new HashMap<>();
        final RunFolder folder = RunFolder.create(runsDirectory, Instant.now(), label);
        progress.onSeriesStart(plan.forkCount());
        final RunOutcome outcome = new SuiteRunner(plan, UnimpairedRunLink.LOOPBACK, progress, shutdown)
                .run(
                        folder,
                        metadataFactory.apply(label, transports),
                        Map.of("", ForkLaunch.ofThisProcess(jmh.jvm())),
                        Optional.empty(),
                        (row, result) -> forks.computeIfAbsent(row, any -> new ArrayList<>())
                                .add(new SelfTestForkResult(result)));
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

    /** Runs work in this JVM. On shutdown, the process exits without waiting for it. */
    public <T> T runInProcess(final Supplier<T> work) {
        final T value = shutdown.runInterruptibly(work);
        requireNotInterrupted();
        return value;
    }

    /** Returns whether shutdown has been requested. */
    public boolean isInterrupted() {
        return shutdown.isRequested();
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
