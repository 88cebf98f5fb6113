package io.fizeau.transports.link;

import io.fizeau.core.error.TransportException;
import java.time.Duration;

/**
 * A period in which a link drops all packets.
 *
 * @param startNs the start, by {@link System#nanoTime()}.
 * @param endNs the end on the same clock, possibly in the future.
 */
public record Blackout(long startNs, long endNs) {
    private static final Duration MAX_DURATION = Duration.ofMinutes(10);

    /**
     * Validates a blackout duration and returns it in nanoseconds.
     *
     * @throws TransportException if it is not from 1 ms to 10 min.
     */
    public static long validateDurationNs(final Duration duration) {
        if (duration.toMillis() < 1 || duration.compareTo(MAX_DURATION) > 0) {
            throw TransportException.badRequest(
                    "blackout=" + duration.toMillis() + "ms must be from 1 ms to " + MAX_DURATION.toMinutes() + " min");
        }
        return duration.toNanos();
    }
}
