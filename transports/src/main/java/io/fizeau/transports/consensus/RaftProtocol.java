package io.fizeau.transports.consensus;

import io.fizeau.core.cluster.ClusterConfig;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.Settings;

/** The protocol {@code raft}, implemented by {@link Raft}. */
public final class RaftProtocol extends ReplicatedLogProtocol {
    @Override
    public String name() {
        return "raft";
    }

    @Override
    public String description() {
        return "Raft with pre-vote and CheckQuorum";
    }

    @Override
    public void validate(final Settings settings, final ClusterConfig config, final ConfiguredTransport transport) {
        super.validate(settings, config, transport);
        Raft.requireMajorityElection(clusterSettings(settings, config, transport.guarantees()));
    }

    @Override
    Replica open(final ClusterNode node, final long nowNs) {
        return new Raft(node, nowNs);
    }
}
