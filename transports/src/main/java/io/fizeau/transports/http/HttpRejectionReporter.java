package io.fizeau.transports.http;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.NodeContext;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Counts rejected requests and reports them to the error handler. Reports are rate-limited, so that a hostile peer
 * cannot flood the log. Thread-safe.
 */
final class HttpRejectionReporter {
    private static final long MIN_REPORT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final NodeContext context;
    private final String transportName;
    private final String listenAddress;
    private final AtomicLong count = new AtomicLong();
    private final AtomicLong suppressedCount = new AtomicLong();
    private final AtomicLong lastReportNs = new AtomicLong(System.nanoTime() - MIN_REPORT_INTERVAL_NS);

    HttpRejectionReporter(final NodeContext context, final String transportName, final String listenAddress) {
        this.context = context;
        this.transportName = transportName;
        this.listenAddress = listenAddress;
    }

    /**
     * Counts a rejection and reports it unless rate-limited.
     *
     * @param reason the reason, including the offending value and the limit that it exceeds.
     */
    void report(final @Nullable SocketAddress peer, final String reason) {
        count.incrementAndGet();
        final long nowNs = System.nanoTime();
        final long lastNs = lastReportNs.get();
        if (nowNs - lastNs < MIN_REPORT_INTERVAL_NS || !lastReportNs.compareAndSet(lastNs, nowNs)) {
            suppressedCount.incrementAndGet();
            return;
        }
        final long suppressed = suppressedCount.getAndSet(0);
        context.errors()
                .onError(new TransportException(
                        RecoveryAction.CONTINUE,
                        transportName + " refused " + formatPeer(peer) + " at " + listenAddress + ": " + reason
                                + (suppressed == 0 ? "" : " (and " + suppressed + " more since the last report)")));
    }

    private static String formatPeer(final @Nullable SocketAddress peer) {
        return peer instanceof InetSocketAddress inet ? HostPort.of(inet).text() : String.valueOf(peer);
    }

    long count() {
        return count.get();
    }
}
