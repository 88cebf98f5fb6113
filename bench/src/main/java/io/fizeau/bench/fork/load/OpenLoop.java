package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.common.workload.ReplayTrace;
import io.fizeau.bench.protocol.DeliveryCounts;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.poll.PollLog;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.CompilerControl;

/**
 * An open-loop load generator. It sends on a schedule that is independent of the responses, and measures latency from
 * the intended send time. The result is the latency under load, free of coordinated omission.
 *
 * <p>Confined to the thread that polls the node. Depending on the settings, responses are delivered on that thread, on
 * the transport's internal threads, or on receiver threads.
 */
public final class OpenLoop implements ScheduledLoad, AutoCloseable {
    private static final int POLL_LIMIT = 64;
    private static final int IDLES_PER_CHECK = 4096;

    /** The delay of an early send. It is long enough that the sender's wait loop still runs. */
    private static final long EARLY_SEND_DELAY_NS = 2_000;
    /**
     * The maximum number of missing responses in a verification phase. The loop waits a full deadline for each missing
     * response.
     */
    private static final int MAX_MISSED_RESPONSES = 10;

    private static final long JOIN_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

    private final ClientContext context;
    private final LoadSettings settings;
    private final OpenLoopSettings loopSettings;
    private final ThreadFactory threadFactory;
    private final RequestWriter requests;
    private final @Nullable SizeClassRecorder sizeClasses;
    private final @Nullable SizeClassSender perSize;
    private final PacedSender sender;
    private final List<ResponseTracker> trackers = new ArrayList<>();
    private final List<OpenLoopConnection> connections = new ArrayList<>();
    private final List<ReceiverThread> receivers = new ArrayList<>();
    private final ConnectionSink sink = new ConnectionSink();
    private final PhaseState phaseState = new PhaseState();
    private final InFlightTimer inFlight = new InFlightTimer();
    private final StallDetector stallDetector;
    private int phase;
    private long startNs;
    private long elapsedNs; // finish() writes this field, unsentCount and serverCorruptCount.
    private long unsentCount;
    private long serverCorruptCount;
    private long maxPhaseNs = Long.MAX_VALUE;
    private long previousStaleCount;
    private long unansweredCount; // of earlier phases; only so many stale responses are not duplicates
    private long pollCount;
    private long usefulPollCount;

