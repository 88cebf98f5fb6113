package io.fizeau.transports.link.impair;

/** The result of offering a packet to an {@link ImpairedPath}. */
public enum PacketDisposition {
    /** Queued until its release time. */
    QUEUED,
    /** Held back by a {@link PlantedLoss}, until later packets have overtaken it. */
    HELD_BACK,
    /** Dropped by a {@link PlantedLoss}. */
    PLANTED,
    /** Lost by the loss model. */
    LOST,
    /** Lost because its index is in the drop list. */
    DROP_LIST,
    /** Lost in a blackout. */
    BLACKOUT,
    /** Dropped because the queue of the bottleneck is full. */
    TAIL_DROP,
    /** Dropped by active queue management, after it was {@link #QUEUED}. */
    AQM_DROP,
    /** Dropped because the token bucket of the policer is empty. */
    POLICED,
    /** Dropped by the emulator itself, not by the impairment: there is no free slot, or the packet is too large. */
    OVERFLOW;

    /** Returns whether the packet never leaves the path. */
    public boolean isDropped() {
        return this != QUEUED && this != HELD_BACK;
    }
}
