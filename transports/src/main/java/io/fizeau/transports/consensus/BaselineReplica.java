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
    private final UnsafeBuffer out;
    private final UnsafeBuffer noReply = new UnsafeBuffer(new byte[0]);
    private final LogEntryRing entries;
    private final long[] sentIndex;
    private final long[] matchIndex;
    private final long[] sorted;
    private long lastIndex;
    private long appliedIndex;

    BaselineReplica(final ClusterNode node) {
        this.node = node;
        this.settings = node.settings();
        this.out = new UnsafeBuffer(new byte[settings.maxMessageBytes()]);
        this.entries = new LogEntryRing(settings.window());
        this.sentIndex = new long[settings.nodeCount()];
        this.matchIndex = new long[settings.nodeCount()];
        this.sorted = new long[settings.nodeCount()];
    }

    @Override
    public long leaderBallot() {
        return isLeader() ? 0 : -1;
    }

    private boolean isLeader() {
        return node.self() == 0;
    }

    @Override
    public ProposalStatus propose(
            final long client, final long sequence, final DirectBuffer command, final int offset, final int length) {
        if (!isLeader()) {
            return ProposalStatus.NOT_LEADER;
        }
        if (lastIndex - appliedIndex >= settings.window()) {
            return ProposalStatus.BUSY;
        }
        lastIndex++;
        entries.putCommand(lastIndex, 1, client, sequence, command, offset, length);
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
            for (int other = 1; other < sentIndex.length; other++) {
                sendTo(other);
            }
            applyCommitted();
        } else if (sentIndex[0] < lastIndex) {
            out.putLong(0, lastIndex);
            out.putLong(NODE_ID_OFFSET, node.self());
            sentIndex[0] = node.output().send(0, out, ACK_BYTES) ? lastIndex : sentIndex[0];
        }
    }

    private void sendTo(final int other) {
        while (sentIndex[other] < lastIndex) {
            final long next = sentIndex[other] + 1;
            final int commandBytes = entries.length(next) - LogEntryRing.COMMAND_OFFSET;
            out.putLong(0, next);
            out.putBytes(COMMAND_OFFSET, entries.content(next), LogEntryRing.COMMAND_OFFSET, commandBytes);
            if (!node.output().send(other, out, COMMAND_OFFSET + commandBytes)) {
                return;
            }
            sentIndex[other] = next;
        }
    }

    private void applyCommitted() {
        System.arraycopy(matchIndex, 0, sorted, 0, matchIndex.length);
        Arrays.sort(sorted);
        final long committed = sorted[sorted.length - settings.commitQuorum()];
        while (appliedIndex < committed) {
            appliedIndex++;
            LogEntryRing.execute(
                    node.stateMachine(), entries.content(appliedIndex), entries.length(appliedIndex), noReply);
        }
    }
}
