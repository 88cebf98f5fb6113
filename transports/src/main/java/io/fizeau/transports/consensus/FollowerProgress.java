package io.fizeau.transports.consensus;

/** The replication state that a leader or candidate keeps for one cluster node. Times are from the local clock. */
final class FollowerProgress {
    /** The {@link #matchIndex} before the follower has responded. */
    static final long UNKNOWN = -1;

    final int nodeId;
    /** The highest index up to which the follower's log matches the leader's. */
    long matchIndex = UNKNOWN;
    /** The next index to send or, during an election, to request from the voter. */
    long nextIndex;

    /**
     * The time of the follower's last response to this leader. Requests from the follower do not count, because they
     * prove only that one direction of the link works.
     */
    long lastResponseNs;

    long lastSentNs;
    long lastProgressNs;
    long smoothedRttNs;
    int backoffCount;
    /** A random number that the follower chooses when it starts. A change reveals a restart. */
    long incarnation;

    /** The snapshot from which the follower is catching up, if any. */
    final LogSnapshot snapshot = new LogSnapshot();

    int snapshotOffset;
    boolean isChunkInFlight;
    long chunkSentNs;

    FollowerProgress(final int nodeId) {
        this.nodeId = nodeId;
    }
}
