package io.fizeau.transports.consensus;

/** The protocol {@code multi-paxos}, implemented by {@link MultiPaxos}. */
public final class MultiPaxosProtocol extends ReplicatedLogProtocol {
    @Override
    public String name() {
        return "multi-paxos";
    }

    @Override
    public String description() {
        return "Multi-Paxos with CheckQuorum, without pre-vote";
    }

    @Override
    Replica open(final ClusterNode node, final long nowNs) {
        return new MultiPaxos(node, nowNs);
    }
}
