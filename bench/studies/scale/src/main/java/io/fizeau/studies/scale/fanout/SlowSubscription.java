package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.Optional;

/**
 * The settings of a slow subscriber. Immutable.
 *
 * @param ratePerSecond the highest rate at which it consumes messages, at least 1.
 * @param isDropping what the server does if the subscriber's connection is back-pressured: true to drop that copy,
 *     false to wait, which delays all subscribers.
 */
public record SlowSubscription(double ratePerSecond, boolean isDropping) {
    /** The name of the benchmark parameter. */
    public static final String PARAMETER = "slowSubscriber";

    private static final String DROP_SUFFIX = ":drop";

    /**
     * Parses {@code none}, {@code RATE} or {@code RATE:drop}.
     *
     * @return the settings; empty for {@code none}.
     * @throws TransportException if the text is malformed or the rate is out of range.
     */
    public static Optional<SlowSubscription> parse(final String text) {
        if (text.equals(SuiteDescriptor.NONE)) {
            return Optional.empty();
        }
        final String error = PARAMETER + '=' + text + " is invalid: expected none, RATE or RATE:drop, with a rate from"
                + " 1 to 1000M msg/s, such as 500 or 2k:drop";
        final boolean isDropping = text.endsWith(DROP_SUFFIX);
        final double ratePerSecond;
        try {
            ratePerSecond =
                    Arrivals.parseRate(isDropping ? text.substring(0, text.length() - DROP_SUFFIX.length()) : text);
        } catch (final TransportException e) {
            throw TransportException.badRequest(error, e);
        }
        if (!(ratePerSecond >= 1 && ratePerSecond <= Arrivals.MAX_RATE_PER_SECOND)) {
            throw TransportException.badRequest(error);
        }
        return Optional.of(new SlowSubscription(ratePerSecond, isDropping));
    }
}
