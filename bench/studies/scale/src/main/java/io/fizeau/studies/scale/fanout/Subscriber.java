package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.DeliveryLog;
import io.fizeau.bench.fork.load.DeliveryThread;
import io.fizeau.bench.fork.load.LoadConnection;
import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.bench.protocol.ControlFrameType;
import io.fizeau.bench.protocol.DeliveryCounts;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.SequenceTracker;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.GroupReceiver;
import java.util.OptionalLong;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A receiver of a fan-out, on its own connection or in the server's group. It checks the sequence of all copies of a phase, also of
 * those that arrive too late to be measured. Copies arrive on the delivering thread; all else runs on the publishing thread.
 */
abstract class Subscriber extends LoadConnection {
    private static final int POLL_LIMIT = 64;

    final FanOutPhase phase;
    final CopyTracker tracker;
    private final ClientContext context;
    private final MessageContent content = new MessageContent();
    private @Nullable GroupReceiver group;
    private volatile long markerId; // written by the delivering thread

    private @Nullable DeliveryLog deliveries; // this and the following fields are guarded by this
    private final SequenceTracker sequences = new SequenceTracker();

    Subscriber(final ClientContext context, final FanOutPhase phase, final CopyTracker tracker) {
        super(context);
        this.context = context;
        this.phase = phase;
        this.tracker = tracker;
    }

    /** Handles an intact copy of the open phase. Hot path. */
    abstract Delivery onCopy(long sequence, long intendedNs, long nowNs);

    /** Notes a consumed copy of this phase, even if the phase has closed. */
    void onArrival(final long sequence) {}

    /** Returns whether the server may drop its copies. */
    boolean isDroppable() {
        return false;
    }

    /** Leaves its earlier subscription, if any. Then it starts to join the group, or else connects and blocks until it has subscribed. */
    final void subscribe(final OptionalLong groupId) {
        unsubscribe();
        if (groupId.isPresent()) {
            group = context.node().joinGroup(context.address(), groupId.getAsLong(), this::dispatch);
        } else {
            connect(DeliveryThread.LOOP);
            controlChannel()
                    .begin(
                            isDroppable() ? ServerRole.LOSSY_SUBSCRIBER : ServerRole.SUBSCRIBER,
                            MessageCheck.SEQUENCE,
                            runId,
                            0,
                            0);
        }
    }

    final void unsubscribe() {
        CloseHelper.close(group);
        close();
    }

    final boolean isSubscribed() {
        return group == null ? connection().state() == ConnectionState.OPEN : group.isJoined();
    }

    final int pollGroup() {
        return group == null ? 0 : group.poll(POLL_LIMIT);
    }

    /** Starts a phase. */
    synchronized void reset() {
        sequences.reset();
    }

    final synchronized void logDeliveriesInto(final DeliveryLog log) {
        deliveries = log;
    }

    @Override
    protected final synchronized Delivery onResponse(final DirectBuffer buffer, final int offset, final int length) {
        final long nowNs = System.nanoTime();
        final long sequence = BenchmarkFrame.sequence(buffer, offset);
        final long intendedNs = BenchmarkFrame.intendedNs(buffer, offset);
        if (BenchmarkFrame.phaseId(buffer, offset) != phase.id()) {
            tracker.onStale();
            return Delivery.CONSUMED;
        }
        if (sequence < 0 || (phase.isContentChecked() && !content.isIntact(buffer, offset, length))) {
            onCorrupt();
            return Delivery.CONSUMED;
        }
        if (!phase.isOpenAt(nowNs)) {
            tracker.onStale();
        } else if (onCopy(sequence, intendedNs, nowNs) == Delivery.RETRY) {
            return Delivery.RETRY;
        }
        onArrival(sequence);
        sequences.onMessage(sequence);
        if (deliveries != null) {
            deliveries.record(intendedNs, nowNs);
        }
        return Delivery.CONSUMED;
    }

    @Override
    protected final void onControl(final DirectBuffer buffer, final int offset) {
        if (ControlFrame.type(buffer, offset) == ControlFrameType.MARKER) {
            markerId = BenchmarkFrame.sequence(buffer, offset);
        }
        super.onControl(buffer, offset);
    }

    @Override
    protected final void onCorrupt() {
        tracker.onCorrupt();
    }

    /** Returns the ID of the latest marker that has arrived. */
    final long markerId() {
        return markerId;
    }

    /** Returns the number of copies in this phase. */
    final synchronized long receivedCount() {
        return sequences.arrivalCount();
    }

    /** Returns the deviations for which the transport is responsible, given the number of forwarded messages. */
    synchronized DeliveryCounts delivery(final long messageCount) {
        final DeliveryCounts counts = sequences.counts(messageCount);
        return isDroppable() ? counts.withoutLoss() : counts;
    }
}
