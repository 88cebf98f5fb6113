package io.fizeau.bench.coordinator.sweep;

import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.plan.RunPlanner;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.fork.load.ResponseTracker;
import io.fizeau.core.error.TransportException;
import java.time.Duration;
import java.util.List;

/**
 * The configuration of a rate sweep. Immutable.
 *
 * @param rows one row per transport and message size, at the initial rate; its round count is ignored.
 * @param limits the response time SLOs; may be empty.
 * @param initialRatePerSecond the initial rate.
 * @param arrivals the arrival pattern.
 * @param precision the target relative width of the brackets.
 * @param repeats the number of forks per rate.
 * @param probeTime the measurement time of a fork, unless a percentile needs more samples.
 * @param jmhArguments the JMH arguments other than iteration count and time.
 */
public record SweepPlan(
        RunPlan rows,
        List<SloLimit> limits,
        double initialRatePerSecond,
        String arrivals,
        double precision,
        int repeats,
        Duration probeTime,
        List<String> jmhArguments) {
    /** The typical duration of a probe's adaptive warm-up, for estimates. */
    private static final Duration WARMUP = Duration.ofSeconds(7);

    /** The max probe duration. A probe that needs more samples stays inconclusive. */
    static final Duration MAX_PROBE_TIME = Duration.ofSeconds(12);

    /** The max number of forks per rate. */
    public static final int MAX_REPEATS = 20;

    /** Validates the arguments. */
    public SweepPlan {
        checkInitialRate(initialRatePerSecond);
        Arrivals.parse(arrivals, initialRatePerSecond, 0);
        if (repeats < 1 || repeats > MAX_REPEATS) {
            throw TransportException.badRequest(
                    "--rounds " + repeats + " is out of range: it must be 1 to " + MAX_REPEATS + " forks per rate");
        }
        if (probeTime.compareTo(MAX_PROBE_TIME) > 0) {
            throw TransportException.badRequest("--time " + probeTime.toSeconds() + "s is out of range: the max is "
                    + MAX_PROBE_TIME.toSeconds() + "s");
        }
        limits = List.copyOf(limits);
        jmhArguments = List.copyOf(jmhArguments);
    }

    /**
     * Validates the initial rate in messages per second, and returns it.
     *
     * @throws TransportException if it is not positive or exceeds the max rate.
     */
    public static double checkInitialRate(final double ratePerSecond) {
        if (!(ratePerSecond > 0) || ratePerSecond > maxRatePerSecond(Duration.ofSeconds(1))) {
            throw TransportException.badRequest("--from "
                    + (Double.isFinite(ratePerSecond)
                            ? SweepFormat.plain(ratePerSecond)
                            : Double.toString(ratePerSecond))
                    + " is out of range: it must be more than 0 and at most "
                    + SweepFormat.plain(maxRatePerSecond(Duration.ofSeconds(1))) + " messages per second");
        }
        return ratePerSecond;
    }

    /** Returns the max rate of an iteration, limited by the response tracker's capacity and the clock resolution. */
    static double maxRatePerSecond(final Duration time) {
        final long seconds = Math.max(1, (time.toMillis() + 999) / 1_000);
        return Math.min(Arrivals.MAX_RATE_PER_SECOND, Math.floor((double) ResponseTracker.MAX_MESSAGES / seconds));
    }

    /** Creates the rate search for one row. */
    RateSearch newSearch() {
        return new RateSearch(initialRatePerSecond, maxRatePerSecond(probeTime), precision, repeats);
    }

    /** Returns an a-priori estimate of the sweep's duration. */
    public Duration estimate() {
        return probeCost(probeTime)
                .multipliedBy((long) newSearch().remainingProbes() * rows.rows().size());
    }

    static Duration probeCost(final Duration measured) {
        return WARMUP.plus(measured).plus(RunPlanner.FORK_OVERHEAD);
    }
}
