package io.fizeau.transports.consensus;

/** The replication state of one node. Times are from the local clock. */
final class FollowerProgress {
    final int nodeId;
    /** The highest index up to which its log matches the leader's. */
    long matchIndex = LeaderReplicator.UNKNOWN;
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
