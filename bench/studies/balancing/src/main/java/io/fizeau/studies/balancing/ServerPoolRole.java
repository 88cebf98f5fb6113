package io.fizeau.studies.balancing;

import com.google.auto.service.AutoService;
import io.fizeau.bench.server.LaunchRole;
import io.fizeau.bench.server.RemoteCommand;
import io.fizeau.bench.server.RoleRequest;
import java.util.ArrayList;
import java.util.List;

/** The simulated servers of one host. Parameters: message size in bytes, then the slowdown factor of each server. */
@AutoService(LaunchRole.class)
public final class ServerPoolRole implements LaunchRole {

    static final String NAME = "SIMULATED_SERVERS";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public RemoteCommand command(final RoleRequest request) {

        RoleRequest.require(request.parameters().size() >= 2, "parameter list " + request.parameters());
        final List<String> arguments = new ArrayList<>(List.of(request.spec().text(), request.bindAddress()));
        for (int i = 0; i < request.parameters().size(); i++) {
            arguments.add(request.parameter(i, "\\d[\\d.E-]*"));
        }
        return new RemoteCommand.JavaMain(RemoteServerPool.class, arguments, "");
    }
}
