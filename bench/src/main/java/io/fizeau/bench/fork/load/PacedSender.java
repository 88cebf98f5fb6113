package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.stall.MessageLog;
import io.fizeau.bench.fork.load.Arrivals.Schedule;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.latency.LatencyRecorder;
import io.fizeau.core.transport.SendStatus;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.agrona.BitUtil;
import org.agrona.concurrent.NanoClock;

/**
 * Sends each message when it falls due, or as soon after as it can; the schedule is never moved to what the clock said. It owns
 * the sending half of the account: what fell due, what was accepted, how late, and through whose fault.
 *
 * <p>The lag of a message, from when it was due to when the transport has taken it, is split in two. <em>Generator lateness</em> is
 * this thread's: it was not there when the message could have left. The <em>send lag</em> is the transport's: the time inside its
 * send, and the time for which earlier sends held this message up. While the sender is behind, the time since the last message
 * started went partly into that send and partly elsewhere, and what is left of the backlog is shared out in the proportion in which
 * both have built it. The two and the flight add up to the response time exactly.
 *
 * <p>Used by one thread.
 */
public final class PacedSender {
    private static final int LEAST_REMEMBERED = 1 << 10;
    private static final int MOST_REMEMBERED = 1 << 20;
    private static final double NS_PER_SECOND = 1e9;

    private final Schedule schedule;
    private final NanoClock clock;
    private final Outlet outlet;
    final long deadlineNs;
    final Departures departures;
    final MessageLog messageLog = new MessageLog();
    final LatencyRecorder generatorLateness = LatencyRecorder.ofValues();
    final LatencyRecorder sendLag = LatencyRecorder.ofValues();

    private long startNs;
    private boolean hasStarted;
    private long nextSequence;
    private long nextOffsetNs;
    private long sentOffsetNs; // of the last message that the schedule has passed
    private long refused;
    private long backlog;

    // Of the last message: when its send began and returned, and whose fault its lag was.
    private long startedNs;
    private long handedOverNs;
    private long generatorsPartNs;
    private long transportsPartNs;

    /**
     * Creates a sender.
     *
     * @param schedule when messages fall due; now the sender's own.
     * @param ratePerSecond the schedule's mean rate, by which the sender knows how many messages can be under way.
     * @param deadlineNs after this time a message is late, in nanoseconds.
     * @param clock the time.
     * @param outlet where to send.
     */
    public PacedSender(
            final Schedule schedule,
            final double ratePerSecond,
            final long deadlineNs,
            final NanoClock clock,
            final Outlet outlet) {
        if (deadlineNs < 1) {
            throw TransportException.badRequest("deadlineNs=" + deadlineNs + " must be at least 1");
        }
        this.schedule = schedule;
        this.clock = clock;
        this.outlet = outlet;
        this.deadlineNs = deadlineNs;
        // Twice as many as fall due within the deadline: who comes later is late anyway.
        final double underWay = 2 * ratePerSecond * deadlineNs / NS_PER_SECOND;
        this.departures = new Departures(BitUtil.findNextPositivePowerOfTwo(
                (int) Math.max(LEAST_REMEMBERED, Math.min(MOST_REMEMBERED, underWay))));
    }

    /**
     * Starts a phase: its first message falls due a first offset after the first call of {@link #sendNext()}.
     *
     * @param phase a number that tells phases apart.
     */
    public void begin(final int phase) {
        schedule.restart(phase);
        nextOffsetNs = schedule.nextOffsetNs();
        sentOffsetNs = 0;
        hasStarted = false;
        nextSequence = 0;
        refused = 0;
        backlog = 0;
        generatorLateness.reset();
        sendLag.reset();
        departures.clear();
        messageLog.clear();
        generatorsPartNs = 0;
        transportsPartNs = 0;
    }

    /**
     * Waits until the next message is due, looking for answers meanwhile, and sends it. While it is behind the schedule it looks for
     * answers once and sends at once. Waits as long as the outlet does not take it.
     *
     * @return the message's sequence.
     */
    public long sendNext() {
        final long dueNs = nextIntendedNs();
        sentOffsetNs = nextOffsetNs;
        nextOffsetNs = schedule.nextOffsetNs();
        long nowNs = clock.nanoTime();
        if (nowNs - dueNs < 0) {
            do {
                outlet.idle(dueNs);
                nowNs = clock.nanoTime();
            } while (nowNs - dueNs < 0);
            generatorsPartNs = nowNs - dueNs;
            transportsPartNs = 0;
        } else {
            nowNs = catchUp(dueNs, nowNs);
        }
        return send(dueNs, nowNs);
    }

