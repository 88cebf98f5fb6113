package io.fizeau.transports.blocking;

import io.fizeau.core.address.Address;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A listening socket. One thread accepts connections. Any thread may call {@link #close()}, which unblocks the
 * accepting thread.
 */
public interface BlockingAcceptor {
    /** Returns the bound address, with the actual port. */
    Address address();

    /**
     * Blocks until a peer connects. The handshake runs later, on the connection's thread.
     *
     * @param timeoutMs the timeout; 0 waits indefinitely.
     * @return the stream, or null on timeout.
     * @throws IOException if the accept fails or the socket is closed.
     */
    @Nullable
    BlockingStream accept(int timeoutMs) throws IOException;

    /** Returns whether {@link #close()} has been called. */
    boolean isClosed();

    /** Closes the socket. Idempotent. */
    void close() throws IOException;
}
