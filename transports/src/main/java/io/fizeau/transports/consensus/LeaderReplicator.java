package io.fizeau.transports.consensus;

import java.util.Arrays;

/**
 * Tracks the progress of each node for a leader or candidate, and replicates entries and snapshots. Not thread-safe.
 */
final class LeaderReplicator {
    private static final int HEARTBEATS_PER_TIMEOUT = 5;

    private static final int MAX_BACKOFF_COUNT = 6;

    /**
     * The maximum number of windows in flight to one follower. With only one window, a lagging follower could not catch
     * up with a saturated leader.
     */
    private static final int REPLICATION_WINDOWS = 2;

    final FollowerProgress[] peers;

    private final ReplicatedLog log;
    private final ClusterSettings settings;
    private final LogEntryRing entries;
    private final ConsensusPacket out;
    private long selfAckedIndex;

    LeaderReplicator(final ReplicatedLog log) {
        this.log = log;
        this.settings = log.settings;
        this.entries = log.entries;
        this.out = log.out;
        this.peers = new FollowerProgress[settings.nodeCount()];
        Arrays.setAll(peers, nodeId -> new FollowerProgress(nodeId));
    }

    /** Compensates for a pause of this node, during which it could not receive responses. */
    void onLocalPause(final long elapsedNs) {
        for (final FollowerProgress peer : peers) {
            peer.lastResponseNs += elapsedNs;
        }
    }

    /** Resets all peers for an election, starting from the first uncommitted entry. */
    void startElection() {
        for (final FollowerProgress peer : peers) {
            peer.matchIndex = FollowerProgress.UNKNOWN;
            peer.nextIndex = log.commitIndex + 1;
            peer.backoffCount = 0;
            forceSend(peer);
        }
    }

    /** Makes the next message to the peer due immediately. */
    private void forceSend(final FollowerProgress peer) {
        peer.lastSentNs = log.nowNs - settings.electionTimeoutNs();
    }

    boolean isRetransmitDue(final FollowerProgress peer) {
        return log.nowNs - peer.lastSentNs >= retransmitTimeoutNs(peer);
    }

    /** Initializes replication after the election is won. */
    void becomeLeader() {
        selfAckedIndex = log.commitIndex;
        entries.clearAllAcks();
        for (final FollowerProgress peer : peers) {
            peer.nextIndex = peer.matchIndex == FollowerProgress.UNKNOWN ? log.lastIndex + 1 : peer.matchIndex + 1;
            peer.incarnation = 0;
            peer.lastResponseNs = log.nowNs;
            forceSend(peer);
        }
    }

    /** Replicates entries and sends heartbeats. Steps down if less than a commit quorum responds (check quorum). */
    void doWork() {
        if (selfAckedIndex < log.lastIndex) {
            out.begin(ConsensusPacket.ACK, log.self, 0, settings.clusterTag(), log.ballot)
                    .withFields(selfAckedIndex + 1, log.lastIndex, log.lastIndex, log.nowNs);
            selfAckedIndex = log.lastIndex;
            log.sendWhenDurable(log.self);
        }
        int responsiveCount = 1;
        for (final FollowerProgress peer : peers) {
            if (peer.nodeId != log.self) {
                replicate(peer);
                responsiveCount += isResponsive(peer) ? 1 : 0;
            }
        }
        if (responsiveCount < settings.commitQuorum()) {
            log.becomeFollower(log.ballot, ReplicatedLog.NONE);
        }
    }

    private boolean isResponsive(final FollowerProgress peer) {
        return log.nowNs - peer.lastResponseNs < settings.electionTimeoutNs();
    }

    /** Cancels all snapshot transfers and frees the entries that were retained for them. */
    void stepDown() {
        for (final FollowerProgress peer : peers) {
            peer.snapshot.index = 0;
        }
        entries.shrink(log.lastIndex);
    }

