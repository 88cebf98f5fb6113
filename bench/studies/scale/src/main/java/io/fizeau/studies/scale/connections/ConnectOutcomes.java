package io.fizeau.studies.scale.connections;

import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.ProtocolCounters;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Counts the slow and the failed connects of a phase, and the overflows of accept queues that explain them. Not thread-safe.
 *
 * <p>Linux drops a SYN, or the segment that ends a handshake, while the accept queue is full. The client retransmits it, which makes
 * the connect slow. But a server that has answered with a SYN cookie keeps no state, and the cookie fits only the client's first
 * segment. If that was dropped, the second one gets a reset. So a connection fails if its client writes twice before the server has
 * accepted it, such as a preface and a message.
 */
public final class ConnectOutcomes {
    /** The connections whose first response took a second or more, including their failed attempts. */
    public static final Metric SLOW = Metrics.total("connection:slow");

    /** The attempts that were reset, refused or timed out. */
    public static final Metric FAILED = Metrics.total("connection:failed");

    /** The packets that Linux dropped at the full accept queues of the client's network namespace. */
    public static final Metric OVERFLOWS = Metrics.total("connection:listenOverflows");

    /** TCP's initial retransmission timeout (RFC 6298), which a dropped SYN costs. */
    static final long SLOW_NS = TimeUnit.SECONDS.toNanos(1);

    private static final String REMEDY = "raise the server's backlog and net.core.somaxconn, or lower inFlight";

    private final HostFiles files;
    private final boolean isConcurrent;

    // Written by the benchmark thread.
    private long slowCount;
    private long failedCount;
    private String firstError = "";
    private double initialOverflowCount;

    /** Sequential connects cannot fill a backlog, so they have no metrics. */
    ConnectOutcomes(final HostFiles files, final boolean isConcurrent) {
        this.isConcurrent = isConcurrent;
        this.files = files;
        this.initialOverflowCount = readOverflowCount();
    }

    /** Starts a phase. */
    void reset() {
        slowCount = 0;
        failedCount = 0;
        firstError = "";
        initialOverflowCount = readOverflowCount();
    }

    void onSlow() {
        slowCount++;
    }

    void onFailed(final String error) {
        if (failedCount++ == 0) {
            firstError = error;
        }
    }

    List<SecondaryMetric> metrics() {
        if (!isConcurrent) {
            return List.of();
        }
        return List.of(
                SecondaryMetric.count(SLOW.id(), (double) slowCount),
                SecondaryMetric.count(FAILED.id(), (double) failedCount),
                SecondaryMetric.count(OVERFLOWS.id(), overflowCount()));
    }

    /** An overflow is the measured behaviour of that backlog. A failure without one is unexplained, so its row is invalid. */
    Optional<ForkFinding> finding() {
        final String counts = slowCount + " connects took a second or more and " + failedCount + " failed";
        if (isConcurrent && slowCount + failedCount > 0 && overflowCount() > 0) {
            return Optional.of(new ForkFinding(
                    "BACKLOG_OVERFLOW",
                    ForkImpact.WARNING,
                    "backlog overflowed",
                    "the listen backlog overflowed (TcpExtListenOverflows), so " + counts + ": " + REMEDY));
        }
        return failedCount == 0
                ? Optional.empty()
                : Optional.of(new ForkFinding(
                        "FAILED_CONNECTS",
                        ForkImpact.DISTORTION,
                        "connects failed",
                        counts + ", the first with: " + firstError + "; if the listen backlog overflowed, " + REMEDY));
    }

    /** Returns a suffix for an error that names an overflow; empty if the kernel reports none. */
    String overflowHint() {
        return overflowCount() > 0 ? "; the listen backlog overflowed: " + REMEDY : "";
    }

    private double overflowCount() {
        return readOverflowCount() - initialOverflowCount;
    }

    /** Returns NaN if the kernel has no such counter. */
    private double readOverflowCount() {
        final Long count = ProtocolCounters.parse(files.readText("/proc/net/netstat"), "TcpExt")
                .get("ListenOverflows");
        return count == null ? Double.NaN : count;
    }
}
