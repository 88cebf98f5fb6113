package io.fizeau.transports.datagram.session;

import io.fizeau.core.transport.CloseReason;
import org.agrona.DirectBuffer;

/**
 * The session services available to a {@link ReliabilityProtocol}: sending datagrams, delivering messages and failing
 * the connection.
 */
public interface ProtocolContext {
    /**
     * Writes the header and sends a datagram.
     *
     * @param type the datagram type.
     * @param flags 0 to 255.
     * @param buffer the buffer that holds the datagram.
     * @param offset the offset of the {@link io.fizeau.transports.datagram.session.DatagramHeaderCodec#HEADER_BYTES} reserved for the
     *     header, which are overwritten. The body follows them.
     * @param length the length of header and body in bytes.
     * @return false if the datagram cannot be sent now; the call then has no effect.
     */
    boolean send(byte type, int flags, DatagramBuffer buffer, int offset, int length);

    /**
     * Delivers a message to the application.
     *
     * @return false if it was not consumed and must be redelivered by {@link ReliabilityProtocol#deliver}.
     */
    boolean deliver(DirectBuffer buffer, int offset, int length);

    /** Closes the connection because of a protocol failure. */
    void fail(CloseReason reason, long nowNs);
}
