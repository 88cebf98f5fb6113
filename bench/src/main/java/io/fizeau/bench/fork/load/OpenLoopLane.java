package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.LoadSettings.Check;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.jspecify.annotations.Nullable;

/** One connection of an open loop, and what comes back on it. Its callbacks run on whichever thread delivers. */
final class OpenLoopLane extends Lane {
    private final PhaseGate gate;
    private final StallDetector stalls;
    private final ResponseTracker ledger;
    private final MessageContent content = new MessageContent();
    final AtomicLong stale = new AtomicLong(); // answers to messages of earlier phases, ever
    private @Nullable DeliveryTrace trace; // by the loop's thread between phases, which the gate publishes

    OpenLoopLane(final ClientEnd end, final PhaseGate gate, final ResponseTracker ledger) {
        super(end);
        this.gate = gate;
        this.stalls = end.stalls();
        this.ledger = ledger;
    }

    void traceInto(final DeliveryTrace deliveries) {
        trace = deliveries;
    }

    void requireOpen() {
        if (connection().state() == ConnectionState.CLOSED) {
            throw link().failure("a connection is closed");
        }
    }

    @Override
    protected void onWrong() {
        ledger.onCorrupt();
    }

    @Override
    protected Delivery onAnswer(final DirectBuffer buffer, final int offset, final int length) {
        final long nowNs = System.nanoTime();
        if (BenchmarkFrame.phase(buffer, offset) != gate.phase || !ledger.isOpen()) {
            stale.incrementAndGet();
        } else if (gate.isContentChecked && !content.isIntact(buffer, offset, length)) {
            ledger.onCorrupt();
        } else {
            ledger.onAnswer(BenchmarkFrame.sequence(buffer, offset), BenchmarkFrame.intendedNs(buffer, offset), nowNs);
            stalls.heartbeat(nowNs);
            if (trace != null) {
                trace.record(nowNs);
            }
        }
        return Delivery.CONSUMED;
    }

    /** Which phase the answers must be of, and how closely they are looked at. Opened by the loop's thread, read by those that deliver. */
    static final class PhaseGate {
        volatile boolean isContentChecked;
        volatile int phase;

        void open(final int newPhase, final Check check) {
            isContentChecked = check == Check.CONTENT;
            phase = newPhase;
        }
    }

    /** A thread of an open loop that does nothing but poll, so that what comes is delivered while another one sends. */
    static final class ReceivingThread {
        private static final int POLL_LIMIT = 64;

        private final IntUnaryOperator polled; // takes a limit
        private final IdleStrategy idle;
        private final Thread thread;
        final AtomicLong polls = new AtomicLong(); // ever; by its own thread, and the next one
        final AtomicLong usefulPolls = new AtomicLong();
        private volatile boolean isRunning = true;
        private volatile @Nullable Throwable failure;

        /**
         * Starts it.
         *
         * @param polled the poll of a connection, or of a node.
         */
        ReceivingThread(final ThreadFactory threads, final IntUnaryOperator polled, final LoadSettings settings) {
            this.polled = polled;
            this.idle = settings.guarantees().has(Guarantee.BLOCKING_DELIVERY)
                    ? NoOpIdleStrategy.INSTANCE
                    : settings.idle().newStrategy();
            this.thread = threads.newThread(this::run);
            thread.start();
        }

        void requireAlive() {
            final Throwable failed = failure;
            if (failed != null) {
                throw new TransportException(NextStep.FAIL_RUN, "the receiving thread failed: " + failed, failed);
            }
        }

        void stop() {
            isRunning = false;
        }

        void join(final long millis) {
            try {
                thread.join(millis);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void run() {
            try {
                while (isRunning) {
                    polls.lazySet(polls.getPlain() + 1);
                    final int work = polled.applyAsInt(POLL_LIMIT);
                    idle.idle(work);
                    if (work > 0) {
                        usefulPolls.lazySet(usefulPolls.getPlain() + 1);
                    }
                }
            } catch (final RuntimeException | Error e) {
                failure = e;
            }
        }
    }
}
