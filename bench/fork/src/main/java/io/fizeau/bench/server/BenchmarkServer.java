package io.fizeau.bench.server;

import io.fizeau.bench.common.host.HeapWarmUp;
import io.fizeau.bench.common.host.JvmPauses;
import io.fizeau.bench.common.host.ProcessMemory;
import io.fizeau.bench.common.profile.ProcessProfile;
import io.fizeau.bench.common.stall.Safepoints;
import io.fizeau.bench.common.stall.StallLog;
import io.fizeau.bench.protocol.PeerMonitor;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.Note;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** The client's handle on the server of a benchmark, wherever the server runs. Thread-safe. */
public interface BenchmarkServer extends PeerMonitor, AutoCloseable {
    /** Returns the address that the server listens on. */
    Address address();

    /**
     * Returns the cumulative statistics, or empty if they are unavailable. They are complete only for finished phases.
     */
    Optional<ServerStatistics> statistics();

    /**
     * Returns the server's configuration, such as CPU and wait strategy. Unknown values are
     * {@code unavailable: reason}.
     */
    Map<Note, String> notes();

    /**
     * Returns up-to-date {@link #notes()}, which include threads started for connections. May block to query the
     * server.
     */
    default Map<Note, String> currentNotes() {
        return notes();
    }

    /** Returns the server's process ID, or empty if it is unknown or the server runs on another host. */
    default OptionalLong pid() {
        return OptionalLong.empty();
    }

    /** Returns {@link #pid()}, and the IDs of the wrapper's processes that wait for it. */
    default Set<Long> ownPids() {
        return pid().stream().boxed().collect(Collectors.toSet());
    }

    /** Returns the other host on which this run has started the server; empty for any other server. */
    default Optional<ServerHost> remoteHost() {
        return Optional.empty();
    }

    /** Returns the CPU time so far of the processes that a server on another host has started, or NaN if it is unknown; 0 for any other server. May block. */
    default double remoteChildCpuNs() {
        return 0;
    }

    /**
     * Returns the pauses of the server process since its start, or empty if there is no separate process or it does not
     * respond. May block.
     */
    default Optional<JvmPauses> pauses() {
        return Optional.empty();
    }

    /** Sets how the server polls. May block. */
    default void setPollMode(final PollMode mode) {}

    /** Calls {@link HeapWarmUp#observe()} in the server's process, if it has its own. May block. */
    default void observeHeap() {}

    /** Calls {@link HeapWarmUp#step()} in the server's process, if it has its own, and otherwise returns false. May block. */
    default boolean warmUpHeap() {
        return false;
    }

    /** Returns the serving thread's stalls since the previous call, by its host's clock, or empty if it does not detect them. May block. */
    default Optional<StallLog> drainStalls() {
        return Optional.empty();
    }

    /** Returns the pauses of the server process since the previous call, by its host's clock; none without a separate process. May block. */
    default Safepoints drainSafepoints() {
        return Safepoints.NONE;
    }

    /** Returns the JVM version and flags of the server process, or an empty map if there is no separate process. */
    default Map<String, String> manifest() {
        return Map.of();
    }

    /**
     * Returns the datagram counters summed over all nodes of the server process. The map is empty if there is no
     * separate process or no node counts datagrams.
     */
    default Map<String, Long> datagramCounters() {
        return Map.of();
    }

    /**
     * Forces a GC in the server process and returns its memory usage, or empty if there is no separate process or it
     * does not respond.
     */
    default Optional<ProcessMemory> memory() {
        return Optional.empty();
    }

    /** Starts or ends a window of the server process's profile. Does nothing if there is no separate process. May block. */
    default void setProfiling(final boolean isProfiling) {}

    /**
     * Stops the profiler of the server process and returns its profile, or empty if there is no separate process. May
     * block for seconds.
     *
     * @throws TransportException if the process returns no profile.
     */
    default Optional<ProcessProfile> finishProfile() {
        return Optional.empty();
    }

    /** Stops the server if this process started it, and waits for its process or thread to terminate. Idempotent. */
    @Override
    void close();
}
