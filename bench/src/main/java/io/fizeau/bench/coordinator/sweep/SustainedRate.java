package io.fizeau.bench.coordinator.sweep;

import io.fizeau.bench.coordinator.sweep.RateSearch.Outcome;
import io.fizeau.bench.coordinator.sweep.SweepPlan.Measures;
import io.fizeau.bench.coordinator.sweep.SweepPlan.SloLimit;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.jmh.LatencyFigures;
import io.fizeau.bench.jmh.LatencyResult;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.latency.LatencyDistribution;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/**
 * Says whether a rate held: the transport took what fell due at the rate at which it fell due, kept its promises, and the response times
 * kept the limits. Where they did not and the generator was late itself, it is named and not the transport. Immutable.
 *
 * @param limits what the user asks of the response times; may be empty.
 * @param isReliable whether the transport promises to deliver each message once.
 * @param isOrdered whether it promises to keep the order.
 */
record SustainedRate(List<SloLimit> limits, boolean isReliable, boolean isOrdered) {
    /** Below this share of the messages that fell due, a transport did not take the rate. */
    static final double LEAST_ACCEPTED = 0.995;
    /** The achieved rate may be lower than the offered one by this share. */
    static final double MOST_SHORTFALL = 0.005;
    /** The generator may be late by this share of the response time, at the 99th percentile. */
    static final double MOST_LATENESS = 0.10;
    /** Lateness below this is no more than a look for an answer takes. */
    static final long HARMLESS_LATENESS_NS = 10_000;

    /** So many standard deviations are left to chance where the number of messages is random. */
    private static final double DEVIATIONS = 3;
    /** At the ends of the measured time a message more or less is a matter of where they fall. */
    private static final double ENDS = 2;

    private static final double[] PERCENTS = {50, 90, 99, 99.9, 99.99};
    private static final double P99 = 99;

    Judgement judge(final ProbeFigures figures, final Arrivals arrivals, final double measuredSeconds) {
        final String broken = brokenPromise(figures);
        if (broken != null) {
            return new Judgement(Outcome.FAILS, broken, true);
        }
        final double accepted = figures.due() > 0 ? figures.accepted() / figures.due() : 0;
        if (accepted < LEAST_ACCEPTED) {
            return new Judgement(Outcome.FAILS, "accepted " + percent(accepted) + " of what fell due", false);
        }
        final double kept = figures.achievedPerSecond() / arrivals.ratePerSecond();
        if (kept < 1 - MOST_SHORTFALL - chance(arrivals, measuredSeconds)) {
            return new Judgement(Outcome.FAILS, "sent " + percent(kept) + " of the rate", false);
        }
        final Judgement response = limits(figures.response());
        if (response.outcome() == Outcome.HOLDS) {
            // However late the generator was: its lateness is in the response times, and they kept the limits all the
            // same.
            return response;
        }
        final Judgement generator = generator(figures);
        return generator.outcome() == Outcome.HOLDS ? response : generator;
    }

    private @Nullable String brokenPromise(final ProbeFigures figures) {
        if (figures.corrupt() > 0) {
            return messages(figures.corrupt()) + " corrupt";
        }
        if (isReliable && figures.lost() > 0) {
            return messages(figures.lost()) + " lost by a reliable transport";
        }
        if (isReliable && figures.duplicated() > 0) {
            return messages(figures.duplicated()) + " delivered twice by a reliable transport";
        }
        return isOrdered && figures.reordered() > 0
                ? messages(figures.reordered()) + " out of order on an ordered transport"
                : null;
    }

    /** How far the number of messages in the measured time may be off without anything being wrong, as a share of it. */
    private static double chance(final Arrivals arrivals, final double measuredSeconds) {
        final double messages = arrivals.ratePerSecond() * measuredSeconds;
        final double random = arrivals.pattern() == Arrivals.Pattern.POISSON ? DEVIATIONS * Math.sqrt(messages) : 0;
        return (random + ENDS * arrivals.burst()) / messages;
    }

    /** The same rule as in {@code results}, where it makes a row of a run invalid. */
    private static Judgement generator(final ProbeFigures figures) {
        final LatencyDistribution response = figures.response();
        final LatencyDistribution lateness = figures.lateness();
        final double allowedNs = Math.max(
                HARMLESS_LATENESS_NS, MOST_LATENESS * response.percentileNs(response.isSupported(P99) ? P99 : 50));
        if (lateness.maxNs() <= allowedNs) {
            return new Judgement(Outcome.HOLDS, "", true);
        }
        if (!lateness.isSupported(P99)) {
            return new Judgement(Outcome.UNCLEAR, "too few messages to tell the generator's lateness", true);
        }
        final long lateNs = lateness.percentileNs(P99);
        return lateNs <= allowedNs
                ? new Judgement(Outcome.HOLDS, "", true)
                : new Judgement(Outcome.FAILS, "the generator was late: p99 " + Measures.duration(lateNs), true, true);
    }

