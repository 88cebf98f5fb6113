package io.fizeau.transports.nio;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The connections of a node that are not open yet and are subject to the open timeout. Confined to the polling thread.
 */
final class PendingConnections {
    private static final long EXPIRY_CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final List<NioConnection> connections = new ArrayList<>();
    private int outboundCount;
    private long lastExpiryCheckNs = System.nanoTime() - EXPIRY_CHECK_INTERVAL_NS;

    void add(final NioConnection connection) {
        connections.add(connection);
        if (connection.isConnecting()) {
            outboundCount++;
        }
    }

    void onOpened(final NioConnection connection) {
        if (connection.isConnecting()) {
            outboundCount--;
        }
    }

    boolean isEmpty() {
        return connections.isEmpty();
    }

    /** Returns whether an outbound connect is in progress. May be stale until the next expiry check. */
    boolean hasPendingConnects() {
        return outboundCount > 0;
    }

    /** Closes timed-out connections and removes those that are open or closed. */
    void expire(final long nowNs) {
        if (connections.isEmpty() || nowNs - lastExpiryCheckNs < EXPIRY_CHECK_INTERVAL_NS) {
            return;
        }
        lastExpiryCheckNs = nowNs;
        outboundCount = 0;
        for (int i = connections.size() - 1; i >= 0; i--) {
            final NioConnection connection = connections.get(i);
            if (connection.checkOpenTimeout(nowNs)) {
                connections.set(i, connections.get(connections.size() - 1));
                connections.remove(connections.size() - 1);
            } else if (connection.isConnecting()) {
                outboundCount++;
            }
        }
    }
}
