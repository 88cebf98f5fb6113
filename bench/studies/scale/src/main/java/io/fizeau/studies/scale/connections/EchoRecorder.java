package io.fizeau.studies.scale.connections;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Records the responses of a client thread. If the transport uses internal threads, the connections are striped over
 * several recorders to reduce lock contention.
 */
final class EchoRecorder {
    final LatencyRecorder serviceTimes;
    final AtomicLong staleCount = new AtomicLong();
    final AtomicLong corruptCount = new AtomicLong();
    volatile boolean hasClosedConnection; // written by the thread on which a connection closes
    private final AtomicLong responseCount = new AtomicLong(); // written by one thread at a time
    private final ReentrantLock lock = new ReentrantLock();
    private final boolean isShared;

    /**
     * Creates an empty recorder.
     *
     * @param stripeCount the number of stripes; more than one enables locking.
     */
    EchoRecorder(final int stripeCount) {
        this.serviceTimes = LatencyRecorder.withEpisodes();
        this.isShared = stripeCount > 1;
    }

    void onResponse(final long sentNs, final long nowNs, final boolean isRecorded) {
        if (isShared) {
            lock.lock();
        }
        try {
            if (isRecorded) {
                serviceTimes.recordConcurrent(sentNs, nowNs);
            }
            responseCount.lazySet(responseCount.getPlain() + 1);
        } finally {
            if (isShared) {
                lock.unlock();
            }
        }
    }

    long responseCount() {
        return responseCount.get();
    }

    /** Resets the recorder between phases. */
    void reset() {
        lock.lock();
        try {
            serviceTimes.reset();
            responseCount.set(0);
            staleCount.set(0);
        } finally {
            lock.unlock();
        }
    }

    private LatencyDistribution drain() {
        lock.lock();
        try {
            return serviceTimes.drain();
        } finally {
            lock.unlock();
        }
    }

    /** Drains concurrent recorders into one distribution. */
    static LatencyDistribution drain(final List<EchoRecorder> recorders) {
        return LatencyDistribution.mergeConcurrent(
                recorders.stream().map(EchoRecorder::drain).toList());
    }
}
