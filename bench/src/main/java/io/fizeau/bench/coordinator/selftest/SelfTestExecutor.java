package io.fizeau.bench.coordinator.selftest;

import io.fizeau.core.error.TransportException;
import java.util.ArrayList;
import java.util.List;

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
            runner.resetNoise();
            try {
                outcomes.addAll(attributeToNoise(selfTest.run(runner)));
            } catch (final TransportException e) {
                if (!runner.isInterrupted()) {
                    outcomes.add(SelfTestOutcome.failed(selfTest.name(), String.valueOf(e.getMessage())));
                }
            }
        }
        return List.copyOf(outcomes);
    }

    /** Marks failed outcomes as undetermined if the host was noisy. */
    private List<SelfTestOutcome> attributeToNoise(final List<SelfTestOutcome> outcomes) {
        if (outcomes.stream().noneMatch(outcome -> outcome.verdict() == SelfTestVerdict.FAILED)) {
            return outcomes;
        }
        final String noiseWarnings = String.join("; ", runner.noiseWarnings());
        return outcomes.stream()
                .map(outcome -> outcome.verdict() == SelfTestVerdict.FAILED && !noiseWarnings.isEmpty()
                        ? outcome.asUndetermined(noiseWarnings)
                        : outcome)
                .toList();
    }
}