    /**
     * Sends a message that is due just now, whatever the schedule says: for passes that are not timed.
     *
     * @return the message's sequence.
     */
    public long sendNow() {
        final long nowNs = clock.nanoTime();
        generatorsPartNs = 0;
        transportsPartNs = 0;
        return send(nowNs, nowNs);
    }

    /**
     * Sends the overdue messages, and pauses the schedule. The next {@link #sendNext()} continues it from that time.
     *
     * @param nowNs up to when a message counts as fallen due.
     * @param untilNs when to stop trying.
     * @return how many fell due and were not sent all the same.
     */
    public long finish(final long nowNs, final long untilNs) {
        final long before = nextSequence;
        while (hasStarted && startNs + nextOffsetNs - nowNs <= 0 && clock.nanoTime() - untilNs < 0) {
            sendNext();
        }
        long unsent = 0;
        while (hasStarted && startNs + nextOffsetNs - nowNs <= 0) {
            unsent++;
            sentOffsetNs = nextOffsetNs;
            nextOffsetNs = schedule.nextOffsetNs();
        }
        backlog += nextSequence - before + unsent;
        hasStarted = false;
        return unsent;
    }

    /**
     * How many messages were accepted in this phase.
     *
     * @return a count.
     */
    public long accepted() {
        return nextSequence;
    }

    /**
     * How often a message was offered and not taken.
     *
     * @return a count.
     */
    public long refused() {
        return refused;
    }

    /** How many messages had fallen due and not been accepted when {@link #finish} was called, summed over the calls of this phase. */
    long backlog() {
        return backlog;
    }

    /** Returns the intended send time of the next message. Starts the schedule if necessary. */
    long nextIntendedNs() {
        if (!hasStarted) {
            start();
        }
        return startNs + nextOffsetNs;
    }

    /** Shifts the schedule so that the next intended send time is no later than the given time. For warm-up only. */
    void advanceSchedule(final long latestNs) {
        final long shiftNs = Math.max(0, nextIntendedNs() - latestNs);
        startNs -= shiftNs;
    }

    private void start() {
        hasStarted = true;
        startedNs = clock.nanoTime();
        handedOverNs = startedNs;
        startNs = startedNs - sentOffsetNs;
    }

    /** Behind the schedule: sees to the answers, and says whose fault it is. Returns the time. */
    private long catchUp(final long dueNs, final long turnNs) {
        outlet.poll();
        final long nowNs = clock.nanoTime();
        final long lagNs = nowNs - dueNs;
        if (handedOverNs - dueNs <= 0) {
            // Not held up by anything before it.
            generatorsPartNs = turnNs - dueNs;
            transportsPartNs = nowNs - turnNs;
            return nowNs;
        }
        final long generatorsNs = generatorsPartNs + (turnNs - handedOverNs);
        final long transportsNs = transportsPartNs + (handedOverNs - startedNs) + (nowNs - turnNs);
        final double share = (double) generatorsNs / Math.max(1, generatorsNs + transportsNs);
        generatorsPartNs = (long) (share * lagNs);
        transportsPartNs = lagNs - generatorsPartNs;
        return nowNs;
    }

    private long send(final long dueNs, final long nowNs) {
        final long sequence = nextSequence;
        departures.onStart(sequence, dueNs, nowNs);
        messageLog.onSend(dueNs);
        SendStatus status = outlet.offer(sequence, dueNs);
        while (status != SendStatus.ACCEPTED) {
            refused++;
            outlet.onRefused(status);
            status = outlet.offer(sequence, dueNs);
        }
        final long doneNs = clock.nanoTime();
        departures.onHandedOver(sequence, doneNs);
        generatorLateness.record(generatorsPartNs);
        sendLag.record(doneNs - dueNs - generatorsPartNs);
        startedNs = nowNs;
        handedOverNs = doneNs;
        nextSequence = sequence + 1;
        outlet.prepareNext();
        return sequence;
    }

