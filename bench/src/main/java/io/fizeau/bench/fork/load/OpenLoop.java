package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.stall.LatencyBounds;
import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.common.stall.StallWindow;
import io.fizeau.bench.fork.load.ControlChannel.Delivering;
import io.fizeau.bench.fork.load.OpenLoopLane.PhaseGate;
import io.fizeau.bench.fork.load.OpenLoopLane.ReceivingThread;
import io.fizeau.bench.fork.load.PacedSender.Outlet;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.EchoHandler.Role;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.LoadSettings.Check;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.CompilerControl;

/**
 * Messages leave on a schedule that never asks whether the last one came back; the far end sends each one back, and its latency
 * counts from when it was due. It tells what a transport's latency is at a load, with every stall in it.
 *
 * <p>Used by one thread, which is the thread that may poll the node. Answers come on that thread, on the transport's own, or on
 * receiving threads of the loop, as its settings say.
 */
public final class OpenLoop implements AutoCloseable {
    private static final int POLL_LIMIT = 64;
    private static final int IDLES_PER_LOOK = 4096;

    /** Long enough that an early send still runs the sender's wait loop. */
    private static final long EARLY_SEND_DELAY_NS = 2_000;
    /** In a pass that checks bytes: each waits for the deadline. */
    private static final int MISSED_TO_GIVE_UP = 10;

    /** How long a slice waits for responses that a control response may have overtaken. */
    private static final long REORDERING_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long STOP_MS = TimeUnit.SECONDS.toMillis(5);

    private final ClientEnd end;
    private final LoadSettings settings;
    private final OpenLoopSettings open;
    private final RandomMessage randomMessage;
    private final UnsafeBuffer message;
    private final MessageContent content = new MessageContent();
    private final PacedSender sender;
    private final List<ResponseTracker> ledgers = new ArrayList<>();
    private final List<OpenLoopLane> lanes = new ArrayList<>();
    private final List<ReceivingThread> receivers = new ArrayList<>();
    private final Lanes outlet = new Lanes();
    private final PhaseGate gate = new PhaseGate();
    private final StallDetector stalls;
    private boolean isContentFilled;
    private int phase;
    private long startedNs;
    private long tookNs; // with the next two by finish
    private long unsent;
    private long wrongThere;
    private long staleBefore;
    private long polls;
    private long usefulPolls;

