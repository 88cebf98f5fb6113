package io.fizeau.transports.consensus;

import io.fizeau.core.cluster.ClusterConfig;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantees;
import java.util.List;

/** The base class of Fizeau's own protocols, which support flexible quorums. Stateless. */
public abstract class ReplicatedLogProtocol extends ReplicaProtocol {
    private static final Option<Integer> ELECTION_QUORUM =
            Option.integer("electionQuorum", 0, 0, ClusterConfig.MAX_NODES, "election quorum; 0 for a majority");
    private static final Option<Integer> COMMIT_QUORUM =
            Option.integer("commitQuorum", 0, 0, ClusterConfig.MAX_NODES, "commit quorum; 0 for a majority");

    ReplicatedLogProtocol() {}

    @Override
    public final List<Option<?>> options() {
        return List.of(ELECTION_QUORUM, COMMIT_QUORUM);
    }

    @Override
    final ClusterSettings clusterSettings(
            final Settings settings, final ClusterConfig config, final Guarantees underlying) {
        return super.clusterSettings(settings, config, underlying)
                .withQuorums(settings.get(ELECTION_QUORUM), settings.get(COMMIT_QUORUM));
    }
}
