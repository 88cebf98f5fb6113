package io.fizeau.transports.consensus;

import org.agrona.concurrent.UnsafeBuffer;

/** The receiver of released messages. */
interface OutboxSink {
    /** Sends a released message. May add messages to the outbox. */
    void send(int nodeId, UnsafeBuffer message, int length);
}
