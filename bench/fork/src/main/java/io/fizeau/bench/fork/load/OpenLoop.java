package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.common.workload.ReplayTrace;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.poll.PollLog;
import io.fizeau.core.transport.SendStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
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

    private final ClientContext context;
    private final LoadSettings settings;
    /** On a link, one message at a time would take too long to make the code hot. */
    private static final int MAX_EARLY_MESSAGES = 4;

    private final OpenLoopSettings loopSettings;
    private final RequestWriter requests;
    private final @Nullable SizeClassSender perSize;
    private final PacedSender sender;
    private final OpenLoopConnections connections;
    private final DeliveryVerifier verifier;
    private final ConnectionSink sink = new ConnectionSink();
    private final InFlightTimer inFlight = new InFlightTimer();
    private final StallDetector stallDetector;
    private Arrivals arrivals; // written by setRate
    private int phase;
    private long startNs;
    private long elapsedNs; // finish() writes this field and unsentCount.
    private long unsentCount;
    private long maxPhaseNs = Long.MAX_VALUE;
    private long previousStaleCount;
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
        this.requests = new RequestWriter(settings, context.runId());
        this.arrivals = loopSettings.arrivals();
        this.sender = new PacedSender(
                newSchedule(),
                BenchProperties.stepDirectory().isPresent() ? Arrivals.MAX_RATE_PER_SECOND : arrivals.peakPerSecond(),
                loopSettings.deadlineNs(),
                this::nowNs,
                sink);
        this.connections = new OpenLoopConnections(context, loopSettings, threadFactory, sender);
        this.verifier = new DeliveryVerifier(this, connections, context);
        this.perSize = loopSettings.isPerSize()
                ? new SizeClassSender(context, connections.all, loopSettings.deadlineNs())
                : null;
        connections.open(verifier::probeLoss);
    }

    /**
     * Replaces the connections between two phases, so that the transport forgets what it has learnt about the path. The new
     * ones have no delivery log.
     *
     * @throws TransportException if the connection times out.
     */
    @Override
    public void reconnect() {
        previousStaleCount = 0;
        connections.open(verifier::probeLoss);
    }

    private SendSchedule newSchedule() {
        return replayedTrace()
                .<SendSchedule>map(trace -> new TraceSchedule(trace, ratePerSecond()))
                .orElseGet(arrivals::newSchedule);
    }

    /** Changes the rate between two phases of a sweep's warm fork, whose ring of send timestamps has room for any. */
    public void setRate(final double ratePerSecond) {
        arrivals = new Arrivals(arrivals.pattern(), arrivals.burstSize(), ratePerSecond, arrivals.seed());
        sender.setSchedule(newSchedule());
    }

    /** Makes the next phases follow the rate's steps for a time, or else its mean. Has no effect on a constant rate. */
    public void followSteps(final Optional<Duration> time) {
        if (sender.schedule() instanceof StepSchedule schedule) {
            schedule.setFlat(time.isEmpty());
            sender.setPlannedDuration(time.map(Duration::toNanos).orElse(Long.MAX_VALUE));
        }
    }

    /** Returns whether the offered rate has steps. */
    public boolean hasSteps() {
        return arrivals.steps().isPresent();
    }

    /** Preallocates the state for a phase of the given duration, so that the phase does not allocate. */
    public void reserve(final double seconds) {
        final long durationNs = (long) (seconds * TimeUnit.SECONDS.toNanos(1));
        final long messageCount = replayedTrace()
                .map(trace -> trace.countWithin(durationNs, ratePerSecond()) + 1)
                .orElse((long) Math.ceil(ratePerSecond() * seconds));
        replayedTrace().ifPresent(trace -> sender.setPlannedDuration(durationNs));
        connections.trackers.forEach(tracker -> tracker.reserve(messageCount));
    }

    /**
     * Records the arrival time of each response into a log, starting with the next phase.
     *
     * @throws TransportException if there are multiple connections, whose responses may arrive on different threads.
     */
    @Override
    public void logDeliveriesInto(final DeliveryLog log) {
        if (connections.all.size() != 1) {
            throw TransportException.badRequest(
                    "connections=" + connections.all.size() + " is not allowed: deliveries are logged on 1 connection");
        }
        connections.all.get(0).logDeliveriesInto(log);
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
        verifier.beginPhase();
        requests.begin(phase, check);
        if (connections.sizeClasses != null) {
            connections.sizeClasses.reset();
        }
        if (connections.steps != null) {
            connections.steps.reset();
        }
        if (perSize != null) {
            perSize.begin(phase, check);
        }
        sender.begin(phase);
        connections.trackers.forEach(ResponseTracker::open);
        connections.phaseState.open(phase, check);
        pollCount = -connections.sumOverReceivers(receiver -> receiver.pollCount);
        usefulPollCount = -connections.sumOverReceivers(receiver -> receiver.usefulPollCount);
        LoadConnection.beginAll(connections.all, check, phase);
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
     * Sends the next message as soon as fewer are in flight than there are connections, or than a few, and at its intended send time at the latest. This warms up
     * {@link #sendNext()} at a high rate without overloading the server. It moves the schedule, so the phase's latencies
     * must be discarded.
     *
     * @return the message's sequence.
     * @throws TransportException if the connection closes or the server has exited.
     */
    public long sendEarly() {
        final long intendedNs = sender.nextIntendedNs();
        final int window = Math.min(MAX_EARLY_MESSAGES, loopSettings.connections());
        while (sender.accepted() - connections.responseCount() >= window && nowNs() - intendedNs < 0) {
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
        while (sender.accepted() - connections.responseCount() >= window) {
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
        return awaitResponses(System.nanoTime() + loopSettings.deadlineNs(), 0);
    }

    /** Waits until at most a number of responses are missing, and returns whether none is. */
    boolean awaitResponses(final long endNs, final long missedCount) {
        while (connections.responseCount() + missedCount < sender.accepted() && System.nanoTime() - endNs < 0) {
            sink.idle(endNs);
        }
        inFlight.onDrained(System.nanoTime());
        return connections.responseCount() >= sender.accepted();
    }

    /** Returns {@link LatencyRecorder#tailEpisodes} of this phase's response times: the maximum over the connections, as in the report. */
    public long tailEpisodes(final double percentile) {
        long episodes = 0;
        for (int i = 0; i < connections.trackers.size(); i++) {
            episodes =
                    Math.max(episodes, connections.trackers.get(i).responseTimes.tailEpisodes(percentile));
        }
        return episodes;
    }

    /** Ends the schedule of the current phase after the given time, even if back pressure holds up its last send for longer. */
    public void limitPhase(final long durationNs) {
        maxPhaseNs = durationNs;
    }

    /** Makes one unrecorded round trip on each connection. */
    public void ping() {
        for (int i = 0; i < connections.all.size(); i++) {
            connections.all.get(i).controlChannel().ping(false);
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
     * Ends the phase: sends the overdue messages, waits for the responses, and closes the connections.trackers.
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
        if (!awaitResponses(endNs + loopSettings.deadlineNs(), 0)) {
            while (perSize != null && perSize.hasBacklog()) {
                sink.idle(Long.MAX_VALUE);
            }
            verifier.awaitLateResponses();
        }
        connections.trackers.forEach(ResponseTracker::close);
        verifier.endPhase();
        pollCount += connections.sumOverReceivers(receiver -> receiver.pollCount);
        usefulPollCount += connections.sumOverReceivers(receiver -> receiver.usefulPollCount);
    }

    @Override
    public void checkLoss() {
        verifier.checkLoss();
    }

    /**
     * Returns the results of the phase. Call it once after {@link #finish()}. Copies a few megabytes of recorded data.
     */
    public PhaseReport report() {
        final long totalStaleCount = connections.staleCount();
        replayedTrace()
                .ifPresent(trace -> sender.discountBursts(trace, sender.accepted() + unsentCount, ratePerSecond()));
        if (hasSteps()) {
            sender.discountFinalSilence();
        }
        sender.transientDelayNs += connections.trackers.stream()
                .mapToLong(tracker -> tracker.standingQueue.pauseNs())
                .max()
                .orElseThrow();
        final PhaseReport report = PhaseReport.of(
                sender,
                unsentCount,
                connections.trackers,
                verifier.serverCorruptCount(),
                totalStaleCount - previousStaleCount,
                elapsedNs);
        previousStaleCount = totalStaleCount;
        return report;
    }

    /**
     * Returns the response times of the last phase per size class; empty if the workload has only one class.
     *
     * @param counts the counters of that phase's {@link #report()}.
     */
    public List<SizeClassLatency> drainSizeClasses(final OpenLoopCounts counts) {
        return connections.sizeClasses == null
                ? List.of()
                : connections.sizeClasses.drain(
                        counts.missing() > 0 ? counts.scheduled() : 0, loopSettings.deadlineNs());
    }

    /** Returns the response times of the last phase per step of its rate, as {@link #drainSizeClasses} does; empty for a constant rate. */
    public List<StepRecorder.StepLatency> drainSteps(final OpenLoopCounts counts) {
        if (connections.steps == null) {
            return List.of();
        }
        sender.schedule().restart(phase);
        return connections.steps.drain(
                sender.schedule(), counts.missing() > 0 ? counts.scheduled() : 0, loopSettings.deadlineNs());
    }

    /** Returns the response times of the last phase over a period of its steps; empty for a constant rate. */
    public List<StepRecorder.Point> course() {
        return connections.steps == null ? List.of() : connections.steps.course();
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
        return arrivals.ratePerSecond();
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
        verifier.verifyContent(sender, messageCount, loopSettings.deadlineNs());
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
        connections.close();
    }

    /** Sends over the connections: in turn, at random, or by size class. */
    private final class ConnectionSink implements PacedSink {
        private int idlesUntilCheck = IDLES_PER_CHECK;

        @Override
        public SendStatus offer(final long sequence, final long intendedNs) {
            inFlight.onSend(intendedNs);
            if (perSize != null) {
                return perSize.offer(requests, sequence, intendedNs);
            }
            final int count = connections.all.size();
            final OpenLoopConnection connection =
                    count == 1 ? connections.all.get(0) : connections.all.get(loopSettings.connectionOf(sequence));
            return connection.connection().send(requests.write(sequence, intendedNs), 0, requests.requestBytes());
        }

        @Override
        public void prepareNext() {
            requests.onSent(sender.accepted() - 1);
        }

        @Override
        public void onRejected(final SendStatus status) {
            connections.firstControlChannel().onNotAccepted(status, progress());
            poll();
        }

        @Override
        public void poll() {
            pollOnce();
            connections.firstControlChannel().onDutyCycle(progress());
        }

        @Override
        public void idle(final long waitDeadlineNs) {
            if (pollOnce() == 0) {
                final long responseCount = connections.responseCount();
                if (inFlight.isInFlight() && responseCount >= sender.accepted()) {
                    inFlight.onDrained(System.nanoTime());
                }
                connections.firstControlChannel().idle(sender.accepted() + responseCount);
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
            final int workCount = connections.all.size() == 1
                    ? connections.all.get(0).connection().poll(POLL_LIMIT)
                    : context.node().poll(POLL_LIMIT);
            if (workCount > 0) {
                usefulPollCount++;
            }
            return PollLog.afterPoll(workCount);
        }

        private long progress() {
            return sender.accepted() + connections.responseCount();
        }

        private void checkLiveness() {
            idlesUntilCheck = IDLES_PER_CHECK;
            connections.requireAlive();
        }
    }
}
