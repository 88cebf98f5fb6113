package io.fizeau.bench.fork.load.many;

import io.fizeau.bench.fork.load.ClientEnd;
import io.fizeau.bench.fork.load.Lane;
import io.fizeau.bench.fork.load.RandomMessage;
import io.fizeau.bench.fork.load.many.EchoShare.EchoRecord;
import io.fizeau.bench.protocol.LoadSettings.Check;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One of many connections, with one message under way: its answer sends the next, on whichever thread delivers it. Phases are begun and
 * ended by the client thread it belongs to; where others deliver, a lock of its own keeps the two from sending at once.
 */
final class EchoLane extends Lane {
    private final EchoGate gate;
    private final EchoRecord record;
    private final RandomMessage randomMessage;
    private final UnsafeBuffer message;
    private final @Nullable ReentrantLock lock;
    private long sequence; // with the next two by the thread that sends
    private long sentNs;
    private boolean isOwing;
    volatile boolean isUnderWay; // by the thread that sends

    /**
     * A connection to be.
     *
     * @param end where it starts from.
     * @param gate says when it sends.
     * @param record takes what comes back.
     * @param shared the buffer it sends from if one thread serves all connections of that buffer; else null.
     */
    EchoLane(final ClientEnd end, final EchoGate gate, final EchoRecord record, final @Nullable RandomMessage shared) {
        super(end);
        this.gate = gate;
        this.record = record;
        this.randomMessage = shared == null ? new RandomMessage(messageBytes, BenchmarkFrame.HEADER_BYTES) : shared;
        this.message = randomMessage.buffer();
        this.lock = shared == null ? new ReentrantLock() : null;
    }

    /** The first message of a phase. */
    void start() {
        if (lock != null) {
            lock.lock();
        }
        try {
            sequence = 0;
            isUnderWay = true;
            SendStatus status = send();
            while (status != SendStatus.ACCEPTED) {
                link().onNotAccepted(status, record.answered());
                status = send();
            }
        } finally {
            if (lock != null) {
                lock.unlock();
            }
        }
    }

    @Override
    protected Delivery onAnswer(final DirectBuffer buffer, final int offset, final int length) {
        if (lock == null) {
            return answerAndGoOn(buffer, offset, length);
        }
        lock.lock();
        try {
            return answerAndGoOn(buffer, offset, length);
        } finally {
            lock.unlock();
        }
    }

    @Override
    protected void onWrong() {
        record.wrong.incrementAndGet();
    }

    @Override
    public void onClosed(final Connection connection, final CloseReason reason) {
        record.hasClosed = true;
        isUnderWay = false;
    }

    private Delivery answerAndGoOn(final DirectBuffer buffer, final int offset, final int length) {
        final long nowNs = System.nanoTime();
        if (!isOwing) {
            if (BenchmarkFrame.phase(buffer, offset) != gate.phase
                    || BenchmarkFrame.sequence(buffer, offset) != sequence
                    || !isUnderWay) {
                record.stale.incrementAndGet();
                return Delivery.CONSUMED;
            }
            if (gate.isContentChecked && !new MessageContent().isIntact(buffer, offset, length)) {
                record.wrong.incrementAndGet();
            }
            record.onAnswer(sentNs, nowNs);
            if (!gate.admits(sequence + 1)) {
                isUnderWay = false;
                return Delivery.CONSUMED;
            }
            sequence++;
        }
        // The same answer comes again as long as the next message was not taken.
        isOwing = send() == SendStatus.BACK_PRESSURED;
        return isOwing ? Delivery.RETRY : Delivery.CONSUMED;
    }

    private SendStatus send() {
        sentNs = System.nanoTime();
        BenchmarkFrame.writeHeader(message, 0, run, gate.phase, sequence, sentNs, messageBytes);
        if (gate.isContentChecked) {
            new MessageContent().fill(message, 0);
        }
        final SendStatus status = connection().send(message, 0, messageBytes);
        if (status == SendStatus.ACCEPTED) {
            randomMessage.refresh();
        }
        return status;
    }

    /** Which phase is on, and whether answered connections go on. Opened and closed by the loop's thread, read by those that deliver. */
    static final class EchoGate {
        boolean isContentChecked; // with limit published by isOpen
        volatile int phase;
        volatile boolean isOpen; // else nothing is sent
        private long limit;

        /**
         * Begins a phase.
         *
         * @param newPhase its number.
         * @param check how closely answers are looked at.
         * @param newLimit how many messages each connection sends at the most.
         */
        void open(final int newPhase, final Check check, final long newLimit) {
            isContentChecked = check == Check.CONTENT;
            limit = newLimit;
            phase = newPhase;
            isOpen = true;
        }

        /** Whether a connection that has sent so many sends one more. */
        boolean admits(final long sent) {
            return isOpen && sent < limit;
        }
    }
}
