package io.fizeau.bench.coordinator.sweep;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.fork.load.ArrivalPattern;
import io.fizeau.bench.fork.load.Arrivals;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The pass criterion of a sweep probe: the transport accepted the scheduled messages at the offered rate, met its
 * guarantees, and the response times met the SLOs. An SLO violation with significant schedule lag is attributed to the
 * load generator. Immutable.
 *
 * @param limits the response time SLOs; may be empty.
 * @param isReliable whether the transport guarantees exactly-once delivery.
 * @param isOrdered whether the transport guarantees ordering.
 */
record SustainedRateCriterion(List<SloLimit> limits, boolean isReliable, boolean isOrdered) {
    /** The min fraction of the scheduled messages that the transport must accept. */
    static final double MIN_ACCEPTED_FRACTION = 0.995;
    /** The max relative shortfall of the achieved rate against the offered rate. */
    static final double MAX_RATE_SHORTFALL = 0.005;
    /** The max p99 schedule lag, as a fraction of the response time. */
    static final double MAX_SCHEDULE_LAG_FRACTION = 0.10;
    /** Schedule lag below this is ignored, because one poll for a response can take as long. */
    static final long NEGLIGIBLE_SCHEDULE_LAG_NS = 10_000;

    /** The tolerance, in standard deviations, for the message count of a Poisson process. */
    private static final double POISSON_SIGMAS = 3;
    /** The tolerance in bursts: one at each boundary of the measurement interval. */
    private static final double BOUNDARY_BURSTS = 2;

    private static final double[] PERCENTILES = {50, 90, 99, 99.9, 99.99};
    private static final double P99 = 99;

    ProbeEvaluation evaluate(final ProbeMetrics metrics, final Arrivals arrivals, final double measuredSeconds) {
        final String violation = guaranteeViolation(metrics);
        if (violation != null) {
            return new ProbeEvaluation(ProbeOutcome.FAIL, violation, true);
        }
        final double accepted = metrics.scheduled() > 0 ? metrics.accepted() / metrics.scheduled() : 0;
        if (accepted < MIN_ACCEPTED_FRACTION) {
            return new ProbeEvaluation(
                    ProbeOutcome.FAIL, "accepted " + percent(accepted) + " of the scheduled messages", false);
        }
        final double achievedFraction = metrics.achievedPerSecond() / arrivals.ratePerSecond();
        if (achievedFraction < 1 - MAX_RATE_SHORTFALL - countTolerance(arrivals, measuredSeconds)) {
            return new ProbeEvaluation(ProbeOutcome.FAIL, "sent " + percent(achievedFraction) + " of the rate", false);
        }
        final ProbeEvaluation response = checkLimits(metrics.response());
        if (response.outcome() == ProbeOutcome.PASS) {
            // Schedule lag is included in the response times, so it cannot invalidate a pass.
            return response;
        }
        final ProbeEvaluation generator = checkScheduleLag(metrics);
        return generator.outcome() == ProbeOutcome.PASS ? response : generator;
    }

    private @Nullable String guaranteeViolation(final ProbeMetrics metrics) {
        if (metrics.corrupt() > 0) {
            return messages(metrics.corrupt()) + " corrupt";
        }
        if (isReliable && metrics.lost() > 0) {
            return messages(metrics.lost()) + " lost by a reliable transport";
        }
        if (isReliable && metrics.duplicated() > 0) {
            return messages(metrics.duplicated()) + " delivered twice by a reliable transport";
        }
        return isOrdered && metrics.reordered() > 0
                ? messages(metrics.reordered()) + " out of order on an ordered transport"
                : null;
    }

    /** Returns the relative tolerance for the number of messages in the measurement interval. */
    private static double countTolerance(final Arrivals arrivals, final double measuredSeconds) {
        final double messages = arrivals.ratePerSecond() * measuredSeconds;
        final double random = arrivals.pattern() == ArrivalPattern.POISSON ? POISSON_SIGMAS * Math.sqrt(messages) : 0;
        return (random + BOUNDARY_BURSTS * arrivals.burst()) / messages;
    }

    /** Checks the schedule lag, by the same rule that invalidates a row in {@code results}. */
    private static ProbeEvaluation checkScheduleLag(final ProbeMetrics metrics) {
        final LatencyDistribution response = metrics.response();
        final LatencyDistribution scheduleLag = metrics.scheduleLag();
        final double allowedNs = Math.max(
                NEGLIGIBLE_SCHEDULE_LAG_NS,
                MAX_SCHEDULE_LAG_FRACTION * response.percentileNs(response.isSupported(P99) ? P99 : 50));
        if (scheduleLag.maxNs() <= allowedNs) {
            return new ProbeEvaluation(ProbeOutcome.PASS, "", true);
        }
        if (!scheduleLag.isSupported(P99)) {
            return new ProbeEvaluation(
                    ProbeOutcome.INCONCLUSIVE, "too few messages to estimate the schedule lag", true);
        }
        final long lagNs = scheduleLag.percentileNs(P99);
        return lagNs <= allowedNs
                ? new ProbeEvaluation(ProbeOutcome.PASS, "", true)
                : new ProbeEvaluation(
                        ProbeOutcome.FAIL,
                        "load generator schedule lag: p99 " + SweepFormat.duration(lagNs),
                        true,
                        true);
    }

    private ProbeEvaluation checkLimits(final LatencyDistribution response) {
        ProbeEvaluation evaluation = new ProbeEvaluation(ProbeOutcome.PASS, "", true);
        for (final SloLimit limit : limits) {
            final ProbeEvaluation current = limit(response, limit);
            if (current.outcome() == ProbeOutcome.FAIL) {
                return current;
            }
            evaluation = current.outcome() == ProbeOutcome.INCONCLUSIVE ? current : evaluation;
        }
        return evaluation;
    }

    private static ProbeEvaluation limit(final LatencyDistribution response, final SloLimit limit) {
        // No percentile exceeds the max, regardless of the sample count.
        if (response.maxNs() <= limit.limitNs()) {
            return new ProbeEvaluation(ProbeOutcome.PASS, "", true);
        }
        if (limit.isMax()) {
            return sloViolation("max", response.maxNs(), limit);
        }
        if (response.isSupported(limit.percent())) {
            final long valueNs = response.percentileNs(limit.percent());
            return valueNs > limit.limitNs()
                    ? sloViolation(limit.name(), valueNs, limit)
                    : new ProbeEvaluation(ProbeOutcome.PASS, "", true);
        }
        for (final double percent : PERCENTILES) {
            final long valueNs = response.percentileNs(percent);
            if (percent < limit.percent() && response.isSupported(percent) && valueNs > limit.limitNs()) {
                return sloViolation("p" + SweepFormat.plain(percent), valueNs, limit);
            }
        }
        return new ProbeEvaluation(
                ProbeOutcome.INCONCLUSIVE,
                limit.name() + " is inconclusive: too few samples or independent episodes in the tail",
                true);
    }

    private static ProbeEvaluation sloViolation(final String name, final long valueNs, final SloLimit limit) {
        return new ProbeEvaluation(
                ProbeOutcome.FAIL, name + ' ' + SweepFormat.duration(valueNs) + ", limit " + limit.text(), true);
    }

    private static String messages(final double count) {
        return count == 1 ? "1 message" : SweepFormat.plain(count) + " messages";
    }

    private static String percent(final double fraction) {
        return String.format(Locale.ROOT, "%.1f %%", fraction * 100);
    }
}
