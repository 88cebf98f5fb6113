package io.fizeau.transports.consensus;

import org.agrona.DirectBuffer;

/**
 * The protocol state machine of one cluster node. It has no sockets or clock; its inputs are messages, commands and
 * time. Not thread-safe.
 */
public interface Replica {

    /**
     * Handles a message from another node. Corrupt, foreign and unknown messages are counted and dropped. The buffer
     * may be reused after the call.
     */
    void onMessage(DirectBuffer buffer, int offset, int length);

    /**
     * Proposes a client command. The leader responds once the command is committed and executed.
     *
     * @param clientId the ID of the client's session. Assign IDs in ascending order: an unknown ID below an expired one
     *     counts as expired.
     * @param sequence the command's sequence number, from 0. A retry uses the same number.
     * @param command the command's buffer, which may be reused after the call.
     * @param length at most {@link ClusterSettings#maxCommandBytes()}.
     */
    ProposalStatus propose(long clientId, long sequence, DirectBuffer command, int offset, int length);

    /**
     * Advances the time and sends pending output. Call it after each batch of messages and commands, and at least ten
     * times per election timeout. A long gap between calls counts as a local pause, not as a failure of other nodes.
     *
     * @param timeNs the current time. Backward jumps are ignored.
     */
    void onTick(long timeNs);

    /** Returns the ballot in which this node is the leader, or -1 if it is not. */
    long leaderBallot();

    /** Keeps this replica from starting elections, because another is the appointed leader. It still votes. The default does nothing. */
    default void disableCampaigns() {}

    /** Returns the ID of the leader as known to this node, or -1. */
    int leader();
}
