package io.fizeau.plugins.aeron;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import io.fizeau.core.cluster.ClusterContext;
import io.fizeau.core.cluster.LeaderChannel;
import io.fizeau.core.cluster.ResponseHandler;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Aeron Cluster's client. A new leader announces itself to the session. If none does, the session closes, and this channel
 * opens another. Not thread-safe.
 */
final class AeronClusterChannel implements LeaderChannel, EgressListener {
    static final String INGRESS_CHANNEL = "aeron:udp?term-length=1m";

    private static final long KEEP_ALIVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /** The election timeouts after which the client gives up a connection attempt, or a session without a leader. */
    private static final int SESSION_TIMEOUTS = 10;

    private final ClusterContext context;
    private final long clientId;
    private final ResponseHandler handler;
    private final ClusterDriver driver;
    private final Aeron aeron;
    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();

    private AeronCluster.@Nullable AsyncConnect pendingSession;
    private @Nullable AeronCluster session;
    private long epoch;
    private long lastKeepAliveNs;

    AeronClusterChannel(final ClusterContext context, final long clientId, final ResponseHandler handler) {
        this.context = context;
        this.clientId = clientId;
        this.handler = handler;
        this.driver = new ClusterDriver(context);
        try {
            this.aeron = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(driver.directoryName())
                    // The default conductor sleeps for 16 ms, which would delay the connection to a new leader.
                    .idleSleepDurationNs(TimeUnit.MILLISECONDS.toNanos(1))
                    .errorHandler(context.nodeContext().errors()));
        } catch (final RuntimeException e) {
            driver.close();
            throw e;
        }
    }

    @Override
    public boolean send(final long sequence, final DirectBuffer command, final int offset, final int length) {
        if (session == null || session.isClosed()) {
            return false;
        }
        message.putLong(0, clientId);
        message.putLong(Long.BYTES, sequence);
        message.putBytes(StateMachineService.COMMAND_OFFSET, command, offset, length);
        return session.offer(message, 0, StateMachineService.COMMAND_OFFSET + length) > 0;
    }

    @Override
    public int poll(final long nowNs) {
        final AeronCluster current = session;
        if (current == null || current.isClosed()) {
            connect();
            return 0;
        }
        if (nowNs - lastKeepAliveNs > KEEP_ALIVE_INTERVAL_NS) {
            lastKeepAliveNs = nowNs;
            current.sendKeepAlive();
        }
        return current.pollEgress();
    }

    @Override
    public void onMessage(
            final long sessionId,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        handler.onResponse(
                buffer.getLong(offset),
                buffer,
                offset + StateMachineService.RESULT_OFFSET,
                length - StateMachineService.RESULT_OFFSET);
    }

    @Override
    public void onNewLeader(final long sessionId, final long termId, final int leaderId, final String endpoints) {
        epoch++;
    }

    @Override
    public int leaderId() {
        return session == null || session.isClosed() ? NO_LEADER : session.leaderMemberId();
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public boolean isReliable() {
        return true;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(session, pendingSession, aeron, driver);
    }

    private void connect() {
        try {
            if (pendingSession == null) {
                pendingSession = AeronCluster.asyncConnect(sessionContext());
            }
            session = pendingSession.poll();
            if (session != null) {
                pendingSession = null;
                epoch++;
            }
        } catch (final AeronException e) {
            // There is no leader yet, and the next poll tries again.
            CloseHelper.quietClose(pendingSession);
            pendingSession = null;
        }
    }

    private AeronCluster.Context sessionContext() {
        final long timeoutNs = SESSION_TIMEOUTS * context.config().electionTimeoutNs();
        return new AeronCluster.Context()
                .aeron(aeron)
                .idleStrategy(context.idleMode().newStrategy())
                .messageTimeoutNs(timeoutNs)
                .newLeaderTimeoutNs(timeoutNs)
                .ingressChannel(INGRESS_CHANNEL)
                .ingressEndpoints(IntStream.range(0, context.config().nodeCount())
                        .mapToObj(nodeId -> nodeId + "=" + ClusterEndpoint.INGRESS.of(context, nodeId))
                        .collect(Collectors.joining(",")))
                .egressChannel(ClusterDriver.ephemeralChannel(context))
                .egressListener(this)
                .errorHandler(context.nodeContext().errors());
    }
}
