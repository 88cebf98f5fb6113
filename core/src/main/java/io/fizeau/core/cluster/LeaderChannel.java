package io.fizeau.core.cluster;

import org.agrona.DirectBuffer;

/**
 * A client's route to the leader of a cluster. It finds the leader, follows redirects and reconnects. It may lose or
 * duplicate commands and responses, which {@link ClusterClient} repairs. No method blocks on the cluster. Not thread-safe.
 */
public interface LeaderChannel extends AutoCloseable {
    /** The leader ID while no leader is known. */
    int NO_LEADER = -1;

    /**
     * Sends a command to the presumed leader, at the latest in the next {@link #poll}. The buffer may be reused on return.
     *
     * @param sequence the command's number in the session; a retry has the same number.
     * @return false if there is no leader or back pressure.
     */
    boolean send(long sequence, DirectBuffer command, int offset, int length);

    /**
     * Flushes commands, delivers responses and runs timers.
     *
     * @param nowNs the value of {@link System#nanoTime()}.
     * @return the work count; 0 if the caller may idle.
     */
    int poll(long nowNs);

    /** Returns the ID of the presumed leader, or {@link #NO_LEADER}. */
    int leaderId();

    /** Returns a number that changes with the leader, its term or the connection to it. Earlier commands may then be lost. */
    long epoch();

    /** Returns whether commands and responses arrive without retransmission while the epoch stays the same. */
    boolean isReliable();

    /** Closes the connections. Idempotent. */
    @Override
    void close();
}
