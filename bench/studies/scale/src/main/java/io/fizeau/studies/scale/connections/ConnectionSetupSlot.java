package io.fizeau.studies.scale.connections;

import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A slot that runs one connection attempt at a time: connect, one round trip, close. The benchmark thread starts and
 * polls the attempt. Callbacks run on the delivery thread and publish their results through the volatile field
 * {@code state}.
 */
final class ConnectionSetupSlot {

    private final ClientContext context;
    private final int messageBytes;
    private final UnsafeBuffer message;
    private final MessageContent content = new MessageContent();

    @Nullable
    ConnectionAttempt currentAttempt; // confined to the benchmark thread

    ConnectionSetupSlot(final ClientContext context) {
        this.context = context;
        this.messageBytes = context.settings().messageBytes();
        this.message = new UnsafeBuffer(ByteBuffer.allocateDirect(messageBytes));
    }

    /**
     * Connects. An attempt that replaces a completed one counts from that one's response, when it was due. Otherwise the wait
     * for the one thread that connects would be missing from its times. One that repeats a failed attempt counts from that one's start.
     */
    void start(final long sequence) {
        final ConnectionAttempt previous = currentAttempt;
        closeCurrentAttempt();
        BenchmarkFrame.writeHeader(message, 0, context.runId(), 0, sequence, 0, messageBytes);
        content.fill(message, 0);
        final ConnectionAttempt attempt;
        if (previous != null && previous.state == ConnectionAttemptState.COMPLETED) {
            attempt = new ConnectionAttempt(sequence, previous.responseNs, previous.responseNs);
        } else {
            final long nowNs = System.nanoTime();
            attempt = new ConnectionAttempt(sequence, previous == null ? nowNs : previous.startNs, nowNs);
        }
        currentAttempt = attempt;
        attempt.connection = context.node().connect(context.address(), attempt);
    }

    /** Closes the connection, if there is one. */
    void closeCurrentAttempt() {
        final ConnectionAttempt attempt = currentAttempt;
        currentAttempt = null;
        if (attempt != null && attempt.connection != null) {
            attempt.connection.close();
        }
    }

    /**
     * The handler of one connection. Each connection has its own handler, so late callbacks of a previous connection
     * have no effect.
     */
    final class ConnectionAttempt implements ConnectionHandler {
        private final long sequence;
        private @Nullable Connection connection; // confined to the benchmark thread
        final long startNs;
        final long tryStartNs; // later than startNs if earlier attempts have failed
        long openNs; // this and the next three fields are written by the delivery thread and published by the write
        // to state
        long responseNs;
        boolean isSendPending; // the first message was back-pressured
        String error = "";
        volatile ConnectionAttemptState state = ConnectionAttemptState.IN_FLIGHT;

        ConnectionAttempt(final long sequence, final long startNs, final long tryStartNs) {
            this.tryStartNs = tryStartNs;
            this.startNs = startNs;
            this.sequence = sequence;
        }

        Connection connection() {
            return Objects.requireNonNull(connection, "not started");
        }

        @Override
        public void onOpen(final Connection openConnection) {
            openNs = System.nanoTime();
            send(openConnection);
        }

        void send(final Connection openConnection) {
            final SendStatus status = openConnection.send(message, 0, messageBytes);
            isSendPending = status == SendStatus.BACK_PRESSURED;
            if (status == SendStatus.ACCEPTED) {
                openConnection.flush();
            } else if (!isSendPending) {
                fail("the first message was rejected: " + status);
            }
        }

        @Override
        public Delivery onMessage(
                final Connection source, final DirectBuffer buffer, final int offset, final int length) {
            if (length == messageBytes
                    && BenchmarkFrame.runId(buffer, offset) == context.runId()
                    && BenchmarkFrame.sequence(buffer, offset) == sequence
                    && content.isIntact(buffer, offset, length)) {
                responseNs = System.nanoTime();
                state = ConnectionAttemptState.COMPLETED;
            } else {
                error = "the transport corrupts messages: the first response differs from the request";
                state = ConnectionAttemptState.CORRUPT;
            }
            return Delivery.CONSUMED;
        }

        @Override
        public void onClosed(final Connection closedConnection, final CloseReason reason) {
            if (state == ConnectionAttemptState.IN_FLIGHT) {
                fail("closed before the first response (" + reason + ")");
            }
        }

        void fail(final String reason) {
            error = reason;
            state = ConnectionAttemptState.FAILED;
        }
    }
}
