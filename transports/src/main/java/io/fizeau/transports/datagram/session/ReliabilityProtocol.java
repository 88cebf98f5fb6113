package io.fizeau.transports.datagram.session;

import io.fizeau.core.transport.SendStatus;
import org.agrona.DirectBuffer;

/**
 * The reliability protocol of one side of a connection, as a sans-I/O state machine. Its inputs are messages to send,
 * received datagrams and timestamps. It sends datagrams and delivers messages through its {@link ProtocolContext}.
 *
 * <p>Not thread-safe. All timestamps are nanoseconds of one monotonic clock. No method throws because of peer input.
 */
public interface ReliabilityProtocol {
    /** The deadline value that means that no timer is pending. */
    long NEVER = Long.MAX_VALUE;

    /**
     * Accepts a whole message or none of it, and transmits as much as is allowed. The buffer may be reused when the
     * call returns.
     *
     * @param length the message length, at most the session's max message length.
     * @return {@link SendStatus#ACCEPTED} or {@link SendStatus#BACK_PRESSURED}.
     */
    SendStatus offer(DirectBuffer buffer, int offset, int length, long nowNs);

    /**
     * Transmits batched and previously blocked data.
     *
     * @return {@link SendStatus#ACCEPTED} if all data has been transmitted at least once;
     *     {@link SendStatus#BACK_PRESSURED} if a window, pacing or the socket blocks some. The remainder is sent later
     *     without another flush.
     */
    SendStatus flush(long nowNs);

    /**
     * Processes a datagram of this connection that passed the checksum. May deliver messages.
     *
     * @param buffer holds the datagram; valid only during the call. The header's type field is at least
     *     {@link DatagramHeaderCodec#MIN_PROTOCOL_TYPE}.
     * @param offset the offset of the header.
     * @param length the length of header and body.
     * @return false if the datagram is malformed. It is then ignored, and the caller counts it.
     */
    boolean onDatagram(DirectBuffer buffer, int offset, int length, long nowNs);

    /** Delivers buffered messages that have not been consumed yet. */
    void deliver(long nowNs);

    /** Returns whether received messages await delivery. */
    boolean hasUndelivered();

    /** Handles expired timers: timeouts, pending ACKs and transmissions that are now allowed. */
    void onTimer(long nowNs);

    /** Returns when {@link #onTimer} is next due, or {@link #NEVER}. A time in the past means immediately. */
    long deadlineNs();

    /** Returns whether all accepted messages are acknowledged, as far as the protocol tracks acknowledgements. */
    boolean isDrained();
}
