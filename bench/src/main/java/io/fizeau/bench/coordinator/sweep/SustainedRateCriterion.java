package io.fizeau.bench.coordinator.sweep;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.fork.load.ArrivalPattern;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.MergedPercentile;
import io.fizeau.results.metric.Saturation;
import io.fizeau.results.run.Samples;
import io.fizeau.results.slo.SloLimit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The pass criterion of a sweep step: sends and responses kept up with the offered rate, the transport met its
 * guarantees, and the response times met the SLOs. An SLO violation with significant schedule lag is attributed to the
 * load generator. Immutable.
 *
 * @param limits the response time SLOs; may be empty.
 * @param isReliable whether the transport guarantees exactly-once delivery.
 * @param isOrdered whether the transport guarantees ordering.
 */
record SustainedRateCriterion(List<SloLimit> limits, boolean isReliable, boolean isOrdered) {
    /** The minimum fraction of the scheduled messages that the transport must accept. */
    static final double MIN_ACCEPTED_FRACTION = 0.995;
    /** The maximum relative shortfall of the achieved rate against the offered rate. */
    static final double MAX_RATE_SHORTFALL = 0.005;
    /** The maximum p99 schedule lag, as a fraction of the response time. */
    static final double MAX_SCHEDULE_LAG_FRACTION = 0.10;
    /** Schedule lag below this is ignored, because one poll for a response can take as long. */
    static final long NEGLIGIBLE_SCHEDULE_LAG_NS = 10_000;

    /** The tolerance, in standard deviations, for the message count of a Poisson process. */
    private static final double POISSON_SIGMAS = 3;
    /** The tolerance in bursts: one at each boundary of the measurement interval. */
    private static final double BOUNDARY_BURSTS = 2;

    /** A shorter step cannot tell a single pause from recurring ones whose backlog never drains. */
    private static final double MIN_SECONDS_WITH_PAUSE = 4;

    private static final double[] PERCENTILES = {50, 90, 99, 99.9, 99.99};
    private static final double P99 = 99;

    StepEvaluation evaluate(final StepMetrics metrics, final Arrivals arrivals, final double measurementSeconds) {
        final double acceptedFraction = metrics.scheduled() > 0 ? metrics.accepted() / metrics.scheduled() : 0;
        if (acceptedFraction < MIN_ACCEPTED_FRACTION) {
            return StepEvaluation.saturated(
                    "accepted " + NumberFormats.percent(acceptedFraction) + " of the scheduled load");
        }
        final double achievedFraction = metrics.achievedPerSecond() / arrivals.ratePerSecond();
        final boolean fellShort =
                achievedFraction < 1 - MAX_RATE_SHORTFALL - countTolerance(arrivals, measurementSeconds);
        if (fellShort && !Saturation.isBacklogTransient(metrics.standingQueueFraction())) {
            return StepEvaluation.saturated("sent " + NumberFormats.percent(achievedFraction) + " of the rate");
        }
        if (metrics.standingQueueFraction() > Saturation.MAX_STANDING_QUEUE) {
            return StepEvaluation.saturated("the backlog grew");
        }
        if (metrics.overflowFraction() > Saturation.MAX_OVERFLOW) {
            return StepEvaluation.saturated(
                    "dropped " + NumberFormats.percent(metrics.overflowFraction()) + " of the load");
        }
        final String violation = guaranteeViolation(metrics);
        if (violation != null) {
            return new StepEvaluation(StepOutcome.FAIL, violation);
        }
        final StepEvaluation latency = checkLatency(List.of(metrics));
        final boolean hasPaused = fellShort || hasLongPause(metrics.response(), measurementSeconds);
        return latency.outcome() == StepOutcome.PASS && hasPaused && measurementSeconds < MIN_SECONDS_WITH_PAUSE
                ? new StepEvaluation(StepOutcome.INCONCLUSIVE, "a pause left a backlog")
                : latency;
    }

    /** Returns whether a tenth of the messages were delayed for a tenth of the step. */
    private static boolean hasLongPause(final LatencyDistribution response, final double measurementSeconds) {
        return response.percentileNs(90) - response.percentileNs(1)
                > measurementSeconds * TimeUnit.SECONDS.toNanos(1) / 10;
    }

    /** Returns the criterion for a fork whose response times are judged together with those of others. */
    SustainedRateCriterion withoutLimits() {
        return new SustainedRateCriterion(List.of(), isReliable, isOrdered);
    }

    /** Checks the SLOs on the merged response times of at least one fork. */
    StepEvaluation checkLatency(final List<StepMetrics> forks) {
        final List<LatencyDistribution> responses =
                forks.stream().map(StepMetrics::response).toList();
        final LatencyDistribution response = LatencyDistribution.merge(responses);
        final StepEvaluation sloEvaluation = checkLimits(response, responses);
        if (sloEvaluation.outcome() == StepOutcome.PASS) {
            // Schedule lag is included in the response times, so it cannot invalidate a pass.
            return sloEvaluation;
        }
        final StepEvaluation lagEvaluation = checkScheduleLag(
                response,
                LatencyDistribution.merge(
                        forks.stream().map(StepMetrics::scheduleLag).toList()));
        return lagEvaluation.outcome() == StepOutcome.PASS ? sloEvaluation : lagEvaluation;
    }

