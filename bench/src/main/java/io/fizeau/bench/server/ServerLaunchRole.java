package io.fizeau.bench.server;

import com.google.auto.service.AutoService;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.settings.IdleMode;
import java.util.List;

/** The server of a trial, on the second host. Parameters: idle strategy, service time, CPU. */
@AutoService(LaunchRole.class)
public final class ServerLaunchRole implements LaunchRole {

    static final String NAME = "SERVER";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public RemoteCommand command(final RoleRequest request) {

        RoleRequest.require(request.host() == 1, NAME + " on host " + request.host());
        request.requireParameterCount(3);
        final IdleMode idle = request.parameter(0, IdleMode.class);
        final String serviceTime = request.parameters().get(1);
        ServiceTime.parse(serviceTime);
        final String cpu = request.parameter(2, "auto|none|\\d{1,4}");
        // An empty CPU set makes the server use the CPUs that are allowed on its own host.
        return new RemoteCommand.JavaMain(
                ServerMain.class,
                List.of(request.spec().text(), request.bindAddress(), cpu, "", idle.name(), serviceTime),
                "");
    }
}
