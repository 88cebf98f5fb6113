package io.fizeau.bench.server;

import io.fizeau.transports.link.LaunchRequest;

/**
 * A kind of process that a fork may ask the coordinator to start on another host. Loaded by {@code ServiceLoader}, so
 * it needs a no-argument constructor. Stateless.
 */
public interface LaunchRole {

    /** Returns the name by which a {@link LaunchRequest} selects this role. */
    String name();

    /**
     * Returns the command for a request whose host, transport and JVM are in the plan of the run.
     *
     * @implSpec the parameters come from another host and are untrusted. Check each one, so that none can introduce an
     *     option, a path or an address.
     * @throws TransportException if the request is rejected.
     */
    RemoteCommand command(RoleRequest request);
}