    /**
     * Where a {@link PacedSender} sends: a transport's connections, or a model of them in virtual time. Used by the sender's thread.
     */
    public interface Outlet {
        /**
         * Offers one message, once.
         *
         * @param sequence its number, from 0 in each phase.
         * @param dueNs when it fell due, in nanoseconds of the sender's clock.
         * @return what became of it; anything but {@link SendStatus#ACCEPTED} means that nothing was taken.
         */
        SendStatus offer(long sequence, long dueNs);

        /** Prepares the next message. Called after an accepted send has been timed. */
        default void prepareNext() {}

        /**
         * What there is to do after a message was not taken, before it is offered again.
         *
         * @param status what the offer said.
         */
        void onRefused(SendStatus status);

        /** Looks for answers, and does not wait. Called between messages also when the sender is behind its schedule. */
        void poll();

        /**
         * Looks for answers, and idles if there are none: for less time than is left.
         *
         * @param untilNs when the sender has something to do, in nanoseconds of its clock.
         */
        void idle(long untilNs);
    }

    /**
     * When the last messages fell due, when their send began, and when it returned: a ring that the sending thread writes and the
     * delivering threads read, without waiting for each other. A message that has fallen out of the ring is no longer known, and a
     * reader finds that out afterwards.
     */
    static final class Departures {
        /** In place of a time: the send has not returned yet. */
        static final long NOT_YET = Long.MIN_VALUE;

        private static final VarHandle TIMES = MethodHandles.arrayElementVarHandle(long[].class);
        private static final VarHandle NEXT = ConstantBootstraps.fieldVarHandle(
                MethodHandles.lookup(), "next", VarHandle.class, Departures.class, long.class);
        private static final int FIELDS = 4;
        private static final int DUE = 0;
        private static final int STARTED = 1;
        private static final int HANDED_OVER = 2;

        private final long[] times;
        private final int capacity;
        private final int mask;

        /** The sequence after the last one that has started. */
        @SuppressWarnings("unused") // written through NEXT by the sending thread
        private long next;

        /** A ring of so many messages, a power of two. */
        Departures(final int capacity) {
            this.capacity = capacity;
            this.mask = capacity - 1;
            this.times = new long[FIELDS * capacity];
        }

        /** Between phases, while no message is under way that anybody would ask for. */
        void clear() {
            NEXT.setRelease(this, 0L);
        }

        /** By the sending thread, before the message is offered. */
        void onStart(final long sequence, final long dueNs, final long startedNs) {
            final int slot = FIELDS * ((int) sequence & mask);
            // First of all the ring moves on, so that a reader of the message that was here finds it gone.
            NEXT.setRelease(this, sequence + 1);
            VarHandle.storeStoreFence();
            TIMES.setRelease(times, slot + DUE, dueNs);
            TIMES.setRelease(times, slot + STARTED, startedNs);
            TIMES.setRelease(times, slot + HANDED_OVER, NOT_YET);
        }

        /** By the sending thread, when the message was accepted. */
        void onHandedOver(final long sequence, final long handedOverNs) {
            TIMES.setRelease(times, FIELDS * ((int) sequence & mask) + HANDED_OVER, handedOverNs);
        }

        /** The sequence after the last one that has started. By any thread. */
        long next() {
            return (long) NEXT.getAcquire(this);
        }

        /** When it fell due. Worth nothing unless {@link #isKnown} says so afterwards. */
        long dueNs(final long sequence) {
            return read(sequence, DUE);
        }

        /** When its send began; likewise. */
        long startedNs(final long sequence) {
            return read(sequence, STARTED);
        }

        /** When its send returned, or {@link #NOT_YET}; likewise. */
        long handedOverNs(final long sequence) {
            return read(sequence, HANDED_OVER);
        }

        /**
         * Whether what was read of a message before this call was the message's own: its slot is reused only after {@link #next()} has
         * moved.
         */
        boolean isKnown(final long sequence) {
            VarHandle.loadLoadFence();
            return next() - sequence <= capacity;
        }

        private long read(final long sequence, final int field) {
            return times[FIELDS * ((int) sequence & mask) + field];
        }
    }
}
