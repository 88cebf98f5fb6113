package io.fizeau.studies.scale.connections;

import io.fizeau.bench.common.workload.RandomMessage;
import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.LoadConnection;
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
 * One connection of a {@link MultiConnectionEchoLoad}, with one message in flight. Each response triggers the next send
 * on the delivery thread. The owning client thread starts and ends phases. If the transport uses internal threads, a
 * lock serializes the sends.
 */
final class EchoConnection extends LoadConnection {
    private final EchoPhaseState phaseState;
    private final EchoRecorder recorder;
    private final RandomMessage randomMessage;
    private final UnsafeBuffer message;
    private final @Nullable ReentrantLock lock;
    private long sequence; // this and the next three fields are written by the sending thread
    private long sentNs;
    private boolean isSendPending;
    private boolean isRecorded;
    volatile boolean isInFlight; // written by the sending thread

    /**
     * Creates an unconnected instance.
     *
     * @param phaseState the phase state, which controls sending.
     * @param recorder the recorder of the responses.
     * @param sharedMessage the shared send buffer if one thread serves all connections; otherwise null.
     */
    EchoConnection(
            final ClientContext context,
            final EchoPhaseState phaseState,
            final EchoRecorder recorder,
            final @Nullable RandomMessage sharedMessage) {
        super(context);
        this.phaseState = phaseState;
        this.recorder = recorder;
        this.randomMessage =
                sharedMessage == null ? new RandomMessage(messageBytes, BenchmarkFrame.HEADER_BYTES) : sharedMessage;
        this.message = randomMessage.buffer();
        this.lock = sharedMessage == null ? new ReentrantLock() : null;
    }

    /** Sends the first message of a phase. */
    void start() {
        if (lock != null) {
            lock.lock();
        }
        try {
            sequence = 0;
            isInFlight = true;
            SendStatus status = send();
            while (status != SendStatus.ACCEPTED) {
                isInFlight = false; // a timeout must not take a rejected message for a lost one
                controlChannel().onNotAccepted(status, recorder.responseCount());
                isInFlight = true;
                status = send();
            }
        } finally {
            if (lock != null) {
                lock.unlock();
            }
        }
    }

    /** Blocks for a probe, and returns whether the server responds to it but not to the message in flight. */
    boolean hasLostMessage() {
        final long awaitedSequence = sequence;
        return !isSendPending && controlChannel().probe() && isInFlight && sequence == awaitedSequence;
    }

    @Override
    protected Delivery onResponse(final DirectBuffer buffer, final int offset, final int length) {
        if (lock == null) {
            return recordAndSendNext(buffer, offset, length);
        }
        lock.lock();
        try {
            return recordAndSendNext(buffer, offset, length);
        } finally {
            lock.unlock();
        }
    }

    @Override
    protected void onCorrupt() {
        recorder.corruptCount.incrementAndGet();
    }

    @Override
    public void onClosed(final Connection connection, final CloseReason reason) {
        recorder.hasClosedConnection = true;
        isInFlight = false;
    }

    private Delivery recordAndSendNext(final DirectBuffer buffer, final int offset, final int length) {
        final long nowNs = System.nanoTime();
        if (!isSendPending) {
            if (BenchmarkFrame.phaseId(buffer, offset) != phaseState.phase
                    || BenchmarkFrame.sequence(buffer, offset) != sequence
                    || !isInFlight) {
                recorder.staleCount.incrementAndGet();
                return Delivery.CONSUMED;
            }
            if (phaseState.isContentChecked && !new MessageContent().isIntact(buffer, offset, length)) {
                recorder.corruptCount.incrementAndGet();
            }
            recorder.onResponse(sentNs, nowNs, isRecorded);
            if (!phaseState.canSend(sequence + 1)) {
                isInFlight = false;
                return Delivery.CONSUMED;
            }
            sequence++;
        }
        // RETRY redelivers this response until the next message is accepted.
        isSendPending = send() == SendStatus.BACK_PRESSURED;
        return isSendPending ? Delivery.RETRY : Delivery.CONSUMED;
    }

    private SendStatus send() {
        isRecorded = phaseState.isRecording;
        sentNs = System.nanoTime();
        BenchmarkFrame.writeHeader(message, 0, runId, phaseState.phase, sequence, sentNs, messageBytes);
        if (phaseState.isContentChecked) {
            new MessageContent().fill(message, 0);
        }
        final SendStatus status = connection().send(message, 0, messageBytes);
        if (status == SendStatus.ACCEPTED) {
            randomMessage.refresh();
        }
        return status;
    }
}
