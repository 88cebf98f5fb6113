package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.common.workload.ReplayTrace;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.SendStatus;
import org.agrona.BitUtil;
import org.agrona.concurrent.NanoClock;

/**
 * Sends each message at its intended send time, or as soon as possible afterwards, without ever shifting the schedule.
 * Maintains the send-side counters, and attributes each delay to the load generator or to the transport.
 *
 * <p>The delay from the intended send time until the transport accepts a message has two parts. <em>Schedule lag</em>
 * is caused by this thread being late. <em>Send lag</em> is caused by the transport: the time in its send method, and
 * queueing behind earlier sends. While the sender is behind schedule, a message's delay is split between the two parts
 * in proportion to their contributions to the backlog. <em>Flight time</em> is the time from acceptance to the
 * response. Schedule lag, send lag and flight time sum exactly to the response time.
 *
 * <p>Not thread-safe.
 */
public final class PacedSender {
    private static final int MIN_RING_CAPACITY = 1 << 10;
    private static final int MAX_RING_CAPACITY = 1 << 20;
    private static final double NS_PER_SECOND = 1e9;

    /** The longest wait for a message beyond the planned end of a phase. A trace may be idle for minutes. */
    private static final long MAX_OVERRUN_NS = 1_000_000_000;

    private static final long END_MARGIN_NS = 100_000_000;

    private final NanoClock clock;
    private final PacedSink sink;
    final long deadlineNs;
    final SendTimestampRing sendTimestamps;
    final LatencyRecorder scheduleLag = LatencyRecorder.withoutEpisodes();
    final LatencyRecorder sendLag = LatencyRecorder.withoutEpisodes();

    long lastIntendedNs; // of the last message that was sent
    long transientDelayNs; // the queue at the end of the phase that a pause or the bursts of a trace explain
    private SendSchedule schedule;
    private long startNs;
    private boolean hasStarted;
    private long nextSequence;
    private long nextOffsetNs;
    private long lastOffsetNs; // The offset of the last message taken from the schedule.
    private long backPressureCount;
    private long backlog;
    private long endOffsetNs; // the time of finish on the schedule
    private long maxOverdueOffsetNs = Long.MAX_VALUE;

    // The last message's send start and end, and the attribution of its lag.
    private long sendStartNs;
    private long sendEndNs;
    private long generatorLagNs;
    private long transportLagNs;

    /**
     * Creates a sender.
     *
     * @param schedule the intended send times; the sender takes ownership.
     * @param ratePerSecond the schedule's mean rate, which sizes the ring of send timestamps.
     * @param deadlineNs the response time after which a message counts as late.
     */
    public PacedSender(
            final SendSchedule schedule,
            final double ratePerSecond,
            final long deadlineNs,
            final NanoClock clock,
            final PacedSink sink) {
        if (deadlineNs < 1) {
            throw TransportException.badRequest("deadlineNs=" + deadlineNs + " must be at least 1");
        }
        this.schedule = schedule;
        this.clock = clock;
        this.sink = sink;
        this.deadlineNs = deadlineNs;
        // Twice the messages scheduled within one deadline; older responses are late anyway.
        final double maxInFlight = 2 * ratePerSecond * deadlineNs / NS_PER_SECOND;
        this.sendTimestamps = new SendTimestampRing(BitUtil.findNextPositivePowerOfTwo(
                (int) Math.max(MIN_RING_CAPACITY, Math.min(MAX_RING_CAPACITY, maxInFlight))));
    }

    SendSchedule schedule() {
        return schedule;
    }

    /** Returns the time from which the schedule's offsets count. A delivering thread may call it for a response. */
    long originNs() {
        return startNs;
    }

    /** Treats the time from the last message to the planned end as one in which a queue drains. */
    void discountFinalSilence() {
        transientDelayNs += Math.max(0, Math.min(endOffsetNs, maxOverdueOffsetNs) - (lastIntendedNs - startNs));
    }

    /** Replaces the schedule between two phases. */
    void setSchedule(final SendSchedule other) {
        schedule = other;
    }

    /** Starts a phase. Its schedule starts with the first call of {@link #sendNext()}. */
    public void begin(final int phase) {
        schedule.restart(phase);
        nextOffsetNs = schedule.nextOffsetNs();
        lastOffsetNs = 0;
        hasStarted = false;
        nextSequence = 0;
        backPressureCount = 0;
        backlog = 0;
        transientDelayNs = 0;
        scheduleLag.reset();
        sendLag.reset();
        sendTimestamps.clear();
        generatorLagNs = 0;
        transportLagNs = 0;
    }

    /**
     * Polls for responses until the next intended send time, and sends a message. If behind schedule, polls once and
     * sends immediately. Retries under back pressure.
     *
     * @return the message's sequence number; -1 if the phase's planned duration ended in a long gap of the schedule.
     */
    public long sendNext() {
        final long intendedNs = nextIntendedNs();
        if (nextOffsetNs > maxOverdueOffsetNs && intendedNs - clock.nanoTime() > MAX_OVERRUN_NS) {
            idleUntilPlannedEnd();
            return -1;
        }
        lastOffsetNs = nextOffsetNs;
        nextOffsetNs = schedule.nextOffsetNs();
        long nowNs = clock.nanoTime();
        if (nowNs - intendedNs < 0) {
            do {
                sink.idle(intendedNs);
                nowNs = clock.nanoTime();
            } while (nowNs - intendedNs < 0);
            generatorLagNs = nowNs - intendedNs;
            transportLagNs = 0;
        } else {
            nowNs = catchUp(intendedNs, nowNs);
        }
        return send(intendedNs, nowNs);
    }

