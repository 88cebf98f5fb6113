package io.fizeau.transports.link.impair;

import io.fizeau.core.error.TransportException;

/**
 * A window in which all offered packets are lost. Immutable.
 *
 * @param startNs the non-negative start, relative to the first packet.
 * @param durationNs the positive duration.
 */
public record BlackoutWindow(long startNs, long durationNs) {
    /** Validates the limits. */
    public BlackoutWindow {
        if (startNs < 0 || durationNs <= 0 || startNs > Long.MAX_VALUE - durationNs) {
            throw TransportException.badRequest(
                    "blackout=" + startNs + "ns+" + durationNs + "ns must begin at 0 or later and last more than 0 ns");
        }
    }

    /** Returns the exclusive end, relative to the first packet. */
    public long endNs() {
        return startNs + durationNs;
    }
}
