package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.core.transport.Delivery;

/** A subscriber that consumes each copy at once, and whose latency is the result. */
final class HealthySubscriber extends Subscriber {
    private final int index;

    HealthySubscriber(
            final ClientContext context, final FanOutPhase phase, final CopyTracker tracker, final int index) {
        super(context, phase, tracker);
        this.index = index;
    }

    @Override
    Delivery onCopy(final long sequence, final long intendedNs, final long nowNs) {
        tracker.onCopy(index, sequence, intendedNs, nowNs);
        return Delivery.CONSUMED;
    }
}
