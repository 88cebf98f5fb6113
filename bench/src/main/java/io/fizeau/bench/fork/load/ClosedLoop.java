package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.stall.LatencyBounds;
import io.fizeau.bench.common.stall.MessageLog;
import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.common.stall.StallWindow;
import io.fizeau.bench.fork.load.ControlChannel.Delivering;
import io.fizeau.bench.fork.load.ControlChannel.Progress;
import io.fizeau.bench.fork.load.PhaseReport.PhaseCounts;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.EchoHandler.Role;
import io.fizeau.bench.protocol.LoadSettings.Check;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.latency.LatencyDistribution;
import io.fizeau.core.latency.LatencyRecorder;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.CompilerControl;

/**
 * One message in flight: it is sent, the far end sends it back, and only then does the next one leave. It tells how fast a round
 * trip is when nobody waits, and hides every stall.
 *
 * <p>An answer counts only if its run, phase, sequence and length are those of the message in flight: what belongs to an earlier
 * one is never taken for it. Used by one thread, which is the thread that may poll the node.
 */
public final class ClosedLoop implements AutoCloseable {
    private static final VarHandle ANSWERED = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "answered", VarHandle.class, ClosedLoop.class, long.class);

    /** What messages carry behind their header, instead of random bytes. */
    public interface Payload {
        /** Writes it into the message that is about to be sent. By the loop's thread. */
        void write(MutableDirectBuffer message, int offset);

        /** Reads it from the echo, which is valid during the call. By the thread that delivers. */
        void read(DirectBuffer answer, int offset);
    }

    private final RandomMessage randomMessage;
    private final UnsafeBuffer message;
    private final MessageContent sentContent = new MessageContent();
    private final ControlChannel link;
    private final Connection connection;
    private final int messageBytes;
    private final int run;

    private final LatencyRecorder service = LatencyRecorder.withEpisodes();
    private final LatencyRecorder discarded = LatencyRecorder.withEpisodes();
    private LatencyRecorder recorder = service; // by leadIn
    private final MessageLog slowMessages = new MessageLog();
    private final StallDetector stalls;
    private int phases;
    private long nextSequence;
    private long refused;
    private long emptyPolls;

    // Written by the loop's thread between phases, read by the delivering thread.
    private volatile int phase;
    private volatile boolean isContentChecked;
    private volatile @Nullable Payload payload;

    // Written by the delivering thread: the last sequence whose answer came, and what else came.
    private long answered = -1;
    private final AtomicLong stale = new AtomicLong();
    private final AtomicLong wrong = new AtomicLong();

    /**
     * Connects to a {@link EchoHandler}.
     *
     * @param end where it starts from; the calling thread may poll its node.
     * @throws TransportException if there is no connection in time.
     */
    public ClosedLoop(final ClientEnd end) {
        this.messageBytes = end.settings().messageBytes();
        this.randomMessage = new RandomMessage(messageBytes, BenchmarkFrame.HEADER_BYTES);
        this.message = randomMessage.buffer();
        this.run = end.run();
        this.stalls = end.stalls();
        slowMessages.reserve(stalls.isEnabled() ? MessageLog.MAX_MESSAGES / 2 : 0);
        final Answers answers = new Answers(end);
        answers.connect(Delivering.LOOP);
        this.link = answers.link();
        this.connection = link.connection();
    }

    /**
     * Starts a phase: the sequence starts at 0 again, and answers to earlier phases are stale from now on.
     *
     * @param check how closely both ends look at each message.
     * @throws TransportException if the far end does not answer.
     */
    public void begin(final Check check) {
        phase = ++phases;
        isContentChecked = check == Check.CONTENT;
        nextSequence = 0;
        refused = 0;
        emptyPolls = 0;
        stale.set(0);
        ANSWERED.setRelease(this, -1L);
        service.reset();
        slowMessages.clear();
        link.begin(Role.ECHO, check, run, phase, 0);
    }

    /** Has the messages from now on carry something; null for random bytes. To be called when none is under way. */
    public void carry(final @Nullable Payload carried) {
        payload = carried;
    }

    /**
     * Sends one message and waits for its answer.
     *
     * @return its sequence, so that a benchmark has something to consume.
     * @throws TransportException if no answer comes in time, the connection closes, or a wrong message comes.
     */
    public long roundTrip() {
        final long sequence = nextSequence++;
        BenchmarkFrame.writeHeader(message, 0, run, phase, sequence, 0, messageBytes);
        final Payload carried = payload;
        if (carried != null) {
            carried.write(message, BenchmarkFrame.HEADER_BYTES);
        }
        send(sequence);
        if (carried == null) {
            randomMessage.refresh();
        }
        await(sequence);
        return sequence;
    }

    /**
     * As {@link #roundTrip()}, and records how long it took: each one, where JMH keeps at most 20 samples a millisecond. Costs two
     * readings of the clock.
     *
     * @return the message's sequence.
     * @throws TransportException as there.
     */
    @CompilerControl(CompilerControl.Mode.DONT_INLINE) // warm-up and JMH must run the same compiled code
    public long recordedRoundTrip() {
        final long startNs = System.nanoTime();
        final long sequence = roundTrip();
        final long endNs = System.nanoTime();
        recorder.record(endNs - startNs);
        if (endNs - startNs > StallDetector.THRESHOLD_NS) {
            slowMessages.onResponse(slowMessages.onSend(startNs), endNs);
        }
        stalls.heartbeat(endNs);
        return sequence;
    }

    /** Runs the measured code until a {@link System#nanoTime()}, at least once, and discards the latencies. */
    public void leadIn(final long untilNs) {
        final int logged = slowMessages.size();
        recorder = discarded;
        do {
            recordedRoundTrip();
        } while (System.nanoTime() - untilNs < 0);
        recorder = service;
        slowMessages.truncate(logged);
    }

    /** Makes one unrecorded round trip, which pauses or resumes the server's cost counters. */
    public void ping(final boolean pauses) {
        link.ping(pauses);
    }

    /** Returns the median of the round trips recorded since the previous call, in nanoseconds; NaN if there are none. */
    public double recentMedianNs() {
        return service.recentMedianNs();
    }

    /**
     * The times of the recorded round trips since the last call, from the send of a message to its answer. Nothing was under way
     * beside it, so this is a service time: it hides every stall that a message on a schedule would have waited for.
     *
     * @return a copy.
     */
    public LatencyDistribution takeService() {
        return service.take();
    }

    /**
     * Returns bounds on the last phase's latency without stalls, or empty if it has no or too many recorded round trips.
     *
     * @param raw the result of {@link #takeService()}.
     */
    public Optional<LatencyBounds> correct(final LatencyDistribution raw, final StallWindow window) {
        return raw.count() > 0 && slowMessages.isComplete()
                ? Optional.of(LatencyBounds.ofClosedLoop(raw, slowMessages, window))
                : Optional.empty();
    }

    /**
     * Of the polls of this phase, the share that found something. For a thread that spins this says more than its processor time,
     * which is only the time between messages.
     *
     * @return from 0 to 1; NaN where a poll sleeps, or another thread polls.
     */
    public double usefulPollShare() {
        return link.isBlocking || connection.driving() == Driving.OWN || nextSequence == 0
                ? Double.NaN
                : (double) nextSequence / (nextSequence + emptyPolls);
    }

    /**
     * A phase in which every byte of every message is checked at both ends.
     *
     * @param messages how many round trips to make.
     * @throws TransportException if a message was changed on its way, or does not come in time.
     */
    public void verify(final int messages) {
        begin(Check.CONTENT);
        for (int i = 0; i < messages; i++) {
            final long sequence = nextSequence++;
            BenchmarkFrame.writeHeader(message, 0, run, phase, sequence, 0, messageBytes);
            sentContent.fill(message, 0);
            send(sequence);
            await(sequence);
        }
        end();
    }

    /**
     * Ends a phase.
     *
     * @return what became of its messages.
     * @throws TransportException if either end saw a wrong message, or the far end does not answer.
     */
    public PhaseCounts end() {
        final Progress far = link.ask();
        if (wrong.get() + far.wrong() > 0) {
            throw wrongBytes(far.wrong());
        }
        return new PhaseCounts(nextSequence, nextSequence, stale.get() + far.outOfOrder(), refused);
    }

    /** Closes the connection; the node stays open. */
    @Override
    public void close() {
        connection.close();
    }

    private void send(final long sequence) {
        SendStatus status = connection.send(message, 0, messageBytes);
        while (status != SendStatus.ACCEPTED) {
            refused++;
            link.onNotAccepted(status, sequence);
            status = connection.send(message, 0, messageBytes);
        }
        link.turn(sequence);
    }

    private void await(final long sequence) {
        while ((long) ANSWERED.getAcquire(this) != sequence) {
            if (connection.poll(1) == 0) {
                emptyPolls++;
                if (wrong.get() != 0) {
                    throw wrongBytes(0);
                }
                link.idle(sequence);
            }
        }
    }

    private TransportException wrongBytes(final long wrongThere) {
        return link.failure(
                "the transport delivers wrong messages: " + wrong.get() + " with a wrong length or content came back, "
                        + wrongThere + " arrived at the server, of messages of " + messageBytes + " bytes");
    }

    /** What comes back. */
    private final class Answers extends Lane {
        private final MessageContent content = new MessageContent();

        Answers(final ClientEnd end) {
            super(end);
        }

        @Override
        protected void onWrong() {
            wrong.incrementAndGet();
        }

        @Override
        protected Delivery onAnswer(final DirectBuffer buffer, final int offset, final int length) {
            final long sequence = BenchmarkFrame.sequence(buffer, offset);
            // Answers come for what was sent only, so the next one after the last is the one in flight.
            if (sequence != answered + 1 || BenchmarkFrame.phase(buffer, offset) != phase) {
                stale.incrementAndGet();
            } else if (isContentChecked && !content.isIntact(buffer, offset, length)) {
                wrong.incrementAndGet();
            } else {
                final Payload carried = payload;
                if (carried != null && !isContentChecked) {
                    carried.read(buffer, offset + BenchmarkFrame.HEADER_BYTES);
                }
                ANSWERED.setRelease(ClosedLoop.this, sequence);
            }
            return Delivery.CONSUMED;
        }
    }
}
