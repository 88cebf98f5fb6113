package io.fizeau.bench.server;

import com.google.auto.service.AutoService;

/** The server of a trial, on the second host. Parameters: {@link ServerSettings#arguments()}. */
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
        return new RemoteCommand.JavaMain(
                ServerMain.class,
                ServerMain.arguments(
                        request.spec().text(), request.bindAddress(), ServerSettings.parse(request.parameters())),
                "");
    }
}
