package io.fizeau.transports.consensus;

import org.agrona.concurrent.UnsafeBuffer;

/** The receiver of the messages that a {@link DurableOutbox} releases. */
interface OutboxSink {
    /** Sends a released message. May add messages to the outbox. */
    void send(int nodeId, UnsafeBuffer message, int length);
}
