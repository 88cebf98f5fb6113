package io.fizeau.bench.coordinator.sweep;

import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.plan.RunPlanner;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.fork.load.ResponseTracker;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.slo.SloLimit;
import java.time.Duration;
import java.util.List;

/**
 * The configuration of a rate sweep. A sweep searches for the maximum sustainable rate of each row by running steps. A
 * <i>step</i> is one open-loop fork at one offered rate. Immutable.
 *
 * @param runPlan the plan with one row per transport and message size, at the initial rate; its round count is ignored.
 * @param limits the response time SLOs; may be empty.
 * @param initialRatePerSecond the initial rate.
 * @param arrivals the arrival pattern.
 * @param precision the target relative width of the search interval.
 * @param rounds the number of forks per rate.
 * @param stepTime the measurement time of a fork, unless a percentile needs more samples.
 * @param jmhArguments the JMH arguments other than iteration count and time.
 */
public record SweepPlan(
        RunPlan runPlan,
        List<SloLimit> limits,
        double initialRatePerSecond,
        String arrivals,
        double precision,
        int rounds,
        Duration stepTime,
        List<String> jmhArguments) {
    /** The typical duration of a step's adaptive warm-up, for estimates. */
    private static final Duration WARM_UP_TIME = Duration.ofSeconds(7);

    /** The maximum step duration. A step that needs more samples stays inconclusive. */
    static final Duration MAX_STEP_TIME = Duration.ofSeconds(12);

    /** The maximum number of forks per rate. */
    public static final int MAX_ROUNDS = 20;

    /** Validates the arguments. */
    public SweepPlan {
        checkInitialRate(initialRatePerSecond);
        Arrivals.parse(arrivals, initialRatePerSecond, 0);
        if (rounds < 1 || rounds > MAX_ROUNDS) {
            throw TransportException.badRequest(
                    "--rounds " + rounds + " is out of range: it must be 1 to " + MAX_ROUNDS + " forks per rate");
        }
        if (stepTime.compareTo(MAX_STEP_TIME) > 0) {
            throw TransportException.badRequest("--time " + stepTime.toSeconds() + "s is out of range: the maximum is "
                    + MAX_STEP_TIME.toSeconds() + "s");
        }
        limits = List.copyOf(limits);
        jmhArguments = List.copyOf(jmhArguments);
    }

    /**
     * Validates the initial rate in messages per second, and returns it.
     *
     * @throws TransportException if it is not positive or exceeds the maximum rate.
     */
    public static double checkInitialRate(final double ratePerSecond) {
        if (!(ratePerSecond > 0) || ratePerSecond > maxRatePerSecond(Duration.ofSeconds(1))) {
            throw TransportException.badRequest("--from "
                    + (Double.isFinite(ratePerSecond)
                            ? NumberFormats.plain(ratePerSecond)
                            : Double.toString(ratePerSecond))
                    + " is out of range: it must be more than 0 and at most "
                    + NumberFormats.plain(maxRatePerSecond(Duration.ofSeconds(1))) + " messages per second");
        }
        return ratePerSecond;
    }

    /** Returns the maximum rate of an iteration, limited by the response tracker's capacity and the clock resolution. */
    static double maxRatePerSecond(final Duration iterationTime) {
        final long seconds = Math.max(1, (iterationTime.toMillis() + 999) / 1_000);
        return Math.min(Arrivals.MAX_RATE_PER_SECOND, Math.floor((double) ResponseTracker.MAX_MESSAGES / seconds));
    }

    /** Creates the rate search for one row. */
    RateSearch newSearch() {
        return new RateSearch(initialRatePerSecond, maxRatePerSecond(stepTime), precision, rounds);
    }

    /** Returns an a-priori estimate of the sweep's duration. */
    public Duration estimatedDuration() {
        return stepDuration(stepTime)
                .multipliedBy(
                        (long) newSearch().remainingSteps() * runPlan.rows().size());
    }

    static Duration stepDuration(final Duration measurementTime) {
        return WARM_UP_TIME.plus(measurementTime).plus(RunPlanner.FORK_OVERHEAD);
    }
}
