package io.fizeau.transports.link.impair;

/** The result of offering a packet to an {@link ImpairedPath}. */
public enum PacketDisposition {
    /** Queued until it is due. */
    HELD,
    /** Lost by the loss model. */
    LOSS,
    /** Lost because its index is in the drop list. */
    DROP_LIST,
    /** Lost in a blackout. */
    BLACKOUT,
    /** Tail-dropped by the full queue of the rate limit. */
    QUEUE,
    /** Lost outside the schedule, because the path was out of slots or the packet was too large. */
    OVERFLOW
}
