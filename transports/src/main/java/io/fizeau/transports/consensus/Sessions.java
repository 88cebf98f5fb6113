package io.fizeau.transports.consensus;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Executes each command once, however often a client sends it. Clients may have several requests under way, and datagrams reorder them, so
 * the last {@link #WINDOW} sequences of each client are remembered with their replies. The sessions are part of the replicated state.
 */
final class Sessions {
    /** A client may have so many requests under way. An older sequence is refused. */
    static final int WINDOW = 256;

    /** If there is one more, the client whose last command is the oldest is forgotten. */
    static final int MOST_CLIENTS = 1_024;

    private final StateMachine machine;
    private final Long2ObjectHashMap<Session> sessions = new Long2ObjectHashMap<>();
    /** A ring of all sessions by their last command, the oldest one first. It is the same at each member. */
    private final Session order = new Session();

    private final ExpandableArrayBuffer reply = new ExpandableArrayBuffer();

    /** Client IDs ascend, so one watermark identifies all expired sessions in constant space. */
    private long maxExpiredClient = Long.MIN_VALUE;

    Sessions(final StateMachine machine) {
        this.machine = machine;
    }

    /** {@return whether this command was executed, so that its reply is known} */
    boolean isExecuted(final long client, final long sequence) {
        final Session session = sessions.get(client);
        return session != null && session.sequences[slot(sequence)] == sequence;
    }

    /** {@return whether so many later commands were executed that nobody knows whether this one was} */
    boolean isTooOld(final long client, final long sequence) {
        final Session session = sessions.get(client);
        return session != null && sequence <= session.highest - WINDOW;
    }

    /** Returns whether the client's session may have been evicted, so that a retry cannot be distinguished from a new command. */
    boolean isExpired(final long client) {
        return client <= maxExpiredClient && !sessions.containsKey(client);
    }

    /**
     * Executes a command, unless that was done before.
     *
     * @return whether there is a reply.
     */
    boolean execute(
            final long client, final long sequence, final DirectBuffer command, final int offset, final int length) {
        if (isExpired(client) || isTooOld(client, sequence)) {
            return false;
        }
        if (!isExecuted(client, sequence)) {
            final Session session = session(client);
            session.highest = Math.max(session.highest, sequence);
            session.moveBefore(order);
            session.keep(sequence, reply, 0, machine.execute(client, sequence, command, offset, length, reply));
        }
        return true;
    }

    /** {@return the reply to a command that was executed} */
    DirectBuffer reply(final long client, final long sequence) {
        return kept(client).replies[slot(sequence)];
    }

    int replyBytes(final long client, final long sequence) {
        return kept(client).lengths[slot(sequence)];
    }

    private Session kept(final long client) {
        final Session session = sessions.get(client);
        if (session == null) {
            throw new IllegalStateException("client " + client + " has no session");
        }
        return session;
    }

    private Session session(final long client) {
        Session session = sessions.get(client);
        if (session == null) {
            session = sessions.size() < MOST_CLIENTS ? new Session() : forgetOldest();
            session.begin(client);
            sessions.put(client, session);
        }
        return session;
    }

    private Session forgetOldest() {
        final Session oldest = order.later;
        sessions.remove(oldest.client);
        maxExpiredClient = Math.max(maxExpiredClient, oldest.client);
        return oldest;
    }

    /** {@return the bytes of sessions and state machine} */
    int save(final MutableDirectBuffer to) {
        int at = Integer.BYTES + Long.BYTES;
        to.putInt(0, sessions.size());
        to.putLong(Integer.BYTES, maxExpiredClient);
        for (Session session = order.later; session != order; session = session.later) {
            to.putLong(at, session.client);
            at = session.save(to, at + Long.BYTES);
        }
        return at + machine.save(to, at);
    }

    void load(final DirectBuffer from, final int length) {
        sessions.clear();
        order.later = order;
        order.earlier = order;
        maxExpiredClient = from.getLong(Integer.BYTES);
        int at = Integer.BYTES + Long.BYTES;
        for (int i = from.getInt(0); i > 0; i--) {
            final Session session = session(from.getLong(at));
            session.moveBefore(order);
            at = session.load(from, at + Long.BYTES);
        }
        machine.load(from, at, length - at);
    }

    private static int slot(final long sequence) {
        return (int) Math.floorMod(sequence, (long) WINDOW);
    }

    /** One client's. */
    private static final class Session {
        private final long[] sequences = new long[WINDOW];
        private final int[] lengths = new int[WINDOW];
        private final ExpandableArrayBuffer[] replies = new ExpandableArrayBuffer[WINDOW];
        private long highest;
        private long client;
        private Session earlier = this;
        private Session later = this;

        void begin(final long newClient) {
            client = newClient;
            highest = -1;
            Arrays.fill(sequences, -1);
        }

        void moveBefore(final Session other) {
            earlier.later = later;
            later.earlier = earlier;
            earlier = other.earlier;
            later = other;
            earlier.later = this;
            other.earlier = this;
        }

        void keep(final long sequence, final DirectBuffer from, final int offset, final int length) {
            final int slot = slot(sequence);
            sequences[slot] = sequence;
            lengths[slot] = length;
            @Nullable ExpandableArrayBuffer kept = replies[slot];
            if (kept == null) {
                kept = new ExpandableArrayBuffer(Math.max(1, length));
                replies[slot] = kept;
            }
            kept.putBytes(0, from, offset, length);
        }

        int save(final MutableDirectBuffer to, final int offset) {
            int at = offset;
            to.putLong(at, highest);
            final int count = at + Long.BYTES;
            int kept = 0;
            at = count + Integer.BYTES;
            for (int slot = 0; slot < WINDOW; slot++) {
                if (sequences[slot] >= 0) {
                    to.putLong(at, sequences[slot]);
                    to.putInt(at + Long.BYTES, lengths[slot]);
                    at += Long.BYTES + Integer.BYTES;
                    to.putBytes(at, replies[slot], 0, lengths[slot]);
                    at += lengths[slot];
                    kept++;
                }
            }
            to.putInt(count, kept);
            return at;
        }

        int load(final DirectBuffer from, final int offset) {
            int at = offset;
            highest = from.getLong(at);
            at += Long.BYTES;
            final int kept = from.getInt(at);
            at += Integer.BYTES;
            for (int i = 0; i < kept; i++) {
                final long sequence = from.getLong(at);
                final int length = from.getInt(at + Long.BYTES);
                at += Long.BYTES + Integer.BYTES;
                keep(sequence, from, at, length);
                at += length;
            }
            return at;
        }
    }
}