    /**
     * Sends a message immediately, ignoring the schedule.
     *
     * @return the message's sequence number.
     */
    public long sendNow() {
        final long nowNs = clock.nanoTime();
        generatorLagNs = 0;
        transportLagNs = 0;
        return send(nowNs, nowNs);
    }

    /**
     * Ends the phase by sending the overdue messages.
     *
     * @param nowNs the time up to which scheduled messages count as overdue.
     * @param sendDeadlineNs the deadline for sending them.
     * @return the number of overdue messages that were not sent.
     */
    public long finish(final long nowNs, final long sendDeadlineNs) {
        final long initialSequence = nextSequence;
        endOffsetNs = nowNs - startNs;
        while (isOverdue(nowNs) && clock.nanoTime() - sendDeadlineNs < 0) {
            sendNext();
        }
        long unsentCount = 0;
        while (isOverdue(nowNs)) {
            unsentCount++;
            lastOffsetNs = nextOffsetNs;
            nextOffsetNs = schedule.nextOffsetNs();
        }
        backlog = nextSequence - initialSequence + unsentCount;
        hasStarted = false;
        return unsentCount;
    }

    /** Pauses the schedule without sending the overdue messages. The next {@link #sendNext()} resumes it. */
    public void pause() {
        hasStarted = false;
    }

    /** Waits a little longer than planned, so that JMH has ended the iteration and counts no further operation. */
    private void idleUntilPlannedEnd() {
        final long nowNs = clock.nanoTime();
        final long endNs = nowNs + Math.max(0, startNs + maxOverdueOffsetNs - nowNs) + END_MARGIN_NS;
        while (clock.nanoTime() - endNs < 0) {
            sink.idle(endNs);
        }
    }

    private boolean isOverdue(final long nowNs) {
        return hasStarted && startNs + nextOffsetNs - nowNs <= 0 && nextOffsetNs <= maxOverdueOffsetNs;
    }

    /**
     * Sets the planned duration of a phase. Later messages never count as overdue. An iteration that ends in a short gap
     * in the schedule returns with the first message of the next burst, and the rest of that burst is not a backlog.
     */
    void setPlannedDuration(final long durationNs) {
        maxOverdueOffsetNs = durationNs;
    }

    /** Returns the number of messages accepted in this phase. */
    public long accepted() {
        return nextSequence;
    }

    /** Returns the number of rejected send attempts in this phase. */
    public long backPressureCount() {
        return backPressureCount;
    }

    /** Returns the number of overdue messages at {@link #finish}. */
    long backlog() {
        return backlog;
    }

    /** Removes from the {@link #backlog()} what the bursts of a trace explain. */
    void discountBursts(final ReplayTrace trace, final long scheduledCount, final double ratePerSecond) {
        final long burstBacklog = trace.backlogAtMeanRate(scheduledCount, endOffsetNs, ratePerSecond);
        backlog = Math.max(0, backlog - burstBacklog);
        transientDelayNs += (long) (burstBacklog * NS_PER_SECOND / ratePerSecond);
    }

    /** Returns the intended send time of the next message. Starts the schedule if necessary. */
    public long nextIntendedNs() {
        if (!hasStarted) {
            start();
        }
        return startNs + nextOffsetNs;
    }

    /** Shifts the schedule so that the next intended send time is no later than the given time. For warm-up only. */
    public void advanceSchedule(final long latestNs) {
        final long shiftNs = Math.max(0, nextIntendedNs() - latestNs);
        startNs -= shiftNs;
    }

    private void start() {
        hasStarted = true;
        sendStartNs = clock.nanoTime();
        sendEndNs = sendStartNs;
        startNs = sendStartNs - lastOffsetNs;
    }

    /**
     * Polls once while behind schedule, and attributes the lag to the generator and the transport. Returns the current
     * time.
     */
    private long catchUp(final long intendedNs, final long pollStartNs) {
        sink.poll();
        final long nowNs = clock.nanoTime();
        final long lagNs = nowNs - intendedNs;
        if (sendEndNs - intendedNs <= 0) {
            // The previous send did not delay this message.
            generatorLagNs = pollStartNs - intendedNs;
            transportLagNs = nowNs - pollStartNs;
            return nowNs;
        }
        final long generatorTotalNs = generatorLagNs + (pollStartNs - sendEndNs);
        final long transportTotalNs = transportLagNs + (sendEndNs - sendStartNs) + (nowNs - pollStartNs);
        final double generatorFraction = (double) generatorTotalNs / Math.max(1, generatorTotalNs + transportTotalNs);
        generatorLagNs = (long) (generatorFraction * lagNs);
        transportLagNs = lagNs - generatorLagNs;
        return nowNs;
    }

    private long send(final long intendedNs, final long nowNs) {
        final long sequence = nextSequence;
        sendTimestamps.onSendStart(sequence, intendedNs, nowNs);
        SendStatus status = sink.offer(sequence, intendedNs);
        while (status != SendStatus.ACCEPTED) {
            backPressureCount++;
            sink.onRejected(status);
            status = sink.offer(sequence, intendedNs);
        }
        final long acceptedNs = clock.nanoTime();
        sendTimestamps.onSendEnd(sequence, acceptedNs);
        scheduleLag.record(generatorLagNs);
        sendLag.record(acceptedNs - intendedNs - generatorLagNs);
        sendStartNs = nowNs;
        sendEndNs = acceptedNs;
        lastIntendedNs = intendedNs;
        nextSequence = sequence + 1;
        sink.prepareNext();
        return sequence;
    }
}
