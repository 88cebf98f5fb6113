package io.fizeau.transports.socket;

import io.fizeau.core.memory.MemoryBudgetExceededException;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Signals that a peer violated the protocol or is not trusted. The connection closes with a protocol error, the
 * listener counts the rejection, and the node's error handler receives the message.
 */
public final class PeerRejectedException extends IOException {
    private static final long serialVersionUID = 1;

    /**
     * Creates an exception.
     *
     * @param message a one-line reason that contains no secrets.
     */
    public PeerRejectedException(final String message) {
        super(message);
    }

    /**
     * Creates an exception with a cause.
     *
     * @param message a one-line reason that contains no secrets.
     */
    public PeerRejectedException(final String message, final Throwable cause) {
        super(message, cause);
    }

    /**
     * Returns the exception for an invalid preface.
     *
     * @param maxMessageBytes the local max message length, which must match the peer's.
     */
    public static PeerRejectedException invalidPreface(final int maxMessageBytes) {
        return new PeerRejectedException("its preface does not match a peer with maxMessage=" + maxMessageBytes
                + ": start client and server with the same transport and options");
    }

    /** Returns the exception for an invalid message frame. */
    public static PeerRejectedException invalidMessage(final int maxMessageBytes) {
        return new PeerRejectedException(
                "the peer sent an invalid frame; expected 0 to maxMessage=" + maxMessageBytes + " bytes");
    }

    /** Returns the exception for a peer whose messages exceed the shared memory budget. */
    public static PeerRejectedException memoryBudgetExceeded(final MemoryBudgetExceededException cause) {
        return new PeerRejectedException(String.valueOf(cause.getMessage()), cause);
    }

    /** Returns the exception for a partial message that made no progress within the timeout. */
    public static PeerRejectedException messageTimeout(final long timeoutNs) {
        return new PeerRejectedException("a partial message made no progress within messageTimeout="
                + TimeUnit.NANOSECONDS.toMillis(timeoutNs) + "ms");
    }

    /**
     * Returns the exception for a peer that did not open the connection in time.
     *
     * @param isHandshakeComplete whether only the preface is missing.
     */
    public static PeerRejectedException openTimeout(final boolean isHandshakeComplete, final long timeoutNs) {
        return new PeerRejectedException("its " + (isHandshakeComplete ? "preface" : "handshake") + " took longer than "
                + TimeUnit.NANOSECONDS.toMillis(timeoutNs) + " ms");
    }
}