    private Judgement limits(final LatencyDistribution response) {
        Judgement judgement = new Judgement(Outcome.HOLDS, "", true);
        for (final SloLimit limit : limits) {
            final Judgement one = limit(response, limit);
            if (one.outcome() == Outcome.FAILS) {
                return one;
            }
            judgement = one.outcome() == Outcome.UNCLEAR ? one : judgement;
        }
        return judgement;
    }

    private static Judgement limit(final LatencyDistribution response, final SloLimit limit) {
        // Whatever stands behind the percentile: it is not above the maximum.
        if (response.maxNs() <= limit.limitNs()) {
            return new Judgement(Outcome.HOLDS, "", true);
        }
        if (limit.isMax()) {
            return exceeds("max", response.maxNs(), limit);
        }
        if (response.isSupported(limit.percent())) {
            final long valueNs = response.percentileNs(limit.percent());
            return valueNs > limit.limitNs()
                    ? exceeds(limit.name(), valueNs, limit)
                    : new Judgement(Outcome.HOLDS, "", true);
        }
        for (final double percent : PERCENTS) {
            final long valueNs = response.percentileNs(percent);
            if (percent < limit.percent() && response.isSupported(percent) && valueNs > limit.limitNs()) {
                return exceeds("p" + Measures.plain(percent), valueNs, limit);
            }
        }
        return new Judgement(
                Outcome.UNCLEAR,
                limit.name() + " cannot be told: too few messages or separate episodes are beyond it",
                true);
    }

    private static Judgement exceeds(final String name, final long valueNs, final SloLimit limit) {
        return new Judgement(Outcome.FAILS, name + ' ' + Measures.duration(valueNs) + ", limit " + limit.text(), true);
    }

    private static String messages(final double count) {
        return count == 1 ? "1 message" : Measures.plain(count) + " messages";
    }

    private static String percent(final double share) {
        return String.format(Locale.ROOT, "%.1f %%", share * 100);
    }

    /**
     * What is said of one probe.
     *
     * @param outcome whether its rate held.
     * @param why what failed or cannot be told, in a few words; empty for a rate that held.
     * @param isRateKept whether the messages left at the rate that was offered: if not, its latencies are those of a queue that grows for
     *     as long as one looks.
     * @param isGeneratorLimited whether the schedule lag of the load generator caused the failure.
     */
    record Judgement(Outcome outcome, String why, boolean isRateKept, boolean isGeneratorLimited) {
        Judgement(final Outcome outcome, final String why, final boolean isRateKept) {
            this(outcome, why, isRateKept, false);
        }
    }

    /**
     * What a fork of an open loop measured.
     *
     * @param achievedPerSecond messages a second that left in the measured time.
     * @param response from when a message was due to its answer.
     * @param lateness how long messages waited for the sending thread.
     * @param due how many fell due.
     * @param accepted how many of them the transport took.
     * @param lost how many of those did not come back.
     * @param corrupt how many were altered.
     * @param duplicated how many came back twice.
     * @param reordered how many came back after a later one.
     */
    record ProbeFigures(
            double achievedPerSecond,
            LatencyDistribution response,
            LatencyDistribution lateness,
            double due,
            double accepted,
            double lost,
            double corrupt,
            double duplicated,
            double reordered) {

        static ProbeFigures of(final RunResult result) {
            return new ProbeFigures(
                    result.getPrimaryResult().getScore(),
                    latency(result, LatencyFigures.RESPONSE),
                    latency(result, LatencyFigures.LATENESS),
                    count(result, "due"),
                    count(result, "accepted"),
                    count(result, "lost"),
                    count(result, "corrupt"),
                    count(result, "duplicated"),
                    count(result, "reordered"));
        }

        private static LatencyDistribution latency(final RunResult result, final String label) {
            if (result.getSecondaryResults().get(label) instanceof LatencyResult latency) {
                return latency.distribution();
            }
            throw new TransportException(
                    TransportException.NextStep.FAIL_RUN,
                    "the fork recorded no latencies: nothing fell due, use a longer --time");
        }

        private static double count(final RunResult result, final String kind) {
            final Result<?> found = result.getSecondaryResults().get("ledger:" + kind);
            return found == null ? 0 : found.getScore();
        }
    }
}
