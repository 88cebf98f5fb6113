package io.fizeau.bench.common.usage;

import io.fizeau.core.settings.IdleMode;

/** What a load generator's thread does while it has no work, which decides whether the transport is charged for that time. */
public enum IdleKind {
    /** It polls the transport, or blocks in it. That is a cost of the transport. */
    POLL,
    /** It waits while other threads deliver. That is the harness's time, which the thread's CPU clock measures. */
    WAIT,
    /** It spins while other threads poll. That time is only sampled, because a system call would be much of such a latency. */
    SPIN_WAIT;

    /**
     * Returns the kind of a load generator's thread.
     *
     * @param delivers whether this thread runs the handlers.
     */
    public static IdleKind of(final WaitModel waitModel, final boolean delivers, final IdleMode idleMode) {
        if (delivers) {
            return POLL;
        }
        return idleMode == IdleMode.SPIN && !waitModel.blocks() ? SPIN_WAIT : WAIT;
    }
}
