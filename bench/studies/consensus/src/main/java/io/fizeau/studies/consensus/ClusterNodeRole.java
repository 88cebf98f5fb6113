package io.fizeau.studies.consensus;

import com.google.auto.service.AutoService;
import io.fizeau.bench.server.LaunchRole;
import io.fizeau.bench.server.RemoteCommand;
import io.fizeau.bench.server.RoleRequest;
import io.fizeau.transports.link.LaunchRequest;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster node. Parameters: the cluster's UUID, the node ID, its port or 0, the node count, the election timeout, the
 * fsync policy, the leader and the idle strategy.
 */
@AutoService(LaunchRole.class)
public final class ClusterNodeRole implements LaunchRole {

    static final String NAME = "CLUSTER_NODE";

    private static final int SETUP_INDEX = 3;
    private static final int MAX_PORT = 65_535;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public RemoteCommand command(final RoleRequest request) {

        request.requireParameterCount(SETUP_INDEX + ClusterSetup.ARGUMENT_COUNT - 1);
        final List<String> setupArguments =
                new ArrayList<>(List.of(request.spec().text()));
        setupArguments.addAll(
                request.parameters().subList(SETUP_INDEX, request.parameters().size()));
        final ClusterSetup setup = ClusterSetup.parse(setupArguments);
        final String port = request.parameter(2, "\\d{1,5}");
        RoleRequest.require(Integer.parseInt(port) <= MAX_PORT, "port " + port);
        final List<String> arguments = new ArrayList<>(setup.arguments());
        arguments.addAll(List.of(request.parameters().get(1), port, nodeDirectory(request)));
        arguments.addAll(
                RoleRequest.clusterAddresses(request.addresses(), setup.config().nodeCount()));
        return new RemoteCommand.JavaMain(ClusterNodeMain.class, arguments, pidFile(request));
    }

    /** Returns the PID file of the node that the first two parameters name. */
    static String pidFile(final RoleRequest request) {
        return nodeDirectory(request) + ".pid";
    }

    private static String nodeDirectory(final RoleRequest request) {
        final int nodeId = Integer.parseInt(request.parameter(1, "\\d"));
        RoleRequest.require(
                request.host()
                        == LaunchRequest.hostOfNode(nodeId, request.addresses().size()),
                "node " + nodeId + " on host " + request.host());
        return request.logDirectory() + '/' + request.parameter(0, "[0-9a-f-]{36}") + '-' + nodeId;
    }
}
