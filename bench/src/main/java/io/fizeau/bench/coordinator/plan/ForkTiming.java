package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.fork.fixture.Priming;
import io.fizeau.bench.suite.SuiteTimes;
import io.fizeau.results.run.PlannedTimes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * How long the forks of a row warm up and measure. {@link TimingRules} decides that, for every command. A fork adds only what
 * needs evidence, within the limits. Immutable.
 *
 * @param warmUpTime the time of each iteration of the fixed warm-up.
 * @param warmUpLimit the limit of the adaptive warm-up; zero if the user has fixed the warm-up.
 * @param measurementTime the time of each measurement iteration.
 * @param extensionLimit how much longer an iteration may go on for its metric.
 * @param needs what the suite has asked for.
 * @param isBlock whether a warm client measures a server, in place of a fork.
 */
public record ForkTiming(
        int warmUpCount,
        Duration warmUpTime,
        Duration warmUpLimit,
        int measurementCount,
        Duration measurementTime,
        Duration extensionLimit,
        SuiteTimes needs,
        boolean isBlock) {
    /** The typical duration of the adaptive warm-up, including the waits for the JIT compilers. */
    static final Duration JIT_WARM_UP_ESTIMATE = Duration.ofMillis(4_650);

    /** Returns the timing of a sweep's step: one iteration of the given time, or of the longer one that the row requires. */
    public ForkTiming atLeast(final Duration step) {
        final Duration time = TimingRules.atLeast(step, needs.required().measurement());
        return new ForkTiming(warmUpCount, warmUpTime, warmUpLimit, 1, time, extensionLimit, needs, isBlock);
    }

    /** Returns the warm-up without its adaptive part. */
    public Duration fixedWarmUp() {
        return warmUpTime.multipliedBy(warmUpCount);
    }

    /** Returns the time of all measurement iterations. */
    public Duration measuredTime() {
        return measurementTime.multipliedBy(measurementCount);
    }

    /** Returns the typical time of the priming; zero if the warm-up skips it. */
    public Duration priming() {
        return needs.isAlwaysPrimed() || Priming.precedes(fixedWarmUp(), warmUpLimit) ? needs.priming() : Duration.ZERO;
    }

    /** Returns the number of warm-up and measurement iterations. */
    public int iterationCount() {
        return warmUpCount + measurementCount;
    }

    /** Returns the time of the longest iteration. */
    public Duration maxIterationTime() {
        return Collections.max(List.of(warmUpCount == 0 ? Duration.ZERO : warmUpTime, measurementTime));
    }

    /** Returns the expected time of the priming, the warm-up and the measurement. */
    public Duration estimate() {
        return fixedWarmUp()
                .plus(warmUpCount > 1 || !warmUpLimit.isZero() ? JIT_WARM_UP_ESTIMATE : Duration.ZERO)
                .plus(priming())
                .plus(Collections.max(List.of(measurementTime, needs.expectedIteration()))
                        .multipliedBy(measurementCount));
    }

    /** Returns what a run stores of this record. */
    public PlannedTimes stored() {
        return new PlannedTimes(
                fixedWarmUp(),
                warmUpLimit,
                measurementTime,
                extensionLimit,
                needs.required().warmUp(),
                needs.required().measurement());
    }

    /** Sets the iterations of JMH's options, and returns them. */
    public ChainedOptionsBuilder applyTo(final ChainedOptionsBuilder options) {
        return options.warmupIterations(warmUpCount)
                .warmupTime(timeValue(warmUpTime))
                .measurementIterations(measurementCount)
                .measurementTime(timeValue(measurementTime));
    }

    /** Returns a time in the largest unit that JMH prints without a fraction. */
    public static TimeValue timeValue(final Duration time) {
        if (time.toNanosPart() == 0) {
            return TimeValue.seconds(time.toSeconds());
        }
        return time.equals(Duration.ofMillis(time.toMillis()))
                ? TimeValue.milliseconds(time.toMillis())
                : TimeValue.nanoseconds(time.toNanos());
    }

    /** Returns the warm-up and the measurement as text. */
    public String describe() {
        return (priming().isZero() ? "" : "about " + priming().toSeconds() + " s priming, ") + warmUpCount
                + " x " + timeValue(warmUpTime) + " warm-up"
                + (warmUpLimit.isZero() ? "" : " plus up to " + warmUpLimit.toSeconds() + " s adaptive") + ", "
                + measurementCount + " x " + timeValue(measurementTime) + " measurement";
    }
}
