package io.fizeau.bench.server;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuRequest;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.CpuTopology;
import io.fizeau.bench.common.pin.ProcessCpus;
import io.fizeau.bench.common.usage.WaitModel;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.bench.protocol.WorkerPool;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.SendMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a fork requests of a server. The server resolves it with the CPUs of its own host. {@link #arguments()} is the
 * only encoding, for a server on this host and on another. Immutable.
 *
 * @param serverCpu the server's {@link CpuRequest}.
 * @param clientCpu the {@link CpuRequest} of a client on the same host, whose CPUs the server avoids.
 * @param sharedCpus the CPUs that the server shares with such a client, which replace its inherited affinity; empty
 *     if it has a host of its own.
 * @param idleMode the idle mode of the polling thread while a client is connected and for one second afterwards.
 * @param serviceTime the processing time per message, in the syntax of {@link ServiceTime}.
 * @param workers the threads of the handler's {@link WorkerPool}; 0 for none.
 */
public record ServerSettings(
        String serverCpu,
        String clientCpu,
        Optional<CpuSet> sharedCpus,
        IdleMode idleMode,
        String serviceTime,
        int workers) {
    /** The service time of a server that responds immediately. */
    public static final String NO_SERVICE_TIME = "none";

    private static final String SHARED_CPUS = "sharedCpus";
    private static final String IDLE_MODE = "idleMode";
    private static final String SERVICE_TIME = "serviceTime";

    /** Throws a {@link TransportException} if a value is malformed. The coordinator relies on that. */
    public ServerSettings {
        CpuRequest.parse(CpuRequest.SERVER, serverCpu);
        CpuRequest.parse(CpuRequest.CLIENT, clientCpu);
        ServiceTime.parse(serviceTime);
    }

    /** Creates settings without a worker pool. */
    public ServerSettings(
            final String serverCpu,
            final String clientCpu,
            final Optional<CpuSet> sharedCpus,
            final IdleMode idleMode,
            final String serviceTime) {
        this(serverCpu, clientCpu, sharedCpus, idleMode, serviceTime, 0);
    }

    /** Returns a copy with another size of the worker pool. */
    public ServerSettings withWorkers(final int count) {
        return new ServerSettings(serverCpu, clientCpu, sharedCpus, idleMode, serviceTime, count);
    }

    /** Returns the settings of a server that has a host of its own. */
    public static ServerSettings onOwnHost(final String serverCpu, final IdleMode idleMode, final String serviceTime) {
        return new ServerSettings(serverCpu, CpuPlacement.NONE, Optional.empty(), idleMode, serviceTime);
    }

    /** Returns the settings of a server that is not measured: it yields, and is not pinned. */
    public static ServerSettings unpinned() {
        return onOwnHost(CpuPlacement.NONE, IdleMode.YIELD, NO_SERVICE_TIME);
    }

    /** Encodes each setting as {@code name=value}. */
    public List<String> arguments() {
        return List.of(
                CpuRequest.SERVER + '=' + serverCpu,
                CpuRequest.CLIENT + '=' + clientCpu,
                SHARED_CPUS + '=' + sharedCpus.map(CpuRequest::text).orElse(CpuPlacement.NONE),
                IDLE_MODE + '=' + idleMode,
                SERVICE_TIME + '=' + serviceTime,
                WorkerPool.PARAM + '=' + workers);
    }

    /**
     * Decodes the result of {@link #arguments()}, in any order. The input may be untrusted.
     *
     * @throws TransportException if a setting is missing, repeated, unknown or malformed.
     */
    public static ServerSettings parse(final List<String> arguments) {
        final List<Integer> sharedCpus =
                CpuRequest.parse(SHARED_CPUS, value(arguments, SHARED_CPUS)).cpus();
        final String idleMode = value(arguments, IDLE_MODE);
        final ServerSettings settings = new ServerSettings(
                value(arguments, CpuRequest.SERVER),
                value(arguments, CpuRequest.CLIENT),
                sharedCpus.isEmpty()
                        ? Optional.empty()
                        : Optional.of(CpuSet.of().with(sharedCpus)),
                Stream.of(IdleMode.values())
                        .filter(mode -> mode.name().equals(idleMode))
                        .findFirst()
                        .orElseThrow(() -> malformed(arguments)),
                value(arguments, SERVICE_TIME),
                WorkerPool.parse(value(arguments, WorkerPool.PARAM)));
        if (arguments.size() != settings.arguments().size()) {
            throw malformed(arguments);
        }
        return settings;
    }

    private static String value(final List<String> arguments, final String name) {
        return arguments.stream()
                .filter(argument -> argument.startsWith(name + '='))
                .findFirst()
                .orElseThrow(() -> malformed(arguments))
                .substring(name.length() + 1);
    }

    private static TransportException malformed(final List<String> arguments) {
        return TransportException.badRequest("the server's settings " + arguments + " must have the form "
                + unpinned().arguments());
    }

    /**
     * Returns the idle mode of client and server if each has a CPU. Batched runs yield to the threads of a media
     * driver. All other runs spin: on a busy host, each yield gives another process a whole scheduler time slice, which
     * limits throughput to one flow-control window per slice.
     */
    public static IdleMode preferredIdleMode(final ConfiguredTransport transport, final SendMode sendMode) {
        return sendMode == SendMode.BATCHED && transport.effectiveSettings().hasDriverThreads()
                ? IdleMode.YIELD
                : IdleMode.SPIN;
    }

    /** Returns the idle mode that the spec sets for a side on which the harness's thread polls; empty if the harness chooses. */
    public static Optional<IdleMode> requestedIdleMode(final ConfiguredTransport transport, final WaitModel waitModel) {
        return waitModel.callerPolls() && transport.settings().isExplicit(CommonOptions.IDLE)
                ? Optional.of(transport.settings().get(CommonOptions.IDLE))
                : Optional.empty();
    }

    /**
     * Returns the server's CPUs on this host. By default, a user's program is not pinned, because its threads are unknown.
     *
     * @throws TransportException if this host does not have them.
     */
    public ProcessCpus cpus(final ConfiguredTransport transport) {
        final CpuSet allowedCpus = sharedCpus.orElseGet(CpuAffinity::allowed);
        final boolean isProgram = transport.isClientOnly();
        final String cpu = isProgram && serverCpu.equals(CpuPlacement.AUTO) ? CpuPlacement.NONE : serverCpu;
        return CpuPlacement.choose(clientCpu, cpu, allowedCpus).ofServer(allowedCpus, isProgram);
    }

    /** Returns the CPUs that the server may use on a host of its own, including the isolated ones that it names. */
    CpuSet ownCpus() {
        return CpuAffinity.allowed()
                .with(CpuRequest.parse(CpuRequest.SERVER, serverCpu).cpus());
    }

    /** Returns the idle mode on this host. On a shared one, the fork has decided for both sides. */
    IdleMode effectiveIdleMode(final WaitModel waitModel) {
        return sharedCpus.isPresent()
                ? idleMode
                : idleModeOn(CpuTopology.ofThisHost().cpuCount(ownCpus()), waitModel);
    }

    /** A server spins only if that leaves a CPU to the kernel, and another to a library's threads. */
    IdleMode idleModeOn(final int cpuCount, final WaitModel waitModel) {
        final int neededCpuCount = waitModel == WaitModel.LIBRARY_QUEUE ? 3 : 2;
        return cpuCount >= neededCpuCount ? idleMode : IdleMode.YIELD;
    }
}
