package io.fizeau.transports.arq.cumulative;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.transports.arq.cumulative.GoBackNTransport.GoBackN;
import io.fizeau.transports.arq.cumulative.StopAndWaitTransport.StopAndWait;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Options of {@link StopAndWait} and {@link GoBackN}.
 *
 * @param rtoMinNs the minimum retransmission timeout (RTO). RFC 6298 rule 2.4 recommends 1 s for the Internet.
 * @param rtoMaxNs the maximum RTO, which caps the exponential backoff. RFC 6298 rule 2.5 allows a cap of 60 s or more.
 */
public record CumulativeOptions(long rtoMinNs, long rtoMaxNs) {
    private static final Option<Duration> RTO_MIN = Option.duration(
            "rtoMin",
            Duration.ofMillis(10),
            Duration.ofNanos(100_000),
            Duration.ofSeconds(10),
            "min retransmission timeout (RTO)");
    private static final Option<Duration> RTO_MAX = Option.duration(
            "rtoMax",
            Duration.ofSeconds(1),
            Duration.ofMillis(1),
            Duration.ofSeconds(60),
            "max RTO after exponential backoff; at least rtoMin");
    private static final long MAX_RTO_NS = TimeUnit.SECONDS.toNanos(120);

    /**
     * Validates the options.
     *
     * @throws TransportException if a value is out of range.
     */
    public CumulativeOptions {
        TransportException.requireInRange("rtoMinNs", rtoMinNs, 1, MAX_RTO_NS);
        TransportException.requireInRange("rtoMaxNs", rtoMaxNs, rtoMinNs, MAX_RTO_NS);
    }

    static Option<?>[] all() {
        return new Option<?>[] {RTO_MIN, RTO_MAX};
    }

    static CumulativeOptions of(final Settings settings) {
        return new CumulativeOptions(
                settings.get(RTO_MIN).toNanos(), settings.get(RTO_MAX).toNanos());
    }

    /** Returns the default options. */
    public static CumulativeOptions defaults() {
        return new CumulativeOptions(
                RTO_MIN.defaultValue().toNanos(), RTO_MAX.defaultValue().toNanos());
    }
}
