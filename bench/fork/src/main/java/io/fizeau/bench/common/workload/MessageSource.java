package io.fizeau.bench.common.workload;

import org.agrona.concurrent.UnsafeBuffer;

/** A send buffer that supplies the payload of each message. Does not allocate. Used by one thread at a time. */
public interface MessageSource {
    /**
     * Returns the buffer, with the next message's payload after the header. The caller writes the header at offset 0. A
     * repeated call before {@link #onSent} returns the same payload.
     *
     * @param messageBytes the length of the message including the header; at most the source's capacity.
     */
    UnsafeBuffer next(int messageBytes);

    /** Consumes the payload of a message that the transport has accepted. */
    void onSent(int messageBytes);

    /** Returns to the first payload, so that a phase carries the same data in every row. The default does nothing. */
    default void restart() {}
}
