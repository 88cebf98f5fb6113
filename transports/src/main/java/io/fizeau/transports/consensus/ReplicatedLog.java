package io.fizeau.transports.consensus;

import io.fizeau.core.cluster.ClientSessions;
import io.fizeau.core.random.SplitMix64;
import org.agrona.DirectBuffer;

/**
 * One node of a replicated log, without sockets or a clock. Its inputs are messages, commands and time; its outputs are
 * messages to other nodes and responses to clients. {@link Raft} and {@link MultiPaxos} differ only in leader election
 * and commit rule. They share all other code, so that a comparison is fair (Howard and Mortier, <em>Paxos vs Raft: have
 * we reached consensus on distributed consensus?</em>, PaPoC 2020).
 *
 * <p>A <em>ballot</em> is Raft's term. An entry is <em>committed</em> once a quorum has stored it; it then never
 * changes, and every node executes it.
 *
 * <p>Unlike in the Raft paper, the leader does not search for the point at which a follower's log diverges. A
 * follower's committed prefix always matches, so the leader sends everything after that prefix. This retransmits some
 * entries after an election but avoids a consistency check in each message.
 *
 * <p>Not thread-safe. Commits are allocation-free once the buffers have grown.
 */
public abstract class ReplicatedLog implements Replica {
    /** The ID that denotes no node. */
    public static final int NONE = -1;

    /**
     * The number of entries that a node retains, as a multiple of the replication window. A follower that lags further
     * receives a snapshot.
     */
    static final int RETAINED_WINDOWS = 4;

    /** The role of a cluster node. */
    public enum ReplicaRole {
        /** Accepts entries from the leader. */
        FOLLOWER,
        /** Requests pre-votes. */
        PRE_CANDIDATE,
        /** Requests votes. */
        CANDIDATE,
        /** Proposes entries. */
        LEADER
    }

    final ClusterSettings settings;
    final int self;
    final LogEntryRing entries;
    /** The highest ballot seen. The node rejects messages with a lower ballot. */
    long ballot;
    /** The ID of the candidate that this node voted for in the current ballot, or {@link #NONE}. */
    int votedFor = NONE;

    ReplicaRole role = ReplicaRole.FOLLOWER;
    int leader = NONE;
    long lastIndex;
    long commitIndex;
    /** The highest index up to which this log matches the leader's. */
    long matchIndex;

    final ConsensusPacket received;
    final ConsensusPacket out;

    private final LogStorage storage;
    private final ClusterNodeOutput output;
    private final ClientSessions sessions;
    private final DurableOutbox outbox = new DurableOutbox();
    private final OutboxSink outboxSink = this::dispatch; // cached to avoid allocation
    private final LeaderReplicator replicator;
    private final LogSnapshot snapshot = new LogSnapshot(); // for log compaction
    private final SnapshotAssembler snapshotAssembler = new SnapshotAssembler();
    private final long incarnation;

    private long randomState;
    long nowNs;
    private long persistedCommitIndex;
    private boolean isAckPending;
    private long lastLeaderContactNs;
    private long electionDeadlineNs;
    private boolean mayCampaign = true;
    private long electionBallot;
    private int voteMask;

    ReplicatedLog(final ClusterNode node, final long nowNs) {
        this.settings = node.settings();
        this.self = node.nodeId();
        this.storage = node.storage();
        this.output = node.output();
        this.sessions = new ClientSessions(node.stateMachine());
        this.entries = new LogEntryRing(RETAINED_WINDOWS * settings.window());
        this.received = new ConsensusPacket(settings.maxMessageBytes());
        this.out = new ConsensusPacket(settings.maxMessageBytes());
        this.randomState = SplitMix64.mix(node.seed() + self);
        this.incarnation = SplitMix64.mix(randomState);
        this.nowNs = nowNs;
        this.replicator = new LeaderReplicator(this);
        storage.recover(new RecoveryHandler());
        matchIndex = commitIndex;
        resetElectionTimer();
    }

    // Differences between Raft and Multi-Paxos

    /** Returns whether a pre-vote precedes an election, so that a partitioned node does not disrupt the cluster. */
    abstract boolean usesPreVote();

    /** Returns whether an entry can be decided without the entries before it. */
    abstract boolean decidesEntriesIndependently();

    /** Returns the lowest ballot above {@code lowerBound} that this node may use. */
    abstract long nextBallotAbove(long lowerBound);

