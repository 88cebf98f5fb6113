package io.fizeau.core.cluster;

import io.fizeau.core.error.TransportException;

/** A running cluster node. Confined to the thread that started it. */
public interface ClusterServer extends AutoCloseable {
    /**
     * Runs one duty cycle, which may block for an fsync. A node with its own threads only checks them.
     *
     * @return the work count; 0 if the caller may idle.
     * @throws TransportException if the node cannot continue, for example on a full disk. Its process then exits, and is
     *     restarted from its log.
     */
    int poll();

    /** Stops the node. Idempotent. */
    @Override
    void close();
}
