package io.fizeau.core.cluster;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Deduplicates client commands for exactly-once execution. Clients may pipeline requests and datagrams may be
 * reordered, so each session caches the responses to its last {@link #WINDOW} sequence numbers. Sessions are part of
 * the replicated state, so a node executes and snapshots its state machine only through this class. Not thread-safe.
 */
public final class ClientSessions {
    /** The maximum number of requests in flight per client. Requests with older sequence numbers are rejected. */
    public static final int WINDOW = 256;

    /** The maximum number of sessions. Beyond this limit, the least recently used session is evicted. */
    public static final int MAX_CLIENTS = 1_024;

    private final StateMachine stateMachine;
    private final Long2ObjectHashMap<ClientSession> sessions = new Long2ObjectHashMap<>();
    /** Sentinel of the circular LRU list, oldest first. The order is the same on every node. */
    private final ClientSession lruHead = new ClientSession();

    private final ExpandableArrayBuffer responseBuffer = new ExpandableArrayBuffer();

    /** Client IDs ascend, so one watermark identifies all expired sessions in constant space. */
    private long maxExpiredClientId = Long.MIN_VALUE;

    /** Creates an empty set of sessions in front of a state machine. */
    public ClientSessions(final StateMachine stateMachine) {
        this.stateMachine = stateMachine;
    }

    /** Returns whether the command was executed and its response is cached. */
    public boolean isExecuted(final long clientId, final long sequence) {
        final ClientSession session = sessions.get(clientId);
        return session != null && session.sequences[slot(sequence)] == sequence;
    }

    /** Returns whether the sequence is below the deduplication window. */
    public boolean isTooOld(final long clientId, final long sequence) {
        final ClientSession session = sessions.get(clientId);
        return session != null && sequence <= session.highestSequence - WINDOW;
    }

    /** Returns whether the client's session may have been evicted, so that a retry cannot be distinguished from a new command. */
    public boolean isExpired(final long clientId) {
        return clientId <= maxExpiredClientId && !sessions.containsKey(clientId);
    }

    /** Executes a command unless it is a duplicate, and returns whether a response is available. */
    public boolean execute(
            final long clientId, final long sequence, final DirectBuffer command, final int offset, final int length) {
        if (isExpired(clientId) || isTooOld(clientId, sequence)) {
            return false;
        }
        if (!isExecuted(clientId, sequence)) {
            final ClientSession session = getOrCreateSession(clientId);
            session.highestSequence = Math.max(session.highestSequence, sequence);
            session.moveBefore(lruHead);
            session.cacheResponse(
                    sequence,
                    responseBuffer,
                    0,
                    stateMachine.execute(clientId, sequence, command, offset, length, responseBuffer));
        }
        return true;
    }

    /** Returns the cached response of an executed command. */
    public DirectBuffer response(final long clientId, final long sequence) {
        return requireSession(clientId).responses[slot(sequence)];
    }

    /** Returns the length of the cached response of an executed command. */
    public int responseBytes(final long clientId, final long sequence) {
        return requireSession(clientId).lengths[slot(sequence)];
    }

    private ClientSession requireSession(final long clientId) {
        final ClientSession session = sessions.get(clientId);
        if (session == null) {
            throw new IllegalStateException("client " + clientId + " has no session");
        }
        return session;
    }

    private ClientSession getOrCreateSession(final long clientId) {
        ClientSession session = sessions.get(clientId);
        if (session == null) {
            session = sessions.size() < MAX_CLIENTS ? new ClientSession() : evictOldest();
            session.reset(clientId);
            sessions.put(clientId, session);
        }
        return session;
    }

    private ClientSession evictOldest() {
        final ClientSession oldest = lruHead.next;
        sessions.remove(oldest.clientId);
        maxExpiredClientId = Math.max(maxExpiredClientId, oldest.clientId);
        return oldest;
    }

    /** Serializes the sessions and the state machine, and returns the length. */
    public int takeSnapshot(final MutableDirectBuffer buffer) {
        int position = Integer.BYTES + Long.BYTES;
        buffer.putInt(0, sessions.size());
        buffer.putLong(Integer.BYTES, maxExpiredClientId);
        for (ClientSession session = lruHead.next; session != lruHead; session = session.next) {
            buffer.putLong(position, session.clientId);
            position = session.takeSnapshot(buffer, position + Long.BYTES);
        }
        return position + stateMachine.takeSnapshot(buffer, position);
    }

    /** Replaces the sessions and the state machine with a snapshot that starts at offset 0. */
    public void loadSnapshot(final DirectBuffer source, final int length) {
        sessions.clear();
        lruHead.next = lruHead;
        lruHead.previous = lruHead;
        maxExpiredClientId = source.getLong(Integer.BYTES);
        int position = Integer.BYTES + Long.BYTES;
        for (int i = source.getInt(0); i > 0; i--) {
            final ClientSession session = getOrCreateSession(source.getLong(position));
            session.moveBefore(lruHead);
            position = session.loadSnapshot(source, position + Long.BYTES);
        }
        stateMachine.loadSnapshot(source, position, length - position);
    }

    private static int slot(final long sequence) {
        return (int) Math.floorMod(sequence, (long) WINDOW);
    }

    /** The response cache of one client. */
    private static final class ClientSession {
        private final long[] sequences = new long[WINDOW];
        private final int[] lengths = new int[WINDOW];
        private final ExpandableArrayBuffer[] responses = new ExpandableArrayBuffer[WINDOW];
        private long highestSequence;
        private long clientId;
        private ClientSession previous = this;
        private ClientSession next = this;

        void reset(final long newClientId) {
            clientId = newClientId;
            highestSequence = -1;
            Arrays.fill(sequences, -1);
        }

        void moveBefore(final ClientSession other) {
            previous.next = next;
            next.previous = previous;
            previous = other.previous;
            next = other;
            previous.next = this;
            other.previous = this;
        }

        void cacheResponse(final long sequence, final DirectBuffer source, final int offset, final int length) {
            final int slot = slot(sequence);
            sequences[slot] = sequence;
            lengths[slot] = length;
            @Nullable ExpandableArrayBuffer cachedResponse = responses[slot];
            if (cachedResponse == null) {
                cachedResponse = new ExpandableArrayBuffer(Math.max(1, length));
                responses[slot] = cachedResponse;
            }
            cachedResponse.putBytes(0, source, offset, length);
        }

        int takeSnapshot(final MutableDirectBuffer buffer, final int offset) {
            int position = offset;
            buffer.putLong(position, highestSequence);
            final int countOffset = position + Long.BYTES;
            int responseCount = 0;
            position = countOffset + Integer.BYTES;
            for (int slot = 0; slot < WINDOW; slot++) {
                if (sequences[slot] >= 0) {
                    buffer.putLong(position, sequences[slot]);
                    buffer.putInt(position + Long.BYTES, lengths[slot]);
                    position += Long.BYTES + Integer.BYTES;
                    buffer.putBytes(position, responses[slot], 0, lengths[slot]);
                    position += lengths[slot];
                    responseCount++;
                }
            }
            buffer.putInt(countOffset, responseCount);
            return position;
        }

        int loadSnapshot(final DirectBuffer source, final int offset) {
            int position = offset;
            highestSequence = source.getLong(position);
            position += Long.BYTES;
            final int responseCount = source.getInt(position);
            position += Integer.BYTES;
            for (int i = 0; i < responseCount; i++) {
                final long sequence = source.getLong(position);
                final int length = source.getInt(position + Long.BYTES);
                position += Long.BYTES + Integer.BYTES;
                cacheResponse(sequence, source, position, length);
                position += length;
            }
            return position;
        }
    }
}
