package io.fizeau.bench.coordinator.doctor;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.PinnedThreads;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Stream;

/**
 * A probe of core-to-core latency: the round trip of a cache line between the client's and the server's CPU. It changes
 * severalfold when a hypervisor moves a virtual CPU to another cache domain. Used by one thread.
 */
public final class CoreToCoreProbe implements AutoCloseable {
    // Indexes 128 bytes apart, because adjacent cache lines are prefetched together.
    private static final int REQUEST_INDEX = 16;
    private static final int RESPONSE_INDEX = 32;
    private static final int ARRAY_LENGTH = 48;

    private static final long STOP_SIGNAL = -1;
    private static final int ROUND_TRIPS_PER_BATCH = 20;
    private static final int BATCHES = 12;
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final int WARM_UP_PROBES = 60;

    private static boolean isWarm; // Set by the first constructor call that has pinned threads.

    private final List<ExecutorService> executors;

    /** Starts a thread on each CPU. The first probe of a process warms up for some milliseconds. */
    public CoreToCoreProbe(final CpuPlacement placement) {
        final List<Integer> cpus = Stream.of(placement.client(), placement.server())
                .flatMap(cpu -> cpu.stream().boxed())
                .distinct()
                .toList();
        executors = cpus.size() < 2
                ? List.of()
                : cpus.stream()
                        .map(cpu ->
                                Executors.newSingleThreadExecutor(new PinnedThreads("core-to-core", CpuSet.of(cpu))))
                        .toList();
        warmUp(this);
    }

    private static synchronized void warmUp(final CoreToCoreProbe probe) {
        for (int i = 0; i < (isWarm ? 1 : WARM_UP_PROBES); i++) {
            probe.roundTripNs();
        }
        isWarm |= !probe.executors.isEmpty();
    }

    /**
     * Measures for about 0.1 ms, and blocks for at most a few milliseconds of CPU time.
     *
     * @return the lower quartile in nanoseconds; 0 if client and server are not pinned to two CPUs, or the threads did
     *     not run concurrently.
     */
    public long roundTripNs() {
        if (executors.isEmpty()) {
            return 0;
        }
        final AtomicLongArray mailbox = new AtomicLongArray(ARRAY_LENGTH);
        executors.get(1).execute(() -> echo(mailbox));
        return CompletableFuture.supplyAsync(() -> measure(mailbox), executors.get(0))
                .join();
    }

    private static long measure(final AtomicLongArray mailbox) {
        final long[] batchesNs = new long[BATCHES];
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        try {
            for (int batch = 0; batch < BATCHES; batch++) {
                final long startNs = System.nanoTime();
                for (int i = 1; i <= ROUND_TRIPS_PER_BATCH; i++) {
                    if (!roundTrip(mailbox, (long) batch * ROUND_TRIPS_PER_BATCH + i, deadlineNs)) {
                        return 0;
                    }
                }
                batchesNs[batch] = System.nanoTime() - startNs;
            }
        } finally {
            mailbox.set(REQUEST_INDEX, STOP_SIGNAL);
        }
        Arrays.sort(batchesNs);
        return batchesNs[BATCHES / 4] / ROUND_TRIPS_PER_BATCH;
    }

    private static boolean roundTrip(final AtomicLongArray mailbox, final long value, final long deadlineNs) {
        mailbox.set(REQUEST_INDEX, value);
        while (mailbox.get(RESPONSE_INDEX) != value) {
            if (System.nanoTime() - deadlineNs > 0) {
                return false;
            }
        }
        return true;
    }

    private static void echo(final AtomicLongArray mailbox) {
        long value = 0;
        while (value != STOP_SIGNAL) {
            value = mailbox.get(REQUEST_INDEX);
            mailbox.set(RESPONSE_INDEX, value);
        }
    }

    @Override
    public void close() {
        executors.forEach(ExecutorService::shutdown);
    }
}
