package io.fizeau.bench.common.usage;

import io.fizeau.bench.agent.JitCompilers;
import io.fizeau.bench.common.pin.PinnedThreads;
import java.util.List;
import org.agrona.concurrent.NanoClock;

/**
 * The CPU time of a client or a server: that of its process, less the JIT compilers, the harness's own threads and the other nodes
 * of the process. It thus includes the threads that no factory knows, such as the carriers of virtual threads, a library's static
 * pools and the garbage collector. Only differences of its readings have a meaning. Not thread-safe.
 */
public final class SideCpuClock implements NanoClock, AutoCloseable {
    private final JitCompilers compilers =
            new JitCompilers(List.of(ProcessHandle.current().pid()));
    private final PinnedThreads threads;
    private final boolean ownsProcess;

    /**
     * Creates the clock of the side with the given threads.
     *
     * @param ownsProcess false for a server inside its client's process, which has only the time of those threads.
     */
    public SideCpuClock(final PinnedThreads threads, final boolean ownsProcess) {
        this.threads = threads;
        this.ownsProcess = ownsProcess;
    }

    /** Finds the compiler threads that have started since the last call. It lists all threads, so call it outside a measurement. */
    public void findCompilers() {
        final long unused = compilers.cpuNs();
    }

    @Override
    public long nanoTime() {
        if (!ownsProcess) {
            return threads.cpuNs();
        }
        // Reading a running thread's clock also brings its part of the process's total up to date.
        final long excludedNs = threads.cpuNsOfOtherFactories() + compilers.knownCpuNs();
        return ResourceUsage.read().cpuNs() - excludedNs;
    }

    @Override
    public void close() {
        compilers.close();
    }
}
