package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.common.workload.RandomMessage;
import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.OpenLoopCounts;
import io.fizeau.bench.fork.load.PacedSender;
import io.fizeau.bench.fork.load.PacedSink;
import io.fizeau.bench.fork.load.PhaseReport;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.SendStatus;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.CompilerControl;

/**
 * An open-loop fan-out. A publisher sends on a schedule, and the server sends a copy of each message to every
 * subscriber. Publisher and subscribers share this process and its clock. Latency counts from the intended send time,
 * so it is free of coordinated omission.
 *
 * <p>Confined to the thread that polls the node. Copies arrive on that thread or on the transport's internal threads.
 * Every method that sends or waits throws {@link TransportException} if a connection closes, the server exits, or
 * nothing arrives for the timeout.
 */
public final class FanOutLoad implements AutoCloseable {
    private static final double NS_PER_SECOND = 1e9;

    /** The time by which JMH may end an iteration late, in addition to one send interval. */
    private static final long MAX_OVERRUN_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The minimum wait for a copy where its latency is not the subject, because the deadline may be very short. */
    private static final long MIN_WAIT_NS = TimeUnit.SECONDS.toNanos(1);

    /** The delay of an early send. It is long enough that the sender's wait loop still runs. */
    private static final long EARLY_SEND_DELAY_NS = 2_000;

    private static final long BACK_PRESSURE_WARM_UP_NS = TimeUnit.SECONDS.toNanos(2);

    private final ClientContext context;
    private final long deadlineNs;
    private final long maxPhaseNs;
    private final FanOutPhase phase = new FanOutPhase();
    private final PacedSender sender;
    private final CopyTracker tracker;
    private final Optional<SlowSubscriber> slow;
    private final FanOutConnections connections;

    private long startNs;
    private long durationNs; // finish() writes this and the following fields
    private long deliveredCount;
    private long unsentCount;

    /**
     * Connects the publisher and the subscribers.
     *
     * @param context its node must be polled by this thread without blocking, or have internal threads.
     * @param maxPhaseSeconds the planned duration of the longest phase. A phase that overruns it closes by itself.
     */
    public FanOutLoad(final ClientContext context, final FanOutSettings settings, final double maxPhaseSeconds) {
        this.context = context;
        this.deadlineNs = settings.deadlineNs();
        this.maxPhaseNs =
                (long) (maxPhaseSeconds * NS_PER_SECOND) + settings.arrivals().maxIntervalNs() + MAX_OVERRUN_NS;
        final double ratePerSecond = settings.arrivals().ratePerSecond();
        final long maxMessages = (long) Math.ceil(ratePerSecond * maxPhaseSeconds);
        this.sender = new PacedSender(
                settings.arrivals().newSchedule(),
                ratePerSecond,
                deadlineNs,
                System::nanoTime,
                new PublisherSink(context.settings().messageBytes()));
        this.tracker = new CopyTracker(sender, settings, maxMessages);
        this.slow = settings.slow().map(subscription -> new SlowSubscriber(context, phase, tracker, subscription));
        this.connections = new FanOutConnections(context, settings, phase, tracker, slow);
    }

    /**
     * Starts a phase with empty buffers. Its schedule starts with the first {@link #publish()}.
     *
     * @param check how client and server validate each message.
     */
    public void begin(final MessageCheck check) {
        tracker.reset();
        slow.ifPresent(SlowSubscriber::reset);
        phase.openNext(check);
        sender.begin(phase.id());
        connections.publisher().begin(ServerRole.PUBLISHER, check, context.runId(), phase.id(), 0);
        startNs = System.nanoTime();
    }

    /** Waits for the next intended send time, publishes a message, and returns its sequence number. */
    @CompilerControl(CompilerControl.Mode.DONT_INLINE) // warm-up and JMH must run the same compiled code
    public long publish() {
        if (sender.accepted() == 0) {
            startNs = System.nanoTime();
            phase.closeBy(startNs + maxPhaseNs + Math.max(MIN_WAIT_NS, deadlineNs));
        }
        return sender.sendNext();
    }

    /**
     * Publishes as soon as the previous message is complete, and at the intended send time at the latest. This warms
     * up {@link #publish()} at a high rate. It moves the schedule, so the phase's latencies must be discarded.
     */
    public long publishEarly() {
        awaitComplete(sender.accepted(), sender.nextIntendedNs());
        sender.advanceSchedule(System.nanoTime() + EARLY_SEND_DELAY_NS);
        return publish();
    }

    /**
     * Runs an unrecorded phase that lets the slow subscriber's buffers fill, if there is one. Otherwise the first back
     * pressure would deoptimize client and server during the measurement.
     */
    public void warmUpBackPressure() {
        if (slow.isPresent()) {
            begin(MessageCheck.SEQUENCE);
            phase.closeBy(startNs + BACK_PRESSURE_WARM_UP_NS);
            while (phase.isOpenAt(System.nanoTime())) {
                publishEarly();
            }
            discard();
        }
    }

