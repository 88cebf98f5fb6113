package io.fizeau.core.tck.rig;

import io.fizeau.core.address.Address;

/** A server in this or another JVM that executes the {@link TckCommand} in each message. */
public interface TckServer extends AutoCloseable {
    /** Returns the listener's address. */
    Address address();

    /** Returns a snapshot of the server's counters. */
    TckServerStats stats();

    /** Returns the counters and the recent events of the last connections, for failure messages. */
    String trace();

    /** Pauses or resumes reading. A paused server returns RETRY for every message. */
    void setPaused(boolean isPaused);

    /** Closes the listener but not its connections. */
    void closeListener();

    /** Closes the node. */
    @Override
    void close();
}
