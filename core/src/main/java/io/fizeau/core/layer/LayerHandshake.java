package io.fizeau.core.layer;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The handshake that a layer completes before it reports a connection as open, for example to exchange nonces for key
 * derivation.
 *
 * <p>Each side has one current outbound message, which a received message may change. The outbound message is
 * retransmitted on unreliable transports, so an implementation must tolerate duplicates, even after the connection has
 * opened.
 *
 * <p>An instance is used by one thread at a time.
 */
public interface LayerHandshake {
    /** The result of {@link #encodeMessage} if there is no message to send. */
    int NO_MESSAGE = -1;

    /**
     * Encodes the current outbound message, which changes only in response to {@link #onMessage}.
     *
     * @param target an array-backed buffer of {@link TransformSource#maxHandshakeBytes()} bytes, written from index 0.
     * @return the message length in bytes, or {@link #NO_MESSAGE}.
     */
    int encodeMessage(MutableDirectBuffer target);

    /**
     * Handles a handshake message from the peer.
     *
     * @param buffer the untrusted message. It is read-only and valid only during this call.
     * @param offset the index of the message's first byte.
     * @param length the message length in bytes.
     * @return the action to take.
     */
    HandshakeAction onMessage(DirectBuffer buffer, int offset, int length);
}
