package io.fizeau.studies.consensus;

import com.google.auto.service.AutoService;
import io.fizeau.bench.server.LaunchRole;
import io.fizeau.bench.server.RemoteCommand;
import io.fizeau.bench.server.RoleRequest;
import java.time.Duration;

/** A fault of a cluster node. Parameters: the cluster's UUID, the node ID, the action, and its milliseconds. */
@AutoService(LaunchRole.class)
public final class NodeFaultRole implements LaunchRole {

    static final String NAME = "NODE_FAULT";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public RemoteCommand command(final RoleRequest request) {

        request.requireParameterCount(4);
        final NodeAction action = request.parameter(2, NodeAction.class);
        final Duration duration = Duration.ofMillis(Long.parseLong(request.parameter(3, "\\d{1,5}")));
        return new RemoteCommand.ProcessScript(action.script("$pid", duration), ClusterNodeRole.pidFile(request));
    }
}
