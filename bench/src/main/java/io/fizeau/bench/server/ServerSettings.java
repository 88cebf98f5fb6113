package io.fizeau.bench.server;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.CpuTopology;
import io.fizeau.bench.common.pin.DriverCpus;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.SendMode;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The threading configuration and service time of a server.
 *
 * @param cpu the CPU of the serving thread; empty if unpinned.
 * @param allowedCpus the affinity of all other threads, which replaces the inherited affinity.
 * @param idleMode the idle mode of the polling thread while a client is connected and for one second afterwards.
 * @param serviceTime the processing time per message, in the syntax of {@link io.fizeau.bench.protocol.ServiceTime}.
 * @param spareCpus the CPUs for further worker threads and for the transport's driver threads, best first.
 * @param workerCpuCount the number of CPUs that the worker threads of a multi-threaded server share, at least 1.
 */
public record ServerSettings(
        OptionalInt cpu,
        CpuSet allowedCpus,
        IdleMode idleMode,
        String serviceTime,
        List<Integer> spareCpus,
        int workerCpuCount) {
    private static final String NO_SERVICE_TIME = "none";

    /** The number of spinning threads: one each for client and server. With fewer CPUs, they cannot both spin. */
    private static final int SPINNING_THREADS = 2;

    /** Creates settings that leave driver threads unpinned. */
    public ServerSettings(
            final OptionalInt cpu, final CpuSet allowedCpus, final IdleMode idleMode, final String serviceTime) {
        this(cpu, allowedCpus, idleMode, serviceTime, List.of(), 1);
    }

    /** Creates settings with no service time. */
    public ServerSettings(final OptionalInt cpu, final CpuSet allowedCpus, final IdleMode idleMode) {
        this(cpu, allowedCpus, idleMode, NO_SERVICE_TIME);
    }

    /**
     * Returns the settings of a measured server, on this host or another.
     *
     * @param idleMode the idle mode if client and server have a CPU each; otherwise the server yields.
     */
    public static ServerSettings forMeasurement(
            final OptionalInt cpu, final CpuSet allowedCpus, final IdleMode idleMode) {
        return new ServerSettings(
                cpu,
                allowedCpus,
                CpuTopology.ofThisHost().cpuCount(allowedCpus) >= SPINNING_THREADS ? idleMode : IdleMode.YIELD);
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

    /** Returns a copy with the given service time, in the syntax of {@link io.fizeau.bench.protocol.ServiceTime}. */
    public ServerSettings withServiceTime(final String newServiceTime) {
        return new ServerSettings(cpu, allowedCpus, idleMode, newServiceTime, spareCpus, workerCpuCount);
    }

    /** Returns a copy with the server's spare CPUs and worker CPU count of a placement. */
    public ServerSettings withSpareCpus(final CpuPlacement placement) {
        return withSpareCpus(placement.serverSpareCpus(allowedCpus), placement.serverCpuCount());
    }

    ServerSettings withSpareCpus(final List<Integer> cpus, final int newWorkerCpuCount) {
        return new ServerSettings(cpu, allowedCpus, idleMode, serviceTime, List.copyOf(cpus), newWorkerCpuCount);
    }

    /** Returns the CPU affinity of the worker threads of a multi-threaded server. */
    public CpuSet workerCpus() {
        return cpu.isEmpty()
                ? allowedCpus
                : CpuSet.of(IntStream.concat(
                                cpu.stream(),
                                spareCpus.stream().limit(workerCpuCount - 1L).mapToInt(Integer::intValue))
                        .toArray());
    }

    /** Returns the spare CPUs that the worker threads leave to driver threads. */
    DriverCpus driverCpus() {
        return new DriverCpus(spareCpus.stream().skip(workerCpuCount - 1L).toList(), allowedCpus);
    }
}
