package io.fizeau.transports.link.impair;

import io.fizeau.core.error.TransportException;

/**
 * A window in which all offered packets are lost. Immutable.
 *
 * @param fromNs the non-negative start, relative to the first packet.
 * @param lengthNs the positive duration.
 */
public record BlackoutWindow(long fromNs, long lengthNs) {
    /** Validates the limits. */
    public BlackoutWindow {
        if (fromNs < 0 || lengthNs <= 0 || fromNs > Long.MAX_VALUE - lengthNs) {
            throw TransportException.badRequest(
                    "blackout=" + fromNs + "ns+" + lengthNs + "ns must begin at 0 or later and last more than 0 ns");
        }
    }

    /** Returns the exclusive end, relative to the first packet. */
    public long untilNs() {
        return fromNs + lengthNs;
    }
}
