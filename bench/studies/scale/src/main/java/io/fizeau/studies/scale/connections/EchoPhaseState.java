package io.fizeau.studies.scale.connections;

import io.fizeau.bench.protocol.MessageCheck;

/**
 * The current phase of an echo load, and whether connections keep sending. Written by the benchmark thread, read by the
 * delivery threads.
 */
final class EchoPhaseState {
    boolean isContentChecked; // this field and maxMessages are published by the write to isRunning
    volatile int phase;
    volatile boolean isRunning; // nothing is sent while false
    volatile boolean isRecording; // whether the messages that are sent now count towards the latencies
    private long maxMessages;

    /**
     * Starts a phase.
     *
     * @param check how responses are validated.
     * @param newMaxMessages the maximum number of messages per connection.
     */
    void start(final int newPhase, final MessageCheck check, final long newMaxMessages) {
        isContentChecked = check == MessageCheck.CONTENT;
        maxMessages = newMaxMessages;
        isRecording = true;
        phase = newPhase;
        isRunning = true;
    }

    /** Returns whether a connection may send again after the given number of messages. */
    boolean canSend(final long sentCount) {
        return isRunning && sentCount < maxMessages;
    }
}
