package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.LoadConnection;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.Delivery;
import org.agrona.DirectBuffer;

/** A subscriber that consumes each copy at once, and whose latency is measured. Runs on the delivering thread. */
final class Subscriber extends LoadConnection {
    private final FanOutPhase phase;
    private final CopyTracker tracker;
    private final int index;
    private final MessageContent content = new MessageContent();

    Subscriber(final ClientContext context, final FanOutPhase phase, final CopyTracker tracker, final int index) {
        super(context);
        this.phase = phase;
        this.tracker = tracker;
        this.index = index;
    }

    @Override
    protected Delivery onResponse(final DirectBuffer buffer, final int offset, final int length) {
        final long nowNs = System.nanoTime();
        if (BenchmarkFrame.phaseId(buffer, offset) != phase.id() || !phase.isOpenAt(nowNs)) {
            tracker.onStale();
        } else if (phase.isContentChecked() && !content.isIntact(buffer, offset, length)) {
            tracker.onCorrupt();
        } else {
            tracker.onCopy(
                    index, BenchmarkFrame.sequence(buffer, offset), BenchmarkFrame.intendedNs(buffer, offset), nowNs);
        }
        return Delivery.CONSUMED;
    }

    @Override
    protected void onCorrupt() {
        tracker.onCorrupt();
    }
}
