package io.fizeau.studies.scale.connections;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.common.usage.IdleKind;
import io.fizeau.bench.common.usage.IdleTimer;
import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostPlatform;
import io.fizeau.core.poll.PollLog;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.studies.scale.connections.ConnectionSetupSlot.ConnectionAttempt;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * A connection churn load. Each connection is opened, carries one request and its response, and is closed; a fixed
 * number of connection attempts is in flight at once. A connection counts only after its response has arrived, because
 * the kernel completes a connect before the server has accepted the connection.
 *
 * <p>Concurrent attempts can overflow the server's backlog. One that fails is then counted in {@link ConnectOutcomes} and repeated, and
 * the connection's times include all its attempts.
 *
 * <p>The full payload of every response is verified. Confined to the thread that polls the node.
 */
public final class ConnectionSetupLoad implements AutoCloseable {
    private static final int POLL_LIMIT = 64;
    private static final int IDLES_PER_LIVENESS_CHECK = 1024;
    /** The minimum number of connections before ephemeral port exhaustion is a plausible cause of a failure. */
    private static final long MIN_EPHEMERAL_PORTS = 1_000;

    private final ClientContext context;
    private final List<ConnectionSetupSlot> slots = new ArrayList<>();
    private final LatencyRecorder connectTimes = LatencyRecorder.withEpisodes();
    private final LatencyRecorder firstResponseTimes = LatencyRecorder.withEpisodes();
    private final ConnectOutcomes outcomes;
    private final IdleStrategy idleStrategy;
    private final IdleKind idleKind;
    private final IdleTimer idleTimer = IdleTimer.ofCurrentThread();
    private long startedCount;
    private long completedCount;
    private long targetCount;
    private long lastResponseNs = System.nanoTime();
    private int idlesUntilLivenessCheck = IDLES_PER_LIVENESS_CHECK;

    /**
     * Creates the load without connecting.
     *
     * @param concurrency the number of concurrent connection setups.
     * @throws TransportException if the transport does not support this load.
     */
    public ConnectionSetupLoad(final ClientContext context, final int concurrency) {
        // A single setup also works with a blocking connect and a blocking read on the calling thread.
        if (concurrency > 1 || context.usesInternalThreads()) {
            context.checkMultiConnectionSupport();
        }
        this.context = context;
        this.outcomes = new ConnectOutcomes(HostFiles.ofThisHost(), concurrency > 1);
        // Yield the CPU to the transport's internal threads.
        this.idleKind = IdleKind.of(
                context.waitModel(),
                !context.usesInternalThreads(),
                context.settings().idleMode());
        this.idleStrategy = (context.usesInternalThreads()
                        ? IdleMode.YIELD
                        : context.settings().idleMode())
                .newStrategy();
        for (int i = 0; i < concurrency; i++) {
            slots.add(new ConnectionSetupSlot(context));
        }
    }

    /**
     * Blocks until the given number of additional connections has been opened, used and closed. Connections that
     * complete beyond that number count towards the next call.
     *
     * @return the number of completed connections since {@link #reset()}.
     * @throws TransportException if a response is corrupt, a sequential connection fails, or no connection completes within the
     *     timeout.
     */
    public long advance(final int connectionCount) {
        targetCount += connectionCount;
        while (completedCount < targetCount) {
            PollLog.beforePoll();
            afterWork(doWork());
        }
        return completedCount;
    }

    /**
     * Lets the pending connections complete, because an aborted handshake would waste its session ticket. Records only the slow ones,
     * which the tail would otherwise lack.
     */
    void drain() {
        for (final ConnectionSetupSlot slot : slots) {
            final ConnectionAttempt attempt = slot.currentAttempt;
            while (attempt != null && attempt.state == ConnectionAttemptState.IN_FLIGHT && !attempt.isSendPending) {
                PollLog.beforePoll();
                afterWork(poll());
            }
            if (attempt != null && attempt.state != ConnectionAttemptState.IN_FLIGHT) {
                if (attempt.state != ConnectionAttemptState.COMPLETED) {
                    countFailure(attempt);
                } else if (isSlow(attempt)) {
                    record(attempt);
                }
            }
            slot.closeCurrentAttempt();
        }
    }

    private void afterWork(final int workCount) {
        if (PollLog.afterPoll(workCount) == 0) {
            idleTimer.idle(idleKind, idleStrategy);
            if (--idlesUntilLivenessCheck <= 0) {
                checkLiveness();
            }
        } else {
            idleTimer.onWork();
        }
    }

    /** Returns and resets the times from the connect call until the connection was open on the client. */
    public LatencyDistribution drainConnectTimes() {
        return connectTimes.drain();
    }

    /** Returns and resets the times from the connect call until the first response. */
    public LatencyDistribution drainFirstResponseTimes() {
        return firstResponseTimes.drain();
    }

    /** Returns the outcomes since {@link #reset()}. */
    ConnectOutcomes outcomes() {
        return outcomes;
    }

    /** Closes the pending connections and resets the recorders. */
    public void reset() {
        slots.forEach(ConnectionSetupSlot::closeCurrentAttempt);
        poll();
        completedCount = 0;
        targetCount = 0;
        outcomes.reset();
        discardTimes();
    }

    /** Returns the number of connections that were ever started. */
    long startedCount() {
        return startedCount;
    }

