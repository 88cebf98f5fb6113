package io.fizeau.plugins.aeron;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.fizeau.core.cluster.ClientSessions;
import io.fizeau.core.cluster.StateMachine;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Applies the cluster's log to a state machine. Aeron Cluster does not deduplicate retries, so a message holds the client ID
 * and the sequence number before the command, and a response holds the sequence number before the result. Confined to the
 * service's thread.
 */
final class StateMachineService implements ClusteredService {
    static final int COMMAND_OFFSET = 2 * Long.BYTES;
    static final int RESULT_OFFSET = Long.BYTES;

    private final ClientSessions sessions;
    private final ExpandableArrayBuffer response = new ExpandableArrayBuffer();
    private IdleStrategy idleStrategy = NoOpIdleStrategy.INSTANCE;

    StateMachineService(final StateMachine stateMachine) {
        this.sessions = new ClientSessions(stateMachine);
    }

    @Override
    public void onStart(final Cluster cluster, final @Nullable Image snapshot) {
        idleStrategy = cluster.idleStrategy();
    }

    @Override
    public void onSessionMessage(
            final @Nullable ClientSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        final long clientId = buffer.getLong(offset);
        final long sequence = buffer.getLong(offset + Long.BYTES);
        if (!sessions.execute(clientId, sequence, buffer, offset + COMMAND_OFFSET, length - COMMAND_OFFSET)
                || session == null) {
            return;
        }
        final int resultBytes = sessions.responseBytes(clientId, sequence);
        response.putLong(0, sequence);
        response.putBytes(RESULT_OFFSET, sessions.response(clientId, sequence), 0, resultBytes);
        // On a follower, the offer does nothing. After any other failure, the client retries.
        long result = session.offer(response, 0, RESULT_OFFSET + resultBytes);
        while (result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION) {
            idleStrategy.idle();
            result = session.offer(response, 0, RESULT_OFFSET + resultBytes);
        }
    }

    /** Fails, because Aeron Cluster takes a snapshot only on request, and Fizeau requests none. */
    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshot) {
        throw new UnsupportedOperationException("this service recovers from the whole log");
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {}

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason reason) {}

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {}

    @Override
    public void onRoleChange(final Cluster.Role role) {}

    @Override
    public void onTerminate(final Cluster cluster) {}
}
