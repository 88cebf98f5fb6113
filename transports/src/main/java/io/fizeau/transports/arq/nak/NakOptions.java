package io.fizeau.transports.arq.nak;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.transports.arq.nak.NakTransport.NakBased;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Options of {@link NakBased}.
 *
 * @param nakDelayNs the delay before a gap is NAKed, which tolerates reordering. 0 NAKs immediately.
 * @param retryMaxNs the maximum NAK retry interval, which caps the exponential backoff.
 * @param heartbeatMaxNs the maximum heartbeat interval, which caps the exponential backoff.
 */
public record NakOptions(long nakDelayNs, long retryMaxNs, long heartbeatMaxNs) {
    static final Option<Duration> RETRY_MAX = Option.duration(
            "nakRetryMax",
            Duration.ofSeconds(1),
            Duration.ofMillis(1),
            Duration.ofSeconds(60),
            "max NAK retry interval");
    static final Option<Duration> HEARTBEAT_MAX = Option.duration(
            "heartbeatMax",
            Duration.ofMillis(100),
            Duration.ofMillis(1),
            Duration.ofSeconds(60),
            "max heartbeat interval of an idle sender");

    private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MIN_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MAX_INTERVAL_NS = TimeUnit.SECONDS.toNanos(60);

    /**
     * Validates the options.
     *
     * @throws TransportException if a value is out of range.
     */
    public NakOptions {
        TransportException.requireInRange("nakDelayNs", nakDelayNs, 0, MAX_DELAY_NS);
        TransportException.requireInRange("retryMaxNs", retryMaxNs, MIN_INTERVAL_NS, MAX_INTERVAL_NS);
        TransportException.requireInRange("heartbeatMaxNs", heartbeatMaxNs, MIN_INTERVAL_NS, MAX_INTERVAL_NS);
    }

    /** Returns the option for {@link #nakDelayNs()}, whose default depends on the protocol. */
    static Option<Duration> nakDelayOption(final long defaultNs) {
        return Option.duration(
                "nakDelay",
                Duration.ofNanos(defaultNs),
                Duration.ZERO,
                Duration.ofSeconds(1),
                "delay before a gap is NAKed, to tolerate reordering");
    }

    static NakOptions of(final Settings settings, final Option<Duration> delayOption) {
        return new NakOptions(
                settings.get(delayOption).toNanos(),
                settings.get(RETRY_MAX).toNanos(),
                settings.get(HEARTBEAT_MAX).toNanos());
    }

    /** Returns the default options, with no NAK delay. */
    public static NakOptions defaults() {
        return new NakOptions(
                0,
                RETRY_MAX.defaultValue().toNanos(),
                HEARTBEAT_MAX.defaultValue().toNanos());
    }

    /** Returns a copy with the given NAK delay. */
    public NakOptions withNakDelayNs(final long delayNs) {
        return new NakOptions(delayNs, retryMaxNs, heartbeatMaxNs);
    }
}
