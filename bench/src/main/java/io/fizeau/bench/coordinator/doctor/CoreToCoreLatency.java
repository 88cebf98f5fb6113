package io.fizeau.bench.coordinator.doctor;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.PinnedThreads;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A measurement of core-to-core latency: the round trip of a cache line between the client's and the server's CPU. It changes
 * severalfold when a hypervisor moves a virtual CPU to another cache domain. Stateless.
 */
final class CoreToCoreLatency {
    // Indexes 128 bytes apart, because adjacent cache lines are prefetched together.
    private static final int REQUEST_INDEX = 16;
    private static final int RESPONSE_INDEX = 32;
    private static final int ARRAY_LENGTH = 48;

    private static final long STOP_SIGNAL = -1;
    private static final int ROUND_TRIPS_PER_BATCH = 20;
    private static final int BATCHES = 12;
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final int WARM_UP_SAMPLES = 60;
    private static final int SAMPLES = 60;

    private CoreToCoreLatency() {}

    /**
     * Returns the median over many short samples, which take less than a second in total.
     *
     * @return nanoseconds; 0 if client and server are not pinned to two CPUs, or the threads never ran concurrently.
     */
    static long medianRoundTripNs(final CpuPlacement placement) {
        if (placement.client().isEmpty() || placement.server().isEmpty()) {
            return 0;
        }
        final ExecutorService client = pinnedExecutor(placement.client().getAsInt());
        final ExecutorService server = pinnedExecutor(placement.server().getAsInt());
        try {
            final List<Long> roundTripsNs = new ArrayList<>();
            for (int i = 0; i < WARM_UP_SAMPLES + SAMPLES; i++) {
                final AtomicLongArray mailbox = new AtomicLongArray(ARRAY_LENGTH);
                server.execute(() -> echo(mailbox));
                final long roundTripNs = CompletableFuture.supplyAsync(() -> measure(mailbox), client)
                        .join();
                if (i >= WARM_UP_SAMPLES && roundTripNs > 0) {
                    roundTripsNs.add(roundTripNs);
                }
            }
            Collections.sort(roundTripsNs);
            return roundTripsNs.isEmpty() ? 0 : roundTripsNs.get(roundTripsNs.size() / 2);
        } finally {
            client.shutdown();
            server.shutdown();
        }
    }

    private static ExecutorService pinnedExecutor(final int cpu) {
        return Executors.newSingleThreadExecutor(new PinnedThreads("core-to-core", CpuSet.of(cpu)));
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
}
