package io.fizeau.bench.jmh;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.SampleTimeResult;
import org.openjdk.jmh.util.SampleBuffer;

/**
 * The heap allocation of the client's or the server's threads during one iteration. Immutable.
 *
 * @param bytes the growth of the threads' allocation counters.
 * @param messages the number of messages in the same interval.
 */
public record Allocation(long bytes, long messages) {
    /**
     * The detection limit per iteration. JMH's latches, control messages and the JVM (linking, deoptimization) allocate
     * a few objects on the measured threads, regardless of the number of messages.
     */
    static final int DETECTION_LIMIT_BYTES = 4 << 10;

    private static final int MIN_OBJECT_BYTES = 16;
    private static final AtomicReference<@Nullable Allocation> CLIENT_ALLOCATION = new AtomicReference<>();

    /** Publishes this as the client's allocation in the current iteration, for {@link LatencyProfiler}. Any thread may call it. */
    public void publishForClient() {
        CLIENT_ALLOCATION.set(this);
    }

    /** Returns and clears the published allocation of the client. */
    static Optional<Allocation> takeForClient() {
        return Optional.ofNullable(CLIENT_ALLOCATION.getAndSet(null));
    }

    /**
     * Returns the bytes allocated per message. A total within the detection limit is reported as 0, unless there were
     * so few messages that each could have allocated an object; in that case the result is empty.
     */
    Optional<IntervalResult> perMessage(final String label) {
        final boolean isDetected = bytes > DETECTION_LIMIT_BYTES;
        if (messages == 0 || (!isDetected && bytes >= MIN_OBJECT_BYTES * messages)) {
            return Optional.empty();
        }
        return Optional.of(
                new IntervalResult(label, isDetected ? (double) bytes / messages : 0, "B/op", AggregationPolicy.AVG));
    }

    /** Subtracts the allocation of JMH's sample buffers, one for each iteration of an interval. */
    Allocation withoutSampleBuffers(final List<Result<?>> primaryResults, final TimeUnit unit) {
        Allocation remainder = this;
        for (final Result<?> primaryResult : primaryResults) {
            remainder = remainder.withoutSampleBuffer(primaryResult, unit);
        }
        return remainder;
    }

    /**
     * Subtracts the allocation of the sample buffer that JMH's sample mode grows on the benchmark thread. The buffer's
     * size depends on the spread of the latencies, so this method measures the allocation by replaying the samples.
     */
    Allocation withoutSampleBuffer(final Result<?> primaryResult, final TimeUnit unit) {
        if (!(primaryResult instanceof SampleTimeResult)) {
            return this;
        }
        final LongStream.Builder samples = LongStream.builder();
        primaryResult
                .getStatistics()
                .getRawData()
                .forEachRemaining(sample -> samples.add(Math.round(sample.getKey() * unit.toNanos(1))));
        final long[] samplesNs = samples.build().toArray();
        final ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long startAllocatedBytes = bean.getCurrentThreadAllocatedBytes();
        final SampleBuffer replayBuffer = new SampleBuffer();
        for (final long sampleNs : samplesNs) {
            replayBuffer.add(sampleNs);
        }
        return new Allocation(bytes - (bean.getCurrentThreadAllocatedBytes() - startAllocatedBytes), messages);
    }
}
