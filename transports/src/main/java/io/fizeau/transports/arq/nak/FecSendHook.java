package io.fizeau.transports.arq.nak;

import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import org.agrona.DirectBuffer;

/** Sender-side hook for forward error correction. */
interface FecSendHook {
    /** No FEC. */
    FecSendHook NONE = new FecSendHook() {};

    /**
     * Returns the FEC flags of a segment, 0 to 31.
     *
     * @param sequence the next new segment, or one already sent.
     */
    default int flags(final long sequence) {
        return 0;
    }

    /**
     * Called after the first transmission of a segment.
     *
     * @param buffer holds the payload, preceded by a 2-byte little-endian length. Valid only during the call.
     * @param offset the start of the payload.
     */
    default void onSent(
            final long sequence, final DirectBuffer buffer, final int offset, final int length, final long nowNs) {}

    /**
     * Sends the repair datagrams of a closed block, if there is one.
     *
     * @return false if the socket buffer is full. No new segment may be sent until a call succeeds.
     */
    default boolean sendRepairs() {
        return true;
    }

    /**
     * Closes the current block if its delay has expired. Called when the sender has nothing to send.
     *
     * @return whether repair datagrams are pending.
     */
    default boolean closeBlockIfDue(final long nowNs) {
        return false;
    }

    /** Returns whether there are segments whose repair datagrams have not been sent yet. */
    default boolean isBlockOpen() {
        return false;
    }

    /** Returns when {@link #closeBlockIfDue} must be called, or {@link ReliabilityProtocol#NEVER}. */
    default long deadlineNs() {
        return ReliabilityProtocol.NEVER;
    }
}
