package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.PacedSender;
import io.fizeau.bench.fork.load.ResponseTracker;
import io.fizeau.bench.fork.load.StandingQueue;
import io.fizeau.bench.protocol.DeliveryCounts;
import io.fizeau.core.transport.Delivery;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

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
    private static final int INITIAL_MESSAGES = 1 << 22;

    private final boolean isDroppable;
    private final long intervalNs;
    private final StandingQueue standingQueue = new StandingQueue();
    private final BitSet arrived = new BitSet(INITIAL_MESSAGES); // by sequence number

    private long nextConsumeNs = System.nanoTime(); // this and the following fields are guarded by this
    private long consumedCount;
    private double ratePerSecond;
    private long firstArrivalNs;
    private long lastArrivalNs;
    private long minLatencyNs;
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
        arrived.clear();
        minLatencyNs = Long.MAX_VALUE;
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
        maxSilenceNs = Math.max(maxSilenceNs, consumedCount == 0 ? 0 : nowNs - lastArrivalNs);
        firstArrivalNs = consumedCount == 0 ? nowNs : firstArrivalNs;
        consumedCount += arrived.get(index(sequence)) ? 0 : 1;
        minLatencyNs = Math.min(minLatencyNs, nowNs - intendedNs);
        tracker.onBadCopy(sequence);
        lastArrivalNs = nowNs;
        standingQueue.record(intendedNs, nowNs);
        return Delivery.CONSUMED;
    }

    @Override
    synchronized void onArrival(final long sequence) {
        arrived.set(index(sequence));
    }

    private static int index(final long sequence) {
        return (int) Math.min(ResponseTracker.MAX_MESSAGES, sequence);
    }

    private boolean tryAcquire(final long nowNs) {
        final long creditNs = consumedCount == 0 ? 0 : Math.min(MAX_CREDIT_NS, nowNs - nextConsumeNs);
        if (creditNs < 0) {
            return false;
        }
        nextConsumeNs = nowNs - creditNs + intervalNs;
        return true;
    }

    /** Returns the number of distinct messages that it consumed while the phase was open. */
    synchronized long consumedCount() {
        return consumedCount;
    }

    /** Counts each change to false as a disconnect. */
    synchronized void observe(final boolean isSubscribed) {
        disconnectCount += wasSubscribed && !isSubscribed ? 1 : 0;
        wasSubscribed = isSubscribed;
    }

    /** A reliable transport owes nothing to a peer that it has disconnected. */
    @Override
    synchronized DeliveryCounts delivery(final long messageCount) {
        return disconnectCount > 0 ? DeliveryCounts.NONE : super.delivery(messageCount);
    }

    /** Ends the measurement of its rate, because it may run out of messages once the publisher has stopped. */
    synchronized void onLoadEnd(final long startNs, final long endNs) {
        if (consumedCount == 0) {
            ratePerSecond = 0;
            maxSilenceNs = endNs - startNs;
            return;
        }
        final long pathStartNs = startNs + minLatencyNs;
        ratePerSecond = consumedCount * NS_PER_SECOND / Math.max(1, endNs - pathStartNs);
        maxSilenceNs = Math.max(maxSilenceNs, Math.max(firstArrivalNs - pathStartNs, endNs - lastArrivalNs));
    }

    /**
     * Returns the results of a drained phase.
     *
     * @param forwardedCount the messages that the server has fanned out.
     */
    synchronized BadSubscriberReport report(final PacedSender sender, final long forwardedCount) {
        final long lostCount = Math.max(0, forwardedCount - arrived.cardinality());
        final long gapCount = IntStream.range(0, index(forwardedCount))
                .filter(index -> !arrived.get(index) && (index == 0 || arrived.get(index - 1)))
                .count();
        return new BadSubscriberReport(
                ratePerSecond,
                Math.max(0, sender.accepted() - consumedCount - lostCount),
                lostCount,
                gapCount,
                disconnectCount,
                maxSilenceNs,
                standingQueue.fractionOf(sender),
                tracker.blockedFraction());
    }
}