    /**
     * Ends the phase: sends the overdue messages, waits for their copies until the deadline, and drains the buffers.
     * The slow subscriber stays slow until the deadline, so that the end of the load does not shorten any latency.
     */
    public void finish() {
        final long nowNs = System.nanoTime();
        final long endNs = startNs + Math.min(nowNs - startNs, maxPhaseNs);
        deliveredCount = tracker.completeCount();
        slow.ifPresent(SlowSubscriber::onLoadEnd);
        durationNs = Math.max(1, Math.min(nowNs - startNs, phase.closeNs() - startNs));
        phase.closeBy(nowNs + deadlineNs);
        unsentCount = sender.finish(endNs, phase.closeNs());
        awaitComplete(sender.accepted(), phase.closeNs());
        discard();
    }

    /** Ends the phase without waiting for the deadline, and drains the buffers. */
    public void discard() {
        phase.closeBy(System.nanoTime());
        connections.drain();
    }

    /** Returns the results of the phase. Call it once after {@link #finish()}. Makes one control round trip. */
    public FanOutReport report() {
        final long serverCorruptCount =
                connections.publisher().requestProgress().corrupt();
        final PhaseReport lastCopy = tracker.reportLastCopies(unsentCount, serverCorruptCount, durationNs);
        final long scheduledCount = lastCopy.counts().scheduled();
        return new FanOutReport(
                lastCopy,
                tracker.withCopyCounts(lastCopy.counts()),
                tracker.drainCopyLatencies(scheduledCount),
                tracker.missingCopyCount(scheduledCount),
                deliveredCount * NS_PER_SECOND / durationNs,
                slow.map(subscriber -> subscriber.report(sender, durationNs)));
    }

    /**
     * Runs a phase in which the server and the measured subscribers verify the full payload, with one message in
     * flight.
     *
     * @throws TransportException if a copy is corrupt, or a reliable transport loses one.
     */
    public void verify(final int messageCount) {
        begin(MessageCheck.CONTENT);
        for (int i = 0; i < messageCount; i++) {
            sender.sendNow();
            connections.drain();
        }
        unsentCount = 0;
        durationNs = Math.max(1, System.nanoTime() - startNs);
        final boolean isReliable = context.settings().guarantees().has(Guarantee.RELIABLE);
        if (isReliable) {
            awaitComplete(messageCount, System.nanoTime() + Math.max(MIN_WAIT_NS, deadlineNs));
        }
        discard();
        final OpenLoopCounts counts = report().counts();
        if (counts.corrupt() > 0) {
            throw connections
                    .publisher()
                    .deliveryFailure("the transport corrupts messages: " + counts.corrupt()
                            + " arrived with a wrong length or content");
        }
        if (counts.lost() > 0 && isReliable) {
            throw connections
                    .publisher()
                    .deliveryFailure("the transport guarantees delivery, but " + counts.lost() + " of " + messageCount
                            + " messages did not reach every subscriber");
        }
    }

    private void awaitComplete(final long messageCount, final long waitDeadlineNs) {
        while (tracker.completeCount() < messageCount && System.nanoTime() - waitDeadlineNs < 0) {
            connections.pollOrIdle();
        }
    }

    /** Closes the connections; the node stays open. */
    @Override
    public void close() {
        connections.close();
    }

    /** Sends on the publisher's connection, and polls the subscribers while the sender waits. */
    private final class PublisherSink implements PacedSink {
        private final int messageBytes;
        private final RandomMessage message;
        private final MessageContent content = new MessageContent();

        PublisherSink(final int messageBytes) {
            this.messageBytes = messageBytes;
            this.message = new RandomMessage(messageBytes, BenchmarkFrame.HEADER_BYTES);
        }

        @Override
        public SendStatus offer(final long sequence, final long intendedNs) {
            BenchmarkFrame.writeHeader(
                    message.buffer(), 0, context.runId(), phase.id(), sequence, intendedNs, messageBytes);
            if (phase.isContentChecked()) {
                content.fill(message.buffer(), 0);
            }
            return connections.publisher().connection().send(message.buffer(), 0, messageBytes);
        }

        @Override
        public void prepareNext() {
            message.refresh();
            connections.onPublished();
        }

        @Override
        public void onRejected(final SendStatus status) {
            connections.publisher().onNotAccepted(status, connections.progress());
            connections.poll();
        }

        @Override
        public void poll() {
            connections.poll();
        }

        @Override
        public void idle(final long waitDeadlineNs) {
            connections.pollOrIdle();
        }
    }
}