    /** Resets the recorders, while the pending connections go on. */
    void discardTimes() {
        connectTimes.reset();
        firstResponseTimes.reset();
    }

    /** Closes the pending connections; the node stays open. */
    @Override
    public void close() {
        slots.forEach(ConnectionSetupSlot::closeCurrentAttempt);
    }

    private int doWork() {
        int workCount = 0;
        for (int i = 0; i < slots.size(); i++) {
            final ConnectionSetupSlot slot = slots.get(i);
            final ConnectionAttempt attempt = slot.currentAttempt;
            if (attempt == null) {
                slot.start(startedCount++);
                workCount++;
                continue;
            }
            switch (attempt.state) {
                case IN_FLIGHT -> {
                    if (!context.usesInternalThreads() && attempt.isSendPending) {
                        attempt.send(attempt.connection());
                    }
                }
                case COMPLETED -> {
                    record(attempt);
                    if (slots.size() == 1) {
                        slot.closeCurrentAttempt();
                    } else {
                        slot.start(startedCount++);
                    }
                    completedCount++;
                    workCount++;
                }
                case FAILED, CORRUPT -> {
                    countFailure(attempt);
                    requireProgress(attempt);
                    slot.start(startedCount++);
                    workCount++;
                }
            }
        }
        return workCount > 0 ? workCount : poll(); // a poll may block, which would delay the next connect
    }

    private void record(final ConnectionAttempt attempt) {
        connectTimes.record(attempt.openNs - attempt.startNs);
        firstResponseTimes.recordMessage(attempt.startNs, attempt.responseNs);
        lastResponseNs = attempt.responseNs;
        if (isSlow(attempt)) {
            outcomes.onSlow();
        }
    }

    private static boolean isSlow(final ConnectionAttempt attempt) {
        return attempt.responseNs - attempt.startNs >= ConnectOutcomes.SLOW_NS;
    }

    /** Counts a failed attempt, or throws if a full backlog cannot be its cause. */
    private void countFailure(final ConnectionAttempt attempt) {
        final long nowNs = System.nanoTime();
        // TCP does not refuse a connect to a full backlog, but lets it time out.
        final String portHint = nowNs - attempt.tryStartNs < ConnectOutcomes.SLOW_NS
                ? portExhaustionHint(context.address(), attempt.connection().closeReason(), startedCount)
                : "";
        if (slots.size() == 1
                || attempt.state == ConnectionAttemptState.CORRUPT
                || !portHint.isEmpty()
                || !context.peerMonitor().isAlive()) {
            throw failure(attempt.error + portHint);
        }
        outcomes.onFailed(attempt.error);
    }

    private void requireProgress(final ConnectionAttempt failed) {
        final long nowNs = System.nanoTime();
        if (Math.min(nowNs - failed.startNs, nowNs - lastResponseNs)
                > context.settings().timeoutNs()) {
            throw failure(failed.error + outcomes.overflowHint());
        }
    }

    private int poll() {
        if (context.usesInternalThreads()) {
            return 0;
        }
        final int workCount = context.node().poll(POLL_LIMIT);
        // Polling the connection directly receives the response soonest, and some transports deliver it in no other
        // way.
        final ConnectionAttempt singleAttempt = slots.size() == 1 ? slots.get(0).currentAttempt : null;
        return workCount == 0 && singleAttempt != null && singleAttempt.state == ConnectionAttemptState.IN_FLIGHT
                ? singleAttempt.connection().poll(1)
                : workCount;
    }

    private void checkLiveness() {
        idlesUntilLivenessCheck = IDLES_PER_LIVENESS_CHECK;
        if (!context.peerMonitor().isAlive()) {
            throw failure("the server is gone");
        }
        final long nowNs = System.nanoTime();
        for (final ConnectionSetupSlot slot : slots) {
            final ConnectionAttempt attempt = slot.currentAttempt;
            if (attempt != null
                    && attempt.state == ConnectionAttemptState.IN_FLIGHT
                    && nowNs - attempt.tryStartNs > context.settings().timeoutNs()) {
                attempt.fail("no response within "
                        + TimeUnit.NANOSECONDS.toMillis(context.settings().timeoutNs()) + " ms");
            }
        }
    }

    private TransportException failure(final String message) {
        return new TransportException(
                RecoveryAction.FAIL_BENCHMARK,
                context.peerMonitor()
                        .appendServerError("connection " + startedCount + " to "
                                + context.address().text() + ": " + message));
    }

    /**
     * Returns an error suffix about ephemeral port exhaustion if that may have caused a connect failure, or else an
     * empty string.
     *
     * @param reason the close reason of the failed connection.
     * @param connectionCount the number of earlier connections.
     */
    static String portExhaustionHint(
            final Address address, final @Nullable CloseReason reason, final long connectionCount) {
        return address instanceof HostPort
                        && reason == CloseReason.UNREACHABLE
                        && connectionCount >= MIN_EPHEMERAL_PORTS
                ? "; this host may have run out of local ports: a closed connection keeps its port in TIME_WAIT"
                        + (HostPlatform.isLinux()
                                ? " for a minute (sysctl net.ipv4.ip_local_port_range, net.ipv4.tcp_tw_reuse)"
                                : " (sysctl net.inet.ip.portrange, net.inet.tcp.msl)")
                : "";
    }
}
