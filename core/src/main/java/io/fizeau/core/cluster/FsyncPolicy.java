package io.fizeau.core.cluster;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import java.time.Duration;

/**
 * The durability of a node's log. A node always writes its log to a file before it acknowledges an entry, so the entry
 * survives {@code kill -9}. Only a real fsync makes it survive a power failure. Immutable.
 *
 * @param isReal whether the node calls fsync.
 * @param injectedDelay the time for which the node blocks in place of each fsync, to emulate a slow disk; zero for none.
 */
public record FsyncPolicy(boolean isReal, Duration injectedDelay) {
    /** Writes only reach the page cache. */
    public static final FsyncPolicy OFF = new FsyncPolicy(false, Duration.ZERO);
    /** Each batch of writes is fsynced. */
    public static final FsyncPolicy ON = new FsyncPolicy(true, Duration.ZERO);

    private static final Option<Duration> DELAY = Option.duration(
            "fsync", Duration.ofMillis(1), Duration.ofNanos(100_000), Duration.ofSeconds(1), "fsync time");

    /**
     * Parses {@code off}, {@code on}, or an injected delay such as {@code 20ms}.
     *
     * @throws TransportException if the text is none of these.
     */
    public static FsyncPolicy parse(final String text) {
        try {
            return switch (text) {
                case "off" -> OFF;
                case "on" -> ON;
                default -> new FsyncPolicy(false, DELAY.parse(text));
            };
        } catch (final TransportException e) {
            throw TransportException.badRequest(
                    "fsync=" + text + " is invalid: use off, on, or an injected delay from 100us to 1s, such as 20ms",
                    e);
        }
    }

    /** Returns the text from which {@link #parse} creates an equal policy. */
    public String text() {
        if (injectedDelay.isZero()) {
            return isReal ? "on" : "off";
        }
        return injectedDelay.toNanos() / 1_000 + "us";
    }
}