    /** Returns whether a candidate with the given last entry may become leader. */
    abstract boolean isCandidateEligible(long candidateLastIndex, long candidateLastBallot);

    /**
     * Appends the accepted entries that the candidate needs to the vote in {@link #out}, starting at the given index.
     */
    abstract void appendAcceptedEntries(long firstIndex);

    /**
     * Merges the accepted entries of the vote in {@link #received} into the log. Returns whether all of the voter's
     * entries have arrived, in which case the vote counts.
     */
    abstract boolean mergeAcceptedEntries(int voterId);

    /** Prepares the log of a newly elected leader. */
    abstract void onElected();

    /** Handles an entry in {@link #received} with an index above {@link #matchIndex}. Returns whether it was stored. */
    abstract boolean accept(long index, long entryBallot, int position, int length);

    /** Returns the highest index that can be committed, given the acknowledgements received. */
    abstract long computeCommitIndex();

    // Inputs

    @Override
    public final void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (!received.read(buffer, offset, length, settings.clusterTag())
                || received.sender() < 0
                || received.sender() >= settings.nodeCount()) {
            return; // corrupt, or from another cluster
        }
        final int senderId = received.sender();
        switch (received.type()) {
            case ConsensusPacket.REQUEST_VOTE -> onRequestVote(senderId);
            case ConsensusPacket.VOTE -> onVote(senderId);
            case ConsensusPacket.APPEND -> onAppend(senderId);
            case ConsensusPacket.ACK -> onAck(senderId);
            case ConsensusPacket.SNAPSHOT -> onSnapshot(senderId);
            case ConsensusPacket.SNAPSHOT_ACK -> onSnapshotAck(senderId);
            default -> {
                // A message of an unknown type is ignored.
            }
        }
    }

    @Override
    public final ProposalStatus propose(
            final long clientId, final long sequence, final DirectBuffer command, final int offset, final int length) {
        if (role != ReplicaRole.LEADER) {
            return ProposalStatus.NOT_LEADER;
        }
        if (length > settings.maxCommandBytes()) {
            return ProposalStatus.TOO_LONG;
        }
        if (sessions.isExecuted(clientId, sequence)) {
            sendResponse(clientId, sequence);
            return ProposalStatus.ACCEPTED;
        }
        if (sessions.isExpired(clientId)) {
            return ProposalStatus.SESSION_EXPIRED;
        }
        if (sessions.isTooOld(clientId, sequence)) {
            return ProposalStatus.TOO_OLD;
        }
        if (lastIndex - commitIndex >= settings.window()) {
            return ProposalStatus.BUSY;
        }
        replicator.retainEntries();
        lastIndex++;
        entries.putCommand(lastIndex, ballot, clientId, sequence, command, offset, length);
        persistEntry(lastIndex);
        return ProposalStatus.ACCEPTED;
    }

    @Override
    public final void onTick(final long timeNs) {
        final long elapsedNs = Math.max(0, timeNs - nowNs);
        nowNs += elapsedNs;
        if (elapsedNs > settings.electionTimeoutNs() / 2) {
            electionDeadlineNs += elapsedNs;
            lastLeaderContactNs += elapsedNs;
            replicator.onLocalPause(elapsedNs);
        }
        if (isAckPending && leader != NONE) {
            isAckPending = false;
            sendAck(leader, 1, 0, 0);
        }
        outbox.release(storage, outboxSink);
        if (role == ReplicaRole.LEADER) {
            replicator.doWork();
        } else if (nowNs >= electionDeadlineNs && mayCampaign) {
            startElection();
        } else if (role != ReplicaRole.FOLLOWER) {
            requestMissingVotes();
        }
        if (storage.durablePosition() < storage.writePosition()) {
            output.flush(); // the followers fsync in parallel with the leader (Ongaro's dissertation, section 10.2.1)
            storage.fsync();
        }
        outbox.release(storage, outboxSink);
        if (storage.needsCompaction() && commitIndex > 0) {
            output.flush();
            takeSnapshot(snapshot);
            storage.writeSnapshot(snapshot.index, snapshot.ballot, lastIndex, snapshot.state, snapshot.length);
            persistedCommitIndex = snapshot.index;
        }
    }

    // Elections

    @Override
    public final void disableCampaigns() {
        mayCampaign = false;
    }

    private void resetElectionTimer() {
        randomState = SplitMix64.mix(randomState);
        electionDeadlineNs =
                nowNs + settings.electionTimeoutNs() + Math.floorMod(randomState, settings.electionTimeoutNs());
    }

    private boolean hasLiveLeader() {
        return role == ReplicaRole.LEADER
                || (leader != NONE && nowNs - lastLeaderContactNs < settings.electionTimeoutNs());
    }

    /** Becomes a follower in the given ballot. The leader may be {@link #NONE}. */
    final void becomeFollower(final long newBallot, final int newLeader) {
        if (newBallot > ballot) {
            ballot = newBallot;
            votedFor = NONE;
            storage.writePromise(ballot, votedFor);
            matchIndex = commitIndex; // it referred to the previous leader's log
        }
        if (role == ReplicaRole.LEADER) {
            replicator.stepDown();
        }
        if (role != ReplicaRole.FOLLOWER) {
            role = ReplicaRole.FOLLOWER;
            resetElectionTimer();
        }
        leader = newLeader;
    }

    private void startElection() {
        leader = NONE;
        electionBallot = nextBallotAbove(ballot);
        if (usesPreVote()) {
            role = ReplicaRole.PRE_CANDIDATE;
        } else {
            becomeCandidate();
        }
        startVoteRound();
    }

    private void becomeCandidate() {
        role = ReplicaRole.CANDIDATE;
        ballot = electionBallot;
        votedFor = self;
        storage.writePromise(ballot, votedFor);
        matchIndex = commitIndex;
    }

    private void startVoteRound() {
        voteMask = 0;
        replicator.startElection();
        resetElectionTimer();
        requestMissingVotes();
    }

    /** Requests the outstanding votes. The candidate also sends a request to itself. */
    private void requestMissingVotes() {
        for (int nodeId = 0; nodeId < settings.nodeCount(); nodeId++) {
            if ((voteMask & 1 << nodeId) == 0 && replicator.isRetransmitDue(replicator.peers[nodeId])) {
                requestVote(nodeId);
            }
        }
    }

    private void requestVote(final int nodeId) {
        final FollowerProgress peer = replicator.peers[nodeId];
        peer.lastSentNs = nowNs;
        out.begin(
                        ConsensusPacket.REQUEST_VOTE,
                        self,
                        role == ReplicaRole.PRE_CANDIDATE ? ConsensusPacket.PRE_VOTE : 0,
                        settings.clusterTag(),
                        electionBallot)
                .withFields(peer.nextIndex, lastIndex, commitIndex, entries.ballot(lastIndex));
        sendWhenDurable(nodeId);
    }

    private void onRequestVote(final int candidateId) {
        final long requestedBallot = received.ballot();
        final boolean isPreVote = received.hasFlag(ConsensusPacket.PRE_VOTE);
        final boolean isCandidateEligible = isCandidateEligible(received.last(), received.stamp());
        final boolean isGranted;
        if (isPreVote) {
            isGranted = requestedBallot > ballot && !hasLiveLeader() && isCandidateEligible;
        } else {
            if (requestedBallot > ballot) {
                becomeFollower(requestedBallot, NONE);
            }
            isGranted =
                    requestedBallot == ballot && (votedFor == NONE || votedFor == candidateId) && isCandidateEligible;
            if (isGranted && votedFor == NONE) {
                votedFor = candidateId;
                storage.writePromise(ballot, votedFor);
                resetElectionTimer();
            }
        }
        final int flags = (isPreVote ? ConsensusPacket.PRE_VOTE : 0) | (isGranted ? ConsensusPacket.GRANTED : 0);
        out.begin(ConsensusPacket.VOTE, self, flags, settings.clusterTag(), requestedBallot)
                .withFields(received.first(), lastIndex, commitIndex, ballot);
        if (isGranted && !isPreVote) {
            appendAcceptedEntries(received.first());
        }
        sendWhenDurable(candidateId);
    }

    private void onVote(final int voterId) {
        if (received.stamp() > ballot) {
            becomeFollower(received.stamp(), NONE);
        }
        final boolean isPreVote = received.hasFlag(ConsensusPacket.PRE_VOTE);
        if (role != (isPreVote ? ReplicaRole.PRE_CANDIDATE : ReplicaRole.CANDIDATE)
                || received.ballot() != electionBallot
                || !received.hasFlag(ConsensusPacket.GRANTED)
                || (!isPreVote && !mergeAcceptedEntries(voterId))) {
            return;
        }
        replicator.peers[voterId].matchIndex = received.commit();
        voteMask |= 1 << voterId;
        if (Integer.bitCount(voteMask) >= settings.electionQuorum()) {
            if (isPreVote) {
                becomeCandidate();
                startVoteRound();
            } else {
                role = ReplicaRole.LEADER;
                leader = self;
                replicator.becomeLeader();
                onElected();
            }
        }
    }

    /** Requests the rest of a voter's accepted entries. */
    final void requestMoreEntries(final int voterId, final long firstIndex) {
        resetElectionTimer(); // the election is making progress
        replicator.peers[voterId].nextIndex = firstIndex;
        requestVote(voterId);
    }

    /** Abandons the election, so that a node with a longer log can win. */
    final void abandonElection() {
        becomeFollower(ballot, NONE);
        electionDeadlineNs += 2 * settings.electionTimeoutNs();
    }

    private void onAck(final int nodeId) {
        if (received.ballot() > ballot) {
            becomeFollower(received.ballot(), NONE);
        } else if (role == ReplicaRole.LEADER && received.ballot() == ballot) {
            replicator.onAck(nodeId);
            commitTo(computeCommitIndex());
        }
    }

    private void onSnapshotAck(final int nodeId) {
        if (role == ReplicaRole.LEADER && received.ballot() == ballot) {
            replicator.onSnapshotAck(nodeId);
        }
    }

    /** Returns the number of nodes that have this leader's entry at the index. */
    final int replicaCount(final long index) {
        return replicator.replicaCount(index);
    }

    // Follower

    private void onAppend(final int senderId) {
        if (received.ballot() < ballot) {
            sendAck(senderId, 1, 0, 0);
            return;
        }
        onLeaderContact(senderId);
        long index = received.first();
        int position = ConsensusPacket.HEADER_BYTES;
        while (received.hasEntry(position)) {
            final int length = received.entryBytes(position);
            if (index > matchIndex
                    && (index >= commitIndex + entries.capacity()
                            || !accept(
                                    index,
                                    received.entryBallot(position),
                                    position + ConsensusPacket.ENTRY_HEADER_BYTES,
                                    length))) {
                break;
            }
            index++;
            position += ConsensusPacket.ENTRY_HEADER_BYTES + length;
        }
        commitTo(Math.min(received.commit(), matchIndex));
        sendAck(senderId, received.first(), index - 1, received.stamp());
    }

    private void sendAck(
            final int targetNodeId, final long firstIndex, final long lastAcceptedIndex, final long stamp) {
        out.begin(ConsensusPacket.ACK, self, 0, settings.clusterTag(), ballot)
                .withFields(firstIndex, lastAcceptedIndex, matchIndex, stamp);
        out.addIncarnation(incarnation);
        sendWhenDurable(targetNodeId);
    }

    /** Follows the sender, if it is a new leader, and resets the election timer. */
    private void onLeaderContact(final int senderId) {
        if (leader != senderId || received.ballot() > ballot) {
            becomeFollower(received.ballot(), senderId);
            advanceMatchIndex();
        }
        lastLeaderContactNs = nowNs;
        resetElectionTimer();
    }

    /** Advances the match index over entries that arrived out of order and are now contiguous. */
    final void advanceMatchIndex() {
        while (entries.receivedBallot(matchIndex + 1) == ballot) {
            matchIndex++;
            if (matchIndex > lastIndex) {
                lastIndex = matchIndex;
                persistEntry(lastIndex);
            }
        }
    }

    // All roles

    /**
     * Writes an entry to storage. Also writes the commit index periodically, because recovery must fit all entries
     * after the persisted commit index into the ring buffer, with room for new entries.
     */
    final void persistEntry(final long index) {
        if (index - persistedCommitIndex > entries.capacity() / 2 && commitIndex > persistedCommitIndex) {
            persistedCommitIndex = commitIndex;
            storage.writeCommitIndex(commitIndex);
        }
        storage.writeEntry(index, entries.ballot(index), entries.content(index), entries.length(index));
    }

    private void commitTo(final long targetIndex) {
        while (commitIndex < targetIndex) {
            commitIndex++;
            final int length = entries.length(commitIndex);
            if (length >= LogEntryRing.COMMAND_OFFSET) {
                final DirectBuffer content = entries.content(commitIndex);
                final long clientId = content.getLong(0);
                final long sequence = content.getLong(Long.BYTES);
                if (sessions.execute(
                                clientId,
                                sequence,
                                content,
                                LogEntryRing.COMMAND_OFFSET,
                                length - LogEntryRing.COMMAND_OFFSET)
                        && role == ReplicaRole.LEADER) {
                    sendResponse(clientId, sequence);
                } else if (role == ReplicaRole.LEADER && sessions.isExpired(clientId)) {
                    output.onSessionExpired(clientId);
                }
            }
        }
    }

    private void sendResponse(final long clientId, final long sequence) {
        output.sendResponse(
                clientId, sequence, sessions.response(clientId, sequence), sessions.responseBytes(clientId, sequence));
    }

    /** Sends {@link #out} now. */
    final boolean send(final int nodeId) {
        out.writeChecksum();
        return output.send(nodeId, out.buffer, out.length);
    }

    /** Sends {@link #out} once all earlier writes are durable. */
    final void sendWhenDurable(final int nodeId) {
        out.writeChecksum();
        outbox.add(nodeId, out, storage.writePosition());
    }

    private void dispatch(final int nodeId, final DirectBuffer message, final int length) {
        if (nodeId == self) {
            onMessage(message, 0, length);
        } else if (!output.send(nodeId, message, length) && nodeId == leader) {
            isAckPending = true; // a candidate would retry its request, but a leader may have nothing more to send
        }
    }

    // Snapshots

    private void onSnapshot(final int senderId) {
        if (received.ballot() < ballot) {
            sendAck(senderId, 1, 0, 0);
            return;
        }
        onLeaderContact(senderId);
        final long index = received.last();
        if (index > commitIndex) {
            final int length = snapshotAssembler.add(received);
            if (length < received.commit()) {
                out.begin(ConsensusPacket.SNAPSHOT_ACK, self, 0, settings.clusterTag(), ballot)
                        .withFields(length, index, 0, 0);
                sendWhenDurable(senderId);
                return;
            }
            sessions.loadSnapshot(snapshotAssembler.state(), length);
            installSnapshot(index, received.stamp());
            storage.writeSnapshot(index, received.stamp(), lastIndex, snapshotAssembler.state(), length);
            matchIndex = Math.max(matchIndex, index);
            advanceMatchIndex();
        }
        sendAck(senderId, 1, 0, 0);
    }

    /** Serializes the state after the last committed entry into a snapshot. */
    final void takeSnapshot(final LogSnapshot target) {
        target.index = commitIndex;
        target.ballot = entries.ballot(commitIndex);
        target.length = sessions.takeSnapshot(target.state);
    }

    /** Moves the log to a snapshot's index. Later entries stay unless they conflict with the snapshot. */
    private void installSnapshot(final long index, final long snapshotBallot) {
        if (!decidesEntriesIndependently() && entries.ballot(index) != snapshotBallot) {
            lastIndex = index;
        }
        lastIndex = Math.max(lastIndex, index);
        commitIndex = index;
        persistedCommitIndex = index;
        entries.compact(index, snapshotBallot);
    }

    /** Replays the stored records after a restart. */
    private final class RecoveryHandler implements LogStorage {
        @Override
        public void writePromise(final long promisedBallot, final int newVotedFor) {
            ballot = promisedBallot;
            votedFor = newVotedFor;
        }

        @Override
        public void writeEntry(final long index, final long entryBallot, final DirectBuffer content, final int length) {
            entries.put(index, entryBallot, entryBallot, content, 0, length);
            lastIndex = decidesEntriesIndependently() ? Math.max(lastIndex, index) : index;
        }

        @Override
        public void writeCommitIndex(final long index) {
            commitTo(index);
            persistedCommitIndex = commitIndex;
        }

        @Override
        public void writeSnapshot(
                final long index,
                final long entryBallot,
                final long lastLogIndex,
                final DirectBuffer state,
                final int length) {
            sessions.loadSnapshot(state, length);
            installSnapshot(index, entryBallot);
        }
    }

    // Accessors

    @Override
    public final long leaderBallot() {
        return role == ReplicaRole.LEADER ? ballot : -1;
    }

    /** Returns the node's current role. */
    public final ReplicaRole role() {
        return role;
    }

    @Override
    public final int leader() {
        return leader;
    }

    /** Returns the commit index. All entries up to it have been executed. */
    public final long commitIndex() {
        return commitIndex;
    }
}
