package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.common.profile.ProcessProfiler;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.protocol.ClusterSetup;
import io.fizeau.bench.protocol.NodeAction;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.bench.server.ClusterNodeMain;
import io.fizeau.bench.server.ServerMain;
import io.fizeau.bench.suite.balance.RemoteServerPool;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.cluster.ClusterConfig;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.LaunchRequest;
import io.fizeau.transports.link.LaunchRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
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

    private static final int MAX_PORT = 65_535;

    /**
     * Checks a request, including its JVM options, and returns the main class and its arguments, or the script of a fault.
     *
     * @param logs the directory for the files of cluster nodes on a host.
     * @throws TransportException if the request is not part of the plan.
     */
    List<String> arguments(final LaunchRequest request, final IntFunction<String> logs) {
        final int host = request.hostIndex();
        require(
                host >= SERVER && host < addresses.size() && (request.role() != LaunchRole.SERVER || host == SERVER),
                request.role() + " on host " + host);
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
            case NODE_FAULT -> List.of(faultScript(host, request.parameters(), logs.apply(host)));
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

    /** Returns the addresses of the nodes of a cluster, followed by the client's. */
    List<String> clusterAddresses(final int nodeCount) {
        TransportException.requireInRange("nodes", nodeCount, 1, ClusterConfig.MAX_NODES);
        return IntStream.rangeClosed(0, nodeCount)
                .mapToObj(id -> addresses.get(id < nodeCount ? LaunchRole.hostOfNode(id, addresses.size()) : CLIENT))
                .toList();
    }

    /** Returns the file in which the coordinator records the process ID of the cluster node that a request names. */
    String pidFile(final int host, final List<String> parameters, final String logs) {
        return nodeDirectory(host, parameters, logs) + ".pid";
    }

    private String nodeDirectory(final int host, final List<String> parameters, final String logs) {
        final int nodeId = Integer.parseInt(requireMatch(parameters.get(1), "\\d"));
        require(host == LaunchRole.hostOfNode(nodeId, addresses.size()), "node " + nodeId + " on host " + host);
        return logs + '/' + requireMatch(parameters.get(0), "[0-9a-f-]{36}") + '-' + nodeId;
    }

    private List<String> clusterNode(
            final TransportSpec spec, final int host, final List<String> parameters, final String logs) {
        final int setupIndex = 3;
        require(parameters.size() == setupIndex + ClusterSetup.ARGUMENT_COUNT - 1, "parameter list " + parameters);
        final ClusterSetup setup = ClusterSetup.parse(
                Stream.concat(Stream.of(spec.text()), parameters.stream().skip(setupIndex))
                        .toList());
        final String port = requireMatch(parameters.get(2), "\\d{1,5}");
        require(Integer.parseInt(port) <= MAX_PORT, "port " + port);
        final List<String> arguments = new ArrayList<>(List.of(ClusterNodeMain.class.getName()));
        arguments.addAll(setup.arguments());
        arguments.addAll(List.of(parameters.get(1), port, nodeDirectory(host, parameters, logs)));
        arguments.addAll(clusterAddresses(setup.config().nodeCount()));
        return arguments;
    }

    private String faultScript(final int host, final List<String> parameters, final String logs) {
        require(parameters.size() == 4, "parameter list " + parameters);
        final NodeAction action = Stream.of(NodeAction.values())
                .filter(value -> value.name().equals(parameters.get(2)))
                .findFirst()
                .orElseThrow(() -> rejected("fault " + parameters.get(2)));
        return action.script(
                "$(cat " + HostShell.quoted(pidFile(host, parameters, logs)) + ')',
                Duration.ofMillis(Long.parseLong(requireMatch(parameters.get(3), "\\d{1,5}"))));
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
