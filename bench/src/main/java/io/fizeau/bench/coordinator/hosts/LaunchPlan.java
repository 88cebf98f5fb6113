package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.common.profile.ProcessProfiler;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.bench.server.ServerMain;
import io.fizeau.bench.suite.balance.RemoteServerPool;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.transports.consensus.ClusterNodeProcess;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.LaunchRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;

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
            "connectTimeout");

    private static final String IN_MEMORY = "-";

    /**
     * Checks a request, including its JVM options, and returns the main class and its arguments.
     *
     * @param requesterIndex the index of the host whose control socket received the request.
     * @param logs the directory for consensus logs on the target host.
     * @throws TransportException if the request is not part of the plan.
     */
    List<String> arguments(final int requesterIndex, final LaunchRequest request, final IntFunction<String> logs) {
        final int host = request.hostIndex();
        final boolean isAuthorized = switch (request.role()) {
            case SERVER -> requesterIndex == CLIENT && host == SERVER;
            case SIMULATED_SERVERS -> requesterIndex == CLIENT && host >= SERVER;
            case CLUSTER_NODE -> requesterIndex == SERVER && host > SERVER;
        };
        require(
                isAuthorized && host < addresses.size(),
                request.role() + " on host " + host + " for host " + requesterIndex);
        final TransportSpec spec = TransportSpec.parse(request.spec());
        require(transports.stream().anyMatch(plannedSpec -> matches(plannedSpec, spec)), "transport " + spec);
        final Set<String> allowedOptions = new HashSet<>(BenchmarkJvm.flags());
        allowedOptions.addAll(ProcessProfiler.JVM_OPTIONS);
        jvms.forEach(jvm -> allowedOptions.addAll(JvmCommand.normalize(jvm.options())));
        request.jvm().options().forEach(option -> require(allowedOptions.contains(option), "JVM option " + option));
        return switch (request.role()) {
            case SERVER -> server(spec, request.parameters());
            case SIMULATED_SERVERS -> simulatedServers(spec, host, request.parameters());
            case CLUSTER_NODE -> clusterNode(spec, host, request.parameters(), logs.apply(host));
        };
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

    private List<String> server(final TransportSpec spec, final List<String> parameters) {
        require(parameters.size() == 3, "parameter list " + parameters);
        final IdleMode idle = Stream.of(IdleMode.values())
                .filter(value -> value.name().equals(parameters.get(0)))
                .findFirst()
                .orElseThrow(() -> rejected("idle strategy " + parameters.get(0)));
        final String serviceTime = parameters.get(1);
        ServiceTime.parse(serviceTime);
        final String cpu = requireMatch(parameters.get(2), "auto|none|\\d{1,4}");
        // An empty CPU set makes the server use the CPUs that are allowed on its own host.
        return List.of(ServerMain.class.getName(), spec.text(), bindAddress(SERVER), cpu, "", idle.name(), serviceTime);
    }

    private List<String> simulatedServers(final TransportSpec spec, final int host, final List<String> parameters) {
        require(parameters.size() >= 2, "parameter list " + parameters);
        final List<String> arguments =
                new ArrayList<>(List.of(RemoteServerPool.class.getName(), spec.text(), bindAddress(host)));
        parameters.forEach(number -> arguments.add(requireMatch(number, "\\d[\\d.E-]*")));
        return arguments;
    }

    private List<String> clusterNode(
            final TransportSpec spec, final int host, final List<String> parameters, final String logs) {
        require(parameters.size() >= 3 && !spec.layers().isEmpty(), "cluster node " + spec + ' ' + parameters);
        final String log = parameters.get(1);
        final int port = checkedAddress(Address.parse(parameters.get(2))).port();
        final List<String> arguments = new ArrayList<>(List.of(
                ClusterNodeProcess.class.getName(),
                spec.text(),
                requireMatch(parameters.get(0), "\\d{1,2}"),
                log.equals(IN_MEMORY) ? log : logs + '/' + requireMatch(log, "[0-9a-f-]{36}") + ".log",
                new HostPort(addresses.get(host), port).text()));
        for (final String value : parameters.subList(3, parameters.size())) {
            final boolean isKeywordOrNumber = value.matches("[a-z0-9][a-z0-9-]*");
            arguments.add(
                    isKeywordOrNumber
                            ? value
                            : checkedAddress(Address.parse(value)).text());
        }
        return arguments;
    }

    private static boolean matches(final TransportSpec plannedSpec, final TransportSpec requestedSpec) {
        TransportSpec expectedSpec = plannedSpec;
        for (final String option : HARNESS_OPTIONS) {
            final String value = requestedSpec.transport().options().get(option);
            if (value != null) {
                expectedSpec = expectedSpec.with(option, requireMatch(value, "\\w+"));
            }
        }
        return expectedSpec.equals(requestedSpec);
    }

    private static String withoutZone(final String address) {
        return address.replaceFirst("(:[0-9a-f]*)%[\\w.-]+$", "$1");
    }

    private static String requireMatch(final String value, final String pattern) {
        require(value.matches(pattern), "parameter " + value);
        return value;
    }

    private static void require(final boolean isPlanned, final String subject) {
        if (!isPlanned) {
            throw rejected(subject);
        }
    }

    static TransportException rejected(final String subject) {
        return TransportException.badRequest("the coordinator rejected " + ControlCharacters.escape(subject)
                + ": it is not in the plan of this run");
    }
}
