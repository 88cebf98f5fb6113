package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.common.workload.RandomMessage;
import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.DeliveryLog;
import io.fizeau.bench.fork.load.PacedSender;
import io.fizeau.bench.fork.load.PacedSink;
import io.fizeau.bench.fork.load.PhaseReport;
import io.fizeau.bench.fork.load.ScheduledLoad;
import io.fizeau.bench.fork.load.ServerProgress;
import io.fizeau.bench.protocol.DeliveryCounts;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.SendStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.CompilerControl;

/**
 * An open-loop fan-out. A publisher sends on a schedule, and the server sends each message to every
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
    private final FanOutSettings settings;
    private final FanOutConnections connections;

    private long startNs;
    private long durationNs; // finish() writes this and the following fields
    private double backloggedPerSecond;
    private long unsentCount;

    /**
     * Connects the publisher and the subscribers.
     *
     * @param maxPhaseSeconds the planned duration of the longest phase. A phase that overruns it closes by itself.
     */
    public FanOutLoad(final FanOutNetwork network, final FanOutSettings settings, final double maxPhaseSeconds) {
        this.context = network.publisher();
        this.settings = settings;
        this.deadlineNs = settings.deadlineNs();
        this.maxPhaseNs =
                (long) (maxPhaseSeconds * NS_PER_SECOND) + settings.arrivals().maxIntervalNs() + MAX_OVERRUN_NS;
        final double ratePerSecond = settings.arrivals().ratePerSecond();

        this.sender = new PacedSender(
                settings.arrivals().newSchedule(),
                ratePerSecond,
                deadlineNs,
                System::nanoTime,
                new PublisherSink(context.settings().messageBytes()));
        this.tracker = new CopyTracker(sender, settings, maxPhaseNs);

        this.connections = new FanOutConnections(network, settings, phase, tracker);
    }

    /**
     * Starts a phase with empty buffers. Its schedule starts with the first {@link #publish()}.
     *
     * @param check how client and server validate each message.
     */
    public void begin(final MessageCheck check) {
        connections.awaitDepartures();
        begin(check, true, lifetimeNs());
    }

    private void begin(final MessageCheck check, final boolean isThrottled, final long lifetimeNs) {
        tracker.reset();
        connections.subscribers().forEach(Subscriber::reset);
        phase.openNext(check, isThrottled && settings.slow().isPresent());
        sender.begin(phase.id());
        connections.beginPublishing(check, phase.id(), lifetimeNs);
        startNs = System.nanoTime();
    }

    /** Starts a phase for {@link #publishEarly()}, in which no subscriber is slow. */
    public void beginWarmUp() {
        begin(MessageCheck.SEQUENCE, false, lifetimeNs());
    }

    private long lifetimeNs() {
        return maxPhaseNs + Math.max(MIN_WAIT_NS, deadlineNs);
    }

    /** Waits for the next intended send time, publishes a message, and returns its sequence number. */
    @CompilerControl(CompilerControl.Mode.DONT_INLINE) // warm-up and JMH must run the same compiled code
    public long publish() {
        if (sender.accepted() == 0) {
            startNs = System.nanoTime();
            phase.closeBy(startNs + lifetimeNs());
        }
        return sender.sendNext();
    }

    /**
     * Publishes as soon as the previous message is complete, and at the intended send time at the latest. This warms
     * up {@link #publish()} at a high rate. It moves the schedule, so the phase's latencies must be discarded.
     */
    public long publishEarly() {
        if (!phase.isThrottled() && System.nanoTime() - startNs > maxPhaseNs) {
            discard();
            beginWarmUp();
        }
        awaitComplete(sender.accepted(), sender.nextIntendedNs());
        sender.advanceSchedule(System.nanoTime() + EARLY_SEND_DELAY_NS);
        return publish();
    }

    /**
     * Runs an unrecorded phase that lets the slow subscriber's buffers fill, if there is one. Otherwise the first back
     * pressure would deoptimize client and server during the measurement.
     */
    public void warmUpBackPressure() {
        if (settings.slow().isPresent()) {
            begin(MessageCheck.SEQUENCE, true, lifetimeNs());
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

        durationNs = Math.max(1, Math.min(nowNs - startNs, phase.closeNs() - startNs));
        backloggedPerSecond = tracker.backloggedPerSecond(startNs + durationNs);
        connections.bad().ifPresent(bad -> bad.onLoadEnd(startNs, startNs + durationNs));
        phase.closeBy(nowNs + deadlineNs);
        unsentCount = sender.finish(endNs, phase.closeNs());
        awaitComplete(sender.accepted(), phase.closeNs());
        closeAndDrain();
    }

    /** Ends the phase without waiting for the deadline, drains the buffers, and checks the delivery. */
    public void discard() {
        closeAndDrain();
        checkDelivery(connections.subscribers());
    }

    private void closeAndDrain() {
        phase.closeBy(System.nanoTime());
        connections.drain();
    }

    /** Checks the delivery, and returns the results of the phase. Call it once after {@link #finish()}. Makes one control round trip. */
    public FanOutReport report() {
        final ServerProgress server = checkDelivery(connections.subscribers());
        final PhaseReport lastCopy = tracker.reportLastCopies(unsentCount, server.corrupt(), durationNs);
        final long scheduledCount = lastCopy.counts().scheduled();
        final boolean hasBacklog = FanOutTrial.hasBacklog(lastCopy.standingQueueFraction());
        return new FanOutReport(
                lastCopy,
                tracker.withCopyCounts(lastCopy.counts()),
                tracker.drainCopyLatencies(scheduledCount),
                tracker.missingCopyCount(scheduledCount),
                server.received(),
                hasBacklog ? backloggedPerSecond : tracker.completeCount() * NS_PER_SECOND / durationNs,
                connections.bad().map(bad -> bad.report(sender, server.received())));
    }

    /** Checks both hops of a drained phase, and returns the server's counters. Waits for messages that a marker has overtaken. */
    private ServerProgress checkDelivery(final List<Subscriber> receivers) {
        long missingCount = 0;
        long lastProgressNs = System.nanoTime();
        while (true) {
            final ServerProgress server = connections.publisher().requestProgress();
            final DeliveryCounts counts = delivery(server, receivers);
            if (counts.lost() != missingCount) {
                missingCount = counts.lost();
                lastProgressNs = System.nanoTime();
            }
            if (!counts.isPending(context.settings().guarantees())
                    || System.nanoTime() - lastProgressNs > context.settings().timeoutNs()) {
                connections.publisher().checkDelivery(counts);
                return server;
            }
            connections.pollAll();
        }
    }

    private DeliveryCounts delivery(final ServerProgress server, final List<Subscriber> receivers) {
        final long corruptCount = server.corrupt() + tracker.corruptCount();
        if (corruptCount > 0) {
            throw connections
                    .publisher()
                    .deliveryFailure("the transport corrupts messages: " + corruptCount
                            + " arrived with a wrong length or content");
        }
        final DeliveryCounts atServer = server.delivery(sender.accepted());
        if (atServer.violation(context.settings().guarantees()).isPresent()) {
            return atServer; // each subscriber would count the same fault again
        }
        return receivers.stream()
                .map(receiver -> receiver.delivery(sender.accepted() - server.expired()))
                .reduce(DeliveryCounts.NONE, DeliveryCounts::plus);
    }

    /**
     * Runs a phase in which the server and the subscribers verify the full payload, with one message in
     * flight.
     *
     * @throws TransportException if a copy is corrupt, or a reliable transport loses one.
     */
    public void verify(final int messageCount) {
        begin(MessageCheck.CONTENT, false, 0);
        for (int i = 0; i < messageCount; i++) {
            sender.sendNow();
            connections.drain();
        }
        discard();
    }

    /** Sends messages that the server only consumes, and blocks until it has. */
    void sendToServerOnly(final int messageCount) {
        phase.openNext(MessageCheck.SEQUENCE, false);
        sender.begin(phase.id());
        connections
                .publisher()
                .begin(ServerRole.SINK, MessageCheck.SEQUENCE, context.runId(), phase.id(), Long.MAX_VALUE);
        for (int i = 0; i < messageCount; i++) {
            sender.sendNow();
        }
        checkDelivery(List.of());
    }

    /** Polls all nodes between two phases. */
    void keepAlive() {
        connections.pollAll();
    }

    /** Returns the stream to the subscriber that the link observes. All others get the messages too, and verify every byte. */
    ScheduledLoad observedStream() {
        return new ObservedStream(
                connections.subscribers().get(settings.hop().observedReceiver(settings.receiverCount())));
    }

    /** Returns whether the healthy subscribers got the messages in time, and so did the bad one unless it is throttled. */
    private boolean awaitComplete(final long messageCount, final long waitDeadlineNs) {
        final Optional<BadSubscriber> bad = connections.bad();
        while (tracker.completeCount() < messageCount
                || (bad.isPresent() && !phase.isThrottled() && bad.get().consumedCount() < messageCount)) {
            if (System.nanoTime() - waitDeadlineNs >= 0) {
                return false;
            }
            connections.pollOrIdle();
        }
        return true;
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

    private final class ObservedStream implements ScheduledLoad {
        private final Subscriber subscriber;

        ObservedStream(final Subscriber subscriber) {
            this.subscriber = subscriber;
        }

        @Override
        public double ratePerSecond() {
            return settings.arrivals().ratePerSecond();
        }

        /** A group keeps its state in the sender, which a new receiver would not reset. */
        @Override
        public void reconnect() {
            if (!settings.isGroup()) {
                connections.subscribe(subscriber);
            }
        }

        @Override
        public void logDeliveriesInto(final DeliveryLog log) {
            subscriber.logDeliveriesInto(log);
        }

        @Override
        public void begin(final MessageCheck check) {
            FanOutLoad.this.begin(MessageCheck.CONTENT, false, 0);
        }

        @Override
        public long nextIntendedNs() {
            return sender.nextIntendedNs();
        }

        @Override
        public long sendNext() {
            return sender.sendNext();
        }

        @Override
        public long sendWindowed(final int window) {
            awaitComplete(sender.accepted() - window + 1, System.nanoTime() + deadlineNs);
            return sender.sendNow();
        }

        @Override
        public boolean drain() {
            sender.pause();
            return awaitComplete(sender.accepted(), System.nanoTime() + deadlineNs);
        }

        @Override
        public void checkLoss() {
            discard();
        }

        @Override
        public void finish() {
            discard();
        }
    }
}
