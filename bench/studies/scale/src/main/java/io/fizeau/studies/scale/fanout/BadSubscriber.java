package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.PacedSender;
import io.fizeau.bench.fork.load.StandingQueue;
import io.fizeau.core.transport.Delivery;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The additional subscriber that is slow, or has an impaired path, or both. Its results are reported apart.
 *
 * <p>A slow one refuses an early copy with {@link Delivery#RETRY}, so the transport stops reading and applies back pressure or drops.
 * It neither spins nor sleeps, because that would take the delivering thread from the other subscribers.
 */
final class BadSubscriber extends Subscriber {
    /** The depth of the token bucket. It keeps the rate if a transport redelivers only every few milliseconds. */
    private static final long MAX_CREDIT_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final double NS_PER_SECOND = 1e9;

    private final boolean isDroppable;
    private final long intervalNs;
    private final StandingQueue standingQueue = new StandingQueue();

    private long nextConsumeNs = System.nanoTime(); // this and the following fields are guarded by this
    private long consumedCount;
    private long consumedUnderLoadCount;
    private long lastArrivalNs;
    private long maxSilenceNs;
    private long disconnectCount;
    private boolean wasSubscribed;

    BadSubscriber(
            final ClientContext context,
            final FanOutPhase phase,
            final CopyTracker tracker,
            final Optional<SlowSubscription> slow) {
        super(context, phase, tracker);
        this.isDroppable = slow.filter(SlowSubscription::isDropping).isPresent();
        this.intervalNs = slow.map(limit -> Math.round(NS_PER_SECOND / limit.ratePerSecond()))
                .orElse(0L);
    }

    @Override
    boolean isDroppable() {
        return isDroppable;
    }

    @Override
    synchronized void reset() {
        super.reset();
        standingQueue.reset();
        consumedCount = 0;
        maxSilenceNs = 0;
        disconnectCount = 0;
        wasSubscribed = true;
    }

    @Override
    synchronized Delivery onCopy(final long sequence, final long intendedNs, final long nowNs) {
        if (phase.isThrottled() && !tryAcquire(nowNs)) {
            return Delivery.RETRY;
        }
        maxSilenceNs = Math.max(maxSilenceNs, nowNs - (consumedCount++ == 0 ? intendedNs : lastArrivalNs));
        lastArrivalNs = nowNs;
        standingQueue.record(intendedNs, nowNs);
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

    /** Counts each change to false as a disconnect. */
    synchronized void observe(final boolean isSubscribed) {
        disconnectCount += wasSubscribed && !isSubscribed ? 1 : 0;
        wasSubscribed = isSubscribed;
    }

    /** A reliable transport owes nothing to a peer that it has disconnected. */
    @Override
    synchronized boolean isConsistent(final long messageCount) {
        return disconnectCount > 0 || super.isConsistent(messageCount);
    }

    /** Ends the measurement of its rate, because it may run out of messages once the publisher has stopped. */
    synchronized void onLoadEnd(final long startNs, final long endNs) {
        consumedUnderLoadCount = consumedCount;
        maxSilenceNs = Math.max(maxSilenceNs, endNs - (consumedCount == 0 ? startNs : lastArrivalNs));
    }

    /**
     * Returns the results of a drained phase.
     *
     * @param forwardedCount the messages that the server has fanned out.
     * @param durationNs the time from the start of the phase to the end of the load.
     */
    synchronized BadSubscriberReport report(
            final PacedSender sender, final long forwardedCount, final long durationNs) {
        final long lostCount = Math.max(0, forwardedCount - receivedCount());
        return new BadSubscriberReport(
                consumedUnderLoadCount * NS_PER_SECOND / durationNs,
                Math.max(0, sender.accepted() - consumedCount - lostCount),
                lostCount,
                gapCount(forwardedCount),
                disconnectCount,
                maxSilenceNs,
                standingQueue.fractionOf(sender));
    }
}
