package io.fizeau.transports.link;

import io.fizeau.core.error.TransportException;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Per-route TCP parameters (ip-route(8)), which the kernel applies to new connections without application changes.
 * Immutable.
 *
 * @param congestion the congestion control algorithm, such as {@code reno}, {@code cubic} or {@code bbr}; empty for the
 *     system default.
 * @param rtoMinMs the minimum RTO in milliseconds, 1 to 60 000; 0 for the system default of 200.
 * @param quickAck whether to disable delayed ACKs, which wait up to 40 ms.
 */
public record TcpRoute(String congestion, long rtoMinMs, boolean quickAck) {
    private static final Pattern CONGESTION_CONTROL_NAME = Pattern.compile("[a-z0-9_-]{0,15}");
    private static final long MAX_RTO_MS = 60_000;

    /** The system defaults. */
    public static final TcpRoute SYSTEM = new TcpRoute("", 0, false);

    /** Validates the values. */
    public TcpRoute {
        if (!CONGESTION_CONTROL_NAME.matcher(congestion).matches()) {
            throw TransportException.badRequest(
                    "congestion=" + congestion + " must be a name such as reno, cubic or bbr");
        }
        if (rtoMinMs < 0 || rtoMinMs > MAX_RTO_MS) {
            throw TransportException.badRequest("rtoMin=" + rtoMinMs + "ms must be from 1 ms to " + MAX_RTO_MS + " ms");
        }
    }

    /**
     * Creates route parameters.
     *
     * @param rtoMin the minimum RTO in whole milliseconds, or zero for the system default.
     * @throws TransportException if a value is out of range.
     */
    public static TcpRoute of(final String congestion, final Duration rtoMin, final boolean quickAck) {
        if (rtoMin.toNanosPart() % 1_000_000 != 0) {
            throw TransportException.badRequest("rtoMin=" + rtoMin.toNanos() + "ns must be whole milliseconds");
        }
        return new TcpRoute(congestion, rtoMin.toMillis(), quickAck);
    }

    /**
     * Returns the parameters in ip-route(8) syntax, such as {@code congctl cubic rto_min 10ms quickack 1}, or
     * {@code system} for the defaults.
     */
    public String text() {
        return equals(SYSTEM) ? "system" : ipRouteArguments();
    }

    /** Returns the space-separated arguments for ip-route(8), which are empty for the defaults. */
    public String ipRouteArguments() {
        final String congestionArgument = congestion.isEmpty() ? "" : "congctl " + congestion;
        final String rtoMin = rtoMinMs > 0 ? " rto_min " + rtoMinMs + "ms" : "";
        return (congestionArgument + rtoMin + (quickAck ? " quickack 1" : "")).strip();
    }
}
