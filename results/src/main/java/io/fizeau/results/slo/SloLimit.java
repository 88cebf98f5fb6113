package io.fizeau.results.slo;

import io.fizeau.results.document.NumberParser;
import io.fizeau.results.metric.MergedPercentile;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A service-level objective (SLO): an upper limit on a latency percentile. Immutable.
 *
 * @param name the percentile's name, such as {@code p99}.
 * @param percentile the percentile, such as 99; 100 for the maximum.
 * @param limitNs the limit in nanoseconds.
 * @param text the limit as the user wrote it.
 */
public record SloLimit(String name, double percentile, long limitNs, String text) {
    /** Ten, plus 10% because a Poisson process may produce fewer messages than its mean. */
    private static final double MIN_TAIL_SAMPLES = 11;

    /** A lost message is recorded with the deadline as its latency, so a higher limit would not detect loss. */
    private static final long MAX_LIMIT_NS = 1_000_000_000;

    /**
     * Parses limits, preserving their order.
     *
     * @param texts such as {@code p99=100us}.
     * @throws ResultsException if a limit is malformed or a percentile occurs twice.
     */
    public static List<SloLimit> parse(final List<String> texts) {
        final List<SloLimit> limits = new ArrayList<>();
        for (final String text : texts) {
            final SloLimit limit = parse(text);
            if (limits.stream().anyMatch(other -> other.name.equals(limit.name))) {
                throw new ResultsException("--slo names " + limit.name + " twice");
            }
            limits.add(limit);
        }
        return List.copyOf(limits);
    }

    /** Returns the limited metric. */
    public Metric metric() {
        return Metrics.percentile(name);
    }

    /** Returns whether rare pauses can determine the limited value. */
    public boolean isTail() {
        return percentile >= MergedPercentile.MIN_PERCENT;
    }

    /** Returns whether the limit applies to the maximum latency. */
    public boolean isMax() {
        return percentile == 100;
    }

    private static SloLimit parse(final String text) {
        final String[] nameAndTime = text.split("=", 2);
        final double parsedLimitNs = nameAndTime.length == 2 ? NumberParser.durationNs(nameAndTime[1]) : Double.NaN;
        if (Double.isNaN(parsedLimitNs)) {
            throw invalidSlo(text, "expected a percentile and a time with a unit (ns, us, ms or s), such as p99=100us");
        }
        final String name = nameAndTime[0];
        if (!Metrics.PERCENTILES.contains(name)) {
            throw invalidSlo(text, "the known percentiles are " + String.join(", ", Metrics.PERCENTILES));
        }
        final double percentile = name.equals("max") ? 100 : Double.parseDouble(name.substring(1));
        if (parsedLimitNs < 1 || parsedLimitNs > MAX_LIMIT_NS) {
            throw invalidSlo(text, "the time must be more than 0 and at most 1s, the message deadline");
        }
        return new SloLimit(name, percentile, (long) parsedLimitNs, text);
    }

    private static ResultsException invalidSlo(final String text, final String reason) {
        return new ResultsException("--slo " + text + " is invalid: " + reason);
    }

    /** Returns the time in which messages at a rate give this percentile enough samples beyond it; zero for the maximum. */
    public Duration sampleTime(final double ratePerSecond) {
        final double messages = isMax() ? 0 : MIN_TAIL_SAMPLES * 100 / (100 - percentile());
        return Duration.ofMillis((long) Math.ceil(1_000 * messages / ratePerSecond));
    }
}
