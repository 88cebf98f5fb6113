package io.fizeau.transports.consensus;

import io.fizeau.core.error.TransportException;

/**
 * Raft leader election (Ongaro and Ousterhout, <em>In Search of an Understandable Consensus Algorithm</em>, USENIX ATC
 * 2014), with pre-vote (Ongaro's dissertation, section 9.6). Only a node whose log is at least as up to date as those
 * of its voters can become leader, and entries keep the ballot (term) in which they were proposed. Two candidates may
 * share a ballot, so each node has one vote per ballot.
 */
public final class Raft extends ReplicatedLog {
    /**
     * Starts a node and recovers its state from storage.
     *
     * @param nowNs the time on the clock passed to {@link #onTick}.
     * @throws TransportException if the election quorum is not a majority, or if the storage cannot be read.
     */
    public Raft(final ClusterNode node, final long nowNs) {
        super(node, nowNs);
        requireMajorityElection(settings);
    }

    static void requireMajorityElection(final ClusterSettings settings) {
        if (2 * settings.electionQuorum() <= settings.nodeCount()) {
            throw TransportException.badRequest(
                    "an election quorum of " + settings.electionQuorum() + " of " + settings.nodeCount()
                            + " nodes is too small for Raft: two leaders could be elected in the same term");
        }
    }

    @Override
    boolean usesPreVote() {
        return true;
    }

    @Override
    boolean decidesEntriesIndependently() {
        return false;
    }

    @Override
    long nextBallotAbove(final long otherBallot) {
        return otherBallot + 1;
    }

    @Override
    boolean isCandidateEligible(final long candidateLastIndex, final long candidateLastBallot) {
        final long lastBallot = entries.ballot(lastIndex);
        return candidateLastBallot > lastBallot
                || (candidateLastBallot == lastBallot && candidateLastIndex >= lastIndex);
    }

    @Override
    void appendAcceptedEntries(final long firstIndex) {
        // The candidate already has all committed entries.
    }

    @Override
    boolean mergeAcceptedEntries(final int voter) {
        return true;
    }

    /**
     * Appends a no-op, because entries of earlier terms commit only with an entry of the current term (section 5.4.2).
     */
    @Override
    void onElected() {
        lastIndex++;
        entries.put(lastIndex, ballot, ballot, out.buffer, 0, 0);
        persistEntry(lastIndex);
    }

    @Override
    boolean accept(final long index, final long entryBallot, final int position, final int length) {
        if (index == matchIndex + 1) {
            if (index > lastIndex || entries.ballot(index) != entryBallot) {
                entries.put(index, entryBallot, ballot, received.buffer, position, length);
                lastIndex = index; // truncate the conflicting suffix
                persistEntry(index);
            }
            matchIndex = index;
            advanceMatchIndex();
            return true;
        }
        if (index > lastIndex) {
            // Buffer the entry. It becomes part of the log when the gap is filled.
            entries.put(index, entryBallot, ballot, received.buffer, position, length);
            return true;
        }
        return false;
    }

    /**
     * Commits by counting replicas only for the current term. An older entry may be overwritten even if a quorum has it
     * (figure 8).
     */
    @Override
    long computeCommitIndex() {
        long newCommitIndex = commitIndex;
        for (long index = commitIndex + 1;
                index <= lastIndex && replicaCount(index) >= settings.commitQuorum();
                index++) {
            if (entries.ballot(index) == ballot) {
                newCommitIndex = index;
            }
        }
        return newCommitIndex;
    }
}
