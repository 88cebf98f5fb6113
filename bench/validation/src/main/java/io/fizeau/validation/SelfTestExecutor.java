package io.fizeau.validation;

import io.fizeau.core.error.TransportException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * Runs self-tests sequentially. If a self-test throws, the error is recorded as its outcome, and the remaining
 * self-tests still run. Used by one thread.
 */
public final class SelfTestExecutor {
    private final List<SelfTest> selfTests;
    private final SelfTestRunner runner;
    private final SelfTestProgress progress;

    /**
     * Creates an executor.
     *
     * @param selfTests the self-tests in execution order.
     */
    public SelfTestExecutor(
            final List<SelfTest> selfTests, final SelfTestRunner runner, final SelfTestProgress progress) {
        this.selfTests = List.copyOf(selfTests);
        this.runner = runner;
        this.progress = progress;
    }

    /** Runs the self-tests until all are done or shutdown is requested, and returns their outcomes in order. */
    public List<SelfTestOutcome> run() {
        final List<SelfTestOutcome> outcomes = new ArrayList<>();
        progress.onPlan(selfTests.stream().map(SelfTest::plannedTime).toList());
        for (int i = 0; i < selfTests.size() && !runner.isInterrupted(); i++) {
            final SelfTest selfTest = selfTests.get(i);
            progress.onSelfTestStart(i, selfTest.name(), selfTest.description());
            final DoubleSupplier hostNoise = HostNoiseMeter.fromNowOn();
            try {
                outcomes.addAll(decide(() -> selfTest.run(runner), () -> runner.runInProcess(hostNoise::getAsDouble)));
            } catch (final TransportException e) {
                if (!runner.isInterrupted()) {
                    outcomes.add(SelfTestOutcome.failed(selfTest.name(), String.valueOf(e.getMessage())));
                }
            }
        }
        return List.copyOf(outcomes);
    }

    /**
     * Runs an experiment, and measures the host if stalls could explain a miss. The noise may have ended before the
     * measurement, so such a miss on a quiet host fails only if the experiment also misses when it is repeated.
     *
     * @param hostNoise measures the host's stalled fraction.
     */
    static List<SelfTestOutcome> decide(
            final Supplier<List<SelfTestOutcome>> experiment, final DoubleSupplier hostNoise) {
        final List<SelfTestOutcome> first = attempt(experiment, hostNoise);
        final List<SelfTestOutcome> failures =
                first.stream().filter(SelfTestOutcome::isFailed).toList();
        if (failures.isEmpty() || !failures.stream().allMatch(SelfTestOutcome::canBeHostNoise)) {
            return first;
        }
        final List<SelfTestOutcome> second = new ArrayList<>(attempt(experiment, hostNoise));
        for (final SelfTestOutcome failure : failures) {
            second.replaceAll(outcome -> outcome.metric().equals(failure.metric()) ? outcome.after(failure) : outcome);
        }
        return second;
    }

    private static List<SelfTestOutcome> attempt(
            final Supplier<List<SelfTestOutcome>> experiment, final DoubleSupplier hostNoise) {
        final List<SelfTestOutcome> outcomes = experiment.get();
        if (outcomes.stream().noneMatch(SelfTestOutcome::canBeHostNoise)) {
            return outcomes;
        }
        final double stalledFraction = hostNoise.getAsDouble();
        return outcomes.stream()
                .map(outcome -> outcome.givenHostStalls(stalledFraction))
                .toList();
    }
}
