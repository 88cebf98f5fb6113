package io.fizeau.transports.consensus;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** A mutant of Raft whose leader answers reads from its own state, without a quorum, until it learns of a successor. */
public final class LocalReadRaft extends ReplicatedLogProtocol {
    private static final byte GET = 0;

    @Override
    public String name() {
        return "local-read-raft";
    }

    @Override
    public String description() {
        return "a mutant that answers reads without a quorum";
    }

    @Override
    Replica open(ClusterNode node, long nowNs) {
        Raft raft = new Raft(node, nowNs);
        ExpandableArrayBuffer response = new ExpandableArrayBuffer();
        return new Replica() {
            private boolean wasLastLeader;

            @Override
            public ProposalStatus propose(long clientId, long sequence, DirectBuffer command, int offset, int length) {
                boolean isRead = command.getByte(offset) == GET;
                // The load client's reads pass through the log, so only another client can expose the fault.
                if (!isRead || clientId == 1 || !wasLastLeader) {
                    return raft.propose(clientId, sequence, command, offset, length);
                }
                int responseBytes = node.stateMachine().execute(clientId, sequence, command, offset, length, response);
                node.output().sendResponse(clientId, sequence, response, responseBytes);
                return ProposalStatus.ACCEPTED;
            }

            @Override
            public void onMessage(DirectBuffer buffer, int offset, int length) {
                raft.onMessage(buffer, offset, length);
            }

            @Override
            public void onTick(long timeNs) {
                raft.onTick(timeNs);
                wasLastLeader = raft.leaderBallot() >= 0 || (wasLastLeader && raft.leader() < 0);
            }

            @Override
            public long leaderBallot() {
                return raft.leaderBallot();
            }

            @Override
            public int leader() {
                return raft.leader();
            }
        };
    }
}
