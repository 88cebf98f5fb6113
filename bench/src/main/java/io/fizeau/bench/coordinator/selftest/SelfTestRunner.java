package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.common.stall.StallWindow;
import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.Profile;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.plan.RunPlanner;
import io.fizeau.bench.coordinator.plan.SlicePlan;
import io.fizeau.bench.coordinator.plan.Slicing;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runner.ForkLaunch;
import io.fizeau.bench.coordinator.runner.Interruption;
import io.fizeau.bench.coordinator.runner.Rounds;
import io.fizeau.bench.coordinator.runner.Rounds.RunOutcome;
import io.fizeau.bench.coordinator.runner.RunFacts;
import io.fizeau.bench.coordinator.runner.RunLink;
import io.fizeau.bench.coordinator.selftest.ForkSeries.ForkResults;
import io.fizeau.bench.coordinator.selftest.ForkSeries.ForkResults.ForkFigures;
import io.fizeau.bench.coordinator.selftest.TableAnswers.ResultsTable;
import io.fizeau.bench.coordinator.selftest.Verification.VerificationProgress;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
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
 * Where experiments are done: forks by the same way that {@code fizeau run} takes, down to the run folder and what is read from
 * it, and what is simpler in this JVM. Used by one thread.
 */
public final class SelfTestRunner {
    /** A client or server that stands still for less of the time changes no result by more than the tolerances. */
    private static final double HARMLESS_STALLS = 0.01;

    private final Path runs;
    private final BiFunction<String, List<ConfiguredTransport>, RunFacts> facts;
    private final VerificationProgress progress;
    private final Interruption interruption;
    private final List<Path> folders = new ArrayList<>();
    private volatile double mostStalled; // of what was measured, as a share of the time; by the thread that measures

    /**
     * Creates it.
     *
     * @param runs where the run folders go.
     * @param facts what the manifest of a run says, by its label and transports.
     * @param progress is told how far an experiment is.
     * @param interruption says when to stop early.
     */
    public SelfTestRunner(
            final Path runs,
            final BiFunction<String, List<ConfiguredTransport>, RunFacts> facts,
            final VerificationProgress progress,
            final Interruption interruption) {
        this.runs = runs;
        this.facts = facts;
        this.progress = progress;
        this.interruption = interruption;
    }

    /**
     * Runs forks as {@code fizeau run} does.
     *
     * @param series which ones.
     * @return what they gave.
     * @throws TransportException if one of them fails, or the process was told to end.
     */
    public ForkResults run(final ForkSeries series) {
        final JmhArguments jmh = JmhArguments.parse(List.of(
                "-wi", "1",
                "-w", milliseconds(series.warmup()),
                "-i", Integer.toString(series.iterations()),
                "-r", milliseconds(series.iteration())));
        return run(series.label(), series.rows(), series.rounds(), jmh);
    }

    /** Runs forks with any JMH arguments. The warm-up is adaptive unless they contain {@code -wi} or {@code -w}. */
    ForkResults run(final String label, final List<Row> rows, final int rounds, final JmhArguments jmh) {
        return run(label, rows, rounds, jmh, SlicePlan.NONE);
    }

    /** Runs one round in which the rows alternate in time slices, unless the harness finds that a row cannot. */
    ForkResults runSliced(final String label, final List<Row> rows, final JmhArguments jmh) {
        final Map<Row, Slicing> sliced = new HashMap<>();
        rows.forEach(row -> sliced.put(row, Slicing.of(row, Profile.QUICK, jmh)));
        return run(label, rows, 1, jmh, new SlicePlan(sliced, Map.of(), "time-sliced"));
    }

