package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.coordinator.probe.LockMode;
import io.fizeau.bench.coordinator.probe.PathProbe;
import io.fizeau.bench.coordinator.probe.ProbeAgent;
import io.fizeau.bench.coordinator.probe.ProbeHost;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;

/** The probes of the paths from the client's host to all others. Used by one thread. */
final class HostPaths implements AutoCloseable {
    private final List<ProbeHost> agents = new ArrayList<>();
    private final List<PathProbe> probes = new ArrayList<>();

    /**
     * Starts the probe on all hosts, and lets it test the reachability.
     *
     * @param lockMode applies to the client's host.
     * @param onWaiting see {@link ProbeHost#awaitStart}.
     * @throws TransportException if it does not start, or cannot bind its ports. Nothing is left running.
     */
    HostPaths(
            final List<PreparedHost> hosts,
            final HostsRequest request,
            final LockMode lockMode,
            final LongConsumer onWaiting) {
        try {
            hosts.forEach(host -> agents.add(start(host, agents.isEmpty() ? lockMode : LockMode.NONE)));
            agents.get(0).awaitStart(onWaiting);
            for (final ProbeHost server : agents.subList(1, agents.size())) {
                probes.add(new PathProbe(agents.get(0), server, request.probeTraffic(), request.ports()));
            }
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    private static ProbeHost start(final PreparedHost host, final LockMode lockMode) {
        final List<String> arguments = new ArrayList<>(List.of("java"));
        arguments.addAll(ProbeHost.JVM_OPTIONS);
        arguments.addAll(List.of(ProbeAgent.class.getName(), lockMode.name()));
        try {
            final Process process = new ProcessBuilder(host.host().command(host.launcherScript(arguments)))
                    .redirectErrorStream(true)
                    .start();
            return new ProbeHost(host.host().name(), host.address(), process);
        } catch (final IOException e) {
            throw TransportException.badRequest(
                    "cannot start the path probe on " + host.host().name() + ": " + e.getMessage(), e);
        }
    }

    /** Returns {@link PathProbe#blocked()} of all paths. */
    List<String> blocked() {
        return probes.stream().flatMap(probe -> probe.blocked().stream()).toList();
    }

    /** Returns {@link PathProbe#measure()} of the path to the server's host. */
    Optional<NetworkPath> measure() {
        return probes.get(0).measure();
    }

    @Override
    public void close() {
        agents.parallelStream().forEach(CloseHelper::close);
    }
}
