package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.common.workload.MessageSizes;
import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.protocol.SizeTag;
import io.fizeau.results.suite.SizeClass;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records latency per size class, without allocation. Thread-safe: all delivering threads share one instance, because
 * the recorders of a class take over a megabyte.
 */
final class SizeClassRecorder {
    private static final int CLASS_COUNT = SizeClass.values().length;

    private final MessageSizes sizes;
    private final @Nullable LatencyRecorder[] recorders = new LatencyRecorder[CLASS_COUNT];
    private final long[] responseCounts = new long[CLASS_COUNT];

    private SizeClassRecorder(final MessageSizes sizes) {
        this.sizes = sizes;
        sizes.bounds().classes().forEach(sizeClass -> recorders[sizeClass.index()] = LatencyRecorder.withEpisodes());
    }

    /** Returns a recorder, or null if all messages of the workload are in one class. */
    static @Nullable SizeClassRecorder of(final Workload workload) {
        return workload.sizes()
                .filter(sizes -> !sizes.bounds().reportedClasses().isEmpty())
                .map(SizeClassRecorder::new)
                .orElse(null);
    }

    /** Records a response, with the latency from {@code startNs} to {@code endNs}. Hot path. */
    synchronized void record(final int tag, final long startNs, final long endNs) {
        final int index = SizeTag.classIndex(tag);
        final LatencyRecorder recorder = index < CLASS_COUNT ? recorders[index] : null;
        if (recorder != null) {
            recorder.recordConcurrent(startNs, endNs);
            responseCounts[index]++;
        }
    }

    synchronized void reset() {
        Arrays.fill(responseCounts, 0);
        for (final LatencyRecorder recorder : recorders) {
            if (recorder != null) {
                recorder.reset();
            }
        }
    }

    /**
     * Returns the classes that had messages in the phase, and resets the latencies.
     *
     * @param scheduledCount the number of messages of the phase if some are missing; otherwise 0.
     * @param deadlineNs the latency of a missing message.
     */
    synchronized List<SizeClassLatency> drain(final long scheduledCount, final long deadlineNs) {
        final long[] scheduledCounts = new long[CLASS_COUNT];
        for (long sequence = 0; sequence < scheduledCount; sequence++) {
            scheduledCounts[
                    SizeClass.of(sizes.requestBytes(sequence), sizes.responseBytes(sequence))
                            .index()]++;
        }
        final List<SizeClassLatency> classes = new ArrayList<>();
        for (final SizeClass sizeClass : SizeClass.values()) {
            final int index = sizeClass.index();
            final LatencyRecorder recorder = recorders[index];
            final long missingCount = Math.max(0, scheduledCounts[index] - responseCounts[index]);
            if (recorder != null && responseCounts[index] + missingCount > 0) {
                recorder.recordMissing(missingCount, Math.min(1, missingCount), deadlineNs);
                classes.add(new SizeClassLatency(sizeClass, recorder.drain(), missingCount));
            }
        }
        return classes;
    }
}
