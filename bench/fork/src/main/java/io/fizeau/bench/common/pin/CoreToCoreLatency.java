package io.fizeau.bench.common.pin;

import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.LongStream;

/**
 * A probe of the core-to-core latency: the round trip of a cache line between two CPUs. It changes severalfold when a hypervisor
 * moves a virtual CPU to another cache domain. Both CPUs must be idle. Thread-safe.
 */
public final class CoreToCoreLatency {
    // Indexes 128 bytes apart, because adjacent cache lines are prefetched together.
    private static final int REQUEST_INDEX = 16;
    private static final int RESPONSE_INDEX = 32;
    private static final int ARRAY_LENGTH = 48;
    private static final long STOP_SIGNAL = -1;

    private static final int ROUND_TRIPS_PER_BATCH = 20;
    private static final int BATCHES = 12;
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final int SPINS_PER_CLOCK_READ = 1024;
    private static final int WARM_UP_SAMPLES = 60;

    private static volatile boolean isWarm; // written by any caller

    private CoreToCoreLatency() {}

    /**
     * Returns the median of some samples, each of which blocks for under a millisecond on an idle host.
     *
     * @return nanoseconds; 0 if the threads never ran concurrently.
     */
    public static long roundTripNs(final int clientCpu, final int serverCpu, final int sampleCount) {
        for (int i = 0; i < WARM_UP_SAMPLES && !isWarm; i++) {
            sample(clientCpu, serverCpu);
        }
        isWarm = true;
        final long[] samplesNs = LongStream.generate(() -> sample(clientCpu, serverCpu))
                .limit(sampleCount)
                .filter(ns -> ns > 0)
                .sorted()
                .toArray();
        return samplesNs.length == 0 ? 0 : samplesNs[samplesNs.length / 2];
    }

    /** Returns one sample for the CPUs in a fork's notes; 0 unless client and server were pinned to two CPUs of this host. */
    public static long roundTripNs(final Map<Note, String> notes) {
        final String client = notes.getOrDefault(Notes.CPU.client(), "");
        final String server = notes.getOrDefault(Notes.CPU.server(), "");
        return client.matches("\\d+")
                        && server.matches("\\d+")
                        && !client.equals(server)
                        && !notes.containsKey(Notes.SERVER_ALLOWED_CPUS)
                ? roundTripNs(Integer.parseInt(client), Integer.parseInt(server), 1)
                : 0;
    }

    /** Returns the note {@link Notes#CORE_TO_CORE_NS} for a fork that has just ended; empty if the latency is unknown. */
    public static Map<Note, String> noteAfterFork(final Map<Note, String> notes) {
        final long roundTripNs = roundTripNs(notes);
        return roundTripNs == 0 ? Map.of() : Map.of(Notes.CORE_TO_CORE_NS, Long.toString(roundTripNs));
    }

    private static long sample(final int clientCpu, final int serverCpu) {
        final AtomicLongArray mailbox = new AtomicLongArray(ARRAY_LENGTH);
        return CompletableFuture.runAsync(() -> echo(mailbox), onCpu(serverCpu))
                .thenCombine(
                        CompletableFuture.supplyAsync(() -> measure(mailbox), onCpu(clientCpu)), (echoed, ns) -> ns)
                .join();
    }

    private static Executor onCpu(final int cpu) {
        return task -> PinnedThreads.newDaemon("core-to-core", () -> {
                    CpuAffinity.set(CpuSet.of(cpu));
                    task.run();
                })
                .start();
    }

    /** Returns the lower quartile of the batches, or 0 after the timeout. */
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
        for (int spins = 1; mailbox.get(RESPONSE_INDEX) != value; spins++) {
            if (spins % SPINS_PER_CLOCK_READ == 0 && System.nanoTime() - deadlineNs > 0) {
                return false;
            }
        }
        return true;
    }

    private static void echo(final AtomicLongArray mailbox) {
        long value = 0;
        while (value != STOP_SIGNAL) {
            final long request = mailbox.get(REQUEST_INDEX);
            if (request != value) {
                value = request;
                mailbox.set(RESPONSE_INDEX, value);
            }
        }
    }
}
