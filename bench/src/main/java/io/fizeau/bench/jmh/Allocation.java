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
     * The detection limit per iteration. JMH's latches, control messages and the JVM (linking, deoptimisation) allocate a few objects
     * on the measured threads, however many messages there are.
     */
    static final int DETECTION_LIMIT_BYTES = 4 << 10;

    private static final int MIN_OBJECT_BYTES = 16;
    private static final AtomicReference<@Nullable Allocation> CLIENT = new AtomicReference<>();

    /** Publishes this as the client's allocation in the current iteration, for {@link LatencyProfiler}. Any thread may call it. */
    public void publishForClient() {
        CLIENT.set(this);
    }

    /** Returns and clears the published allocation of the client. */
    static Optional<Allocation> takeForClient() {
        return Optional.ofNullable(CLIENT.getAndSet(null));
    }

    /**
     * Returns bytes per message. A total within the detection limit gives 0. It gives no result if there were so few messages that
     * each could have allocated an object.
     */
    Optional<IntervalResult> perMessage(final String label) {
        final boolean isDetected = bytes > DETECTION_LIMIT_BYTES;
        if (messages == 0 || (!isDetected && bytes >= MIN_OBJECT_BYTES * messages)) {
            return Optional.empty();
        }
        return Optional.of(
                new IntervalResult(label, isDetected ? (double) bytes / messages : 0, "B/op", AggregationPolicy.AVG));
    }

    /** Subtracts JMH's histogram of each iteration of an interval. */
    Allocation withoutSampleBuffers(final List<Result<?>> primaries, final TimeUnit unit) {
        Allocation rest = this;
        for (final Result<?> primary : primaries) {
            rest = rest.withoutSampleBuffer(primary, unit);
        }
        return rest;
    }

    /**
     * Subtracts the histogram that JMH's sample mode grows on the benchmark thread. Its size depends on the spread of the latencies,
     * so this method measures it by replaying the samples.
     */
    Allocation withoutSampleBuffer(final Result<?> primary, final TimeUnit unit) {
        if (!(primary instanceof SampleTimeResult)) {
            return this;
        }
        final LongStream.Builder samples = LongStream.builder();
        primary.getStatistics()
                .getRawData()
                .forEachRemaining(sample -> samples.add(Math.round(sample.getKey() * unit.toNanos(1))));
        final long[] samplesNs = samples.build().toArray();
        final ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long beforeBytes = bean.getCurrentThreadAllocatedBytes();
        final SampleBuffer replay = new SampleBuffer();
        for (final long sampleNs : samplesNs) {
            replay.add(sampleNs);
        }
        return new Allocation(bytes - (bean.getCurrentThreadAllocatedBytes() - beforeBytes), messages);
    }
}
