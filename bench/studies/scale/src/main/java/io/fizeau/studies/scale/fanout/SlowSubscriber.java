package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.LoadConnection;
import io.fizeau.bench.fork.load.PacedSender;
import io.fizeau.bench.fork.load.StandingQueue;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * A subscriber that consumes at a limited rate. It refuses an early copy with {@link Delivery#RETRY}, so the transport
 * stops reading its connection and applies back pressure or drops. It neither spins nor sleeps, because that would take
 * the delivering thread from the other subscribers. Once the phase has closed, it drains at full speed. Thread-safe.
 */
final class SlowSubscriber extends LoadConnection {
    /** The depth of the token bucket. It keeps the rate if a transport redelivers only every few milliseconds. */
    private static final long MAX_CREDIT_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final double NS_PER_SECOND = 1e9;

    private final FanOutPhase phase;
    private final CopyTracker tracker;
    private final boolean isDropping;
    private final boolean isReliable;
    private final long intervalNs;
    private final StandingQueue standingQueue = new StandingQueue();

    private long nextConsumeNs = System.nanoTime(); // this and the following fields are guarded by this
    private long consumedCount;
    private long consumedUnderLoadCount;
    private long drainedCount;

    SlowSubscriber(
            final ClientContext context,
            final FanOutPhase phase,
            final CopyTracker tracker,
            final SlowSubscription subscription) {
        super(context);
        this.phase = phase;
        this.tracker = tracker;
        this.isDropping = subscription.isDropping();
        this.isReliable = context.settings().guarantees().has(Guarantee.RELIABLE);
        this.intervalNs = Math.round(NS_PER_SECOND / subscription.ratePerSecond());
    }

    ServerRole role() {
        return isDropping ? ServerRole.LOSSY_SUBSCRIBER : ServerRole.SUBSCRIBER;
    }

    /** Starts a phase. */
    synchronized void reset() {
        standingQueue.reset();
        consumedCount = 0;
        drainedCount = 0;
    }

    @Override
    protected synchronized Delivery onResponse(final DirectBuffer buffer, final int offset, final int length) {
        final long nowNs = System.nanoTime();
        final long sequence = BenchmarkFrame.sequence(buffer, offset);
        if (BenchmarkFrame.phaseId(buffer, offset) != phase.id() || sequence < 0) {
            return Delivery.CONSUMED;
        }
        if (!phase.isOpenAt(nowNs)) {
            drainedCount++;
            return Delivery.CONSUMED;
        }
        if (!phase.isContentChecked() && !tryAcquire(nowNs)) {
            return Delivery.RETRY;
        }
        consumedCount++;
        standingQueue.record(BenchmarkFrame.intendedNs(buffer, offset), nowNs);
        return Delivery.CONSUMED;
    }

    private boolean tryAcquire(final long nowNs) {
        final long creditNs = consumedCount == 0 ? 0 : Math.min(MAX_CREDIT_NS, nowNs - nextConsumeNs);
        if (creditNs < 0) {
            return false;
        }
        nextConsumeNs = nowNs - creditNs + intervalNs;
        return true;
    }

    @Override
    protected void onCorrupt() {
        tracker.onCorrupt();
    }

    /** Ends the measurement of its rate, because it may run out of messages once the publisher has stopped. */
    synchronized void onLoadEnd() {
        consumedUnderLoadCount = consumedCount;
    }

    /** Returns the number of copies received since the start of the phase. */
    synchronized long arrivalCount() {
        return consumedCount + drainedCount;
    }

    /**
     * Returns the results of a drained phase.
     *
     * @param sender the publisher.
     * @param durationNs the time from the start of the phase to the end of the load.
     */
    synchronized SlowSubscriberReport report(final PacedSender sender, final long durationNs) {
        return new SlowSubscriberReport(
                consumedUnderLoadCount * NS_PER_SECOND / durationNs,
                drainedCount,
                Math.max(0, sender.accepted() - arrivalCount()),
                standingQueue.fractionOf(sender),
                isReliable && !isDropping);
    }
}
