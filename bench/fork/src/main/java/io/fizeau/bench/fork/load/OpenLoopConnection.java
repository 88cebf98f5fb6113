package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** One connection of an open loop. Its callbacks run on the delivering thread. */
final class OpenLoopConnection extends LoadConnection {
    /** The index of a connection that is used round-robin, and whose tracker no other thread shares. */
    static final int ROUND_ROBIN = -1;

    private final int index;
    private final PhaseState phaseState;
    private final StallDetector stallDetector;
    private final ResponseTracker tracker;
    private final @Nullable SizeClassRecorder sizeClasses;
    private final @Nullable StepRecorder steps;
    private final MessageContent content = new MessageContent();
    final AtomicLong staleCount = new AtomicLong(); // responses from earlier phases; never reset
    private @Nullable DeliveryLog deliveryLog; // written by the sending thread between phases; published by phaseState

    OpenLoopConnection(
            final ClientContext context,
            final PhaseState phaseState,
            final ResponseTracker tracker,
            final @Nullable SizeClassRecorder sizeClasses,
            final @Nullable StepRecorder steps,
            final int index) {
        super(context);
        this.index = index;
        this.phaseState = phaseState;
        this.stallDetector = context.stallDetector();
        this.tracker = tracker;
        this.sizeClasses = sizeClasses;
        this.steps = steps;
    }

    void logDeliveriesInto(final DeliveryLog log) {
        deliveryLog = log;
    }

    void requireOpen() {
        if (connection().state() == ConnectionState.CLOSED) {
            throw controlChannel().failure("a connection is closed");
        }
    }

    @Override
    protected void onCorrupt() {
        tracker.onCorrupt();
    }

    @Override
    protected Delivery onResponse(final DirectBuffer buffer, final int offset, final int length) {
        final long nowNs = System.nanoTime();
        if (BenchmarkFrame.phaseId(buffer, offset) != phaseState.phase || !tracker.isOpen()) {
            staleCount.incrementAndGet();
        } else if (phaseState.isContentChecked && !isIntact(content, buffer, offset, length)) {
            tracker.onCorrupt();
        } else {
            final long intendedNs = BenchmarkFrame.intendedNs(buffer, offset);
            // The log comes first, because the tracker's count publishes the response to the sending thread.
            if (deliveryLog != null) {
                deliveryLog.record(intendedNs, nowNs);
            }
            final long sequence = BenchmarkFrame.sequence(buffer, offset);
            final boolean hasLatency = index == ROUND_ROBIN
                    ? tracker.onResponse(sequence, intendedNs, nowNs)
                    : tracker.onSharedResponse(index, sequence, intendedNs, nowNs);
            if (hasLatency && sizeClasses != null) {
                sizeClasses.record(BenchmarkFrame.tag(buffer, offset), intendedNs, nowNs);
            }
            if (hasLatency && steps != null) {
                steps.record(intendedNs, nowNs);
            }
            stallDetector.heartbeat(nowNs);
        }
        return Delivery.CONSUMED;
    }
}
