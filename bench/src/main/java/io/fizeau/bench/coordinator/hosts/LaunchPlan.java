package io.fizeau.bench.coordinator.hosts;

import static io.fizeau.bench.server.RoleRequest.rejected;
import static io.fizeau.bench.server.RoleRequest.require;

import io.fizeau.bench.common.profile.ProcessProfiler;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.common.settings.SecretOptions;
import io.fizeau.bench.server.LaunchRole;
import io.fizeau.bench.server.RemoteCommand;
import io.fizeau.bench.server.RoleRequest;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.transports.aeron.LogBufferSizing;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.LaunchRequest;
import java.util.HashSet;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * The processes that the coordinator starts for a run. Requests are untrusted: they select entries of this plan, and
 * cannot introduce a JVM option, a class or a path. Immutable.
 *
 * @param transports the transports of the run.
 * @param jvms the JVMs of the run.
 * @param addresses the IP address of each host: the client's, the server's, then any others.
 */
record LaunchPlan(List<TransportSpec> transports, List<RequestedJvm> jvms, List<String> addresses) {
    static final int CLIENT = 0;
    static final int SERVER = 1;

    /** The options that benchmarks add to the user's spec. */
    private static final Set<String> HARNESS_OPTIONS = Set.of(
            CommonOptions.SENDS.name(),
            CommonOptions.BATCH_BYTES.name(),
            CommonOptions.THREADING.name(),
            CommonOptions.PATH_BYTES.name(),
            CommonOptions.PATH_QUEUE.name(),
            "connectTimeout",
            "driverThreading",
            "executor",
            "liveness",
            "ordered",
            "readTimeout",
            "termLength");

    /**
     * Checks a request, including its JVM options, and returns its command.
     *
     * @param logs the directory for the files of processes on a host.
     * @throws TransportException if the request is not part of the plan.
     */
    RemoteCommand command(final LaunchRequest request, final IntFunction<String> logs) {
        final int host = request.hostIndex();
        require(host >= SERVER && host < addresses.size(), request.role() + " on host " + host);
        final TransportSpec spec = TransportSpec.parse(request.spec());
        require(transports.stream().anyMatch(plannedSpec -> matches(plannedSpec, spec)), "transport " + spec);
        final Set<String> allowedOptions = new HashSet<>(BenchmarkJvm.flags());
        allowedOptions.addAll(ProcessProfiler.JVM_OPTIONS);
        jvms.forEach(jvm -> allowedOptions.addAll(JvmCommand.normalize(jvm.options())));
        request.jvm()
                .options()
                .forEach(option ->
                        require(allowedOptions.contains(option), "JVM option " + SecretOptions.printable(option)));
        for (final LaunchRole role : ServiceLoader.load(LaunchRole.class)) {
            if (role.name().equals(request.role())) {
                return role.command(new RoleRequest(spec, request.parameters(), host, addresses, logs.apply(host)));
            }
        }
        throw rejected("role " + request.role());
    }

    /** Returns an address that a server reported, or throws if it is not a port on one of the server hosts. */
    HostPort checkedAddress(final Address reportedAddress) {
        if (reportedAddress instanceof HostPort socket
                && addresses.stream()
                        .skip(SERVER)
                        .anyMatch(address -> withoutZone(address).equals(withoutZone(socket.host())))) {
            return socket;
        }
        throw rejected("address " + reportedAddress.text());
    }

    String bindAddress(final int host) {
        return new HostPort(addresses.get(host), 0).text();
    }

    /** Returns the addresses of the nodes of a cluster, followed by the client's. */
    List<String> clusterAddresses(final int nodeCount) {
        return RoleRequest.clusterAddresses(addresses, nodeCount);
    }

    private static boolean matches(final TransportSpec plannedSpec, final TransportSpec requestedSpec) {
        TransportSpec expectedSpec = plannedSpec;
        for (final String option : HARNESS_OPTIONS) {
            final String value = requestedSpec.transport().options().get(option);
            if (value != null) {
                require(value.matches("\\w+"), "parameter " + value);
                expectedSpec = expectedSpec.with(option, value);
            }
        }
        return expectedSpec.equals(requestedSpec)
                || LogBufferSizing.withSparseFiles(expectedSpec).equals(requestedSpec);
    }

    private static String withoutZone(final String address) {
        return address.replaceFirst("(:[0-9a-f]*)%[\\w.-]+$", "$1");
    }
}
