package io.fizeau.transports.consensus;

import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;

/** The protocol {@code microraft}, implemented by the MicroRaft library. */
public final class MicroRaftProtocol extends ReplicaProtocol {
    @Override
    public String name() {
        return "microraft";
    }

    @Override
    public String description() {
        return "the MicroRaft library";
    }

    @Override
    public Guarantees guarantees(final Settings settings, final Guarantees underlying) {
        return super.guarantees(settings, underlying).with(Guarantee.ALLOCATES);
    }

    @Override
    Replica open(final ClusterNode node, final long nowNs) {
        return new MicroRaftReplica(node, nowNs);
    }
}
