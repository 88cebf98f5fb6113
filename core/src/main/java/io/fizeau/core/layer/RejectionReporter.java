package io.fizeau.core.layer;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.NodeContext;
import org.jspecify.annotations.Nullable;

/**
 * Counts and reports the dropped messages and the rejection of one layered connection. Only the delivering thread may
 * record a drop; any thread may reject.
 */
public final class RejectionReporter {
    private final String layerName;
    private final NodeContext context;
    private final @Nullable RejectionCounters counters; // null on the client side
    private boolean isDropReported; // delivering thread only

    /**
     * Creates the reporter for one connection.
     *
     * @param context provides the error handler.
     * @param counters the listener's counters, or null on the client side.
     */
    public RejectionReporter(
            final String layerName, final NodeContext context, final @Nullable RejectionCounters counters) {
        this.layerName = layerName;
        this.context = context;
        this.counters = counters;
    }

    /** Counts a dropped message, and reports the first drop. Called by the delivering thread. */
    void reportDrop(final Connection connection, final String reason) {
        if (counters != null) {
            counters.incrementDropped();
        }
        if (!isDropReported) {
            isDropReported = true;
            report(connection, "dropped a message (further drops are not reported): " + reason);
        }
    }

    /**
     * Counts and reports a rejection, and closes the underlying connection. The reason is a phrase without a full stop.
     */
    public void reject(final Connection connection, final String reason) {
        if (counters != null) {
            counters.incrementRejected();
        }
        report(connection, "closed: " + reason);
        connection.close();
    }

    private void report(final Connection connection, final String detail) {
        context.errors()
                .onError(new TransportException(
                        counters == null ? RecoveryAction.FAIL_BENCHMARK : RecoveryAction.CONTINUE,
                        layerName
                                + (counters == null ? ": connection to " : ": connection from ")
                                + connection.remoteAddress().text()
                                + ' '
                                + detail));
    }
}