    private @Nullable String guaranteeViolation(final StepMetrics metrics) {
        if (metrics.corrupt() > 0) {
            return formatMessageCount(metrics.corrupt()) + " corrupt";
        }
        if (isReliable && metrics.lost() > 0) {
            return formatMessageCount(metrics.lost()) + " without a response";
        }
        if (isReliable && metrics.duplicated() > 0) {
            return formatMessageCount(metrics.duplicated()) + " delivered twice by a reliable transport";
        }
        return isOrdered && metrics.reordered() > 0
                ? formatMessageCount(metrics.reordered()) + " out of order on an ordered transport"
                : null;
    }

    /** Returns the relative tolerance for the number of messages in the measurement interval. */
    private static double countTolerance(final Arrivals arrivals, final double measurementSeconds) {
        final double expectedCount = arrivals.ratePerSecond() * measurementSeconds;
        final double poissonTolerance =
                arrivals.pattern() == ArrivalPattern.POISSON ? POISSON_SIGMAS * Math.sqrt(expectedCount) : 0;
        return (poissonTolerance + BOUNDARY_BURSTS * arrivals.burstSize()) / expectedCount;
    }

    /** Checks whether the schedule lag is a significant part of p99, and of each value that is beyond its limit. */
    private StepEvaluation checkScheduleLag(final LatencyDistribution response, final LatencyDistribution scheduleLag) {
        long responseNs = response.percentileNs(P99);
        for (final SloLimit limit : limits) {
            final long valueNs = response.percentileNs(limit.percentile());
            responseNs = valueNs > limit.limitNs() ? Math.max(responseNs, valueNs) : responseNs;
        }
        final double allowedNs = Math.max(NEGLIGIBLE_SCHEDULE_LAG_NS, MAX_SCHEDULE_LAG_FRACTION * responseNs);
        if (scheduleLag.maxNs() <= allowedNs) {
            return new StepEvaluation(StepOutcome.PASS, "");
        }
        if (!scheduleLag.isSupported(P99)) {
            return new StepEvaluation(StepOutcome.INCONCLUSIVE, "too few messages to estimate the schedule lag");
        }
        final long lagNs = scheduleLag.percentileNs(P99);
        return lagNs <= allowedNs
                ? new StepEvaluation(StepOutcome.PASS, "")
                : new StepEvaluation(
                        StepOutcome.FAIL,
                        "load generator schedule lag: p99 " + NumberFormats.duration((double) lagNs),
                        true,
                        false);
    }

    private StepEvaluation checkLimits(final LatencyDistribution response, final List<LatencyDistribution> forks) {
        StepEvaluation evaluation = new StepEvaluation(StepOutcome.PASS, "");
        for (final SloLimit checkLimit : limits) {
            final StepEvaluation limitEvaluation = checkLimit(response, forks, checkLimit);
            if (limitEvaluation.outcome() == StepOutcome.FAIL) {
                return limitEvaluation;
            }
            evaluation = limitEvaluation.outcome() == StepOutcome.INCONCLUSIVE ? limitEvaluation : evaluation;
        }
        return evaluation;
    }

    private static StepEvaluation checkLimit(
            final LatencyDistribution response, final List<LatencyDistribution> forks, final SloLimit checkLimit) {
        // No percentile exceeds the maximum, regardless of the sample count.
        if (response.maxNs() <= checkLimit.limitNs()) {
            return new StepEvaluation(StepOutcome.PASS, "");
        }
        if (checkLimit.isMax()) {
            return sloViolation("max", response.maxNs(), checkLimit);
        }
        // A single fork has no interval, so the comparisons with its bounds are false.
        final MergedPercentile merged = MergedPercentile.of(
                forks.stream().map(fork -> Samples.of(fork.histogram())).toList(), checkLimit.percentile());
        if (response.isSupported(checkLimit.percentile()) || merged.lowNs() > checkLimit.limitNs()) {
            final long valueNs = response.percentileNs(checkLimit.percentile());
            if (valueNs > checkLimit.limitNs()) {
                return sloViolation(checkLimit.name(), valueNs, checkLimit);
            }
            return checkLimit.isTail() && merged.highNs() > checkLimit.limitNs()
                    ? new StepEvaluation(
                            StepOutcome.INCONCLUSIVE,
                            checkLimit.name() + " may be up to " + NumberFormats.duration(merged.highNs()))
                    : new StepEvaluation(StepOutcome.PASS, "");
        }
        for (final double percent : PERCENTILES) {
            final long valueNs = response.percentileNs(percent);
            if (percent < checkLimit.percentile() && response.isSupported(percent) && valueNs > checkLimit.limitNs()) {
                return sloViolation("p" + NumberFormats.plain(percent), valueNs, checkLimit);
            }
        }
        return new StepEvaluation(
                StepOutcome.INCONCLUSIVE,
                checkLimit.name() + " is inconclusive: too few samples or independent episodes in the tail");
    }

    private static StepEvaluation sloViolation(final String name, final long valueNs, final SloLimit checkLimit) {
        return new StepEvaluation(
                StepOutcome.FAIL,
                name + ' ' + NumberFormats.duration((double) valueNs) + ", limit " + checkLimit.text());
    }

    private static String formatMessageCount(final double count) {
        return count == 1 ? "1 message" : NumberFormats.plain(count) + " messages";
    }
}
