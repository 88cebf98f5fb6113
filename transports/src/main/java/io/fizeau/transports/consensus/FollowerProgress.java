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

    /** Time of its last response to this leader. Requests do not count: they prove only one direction of the link. */
    long lastResponseNs;

    long lastSentNs;
    long lastProgressNs;
    long smoothedRttNs;
    int backoffCount;
    /** A random number chosen at its start, which reveals restarts. */
    long incarnation;

    /** The snapshot from which it is catching up, if any. */
    final LogSnapshot snapshot = new LogSnapshot();

    int snapshotOffset;
    boolean isChunkInFlight;
    long chunkSentNs;

    FollowerProgress(final int nodeId) {
        this.nodeId = nodeId;
    }
}
