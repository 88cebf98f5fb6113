package io.fizeau.validation;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.LABEL;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.run.Pipeline;
import io.fizeau.bench.coordinator.run.RunListener;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.source.PreparedVariant;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.RunResult;

/** Runs the experiments of self-tests on the {@link Pipeline}, and simpler measurements in this JVM. Used by one thread. */
public final class SelfTestRunner {
    private final RunContext context;
    private final SelfTestProgress progress;
    private final GracefulShutdown shutdown;

    SelfTestRunner(final RunContext context, final SelfTestProgress progress, final GracefulShutdown shutdown) {
        // The self-test prints its own table, in place of one for each run.
        final PrintStream discarded = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        this.context = new RunContext(context.settings().printingTo(discarded), context.outputDirectory());
        this.progress = progress;
        this.shutdown = shutdown;
    }

    /**
     * Runs an experiment with one warm-up iteration and one measurement iteration.
     *
     * @param label becomes part of the run folder's name.
     * @throws TransportException if a fork fails, or shutdown was requested.
     */
    public SelfTestRun run(
            final String label, final Experiment experiment, final Duration warmUpTime, final Duration time) {
        return run(label, experiment, "-wi", "1", "-w", warmUpTime.toMillis() + "ms", "-r", time.toMillis() + "ms");
    }

    /** Runs an experiment with further options for JMH. The warm-up is adaptive unless they contain {@code -wi} or {@code -w}. */
    SelfTestRun run(final String label, final Experiment experiment, final String... jmh) {
        requireNotInterrupted();
        final List<String> arguments =
                Stream.concat(experiment.jmh().stream(), Stream.of(jmh)).toList();
        final ResultCollector collector = new ResultCollector();
        try {
            new Pipeline(context, collector).run(experiment.with(LABEL, label).withJmh(arguments));
        } catch (final ExperimentException e) {
            throw TransportException.badRequest(String.valueOf(e.getMessage()), e);
        } catch (final IllegalStateException e) {
            // No shutdown hook can be added once shutdown has begun.
            requireNotInterrupted();
            throw e;
        }
        requireNotInterrupted();
        return Objects.requireNonNull(collector.run);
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

    private final class ResultCollector implements RunListener {
        private final Map<PlannedRow, SelfTestForkResult> forks = new HashMap<>();
        private @Nullable SelfTestRun run; // written by onEnd

        @Override
        public ProgressListener onStart(final Plan plan, final List<PreparedVariant> variants) {
            progress.onSeriesStart(plan.schedule().forkCount());
            return progress;
        }

        @Override
        public void onResult(final PlannedRow row, final RunResult result) {
            forks.put(row, new SelfTestForkResult(result));
        }

        @Override
        public void onEnd(final RunFolder folder, final RunOutcome outcome) {
            requireNotInterrupted();
            if (!outcome.writeError().isEmpty()) {
                throw new TransportException(RecoveryAction.FAIL_BENCHMARK, outcome.writeError());
            }
            if (outcome.failedForks() > 0) {
                throw new TransportException(
                        RecoveryAction.FAIL_BENCHMARK,
                        "a fork failed: " + progress.lastFailure() + "; JMH's output is in " + folder.jmhLog());
            }
            run = new SelfTestRun(folder.path(), forks);
        }
    }
}
