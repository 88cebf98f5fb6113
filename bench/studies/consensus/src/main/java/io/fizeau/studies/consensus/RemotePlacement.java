package io.fizeau.studies.consensus;

import io.fizeau.transports.link.LaunchRequest;
import io.fizeau.transports.link.LinkClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** Runs the nodes round-robin on the hosts after the client's, through the coordinator. */
final class RemotePlacement implements NodePlacement {
    private final ClusterSetup setup;
    private final LinkClient link;
    private final int hostCount;
    private final String clusterId = UUID.randomUUID().toString();

    RemotePlacement(final ClusterSetup setup, final LinkClient link) {
        this.setup = setup;
        this.link = link;
        this.hostCount = link.hosts().size();
    }

    @Override
    public Process start(final int nodeId, final int port) {
        final List<String> parameters =
                new ArrayList<>(List.of(clusterId, Integer.toString(nodeId), Integer.toString(port)));
        parameters.addAll(setup.arguments().subList(1, ClusterSetup.ARGUMENT_COUNT));
        return link.start(new LaunchRequest(ClusterNodeRole.NAME, hostOf(nodeId), setup.spec(), parameters));
    }

    @Override
    public Process inject(final int nodeId, final Process node, final NodeAction action, final Duration duration) {
        return link.start(new LaunchRequest(
                NodeFaultRole.NAME,
                hostOf(nodeId),
                setup.spec(),
                List.of(clusterId, Integer.toString(nodeId), action.name(), Long.toString(duration.toMillis()))));
    }

    @Override
    public List<String> addressesFromClient() {
        return link.clusterAddresses(setup.config().nodeCount()).get(0);
    }

    @Override
    public int processCountOnHostOf(final int nodeId) {
        return (int) IntStream.range(0, setup.config().nodeCount())
                .filter(other -> hostOf(other) == hostOf(nodeId))
                .count();
    }

    @Override
    public void close() {
        // The coordinator deletes each host's work directory.
    }

    private int hostOf(final int nodeId) {
        return LaunchRequest.hostOfNode(nodeId, hostCount);
    }
}
