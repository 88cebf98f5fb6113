package io.fizeau.transports.consensus;

/**
 * Multi-Paxos leader election (Lamport, <em>Paxos Made Simple</em>, 2001; van Renesse and Altinbuken, <em>Paxos Made
 * Moderately Complex</em>, 2015). Any node may become leader, and each has its own set of ballots. In phase 1, voters
 * report their accepted entries. For each index, the new leader proposes the value with the highest ballot, or a no-op.
 * Each entry is decided independently, even after a gap.
 */
public final class MultiPaxos extends ReplicatedLog {
    /**
     * Starts a node and recovers its state from storage.
     *
     * @param nowNs the time on the clock passed to {@link #onTick}.
     * @throws io.fizeau.core.error.TransportException if the storage cannot be read.
     */
    public MultiPaxos(final ClusterNode node, final long nowNs) {
        super(node, nowNs);
    }

    @Override
    boolean usesPreVote() {
        return false;
    }

    @Override
    boolean decidesEntriesIndependently() {
        return true;
    }

    /** Returns the next ballot that is congruent to this node's ID, so that no two nodes share a ballot. */
    @Override
    long nextBallotAbove(final long otherBallot) {
        final int nodeCount = settings.nodeCount();
        return otherBallot + 1 + Math.floorMod(self - otherBallot - 1, (long) nodeCount);
    }

    @Override
    boolean isCandidateEligible(final long candidateLastIndex, final long candidateLastBallot) {
        return true;
    }

    @Override
    void appendAcceptedEntries(final long firstIndex) {
        if (firstIndex <= lastIndex && firstIndex <= commitIndex && !entries.contains(firstIndex)) {
            out.setFlag(ConsensusPacket.CANDIDATE_BEHIND);
            return;
        }
        for (long index = firstIndex; index <= lastIndex && out.hasRoomFor(lengthOf(index)); index++) {
            out.addEntry(entries.ballot(index), entries.content(index), lengthOf(index));
        }
    }

    private int lengthOf(final long index) {
        return entries.contains(index) ? entries.length(index) : 0;
    }

    @Override
    boolean mergeAcceptedEntries(final int voter) {
        long index = received.first();
        if (received.hasFlag(ConsensusPacket.CANDIDATE_BEHIND) || received.last() > commitIndex + entries.capacity()) {
            abandonElection();
            return false;
        }
        for (int position = ConsensusPacket.HEADER_BYTES; received.hasEntry(position); index++) {
            final int length = received.entryBytes(position);
            if (index > commitIndex && received.entryBallot(position) > entries.ballot(index)) {
                entries.put(
                        index,
                        received.entryBallot(position),
                        received.entryBallot(position),
                        received.buffer,
                        position + ConsensusPacket.ENTRY_HEADER_BYTES,
                        length);
                lastIndex = Math.max(lastIndex, index);
                persistEntry(index);
            }
            position += ConsensusPacket.ENTRY_HEADER_BYTES + length;
        }
        if (index <= received.last()) {
            requestMoreEntries(voter, index);
            return false;
        }
        return true;
    }

    @Override
    void onElected() {
        for (long index = commitIndex + 1; index <= lastIndex; index++) {
            if (entries.contains(index)) {
                entries.setBallot(index, ballot);
            } else {
                entries.put(index, ballot, ballot, out.buffer, 0, 0);
            }
            persistEntry(index);
        }
    }

    @Override
    boolean accept(final long index, final long entryBallot, final int position, final int length) {
        if (entries.receivedBallot(index) != ballot) {
            entries.put(index, ballot, ballot, received.buffer, position, length);
            lastIndex = Math.max(lastIndex, index);
            persistEntry(index);
        }
        advanceMatchIndex();
        return true;
    }

    @Override
    long computeCommitIndex() {
        long newCommitIndex = commitIndex;
        while (newCommitIndex < lastIndex && replicaCount(newCommitIndex + 1) >= settings.commitQuorum()) {
            newCommitIndex++;
        }
        return newCommitIndex;
    }
}
