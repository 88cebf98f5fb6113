package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.agent.JitCompilers;
import io.fizeau.bench.common.pin.CoreToCoreLatency;
import io.fizeau.bench.common.workload.ReplayTrace;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.link.RunLink;
import io.fizeau.bench.coordinator.plan.ForkPlan;
import io.fizeau.bench.coordinator.plan.ForkTiming;
import io.fizeau.bench.coordinator.runfolder.JmhJson;
import io.fizeau.bench.coordinator.source.WarmSearch;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.JobControl;
import io.fizeau.bench.engine.MemoizedResults;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.protocol.ForkFiles;
import io.fizeau.bench.protocol.SweepStep;
import io.fizeau.results.run.ForkImpact;
import io.fizeau.results.run.Notes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.IterationResult;

/** The fork of a warm search. A failure or a fault ends it, and the next step starts another. Used by one thread. */
final class WarmFork implements WarmSearch {
    /** A longer search goes on in a new fork. */
    static final int MAX_STEPS = 64;

    /** Each wake-up of this process can preempt a measuring thread. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private static final Duration MAX_GAP = Duration.ofSeconds(1);
    private static final Duration MAX_JIT_WAIT = Duration.ofMillis(500);
    private static final Duration EXIT_TIMEOUT = Duration.ofMinutes(2);

    private final Function<ForkPlan, ForkRunner> runners;
    private final RunLink link;
    private final int round;
    private int stepCount; // over all sessions; written by runStep
    private @Nullable Session session; // written by runStep and close

    /** A running fork, which has measured its first steps. */
    private static final class Session {
        private final BlockingQueue<IterationResult> iterations = new LinkedBlockingQueue<>();
        private final ForkRunner runner;
        private final Path directory;
        private final RunningFork fork;
        private final double firstRatePerSecond;
        private int stepCount; // written by step

        Session(final ForkRunner runner, final PlannedRow row, final int round) {
            this.runner = runner;
            this.directory = runner.newDirectory();
            this.firstRatePerSecond = rate(row);
            this.fork = runner.launchWarm(row, directory, round, 2 * (MAX_STEPS + 1), iterations::add);
        }

        ForkOutcome step(final PlannedRow row, final ForkTiming timing, final Instant startedAt) {
            awaitOwnCompilers();
            final int index = stepCount++;
            new SweepStep(rate(row), timing.measuredTime().toNanos()).write(directory, index);
            final Duration timeout = runner.forkTimeout(row).plus(timing.measuredTime());
            final Optional<IterationResult> measured = nextIteration(timeout).flatMap(_ -> nextIteration(timeout));
            if (measured.isEmpty()) {
                return failure(
                        startedAt, fork.awaitExit(Duration.ZERO) ? "" : ForkOutcome.timeoutReason("the fork", timeout));
            }
            final ForkOutcome outcome = runner.outcomeSoFar(
                    MemoizedResults.memoize(JmhJson.ofIteration(
                            measured.get(), ForkTiming.timeValue(timing.measuredTime()), row.params())),
                    startedAt);
            return outcome.withNotes(timing.stored().note())
                    .withNotes(CoreToCoreLatency.noteAfterFork(outcome.notes()))
                    .withFiles(ForkFiles.resultFiles(directory).stream()
                            .filter(file -> String.valueOf(file.getFileName()).startsWith(index + "-"))
                            .toList());
        }

        /** Returns the next iteration; empty if the fork has ended or hangs. */
        private Optional<IterationResult> nextIteration(final Duration timeout) {
            final long startNs = System.nanoTime();
            IterationResult iteration = null;
            try {
                while (iteration == null
                        && !fork.awaitExit(Duration.ZERO)
                        && System.nanoTime() - startNs < timeout.toNanos()) {
                    iteration = iterations.poll(POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
                }
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return Optional.ofNullable(iteration);
        }

        private ForkOutcome failure(final Instant startedAt, final String reason) {
            fork.close();
            final ForkOutcome outcome = fork.outcome();
            return new ForkOutcome(
                    null,
                    reason.isEmpty() ? outcome.reason() : reason,
                    outcome.notes(),
                    outcome.findings(),
                    outcome.serverMetadata(),
                    List.of(),
                    startedAt,
                    outcome.endedAt());
        }

        /** The fork's timeouts allow for short gaps, and for those of its first rate. */
        boolean canRun(final PlannedRow row) {
            final boolean hasShortGaps = ReplayTrace.rowCountOf(row.params()).isEmpty()
                    && OpenLoopParams.of(row.params()).arrivals().maxIntervalNs() <= MAX_GAP.toNanos();
            return stepCount < MAX_STEPS
                    && (rate(row) >= firstRatePerSecond || hasShortGaps)
                    && !fork.awaitExit(Duration.ZERO);
        }
    }

    /**
     * Starts no process yet.
     *
     * @param runners creates the runner of a fork with the given plan, which this closes.
     * @param link is reset and checked for each step; the caller keeps ownership.
     * @param round the zero-based round, which determines the seeds.
     */
    WarmFork(final Function<ForkPlan, ForkRunner> runners, final RunLink link, final int round) {
        this.link = link;
        this.round = round;
        this.runners = runners;
    }

    /** Reading the previous step leaves work for this JVM's compilers, which would take a CPU from the next. */
    private static void awaitOwnCompilers() {
        try (JitCompilers compilers =
                new JitCompilers(List.of(ProcessHandle.current().pid()))) {
            compilers.cpuNs(); // finds their threads
            compilers.yieldTo(MAX_JIT_WAIT.toNanos());
        }
    }

    private static double rate(final PlannedRow row) {
        return Arrivals.parseRate(Objects.requireNonNull(row.params().get(Params.RATE)));
    }

    @Override
    public ForkOutcome runStep(final PlannedRow row, final ForkPlan plan) {
        final ForkOutcome outcome = JobControl.repeatIfSuspended(() -> {
            final Instant startedAt = Instant.now();
            if (session != null && !session.canRun(row)) {
                close();
            }
            link.beforeFork(row, round * MAX_STEPS + stepCount++);
            if (session == null) {
                session = new Session(runners.apply(plan), row, round);
            }
            return session.step(row, plan.timing(), startedAt).withNotes(link.afterFork());
        });
        if (session != null
                && outcome.findings().stream().anyMatch(finding -> finding.impact() != ForkImpact.WARNING)) {
            session.fork.close(); // its report would repeat them in every step
        }
        return outcome.withNotes(Map.of(Notes.SHARED_FORK, round == 0 ? "search" : "round " + (round + 1)));
    }

    @Override
    public Optional<ForkOutcome> finish() {
        if (session == null || session.fork.awaitExit(Duration.ZERO)) {
            return Optional.empty();
        }
        final Instant startedAt = Instant.now();
        SweepStep.END.write(session.directory, session.stepCount);
        final boolean hasExited = session.fork.awaitExit(EXIT_TIMEOUT);
        return Optional.of(session.failure(
                        startedAt, hasExited ? "" : ForkOutcome.timeoutReason("the fork", EXIT_TIMEOUT)))
                .filter(outcome -> !outcome.reason().isEmpty());
    }

    @Override
    public void close() {
        if (session != null) {
            session.fork.close();
            session.runner.close();
            session = null;
        }
    }
}
