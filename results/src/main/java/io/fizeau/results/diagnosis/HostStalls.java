package io.fizeau.results.diagnosis;

import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.RecordedStalls;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Metrics;

/** Tells the stalls that the host causes from preemption by the threads of the measured JVMs. Stateless. */
public final class HostStalls {
    private HostStalls() {}

    /** Returns the fraction of a fork's time in stalls that its own threads cannot explain; NaN if it recorded no stalls. */
    public static double fraction(final ForkResult fork) {
        // On a spare CPU, a compiler or GC thread preempts nothing.
        final double ownFraction = Math.min(
                Math.max(value(fork, Counter.JIT), value(fork, Counter.OTHER_THREADS)),
                value(fork, Counter.CLIENT_RUN_QUEUE) + value(fork, Counter.SERVER_RUN_QUEUE));
        return Math.max(0, RecordedStalls.fraction(fork) - ownFraction);
    }

    /** Returns whether the stalls of a row lower its rate, or are long and frequent enough to explain its p99. */
    public static boolean canExplain(final Row row) {
        return RecordedStalls.isRecorded(row)
                && row.suite()
                        .map(suite -> Evidence.of(row, suite, Metrics.P99))
                        .filter(evidence -> evidence.load() == Load.SATURATING || TailRules.canStallsExplain(evidence))
                        .isPresent();
    }

    private static double value(final ForkResult fork, final Counter counter) {
        final double value = ForkMetrics.secondary(fork, counter.metric().id());
        return Double.isNaN(value) ? 0 : value;
    }
}