    /**
     * Connects to a {@link EchoHandler}.
     *
     * @param end where it starts from. The calling thread may poll its node until this returns, and afterwards if the loop has no
     *     receiving threads.
     * @param open what it offers.
     * @param threads makes the receiving threads.
     * @throws TransportException if there is no connection in time.
     */
    public OpenLoop(final ClientEnd end, final OpenLoopSettings open, final ThreadFactory threads) {
        this.end = end;
        this.stalls = end.stalls();
        this.settings = end.settings();
        this.open = open;
        this.randomMessage = new RandomMessage(settings.messageBytes(), BenchmarkFrame.HEADER_BYTES);
        this.message = randomMessage.buffer();
        this.sender = new PacedSender(
                open.arrivals().newSchedule(), open.arrivals().ratePerSecond(), open.deadlineNs(), this::nowNs, outlet);
        try {
            connectLanes();
            startReceivers(threads);
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /**
     * Makes room for the messages of a phase, so that nothing is allocated while one runs.
     *
     * @param seconds how long a phase is.
     */
    public void reserve(final double seconds) {
        final long messages = (long) Math.ceil(open.arrivals().ratePerSecond() * seconds);
        ledgers.forEach(ledger -> ledger.reserve(messages));
        if (stalls.isEnabled()) {
            // An iteration may last somewhat longer than planned.
            sender.messageLog.reserve(2 * messages + 1);
        }
    }

    /**
     * Keeps when each answer comes, from the next phase on. For a loop of one connection.
     *
     * @param trace where to; the loop writes to it while a phase runs.
     * @throws TransportException if there are several connections, whose answers may come on several threads.
     */
    public void traceInto(final DeliveryTrace trace) {
        if (lanes.size() != 1) {
            throw TransportException.badRequest(
                    "connections=" + lanes.size() + " is not allowed: deliveries are traced on 1 connection");
        }
        lanes.get(0).traceInto(trace);
    }

    /**
     * Starts a phase. Its first message is due after the first interval, counted from the first {@link #sendNext()}.
     *
     * @param check how closely both ends look at each message.
     * @throws TransportException if the far end does not answer.
     */
    public void begin(final Check check) {
        phase++;
        unsent = 0;
        isContentFilled = check == Check.CONTENT;
        sender.begin(phase);
        ledgers.forEach(ResponseTracker::open);
        gate.open(phase, check);
        polls = -sum(receiver -> receiver.polls);
        usefulPolls = -sum(receiver -> receiver.usefulPolls);
        for (final OpenLoopLane lane : lanes) {
            lane.link().begin(Role.ECHO, check, end.run(), phase, 0);
        }
        startedNs = System.nanoTime();
    }

    /**
     * Waits until the next message is due, and sends it.
     *
     * @return its sequence, so that a benchmark has something to consume.
     * @throws TransportException if the connection closes or the far end is gone.
     */
    @CompilerControl(CompilerControl.Mode.DONT_INLINE) // warm-up and JMH must run the same compiled code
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
        while (answered() < sender.accepted() && nowNs() - intendedNs < 0) {
            outlet.idle(intendedNs);
        }
        outlet.untilLook = 0; // otherwise the periodic checks are compiled during the measurement
        sender.advanceSchedule(nowNs() + EARLY_SEND_DELAY_NS);
        return sendNext();
    }

    /**
     * Waits until fewer than so many messages are under way, and sends one that is due just then: a closed loop with a window, in
     * which the schedule has no say. Not to be mixed with {@link #sendNext()} in a phase.
     *
     * @param window how many messages are under way from then on, 1 or more.
     * @return its sequence.
     * @throws TransportException if no answer comes in time, the connection closes or the far end is gone.
     */
    public long sendWithin(final int window) {
        while (sender.accepted() - answered() >= window) {
            outlet.idle(Long.MAX_VALUE);
        }
        return sender.sendNow();
    }

    /**
     * Ends a slice: sends the overdue messages, pauses the schedule, blocks until no message is in flight, and pauses the
     * server's cost counters. The phase
     * continues with the next {@link #sendNext()}.
     *
     * @throws TransportException if the server does not respond in time.
     */
    public void pause() {
        final long endNs = System.nanoTime();
        unsent += sender.finish(endNs, endNs + open.deadlineNs());
        // A control response follows the earlier responses, so a loss does not cost each slice the whole deadline.
        ping(true);
        final long untilNs = settings.guarantees().has(Guarantee.RELIABLE)
                ? endNs + open.deadlineNs()
                : System.nanoTime() + REORDERING_NS;
        while (answered() < sender.accepted() && System.nanoTime() - untilNs < 0) {
            outlet.idle(untilNs);
        }
    }

    /**
     * Returns the median response time since the previous call, in nanoseconds, for a loop with one connection. No message may be in flight.
     */
    public double recentMedianNs() {
        return ledgers.get(0).response.recentMedianNs();
    }

    /** Makes one unrecorded round trip on each connection, which pauses or resumes the server's cost counters. */
    public void ping(final boolean pauses) {
        for (int i = 0; i < lanes.size(); i++) {
            lanes.get(i).link().ping(pauses);
        }
    }

    /**
     * Ends a phase, and says what it has shown.
     *
     * @return the same as {@link #report()} after {@link #finish()}.
     * @throws TransportException if the far end does not answer.
     */
    public PhaseReport end() {
        finish();
        return report();
    }

    /**
     * Ends a phase: sends what had fallen due, waits for answers until the deadline, and closes the account. What was allocated
     * from {@link #begin} to here is the transport's, but for some hundred bytes.
     *
     * @throws TransportException if the far end does not answer.
     */
    public void finish() {
        final long endNs = System.nanoTime();
        tookNs = Math.max(1, endNs - startedNs);
        unsent += sender.finish(endNs, endNs + open.deadlineNs());
        while (answered() < sender.accepted() && System.nanoTime() - endNs < open.deadlineNs()) {
            outlet.idle(endNs + open.deadlineNs());
        }
        ledgers.forEach(ResponseTracker::close);
        wrongThere = 0;
        for (final OpenLoopLane lane : lanes) {
            // Answered on the thread that delivers, so that thread is past everything it recorded of this phase.
            wrongThere += lane.link().ask().wrong();
        }
        polls += sum(receiver -> receiver.polls);
        usefulPolls += sum(receiver -> receiver.usefulPolls);
    }

    /**
     * What the phase that {@link #finish()} has ended has shown, once. Makes copies of all that was recorded, some megabytes.
     */
    public PhaseReport report() {
        final long stale = lanes.stream().mapToLong(lane -> lane.stale.get()).sum();
        final PhaseReport report = PhaseReport.of(sender, unsent, ledgers, wrongThere, stale - staleBefore, tookNs);
        staleBefore = stale;
        return report;
    }

    /**
     * Returns bounds on the last phase's latency without stalls, or empty if it has no, unsent or too many messages.
     * Call it after {@link #finish()} and before the next phase.
     */
    public Optional<LatencyBounds> correct(final StallWindow window) {
        return sender.accepted() > 0 && unsent == 0 && sender.messageLog.isComplete()
                ? Optional.of(LatencyBounds.ofOpenLoop(sender.messageLog, open.deadlineNs(), window))
                : Optional.empty();
    }

    private long nowNs() {
        final long nowNs = System.nanoTime();
        stalls.heartbeat(nowNs);
        return nowNs;
    }

    /**
     * A phase in which every byte of every message is checked at both ends, one message under way at a time.
     *
     * @param messages how many to send.
     * @throws TransportException if a message was changed on its way, or does not come although that was promised.
     */
    public void verify(final int messages) {
        begin(Check.CONTENT);
        long missed = 0;
        for (int i = 0; i < messages && missed <= MISSED_TO_GIVE_UP; i++) {
            sender.sendNow();
            final long untilNs = System.nanoTime() + open.deadlineNs();
            while (answered() + missed < sender.accepted() && System.nanoTime() - untilNs < 0) {
                outlet.idle(untilNs);
            }
            missed = sender.accepted() - answered();
        }
        final PhaseReport report = end();
        if (report.counts().corrupt() > 0) {
            throw first().failure("the transport delivers wrong messages: "
                    + report.counts().corrupt() + " of " + messages + ", of " + settings.messageBytes()
                    + " bytes each, came with a wrong length or content");
        }
        if (report.counts().lost() > 0 && settings.guarantees().has(Guarantee.RELIABLE)) {
            throw first().failure("the transport promises to deliver, and "
                    + report.counts().lost() + " of " + messages + " messages did not come back in time");
        }
    }

    /**
     * Of the polls in the last phase, of the loop's own thread or of its receiving ones, whoever takes the answers, the share that
     * found something. Known once the phase is over.
     *
     * @return from 0 to 1; NaN if none of them polls, or a poll sleeps.
     */
    public double usefulPollShare() {
        return polls == 0 || settings.guarantees().has(Guarantee.BLOCKING_DELIVERY)
                ? Double.NaN
                : (double) usefulPolls / polls;
    }

    /** Closes the connections and ends the receiving threads; the node stays open. */
    @Override
    public void close() {
        receivers.forEach(ReceivingThread::stop);
        lanes.forEach(OpenLoopLane::close);
        receivers.forEach(receiver -> receiver.join(STOP_MS));
    }

    private void connectLanes() {
        // Whoever delivers has a ledger of its own.
        final boolean isOneThread = switch (open.delivery()) {
            case SENDER -> true;
            case RECEIVER -> !settings.guarantees().has(Guarantee.POLLED_PER_CONNECTION);
            case TRANSPORT -> open.connections() == 1;
        };
        final int ledgerCount = isOneThread ? 1 : open.connections();
        for (int i = 0; i < ledgerCount; i++) {
            ledgers.add(new ResponseTracker(sender, ledgerCount, open.connections()));
        }
        for (int i = 0; i < open.connections(); i++) {
            final OpenLoopLane lane = new OpenLoopLane(end, gate, ledgers.get(i % ledgerCount));
            lanes.add(lane);
            lane.connect(
                    open.delivery() == OpenLoopSettings.Delivery.RECEIVER
                            ? Delivering.ANOTHER_THREAD
                            : Delivering.LOOP);
        }
    }

    private void startReceivers(final ThreadFactory threads) {
        if (open.delivery() != OpenLoopSettings.Delivery.RECEIVER) {
            return;
        }
        if (settings.guarantees().has(Guarantee.POLLED_PER_CONNECTION)) {
            lanes.forEach(lane -> receivers.add(new ReceivingThread(threads, lane.connection()::poll, settings)));
        } else {
            receivers.add(new ReceivingThread(threads, end.node()::poll, settings));
        }
    }

    private long sum(final Function<ReceivingThread, AtomicLong> counter) {
        return receivers.stream()
                .mapToLong(receiver -> counter.apply(receiver).get())
                .sum();
    }

    private ControlChannel first() {
        return lanes.get(0).link();
    }

    private long answered() {
        long answered = 0;
        for (int i = 0; i < ledgers.size(); i++) {
            answered += ledgers.get(i).answered();
        }
        return answered;
    }

    /** The loop's way to its connections. */
    private final class Lanes implements Outlet {
        private int untilLook = IDLES_PER_LOOK;

        @Override
        public SendStatus offer(final long sequence, final long dueNs) {
            final int count = lanes.size();
            final OpenLoopLane lane = count == 1 ? lanes.get(0) : lanes.get((int) (sequence % count));
            BenchmarkFrame.writeHeader(message, 0, end.run(), phase, sequence, dueNs, settings.messageBytes());
            if (isContentFilled) {
                content.fill(message, 0);
            }
            return lane.connection().send(message, 0, settings.messageBytes());
        }

        @Override
        public void prepareNext() {
            randomMessage.refresh();
        }

        @Override
        public void onRefused(final SendStatus status) {
            first().onNotAccepted(status, progress());
            poll();
        }

        @Override
        public void poll() {
            pollOnce();
            first().turn(progress());
        }

        @Override
        public void idle(final long untilNs) {
            if (pollOnce() == 0) {
                first().idle(progress());
            }
            if (--untilLook <= 0) {
                look();
            }
        }

        private int pollOnce() {
            if (open.delivery() != OpenLoopSettings.Delivery.SENDER) {
                return 0;
            }
            polls++;
            final int work = lanes.size() == 1
                    ? lanes.get(0).connection().poll(POLL_LIMIT)
                    : end.node().poll(POLL_LIMIT);
            if (work > 0) {
                usefulPolls++;
            }
            return work;
        }

        private long progress() {
            return sender.accepted() + answered();
        }

        private void look() {
            untilLook = IDLES_PER_LOOK;
            lanes.forEach(OpenLoopLane::requireOpen);
            receivers.forEach(ReceivingThread::requireAlive);
        }
    }
}
