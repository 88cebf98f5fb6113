package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.common.settings.LaunchSettings.Terminal;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.progress.Progress;
import io.fizeau.bench.coordinator.selftest.Outcome.Verdict;
import io.fizeau.core.error.TransportException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Does experiments one after the other. One that breaks is an outcome too, and costs none of the others. Used by one thread. */
public final class Verification {
    private final List<SelfTest> experiments;
    private final SelfTestRunner runner;
    private final VerificationProgress progress;

    /**
     * Creates it.
     *
     * @param experiments in the order to be done.
     * @param runner where.
     * @param progress is told which one is being done.
     */
    public Verification(
            final List<SelfTest> experiments, final SelfTestRunner runner, final VerificationProgress progress) {
        this.experiments = List.copyOf(experiments);
        this.runner = runner;
        this.progress = progress;
    }

    /**
     * Does them, until the last or until the process is told to end.
     *
     * @return all outcomes so far, in order.
     */
    public List<Outcome> run() {
        final List<Outcome> outcomes = new ArrayList<>();
        progress.onExperiments(experiments);
        for (int i = 0; i < experiments.size() && !runner.isInterrupted(); i++) {
            final SelfTest experiment = experiments.get(i);
            progress.onExperiment(i);
            runner.forgetNoise();
            try {
                outcomes.addAll(explained(experiment.run(runner)));
            } catch (final TransportException e) {
                if (!runner.isInterrupted()) {
                    outcomes.add(Outcome.failed(experiment.name(), String.valueOf(e.getMessage())));
                }
            }
        }
        return List.copyOf(outcomes);
    }

    /** What is off while something else ran on the machine tells nothing. */
    private List<Outcome> explained(final List<Outcome> outcomes) {
        if (outcomes.stream().noneMatch(outcome -> outcome.verdict() == Verdict.OFF)) {
            return outcomes;
        }
        final String noise = String.join("; ", runner.noise());
        return outcomes.stream()
                .map(outcome ->
                        outcome.verdict() == Verdict.OFF && !noise.isEmpty() ? outcome.undetermined(noise) : outcome)
                .toList();
    }

    /**
     * Shows which experiment is being done and the time left: one line that is written over where that is possible, else a line for
     * each experiment. Used by one thread.
     */
    public static final class VerificationProgress implements Progress {
        private static final String CLEAR_LINE = "\r\033[K";

        private final Terminal terminal;
        private final LongSupplier clockNs;
        private List<SelfTest> experiments = List.of();
        private int current;
        private long currentStartNs;
        private int forks;

        @Nullable
        String lastFailure; // since the last series began

        /**
         * Creates it.
         *
         * @param terminal where to show.
         * @param clockNs the time in nanoseconds.
         */
        public VerificationProgress(final Terminal terminal, final LongSupplier clockNs) {
            this.terminal = terminal;
            this.clockNs = clockNs;
        }

        void onExperiments(final List<SelfTest> all) {
            experiments = List.copyOf(all);
        }

        void onExperiment(final int index) {
            current = index;
            currentStartNs = clockNs.getAsLong();
            forks = 0;
            show("", true);
        }

        void onForks(final int count) {
            forks = count;
            lastFailure = null;
        }

        /** What the experiments that are not finished will take. */
        Duration left() {
            Duration left = Duration.ZERO;
            for (int i = current; i < experiments.size(); i++) {
                left = left.plus(experiments.get(i).plannedTime());
            }
            final Duration spent = Duration.ofNanos(clockNs.getAsLong() - currentStartNs);
            final Duration most = experiments.isEmpty()
                    ? Duration.ZERO
                    : experiments.get(current).plannedTime();
            return left.minus(spent.compareTo(most) < 0 ? spent : most);
        }

        @Override
        public void onStep(final String what) {
            show(what, false);
        }

        @Override
        public void onDetail(final String what) {
            show(what, false);
        }

        @Override
        public void onNote(final String line) {
            erase();
            terminal.out().println(line);
            terminal.out().flush();
        }

        @Override
        public void onFork(final int index, final int round, final Row fork) {
            show("fork " + (index + 1) + '/' + forks + ' ' + fork, false);
        }

        @Override
        public void onResult(final Row fork, final String metric, final double value, final String unit) {
            // The experiment says what it comes to.
        }

        @Override
        public void onFailure(final Row fork, final String reason) {
            lastFailure = fork + ": " + reason;
        }

        @Override
        public void onRound(final int round) {
            // Nothing to show.
        }

        @Override
        public void close() {
            erase();
            terminal.out().flush();
        }

        private void show(final String detail, final boolean isNew) {
            if (experiments.isEmpty() || !(isNew || terminal.isInteractive())) {
                return;
            }
            final SelfTest experiment = experiments.get(current);
            final String line = String.format(
                    Locale.ROOT,
                    "[%d/%d, %s left] %s: %s%s",
                    current + 1,
                    experiments.size(),
                    text(left()),
                    experiment.name(),
                    experiment.description(),
                    detail.isEmpty() ? "" : " (" + detail + ')');
            erase();
            terminal.out().print(terminal.fit(line));
            if (!terminal.isInteractive()) {
                terminal.out().println();
            }
            terminal.out().flush();
        }

        private void erase() {
            if (terminal.isInteractive()) {
                terminal.out().print(CLEAR_LINE);
            }
        }

        private static String text(final Duration duration) {
            final long seconds = Math.max(0, duration.toSeconds());
            return seconds < 60
                    ? seconds + " s"
                    : String.format(Locale.ROOT, "%d m %02d s", seconds / 60, seconds % 60);
        }
    }
}
