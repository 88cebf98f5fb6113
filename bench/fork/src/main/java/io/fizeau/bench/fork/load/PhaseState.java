package io.fizeau.bench.fork.load;

import io.fizeau.bench.protocol.MessageCheck;

/** The current phase of an open loop and its validation mode. Written by the sending thread, read by the delivering threads. */
final class PhaseState {
    volatile boolean isContentChecked;
    volatile int phase;

    void open(final int newPhase, final MessageCheck check) {
        isContentChecked = check == MessageCheck.CONTENT;
        phase = newPhase;
    }
}