    /**
     * Makes room for one more entry. Entries that follow a snapshot are retained until the follower that receives the
     * snapshot has caught up.
     */
    void retainEntries() {
        long firstIndex = Long.MAX_VALUE;
        for (final FollowerProgress peer : peers) {
            final long requiredIndex = Math.max(peer.matchIndex, peer.snapshot.index) + 1;
            if (peer.snapshot.index > 0 && entries.contains(requiredIndex)) {
                firstIndex = Math.min(firstIndex, requiredIndex);
            }
        }
        if (firstIndex == Long.MAX_VALUE) {
            entries.shrink(log.lastIndex);
        } else {
            entries.retain(firstIndex, log.lastIndex);
        }
    }

    private void replicate(final FollowerProgress peer) {
        final boolean hasCaughtUp =
                peer.matchIndex >= Math.max(peer.snapshot.index, log.commitIndex - settings.window());
        if (hasCaughtUp || !isResponsive(peer)) {
            peer.snapshot.index = 0;
        }
        boolean isReady = true;
        if (peer.matchIndex != FollowerProgress.UNKNOWN) {
            if (peer.nextIndex > peer.matchIndex + 1 && log.nowNs - peer.lastProgressNs >= retransmitTimeoutNs(peer)) {
                peer.nextIndex = peer.matchIndex + 1;
                peer.backoffCount = Math.min(MAX_BACKOFF_COUNT, peer.backoffCount + 1);
            }
            isReady = sendEntries(peer);
        }
        if (isReady && log.nowNs - peer.lastSentNs >= settings.electionTimeoutNs() / HEARTBEATS_PER_TIMEOUT) {
            beginAppend(peer.nextIndex);
            send(peer);
        }
    }

    /** Sends pending entries. Returns false on back pressure. */
    private boolean sendEntries(final FollowerProgress peer) {
        while (peer.nextIndex
                <= Math.min(log.lastIndex, peer.matchIndex + (long) REPLICATION_WINDOWS * settings.window())) {
            final long firstIndex = peer.nextIndex;
            if (!entries.contains(firstIndex)) {
                return !isResponsive(peer) || sendSnapshot(peer);
            }
            if (entries.isAckedBy(firstIndex, peer.nodeId)) {
                peer.nextIndex++;
                continue;
            }
            if (firstIndex == peer.matchIndex + 1) {
                peer.lastProgressNs = log.nowNs;
            } else if (peer.backoffCount > 0) {
                return true; // unresponsive: keep only one message in flight
            }
            final long endIndex = fillAppend(peer, firstIndex);
            if (!send(peer)) {
                return false;
            }
            peer.nextIndex = endIndex;
        }
        return true;
    }

    /** Builds an APPEND message and returns the index of the first entry that it does not contain. */
    private long fillAppend(final FollowerProgress peer, final long firstIndex) {
        beginAppend(firstIndex);
        final int maxPacketBytes = ConsensusPacket.HEADER_BYTES + settings.batchBytes();
        long index = firstIndex;
        while (index <= log.lastIndex
                && entries.contains(index)
                && !entries.isAckedBy(index, peer.nodeId)
                && out.hasRoomFor(entries.length(index))
                && (index == firstIndex
                        || out.length + ConsensusPacket.ENTRY_HEADER_BYTES + entries.length(index) <= maxPacketBytes)) {
            out.addEntry(entries.ballot(index), entries.content(index), entries.length(index));
            index++;
        }
        return index;
    }

    private void beginAppend(final long firstIndex) {
        out.begin(ConsensusPacket.APPEND, log.self, 0, settings.clusterTag(), log.ballot)
                .withFields(firstIndex, log.lastIndex, log.commitIndex, log.nowNs);
    }

    private boolean send(final FollowerProgress peer) {
        final boolean isAccepted = log.send(peer.nodeId);
        if (isAccepted) {
            peer.lastSentNs = log.nowNs;
        }
        return isAccepted;
    }

