package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.coordinator.plan.ProbeTraffic;
import io.fizeau.core.address.PortRange;
import io.fizeau.core.registry.TransportSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The requirements of a run on several hosts. They are also its allowlist: the coordinator starts a server only with
 * these files, JVMs and transports. Immutable.
 *
 * @param hosts the client's host, then the server's, then any others. {@code localhost} is this host, and
 *     {@code NAME=ADDRESS} selects the network to measure.
 * @param usesSlurm whether commands reach the hosts by srun instead of ssh.
 * @param ports the ports on which every host may accept inbound traffic.
 * @param probeTraffic what the probe of the path may send; empty for no probe.
 * @param files the local jars and class directories to install on every host: other builds, and each class path entry
 *     of each plug-in. This build is always installed.
 * @param payloadFile the samples from which servers generate responses; one of {@code files}.
 * @param jvms the JVM of each variant. Each must start on every host.
 * @param transports the transports that servers are started for.
 * @param serverCpus the requested CPUs of the server, which the server's host must be able to provide.
 * @param outputDirectory the local directory for run folders.
 */
public record HostsRequest(
        List<String> hosts,
        boolean usesSlurm,
        PortRange ports,
        Set<ProbeTraffic> probeTraffic,
        List<Path> files,
        Optional<Path> payloadFile,
        List<RequestedJvm> jvms,
        List<TransportSpec> transports,
        List<String> serverCpus,
        Path outputDirectory) {
    /** Copies the lists without duplicates. An empty list of JVMs selects {@link RequestedJvm#DEFAULT}. */
    public HostsRequest {
        hosts = List.copyOf(hosts);
        probeTraffic = Set.copyOf(probeTraffic);
        files = files.stream()
                .map(file -> file.toAbsolutePath().normalize())
                .distinct()
                .toList();
        payloadFile = payloadFile.map(file -> file.toAbsolutePath().normalize());
        jvms = jvms.isEmpty()
                ? List.of(RequestedJvm.DEFAULT)
                : jvms.stream().distinct().toList();
        transports = List.copyOf(transports);
        serverCpus = serverCpus.stream().distinct().toList();
        outputDirectory = outputDirectory.toAbsolutePath();
    }

    /** Returns the request of a command that starts no server, and probes the path with all kinds of traffic. */
    public static HostsRequest ofProbe(
            final List<String> hosts, final boolean usesSlurm, final PortRange ports, final Path outputDirectory) {
        return new HostsRequest(
                hosts,
                usesSlurm,
                ports,
                Set.of(ProbeTraffic.values()),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                outputDirectory);
    }
}
