package io.fizeau.bench.server;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.CpuTopology;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.process.RunningProcess;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A managed process that is the whole server, and a child of this JVM. Its output goes to standard output. */
public final class ManagedServer implements BenchmarkServer {
    /** The time between the resets of an exiting process's connections and the report of its exit. */
    private static final long EXIT_DELAY_MS = 300;

    private final CompletableFuture<Optional<String>> exitReason = new CompletableFuture<>();
    private final CpuSet cpus;
    private final PinnedThreads threads;
    private final RunningProcess process;

    /**
     * Starts a transport's process on the given CPUs, and blocks until it is ready.
     *
     * @throws TransportException if it does not become ready.
     */
    public ManagedServer(final ConfiguredTransport transport, final Address bindAddress, final CpuSet cpus) {
        this.cpus = cpus;
        this.threads = new PinnedThreads("server", cpus);
        final NodeContext context = new NodeContext(
                "server", threads, error -> exitReason.complete(Optional.of(TransportException.messageOf(error))));
        this.process = transport
                .startProcess(
                        bindAddress, context, line -> System.out.println(ServerControlProtocol.PROCESS_OUTPUT + line))
                .orElseThrow();
    }

    /** Returns how many of its threads can run at once. */
    public int cpuCount() {
        return CpuTopology.ofThisHost().cpuCount(cpus);
    }

    /** Returns the exit status and the last output, if the process has exited. Otherwise, blocks briefly. */
    public Optional<String> exitReason() {
        return exitReason
                .copy()
                .completeOnTimeout(Optional.empty(), EXIT_DELAY_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    @Override
    public Address address() {
        return process.address();
    }

    @Override
    public Optional<ServerStatistics> statistics() {
        return Optional.empty();
    }

    @Override
    public Map<Note, String> notes() {
        return Map.of(
                Notes.CPU.server(),
                threads.pinningError().isEmpty() ? cpus.toString() : CpuPlacement.NONE,
                Notes.PROCESS_VERSION,
                process.version());
    }

    /** Returns true, so that an exit shows as failed requests, like that of a running server. */
    @Override
    public boolean isAlive() {
        return true;
    }

    @Override
    public String serverError() {
        return exitReason().orElse("");
    }

    @Override
    public void close() {
        process.close();
    }
}
