package io.fizeau.transports.consensus;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Baseline that sends the same messages as a replicated log, without a consensus protocol. Node 0 replicates each
 * command and executes it once a quorum has acknowledged it. There are no elections, checksums or retransmissions, so
 * the difference from {@link Raft} is the cost of the protocol. Not thread-safe.
 */
final class BaselineReplica implements Replica {
    private static final int NODE_ID_OFFSET = 8;
    private static final int COMMAND_OFFSET =
            ConsensusPacket.HEADER_BYTES + ConsensusPacket.ENTRY_HEADER_BYTES + LogEntryRing.COMMAND_OFFSET;
    private static final int ACK_BYTES = ConsensusPacket.HEADER_BYTES + Long.BYTES;

    private final ClusterNode node;
    private final ClusterSettings settings;
    private final UnsafeBuffer sendBuffer;
    private final UnsafeBuffer discardedResponse = new UnsafeBuffer(new byte[0]);
    private final LogEntryRing entries;
    private final long[] sentIndex;
    private final long[] matchIndex;
    private final long[] sortedMatchIndexes;
    private long lastIndex;
    private long appliedIndex;

    BaselineReplica(final ClusterNode node) {
        this.node = node;
        this.settings = node.settings();
        this.sendBuffer = new UnsafeBuffer(new byte[settings.maxMessageBytes()]);
        this.entries = new LogEntryRing(settings.window());
        this.sentIndex = new long[settings.nodeCount()];
        this.matchIndex = new long[settings.nodeCount()];
        this.sortedMatchIndexes = new long[settings.nodeCount()];
    }

    @Override
    public long leaderBallot() {
        return isLeader() ? 0 : -1;
    }

    private boolean isLeader() {
        return node.nodeId() == 0;
    }

    @Override
    public ProposalStatus propose(
            final long clientId, final long sequence, final DirectBuffer command, final int offset, final int length) {
        if (!isLeader()) {
            return ProposalStatus.NOT_LEADER;
        }
        if (lastIndex - appliedIndex >= settings.window()) {
            return ProposalStatus.BUSY;
        }
        lastIndex++;
        entries.putCommand(lastIndex, 1, clientId, sequence, command, offset, length);
        return ProposalStatus.ACCEPTED;
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        final long index = buffer.getLong(offset);
        if (isLeader()) {
            matchIndex[(int) buffer.getLong(offset + NODE_ID_OFFSET)] = index;
            applyCommitted();
        } else {
            lastIndex = index;
        }
    }

    @Override
    public void onTick(final long timeNs) {
        if (isLeader()) {
            matchIndex[0] = lastIndex;
            for (int peerId = 1; peerId < sentIndex.length; peerId++) {
                sendTo(peerId);
            }
            applyCommitted();
        } else if (sentIndex[0] < lastIndex) {
            sendBuffer.putLong(0, lastIndex);
            sendBuffer.putLong(NODE_ID_OFFSET, node.nodeId());
            sentIndex[0] = node.output().send(0, sendBuffer, ACK_BYTES) ? lastIndex : sentIndex[0];
        }
    }

    private void sendTo(final int peerId) {
        while (sentIndex[peerId] < lastIndex) {
            final long nextIndex = sentIndex[peerId] + 1;
            final int commandBytes = entries.length(nextIndex) - LogEntryRing.COMMAND_OFFSET;
            sendBuffer.putLong(0, nextIndex);
            sendBuffer.putBytes(COMMAND_OFFSET, entries.content(nextIndex), LogEntryRing.COMMAND_OFFSET, commandBytes);
            if (!node.output().send(peerId, sendBuffer, COMMAND_OFFSET + commandBytes)) {
                return;
            }
            sentIndex[peerId] = nextIndex;
        }
    }

    private void applyCommitted() {
        System.arraycopy(matchIndex, 0, sortedMatchIndexes, 0, matchIndex.length);
        Arrays.sort(sortedMatchIndexes);
        final long commitIndex = sortedMatchIndexes[sortedMatchIndexes.length - settings.commitQuorum()];
        while (appliedIndex < commitIndex) {
            appliedIndex++;
            LogEntryRing.execute(
                    node.stateMachine(),
                    entries.content(appliedIndex),
                    entries.length(appliedIndex),
                    discardedResponse);
        }
    }
}
