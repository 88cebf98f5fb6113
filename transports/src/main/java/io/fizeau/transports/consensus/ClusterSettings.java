package io.fizeau.transports.consensus;

import io.fizeau.core.error.TransportException;

/**
 * The settings shared by all nodes of a cluster. Immutable.
 *
 * @param clusterTag the tag that distinguishes this cluster's messages from the messages of other clusters.
 * @param nodeCount the number of nodes, 1 to 31. Node IDs start at 0.
 * @param electionQuorum the number of votes needed to elect a leader.
 * @param commitQuorum the number of replicas needed to commit an entry.
 * @param electionTimeoutNs the election timeout. The actual timeout is randomized between this value and twice this
 *     value.
 * @param retransmitTimeoutNs the minimum retransmission timeout. The actual timeout grows with the RTT.
 * @param window the maximum number of uncommitted entries, at least 1. A node retains four times as many entries.
 * @param maxMessageBytes the maximum message length of the transport.
 * @param batchBytes the maximum total size of the entries in one message. A message can always carry one entry.
 */
public record ClusterSettings(
        long clusterTag,
        int nodeCount,
        int electionQuorum,
        int commitQuorum,
        long electionTimeoutNs,
        long retransmitTimeoutNs,
        int window,
        int maxMessageBytes,
        int batchBytes) {
    private static final int MAX_NODES = 31; // node sets are int bit masks
    private static final int MIN_MESSAGE_BYTES = 256;

    /**
     * Validates the settings.
     *
     * @throws TransportException if a value is out of range, or if the two quorums need not intersect.
     */
    public ClusterSettings {
        require(nodeCount >= 1 && nodeCount <= MAX_NODES, "nodes=" + nodeCount + " must be from 1 to 31");
        require(
                electionQuorum >= 1 && electionQuorum <= nodeCount && commitQuorum >= 1 && commitQuorum <= nodeCount,
                "quorums of " + electionQuorum + " and " + commitQuorum + " are invalid: a quorum must have 1 to "
                        + nodeCount + " nodes");
        require(
                electionQuorum + commitQuorum > nodeCount,
                "quorums of " + electionQuorum + " (election) and " + commitQuorum + " (commit) of " + nodeCount
                        + " nodes need not intersect, so a new leader could miss committed entries: their sum must be at"
                        + " least " + (nodeCount + 1));
        require(electionTimeoutNs > 0 && retransmitTimeoutNs > 0, "timeouts must be positive");
        require(window >= 1, "window=" + window + " must be at least 1");
        require(
                maxMessageBytes >= MIN_MESSAGE_BYTES,
                "a max message length of " + maxMessageBytes + " bytes is too small for a cluster: it needs "
                        + MIN_MESSAGE_BYTES);
    }

    /** Returns settings with majority quorums and the default window. */
    public static ClusterSettings majority(
            final long clusterTag,
            final int nodeCount,
            final long electionTimeoutNs,
            final long retransmitTimeoutNs,
            final int maxMessageBytes) {
        return new ClusterSettings(
                clusterTag,
                nodeCount,
                nodeCount / 2 + 1,
                nodeCount / 2 + 1,
                electionTimeoutNs,
                retransmitTimeoutNs,
                512,
                maxMessageBytes,
                maxMessageBytes);
    }

    /** Returns a copy with the given quorums. A value of 0 keeps the current quorum. */
    ClusterSettings withQuorums(final int newElectionQuorum, final int newCommitQuorum) {
        return new ClusterSettings(
                clusterTag,
                nodeCount,
                newElectionQuorum == 0 ? electionQuorum : newElectionQuorum,
                newCommitQuorum == 0 ? commitQuorum : newCommitQuorum,
                electionTimeoutNs,
                retransmitTimeoutNs,
                window,
                maxMessageBytes,
                batchBytes);
    }

    /** Returns the maximum length of a command that fits in one message. */
    public int maxCommandBytes() {
        return maxCommandBytes(maxMessageBytes);
    }

    static int maxCommandBytes(final int maxMessageBytes) {
        return maxMessageBytes
                - ConsensusPacket.HEADER_BYTES
                - ConsensusPacket.ENTRY_HEADER_BYTES
                - LogEntryRing.COMMAND_OFFSET;
    }

    private static void require(final boolean condition, final String message) {
        if (!condition) {
            throw TransportException.badRequest(message);
        }
    }
}