    private ForkResults run(
            final String label,
            final List<Row> rows,
            final int rounds,
            final JmhArguments jmh,
            final SlicePlan slices) {
        final List<ConfiguredTransport> transports = rows.stream()
                .filter(row -> row.params().containsKey("transport"))
                .map(row -> Transports.installed().resolve(row.transport()))
                .toList();
        final Duration forkTime = jmh.forkTime(Profile.QUICK).plus(RunPlanner.FORK_START);
        final RunPlan plan = new RunPlan(rows, rounds, 1, transports, forkTime).with(slices, forkTime);
        final Map<Row, List<ForkFigures>> forks = new HashMap<>();
        final RunFolder folder = RunFolder.create(runs, Instant.now(), label);
        folders.add(folder.path());
        progress.onForks(plan.forkCount());
        final RunOutcome outcome = new Rounds(plan, Profile.QUICK, jmh, RunLink.NONE, progress, interruption)
                .run(
                        folder,
                        facts.apply(label, transports),
                        Map.of("", ForkLaunch.ofThisProcess(jmh.jvm())),
                        Optional.empty(),
                        (row, result) -> {
                            final ForkFigures figures = new ForkFigures(result);
                            forks.computeIfAbsent(row, any -> new ArrayList<>()).add(figures);
                            mostStalled = Math.max(mostStalled, figures.stalledFraction());
                        });
        requireNotInterrupted();
        if (!outcome.unwritable().isEmpty()) {
            throw new TransportException(NextStep.FAIL_RUN, outcome.unwritable());
        }
        for (final Row row : rows) {
            if (forks.getOrDefault(row, List.of()).size() < row.rounds()) {
                throw new TransportException(
                        NextStep.FAIL_RUN,
                        "a fork failed: " + Objects.requireNonNullElse(progress.lastFailure, "it is missing")
                                + "; JMH's output is in " + folder.jmhLog());
            }
        }
        return new ForkResults(folder.path(), forks);
    }

    /**
     * What the machine did while forks ran since {@link #forgetNoise()}, as far as it passes the limits of noise.
     *
     * @return texts as in the table; empty if there was nothing, or nobody can tell.
     */
    List<String> noise() {
        final Stream<String> stalls = mostStalled > HARMLESS_STALLS
                ? Stream.of(String.format(
                        Locale.ROOT, "the host stopped client or server for %.0f %% of the time", 100 * mostStalled))
                : Stream.empty();
        return Stream.concat(stalls, folders.stream().map(ResultsTable::of).flatMap(table -> table.noise().stream()))
                .distinct()
                .toList();
    }

    /** Forgets the forks that ran so far. */
    void forgetNoise() {
        mostStalled = 0;
        folders.clear();
    }

    /**
     * Does something in this JVM that may take seconds. The process does not wait for its end when it is told to end.
     *
     * @param work what to do.
     * @param <T> what it gives.
     * @return what it gave.
     */
    public <T> T here(final Supplier<T> work) {
        final T given = interruption.interruptibly(() -> {
            try (StallDetector detector = StallDetector.open()) {
                final long startNs = System.nanoTime();
                final T result = work.get();
                final long endNs = System.nanoTime();
                detector.heartbeat(endNs);
                detector.drain()
                        .ifPresent(log -> mostStalled =
                                Math.max(mostStalled, new StallWindow(log, startNs, endNs).stalledFraction()));
                return result;
            }
        });
        requireNotInterrupted();
        return given;
    }

    /**
     * Whether the process was told to end.
     *
     * @return true from then on.
     */
    public boolean isInterrupted() {
        return interruption.isRequested();
    }

    /** Prints details that do not fit into an {@link Outcome}. */
    void print(final String text) {
        progress.onNote(text);
    }

    /** Writes or replaces a file next to the run folders, and prints its path. */
    void save(final String fileName, final String text) throws IOException {
        final Path file = runs.resolve(fileName);
        OutputFile.writeNoFollow(file, text);
        print("Wrote " + file);
    }

    private void requireNotInterrupted() {
        if (interruption.isRequested()) {
            throw TransportException.badRequest("interrupted");
        }
    }

    private static String milliseconds(final Duration duration) {
        return duration.toMillis() + "ms";
    }
}