    /**
     * Connects to an {@link EchoHandler}. The calling thread must be allowed to poll the node until this returns, and
     * afterwards unless there are receiver threads.
     *
     * @param loopSettings the offered load.
     * @param threadFactory the factory of the receiver threads.
     * @throws TransportException if the connection times out.
     */
    public OpenLoop(
            final ClientContext context, final OpenLoopSettings loopSettings, final ThreadFactory threadFactory) {
        this.context = context;
        this.stallDetector = context.stallDetector();
        this.settings = context.settings();
        this.loopSettings = loopSettings;
        this.threadFactory = threadFactory;
        this.requests = new RequestWriter(settings, context.runId());
        this.sizeClasses = SizeClassRecorder.of(settings.workload());
        this.perSize =
                loopSettings.isPerSize() ? new SizeClassSender(context, connections, loopSettings.deadlineNs()) : null;
        this.sender = new PacedSender(
                replayedTrace()
                        .<SendSchedule>map(trace -> new TraceSchedule(trace, ratePerSecond()))
                        .orElseGet(loopSettings.arrivals()::newSchedule),
                loopSettings.arrivals().ratePerSecond(),
                loopSettings.deadlineNs(),
                this::nowNs,
                sink);
        try {
            connectAll();
            startReceivers();
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /**
     * Replaces the connections between two phases, so that the transport forgets what it has learnt about the path. The new
     * ones have no delivery log.
     *
     * @throws TransportException if the connection times out.
     */
    @Override
    public void reconnect() {
        close();
        receivers.clear();
        connections.clear();
        previousStaleCount = 0;
        connectAll();
        startReceivers();
    }

    /** Preallocates the state for a phase of the given duration, so that the phase does not allocate. */
    public void reserve(final double seconds) {
        final long durationNs = (long) (seconds * TimeUnit.SECONDS.toNanos(1));
        final long messageCount = replayedTrace()
                .map(trace -> trace.countWithin(durationNs, ratePerSecond()) + 1)
                .orElse((long) Math.ceil(ratePerSecond() * seconds));
        replayedTrace().ifPresent(trace -> sender.setPlannedDuration(durationNs));
        trackers.forEach(tracker -> tracker.reserve(messageCount));
    }

    /**
     * Records the arrival time of each response into a log, starting with the next phase.
     *
     * @throws TransportException if there are multiple connections, whose responses may arrive on different threads.
     */
    @Override
    public void logDeliveriesInto(final DeliveryLog log) {
        if (connections.size() != 1) {
            throw TransportException.badRequest(
                    "connections=" + connections.size() + " is not allowed: deliveries are logged on 1 connection");
        }
        connections.get(0).logDeliveriesInto(log);
    }

    /**
     * Starts a phase. The first message is scheduled one interval after the first {@link #sendNext()}.
     *
     * @param check how client and server validate each message.
     * @throws TransportException if the server does not respond.
     */
    @Override
    public void begin(final MessageCheck check) {
        phase++;
        unansweredCount += missingCount();
        requests.begin(phase, check);
        if (sizeClasses != null) {
            sizeClasses.reset();
        }
        if (perSize != null) {
            perSize.begin(phase, check);
        }
        sender.begin(phase);
        trackers.forEach(ResponseTracker::open);
        phaseState.open(phase, check);
        pollCount = -sumOverReceivers(receiver -> receiver.pollCount);
        usefulPollCount = -sumOverReceivers(receiver -> receiver.usefulPollCount);
        LoadConnection.beginAll(connections, check, phase);
        startNs = System.nanoTime();
        inFlight.reset(startNs);
    }

    /**
     * Waits for the next intended send time, and sends a message.
     *
     * @return the sequence number, for the benchmark to consume.
     * @throws TransportException if the connection closes or the server has exited.
     */
    @CompilerControl(CompilerControl.Mode.DONT_INLINE) // warm-up and JMH must run the same compiled code
    @Override
    public long sendNext() {
        return sender.sendNext();
    }

    /**
     * Sends the next message as soon as none is in flight, and at its intended send time at the latest. This warms up
     * {@link #sendNext()} at a high rate without overloading the server. It moves the schedule, so the phase's latencies
     * must be discarded.
     *
     * @return the message's sequence.
     * @throws TransportException if the connection closes or the server has exited.
     */
    public long sendEarly() {
        final long intendedNs = sender.nextIntendedNs();
        while (responseCount() < sender.accepted() && nowNs() - intendedNs < 0) {
            sink.idle(intendedNs);
        }
        sink.idlesUntilCheck = 0; // otherwise the periodic checks are compiled during the measurement
        sender.advanceSchedule(nowNs() + EARLY_SEND_DELAY_NS);
        return sendNext();
    }

    /**
     * Sends a message as soon as fewer than {@code window} are in flight, ignoring the schedule: a windowed closed
     * loop. Must not be mixed with {@link #sendNext()} in a phase.
     *
     * @param window the maximum number of messages in flight, at least 1.
     * @return the sequence number.
     * @throws TransportException on a timeout, a closed connection or an exited server.
     */
    @Override
    public long sendWindowed(final int window) {
        while (sender.accepted() - responseCount() >= window) {
            sink.idle(Long.MAX_VALUE);
        }
        return sender.sendNow();
    }

    /** Returns the intended send time of the next {@link #sendNext()}. Starts or resumes the schedule. */
    @Override
    public long nextIntendedNs() {
        return sender.nextIntendedNs();
    }

    /**
     * Pauses the schedule, and waits for all responses. Sends nothing, not even an overdue message.
     *
     * @return false if a response is still missing at the deadline.
     */
    @Override
    public boolean drain() {
        sender.pause();
        return awaitResponses(System.nanoTime() + loopSettings.deadlineNs());
    }

    private boolean awaitResponses(final long endNs) {
        while (responseCount() < sender.accepted() && System.nanoTime() - endNs < 0) {
            sink.idle(endNs);
        }
        inFlight.onDrained(System.nanoTime());
        return responseCount() >= sender.accepted();
    }

    /** Returns {@link LatencyRecorder#tailEpisodes} of this phase's response times: the maximum over the connections, as in the report. */
    public long tailEpisodes(final double percentile) {
        long episodes = 0;
        for (int i = 0; i < trackers.size(); i++) {
            episodes = Math.max(episodes, trackers.get(i).responseTimes.tailEpisodes(percentile));
        }
        return episodes;
    }

    /** Ends the schedule of the current phase after the given time, even if back pressure holds up its last send for longer. */
    public void limitPhase(final long durationNs) {
        maxPhaseNs = durationNs;
    }

    /** Makes one unrecorded round trip on each connection. */
    public void ping() {
        for (int i = 0; i < connections.size(); i++) {
            connections.get(i).controlChannel().ping(false);
        }
    }

    /**
     * Calls {@link #finish()} and returns the {@link #report()}.
     *
     * @throws TransportException if the server does not respond.
     */
    public PhaseReport endPhase() {
        finish();
        return report();
    }

    /**
     * Ends the phase: sends the overdue messages, waits for the responses, and closes the trackers.
     * Between {@link #begin} and the return of this method, the loop itself allocates only a few hundred bytes.
     *
     * @throws TransportException if the server does not respond, or the transport has violated a guarantee.
     */
    @Override
    public void finish() {
        final long endNs = System.nanoTime();
        elapsedNs = Math.max(1, Math.min(maxPhaseNs, endNs - startNs));
        maxPhaseNs = Long.MAX_VALUE;
        unsentCount = sender.finish(startNs + elapsedNs, endNs + loopSettings.deadlineNs());
        if (!awaitResponses(endNs + loopSettings.deadlineNs())) {
            while (perSize != null && perSize.hasBacklog()) {
                sink.idle(Long.MAX_VALUE);
            }
            awaitBacklog();
            awaitOvertakenResponses();
        }
        trackers.forEach(ResponseTracker::close);
        serverCorruptCount = 0;
        DeliveryCounts atServer = DeliveryCounts.NONE;
        // A control response is handled on the delivering thread, so that thread has finished recording this phase.
        for (final ServerProgress server : LoadConnection.requestProgress(connections)) {
            serverCorruptCount += server.corrupt();
            atServer = atServer.plus(new DeliveryCounts(0, server.duplicated(), server.reordered()));
        }
        pollCount += sumOverReceivers(receiver -> receiver.pollCount);
        usefulPollCount += sumOverReceivers(receiver -> receiver.usefulPollCount);
        checkDelivery(atServer);
    }

    /** A control response follows the messages that are still queued, so these count as late and not as lost. */
    private void awaitBacklog() {
        final long responsesAtDeadline = responseCount();
        try {
            LoadConnection.requestProgress(connections);
        } catch (final TransportException e) {
            if (responseCount() == responsesAtDeadline
                    || firstControlChannel().connection().state() == ConnectionState.CLOSED) {
                throw e;
            }
            throw saturationFailure(settings.timeoutNs());
        }
    }

    /** Without ordering, a loss shows only as a whole timeout in which nothing arrives. A backlog gets two timeouts to drain. */
    private void awaitOvertakenResponses() {
        for (int waits = 0; responseDelivery().isPending(settings.guarantees()) && corruptCount() == 0; waits++) {
            if (waits == 2) {
                throw saturationFailure(waits * settings.timeoutNs());
            }
            final long earlierCount = responseCount();
            awaitResponses(System.nanoTime() + settings.timeoutNs());
            if (responseCount() == earlierCount) {
                return;
            }
        }
    }

    private TransportException saturationFailure(final long waitedNs) {
        final String description = "saturated: " + missingCount() + " messages were still waiting after "
                + TimeUnit.NANOSECONDS.toSeconds(waitedNs) + " s";
        context.peerMonitor().onSaturated(description);
        return firstControlChannel().failure(description);
    }

    /** Checks every phase, because the counters of a warm-up phase or of a repeated fork are discarded. */
    private void checkDelivery(final DeliveryCounts atServer) {
        if (corruptCount() + serverCorruptCount > 0) {
            context.peerMonitor().onDeliveryFault("the transport corrupts messages");
        } else {
            firstControlChannel().checkDelivery(responseDelivery());
            firstControlChannel().checkDelivery(atServer);
        }
    }

    private DeliveryCounts responseDelivery() {
        DeliveryCounts counts = new DeliveryCounts(missingCount(), Math.max(0, staleCount() - unansweredCount), 0);
        for (final ResponseTracker tracker : trackers) {
            counts = counts.plus(new DeliveryCounts(0, tracker.duplicateCount, tracker.reorderedCount));
        }
        return counts;
    }

    @Override
    public void checkLoss() {
        if (probeLoss() > 0) {
            awaitOvertakenResponses();
            checkDelivery(DeliveryCounts.NONE);
        }
    }

    private long probeLoss() {
        return connections.stream()
                        .allMatch(connection -> connection.controlChannel().probe())
                ? missingCount()
                : 0;
    }

    private long missingCount() {
        return sender.accepted() - responseCount();
    }

    /**
     * Returns the results of the phase. Call it once after {@link #finish()}. Copies a few megabytes of recorded data.
     */
    public PhaseReport report() {
        final long totalStaleCount = staleCount();
        replayedTrace()
                .ifPresent(trace -> sender.discountBursts(trace, sender.accepted() + unsentCount, ratePerSecond()));
        sender.transientDelayNs += trackers.stream()
                .mapToLong(tracker -> tracker.standingQueue.pauseNs())
                .max()
                .orElseThrow();
        final PhaseReport report = PhaseReport.of(
                sender, unsentCount, trackers, serverCorruptCount, totalStaleCount - previousStaleCount, elapsedNs);
        previousStaleCount = totalStaleCount;
        return report;
    }

    /**
     * Returns the response times of the last phase per size class; empty if the workload has only one class.
     *
     * @param counts the counters of that phase's {@link #report()}.
     */
    public List<SizeClassLatency> drainSizeClasses(final OpenLoopCounts counts) {
        return sizeClasses == null
                ? List.of()
                : sizeClasses.drain(counts.missing() > 0 ? counts.scheduled() : 0, loopSettings.deadlineNs());
    }

    /** Returns for how long the last phase had at least one message in flight. */
    public long inFlightNs() {
        return inFlight.totalNs();
    }

    /** Returns what the first messages of a phase put on the wire. */
    public OfferedBits offeredBits(final long messageCount) {
        return OfferedBits.of(settings, messageCount);
    }

    /** Returns the trace that sets the send times, if any. */
    public Optional<ReplayTrace> replayedTrace() {
        return settings.workload().trace();
    }

    /** Returns the mean offered rate in messages per second. */
    @Override
    public double ratePerSecond() {
        return loopSettings.arrivals().ratePerSecond();
    }

    private long staleCount() {
        long count = 0;
        for (final OpenLoopConnection connection : connections) {
            count += connection.staleCount.get();
        }
        return count;
    }

    private long corruptCount() {
        return trackers.stream().mapToLong(tracker -> tracker.corruptCount).sum();
    }

    private long nowNs() {
        final long nowNs = System.nanoTime();
        stallDetector.heartbeat(nowNs);
        return nowNs;
    }

    /**
     * Runs a phase in which client and server verify the full payload, with one message in flight.
     *
     * @param messageCount the number of messages.
     * @throws TransportException if a message is corrupt, or a reliable transport loses one.
     */
    public void verify(final int messageCount) {
        begin(MessageCheck.CONTENT);
        long missedCount = 0;
        for (int i = 0; i < messageCount && missedCount <= MAX_MISSED_RESPONSES; i++) {
            sender.sendNow();
            final long waitDeadlineNs = System.nanoTime() + loopSettings.deadlineNs();
            while (responseCount() + missedCount < sender.accepted() && System.nanoTime() - waitDeadlineNs < 0) {
                sink.idle(waitDeadlineNs);
            }
            missedCount = sender.accepted() - responseCount();
        }
        final PhaseReport report = endPhase();
        if (report.counts().corrupt() > 0) {
            throw firstControlChannel()
                    .deliveryFailure("the transport corrupts messages: "
                            + report.counts().corrupt() + " of " + messageCount + ", of " + settings.messageBytes()
                            + " bytes each, arrived with a wrong length or content");
        }
    }

    /**
     * Returns the fraction of the last phase's polls that did work, on the sending thread or the receiver threads.
     * Returns NaN if none of these threads polls, or if polls are blocking. Valid after the phase has ended.
     */
    public double usefulPollFraction() {
        return pollCount == 0 || settings.guarantees().ioModel().blocksInPoll()
                ? Double.NaN
                : (double) usefulPollCount / pollCount;
    }

    /** Closes the connections and stops the receiver threads; the node stays open. */
    @Override
    public void close() {
        receivers.forEach(ReceiverThread::stop);
        connections.forEach(OpenLoopConnection::close);
        receivers.forEach(receiver -> receiver.join(JOIN_TIMEOUT_MS));
    }

    private void connectAll() {
        // Each delivering thread has its own tracker, unless its messages are not every n-th.
        final boolean isSingleDeliveryThread = switch (loopSettings.responseThread()) {
            case SENDER -> true;
            case RECEIVER -> !settings.guarantees().ioModel().isThreadPerConnection();
            case TRANSPORT -> loopSettings.connections() == 1;
        };
        final int trackerCount = isSingleDeliveryThread || perSize != null ? 1 : loopSettings.connections();
        while (trackers.size() < trackerCount) {
            trackers.add(new ResponseTracker(sender, trackerCount, loopSettings.connections()));
        }
        if (perSize != null && settings.guarantees().has(Guarantee.RELIABLE)) {
            trackers.get(0).judgeQueueInSendOrder();
        }
        for (int i = 0; i < loopSettings.connections(); i++) {
            connections.add(new OpenLoopConnection(
                    context,
                    phaseState,
                    trackers.get(i % trackerCount),
                    sizeClasses,
                    perSize == null ? OpenLoopConnection.ROUND_ROBIN : i));
        }
        LoadConnection.connectAll(
                connections,
                loopSettings.responseThread() == ResponseThread.RECEIVER
                        ? DeliveryThread.RECEIVER
                        : DeliveryThread.LOOP);
        firstControlChannel().setLossProbe(this::probeLoss);
    }

    private void startReceivers() {
        if (loopSettings.responseThread() != ResponseThread.RECEIVER) {
            return;
        }
        if (settings.guarantees().ioModel().isThreadPerConnection()) {
            connections.forEach(connection ->
                    receivers.add(new ReceiverThread(threadFactory, connection.connection()::poll, settings)));
        } else {
            receivers.add(new ReceiverThread(threadFactory, context.node()::poll, settings));
        }
    }

    private long sumOverReceivers(final Function<ReceiverThread, AtomicLong> counter) {
        return receivers.stream()
                .mapToLong(receiver -> counter.apply(receiver).get())
                .sum();
    }

    private ControlChannel firstControlChannel() {
        return connections.get(0).controlChannel();
    }

    private long responseCount() {
        long responseCount = 0;
        for (int i = 0; i < trackers.size(); i++) {
            responseCount += trackers.get(i).responseCount();
        }
        return responseCount;
    }

    /** Sends over the connections: round-robin, or by size class. */
    private final class ConnectionSink implements PacedSink {
        private int idlesUntilCheck = IDLES_PER_CHECK;

        @Override
        public SendStatus offer(final long sequence, final long intendedNs) {
            inFlight.onSend(intendedNs);
            if (perSize != null) {
                return perSize.offer(requests, sequence, intendedNs);
            }
            final int count = connections.size();
            final OpenLoopConnection connection =
                    count == 1 ? connections.get(0) : connections.get((int) (sequence % count));
            return connection.connection().send(requests.write(sequence, intendedNs), 0, requests.requestBytes());
        }

        @Override
        public void prepareNext() {
            requests.onSent(sender.accepted() - 1);
        }

        @Override
        public void onRejected(final SendStatus status) {
            firstControlChannel().onNotAccepted(status, progress());
            poll();
        }

        @Override
        public void poll() {
            pollOnce();
            firstControlChannel().onDutyCycle(progress());
        }

        @Override
        public void idle(final long waitDeadlineNs) {
            if (pollOnce() == 0) {
                final long responseCount = responseCount();
                if (inFlight.isInFlight() && responseCount >= sender.accepted()) {
                    inFlight.onDrained(System.nanoTime());
                }
                firstControlChannel().idle(sender.accepted() + responseCount);
            }
            if (--idlesUntilCheck <= 0) {
                checkLiveness();
            }
        }

        private int pollOnce() {
            if (perSize != null) {
                perSize.retry();
            }
            PollLog.beforePoll();
            if (loopSettings.responseThread() != ResponseThread.SENDER) {
                return PollLog.afterPoll(0);
            }
            pollCount++;
            final int workCount = connections.size() == 1
                    ? connections.get(0).connection().poll(POLL_LIMIT)
                    : context.node().poll(POLL_LIMIT);
            if (workCount > 0) {
                usefulPollCount++;
            }
            return PollLog.afterPoll(workCount);
        }

        private long progress() {
            return sender.accepted() + responseCount();
        }

        private void checkLiveness() {
            idlesUntilCheck = IDLES_PER_CHECK;
            connections.forEach(OpenLoopConnection::requireOpen);
            receivers.forEach(ReceiverThread::requireAlive);
        }
    }
}
