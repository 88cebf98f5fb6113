package io.fizeau.transports.nio;

import io.fizeau.transports.socket.MessageProgress;
import java.util.ArrayList;
import java.util.List;

/** The connections with a partially received message. Confined to the polling thread. */
final class PartialMessageTracker {
    private final List<NioConnection> connections = new ArrayList<>();
    private final long checkIntervalNs;
    private long lastCheckNs = System.nanoTime();
    private volatile boolean hasClosedConnections; // set by any thread

    PartialMessageTracker(final long timeoutNs) {
        this.checkIntervalNs = MessageProgress.checkIntervalNs(timeoutNs);
    }

    void add(final NioConnection connection) {
        connections.add(connection);
    }

    /**
     * Requests the removal of closed connections, so that the tracker does not retain buffers that the memory budget no
     * longer accounts for. Thread-safe.
     */
    void onClosed() {
        hasClosedConnections = true;
    }

    /** Closes stalled connections and removes those whose message is complete. */
    void expire(final long nowNs) {
        if (connections.isEmpty() || (!hasClosedConnections && nowNs - lastCheckNs < checkIntervalNs)) {
            return;
        }
        hasClosedConnections = false;
        lastCheckNs = nowNs;
        connections.removeIf(connection -> connection.checkMessageTimeout(nowNs));
    }
}
