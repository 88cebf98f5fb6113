package io.fizeau.bench.fork.load.many;

import io.fizeau.bench.protocol.MessageCheck;

/**
 * The current phase of an echo load, and whether connections keep sending. Written by the benchmark thread, read by the delivering
 * threads.
 */
final class EchoPhaseState {
    boolean isContentChecked; // this and limit are published by isOpen
    volatile int phase;
    volatile boolean isOpen; // nothing is sent while false
    private long limit;

    /**
     * Starts a phase.
     *
     * @param check how responses are validated.
     * @param newLimit the max number of messages per connection.
     */
    void open(final int newPhase, final MessageCheck check, final long newLimit) {
        isContentChecked = check == MessageCheck.CONTENT;
        limit = newLimit;
        phase = newPhase;
        isOpen = true;
    }

    /** Returns whether a connection may send again after the given number of messages. */
    boolean canSend(final long sent) {
        return isOpen && sent < limit;
    }
}