    void onAck(final int nodeId) {
        final ConsensusPacket received = log.received;
        final FollowerProgress peer = peers[nodeId];
        final long matchIndex = received.commit();
        peer.lastResponseNs = log.nowNs;
        if (peer.matchIndex == FollowerProgress.UNKNOWN || received.incarnation() != peer.incarnation) {
            // After a restart, the follower's log may be shorter or longer than the log that it had acknowledged.
            peer.incarnation = received.incarnation();
            peer.matchIndex = matchIndex;
            peer.nextIndex = matchIndex + 1;
            for (long index = peer.nextIndex; index <= log.lastIndex; index++) {
                entries.clearAck(index, nodeId);
            }
        } else if (matchIndex > peer.matchIndex) {
            peer.matchIndex = matchIndex;
            peer.nextIndex = Math.max(peer.nextIndex, matchIndex + 1);
            peer.lastProgressNs = log.nowNs;
            peer.backoffCount = 0;
        }
        final long endIndex = Math.min(received.last(), log.lastIndex);
        for (long index = Math.max(received.first(), log.commitIndex + 1); index <= endIndex; index++) {
            entries.markAcked(index, nodeId);
        }
        if (nodeId != log.self && received.stamp() != 0) {
            peer.smoothedRttNs += (log.nowNs - received.stamp() - peer.smoothedRttNs) / 8;
        }
    }

    int replicaCount(final long index) {
        int replicaCount = 0;
        for (final FollowerProgress peer : peers) {
            if (peer.matchIndex >= index
                    || (log.decidesEntriesIndependently() && entries.isAckedBy(index, peer.nodeId))) {
                replicaCount++;
            }
        }
        return replicaCount;
    }

    /**
     * Returns the retransmission timeout: twice the smoothed RTT or the configured minimum, whichever is larger, with
     * exponential backoff up to the election timeout.
     */
    private long retransmitTimeoutNs(final FollowerProgress peer) {
        final long baseNs = Math.max(settings.retransmitTimeoutNs(), 2 * peer.smoothedRttNs);
        return Math.min(baseNs << peer.backoffCount, settings.electionTimeoutNs());
    }

    /** Sends the next chunk, stop-and-wait. The snapshot does not change during a transfer, however far the log advances. */
    private boolean sendSnapshot(final FollowerProgress peer) {
        final LogSnapshot snapshot = peer.snapshot;
        if (snapshot.index <= peer.matchIndex) {
            log.takeSnapshot(snapshot);
            peer.snapshotOffset = 0;
            peer.isChunkInFlight = false;
        }
        if (peer.isChunkInFlight && log.nowNs - peer.chunkSentNs < retransmitTimeoutNs(peer)) {
            return true;
        }
        peer.chunkSentNs = log.nowNs;
        final int offset = peer.snapshotOffset;
        out.begin(ConsensusPacket.SNAPSHOT, log.self, 0, settings.clusterTag(), log.ballot)
                .withFields(offset, snapshot.index, snapshot.length, snapshot.ballot);
        out.add(
                snapshot.state,
                offset,
                Math.min(snapshot.length - offset, settings.maxMessageBytes() - ConsensusPacket.HEADER_BYTES));
        peer.isChunkInFlight = send(peer);
        return peer.isChunkInFlight;
    }

    void onSnapshotAck(final int nodeId) {
        final ConsensusPacket received = log.received;
        final FollowerProgress peer = peers[nodeId];
        peer.lastResponseNs = log.nowNs;
        // A duplicate response must not trigger a transmission, or every later chunk would be sent twice.
        if (received.last() == peer.snapshot.index
                && received.first() != peer.snapshotOffset
                && received.first() <= peer.snapshot.length) {
            peer.snapshotOffset = (int) received.first();
            peer.isChunkInFlight = false;
            peer.backoffCount = 0;
        }
    }
}
