package io.fizeau.core.transport;

import java.util.Optional;
import java.util.concurrent.Executor;
import org.agrona.DirectBuffer;

/**
 * A handler whose work for a request, such as a database call, is independent of the connection's other requests. A transport that
 * runs each request on a thread of a pool lets that work overlap, although the callbacks of a connection never do.
 */
public interface ConcurrentHandler extends ConnectionHandler {
    /**
     * Does the work for a message, before its {@link #onMessage}. A transport calls this method once for every message of a
     * connection, or for none; {@code onMessage} then does the work itself. It may block, and must not use the connection to send.
     * Thread-safe.
     *
     * @param buffer contains the message. It is read-only and valid only until this method returns.
     */
    void process(Connection connection, DirectBuffer buffer, int offset, int length);

    /** Returns the threads on which such a transport must run the requests; empty, the default, for the library's own pool. */
    default Optional<Executor> executor() {
        return Optional.empty();
    }
}
