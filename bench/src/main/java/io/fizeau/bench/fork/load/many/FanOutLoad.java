package io.fizeau.bench.fork.load.many;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.ControlChannel;
import io.fizeau.bench.fork.load.DeliveryThread;
import io.fizeau.bench.fork.load.LoadConnection;
import io.fizeau.bench.fork.load.PhaseCounts;
import io.fizeau.bench.fork.load.RandomMessage;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.poll.PollLog;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A closed-loop fan-out load. The client sends a message, the server sends a copy to every connection, and the next
 * message follows when all copies have arrived. The load measures the latency per receiver and the latency to the last
 * receiver. Both are measured on the client, so they include the path to the server.
 *
 * <p>Confined to the thread that polls the node.
 */
public final class FanOutLoad implements AutoCloseable {
    private static final int POLL_LIMIT = 256;

    private final ClientContext context;
    private final FanOutTracker tracker;
    private final List<FanOutConnection> connections = new ArrayList<>();
    private final RandomMessage randomMessage;
    private final UnsafeBuffer message;
    private final MessageContent content = new MessageContent();
    private final int messageBytes;
    private int phase;
    private long nextSequence;
    private long backPressureCount;

    /**
     * Opens the given number of receiver connections.
     *
     * @throws TransportException if a connection times out, or the transport does not support this load.
     */
    public FanOutLoad(final ClientContext context, final int receiverCount) {
        context.checkMultiConnectionSupport();
        if (!context.settings().guarantees().has(Guarantee.DUPLEX)) {
            throw TransportException.badRequest("fan-out requires a full-duplex transport:"
                    + " this transport does not let the server send at any time");
        }
        this.context = context;
        this.tracker = new FanOutTracker(receiverCount);
        this.messageBytes = context.settings().messageBytes();
        this.randomMessage = new RandomMessage(messageBytes, BenchmarkFrame.HEADER_BYTES);
        this.message = randomMessage.buffer();
        try {
            for (int i = 0; i < receiverCount; i++) {
                final FanOutConnection connection = new FanOutConnection(context, tracker);
                connection.connect(DeliveryThread.LOOP);
                connections.add(connection);
                context.pollNodePeriodically(i + 1);
            }
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /**
     * Starts a phase, with one control round trip per connection.
     *
     * @param check how client and server validate each message.
     * @throws TransportException if the server does not respond.
     */
    public void begin(final MessageCheck check) {
        phase++;
        nextSequence = 0;
        backPressureCount = 0;
        tracker.begin(phase, check == MessageCheck.CONTENT);
        for (int i = 0; i < connections.size(); i++) {
            connections.get(i).controlChannel().begin(ServerRole.FAN_OUT, check, context.runId(), phase, 0);
            context.pollNodePeriodically(i + 1);
        }
    }

    /**
     * Publishes one message, and blocks until all receivers have it.
     *
     * @return the sequence number.
     * @throws TransportException on a timeout, a closed connection or an exited server.
     */
    public long publish() {
        final long sequence = nextSequence++;
        BenchmarkFrame.writeHeader(message, 0, context.runId(), phase, sequence, 0, messageBytes);
        if (tracker.isContentChecked) {
            content.fill(message, 0);
        }
        tracker.expect(sequence);
        SendStatus status = firstControlChannel().connection().send(message, 0, messageBytes);
        while (status != SendStatus.ACCEPTED) {
            backPressureCount++;
            firstControlChannel().onNotAccepted(status, sequence);
            status = firstControlChannel().connection().send(message, 0, messageBytes);
        }
        randomMessage.refresh();
        while (!tracker.isComplete) {
            PollLog.beforePoll();
            if (PollLog.afterPoll(
                            context.usesInternalThreads() ? 0 : context.node().poll(POLL_LIMIT))
                    == 0) {
                firstControlChannel().idle(sequence + tracker.copyCount());
            } else {
                firstControlChannel().onDutyCycle(sequence + tracker.copyCount());
            }
            if (tracker.hasClosedConnection) {
                throw firstControlChannel()
                        .failure("one of " + connections.size() + " receiver connections was closed");
            }
        }
        return sequence;
    }

    /**
     * Ends the phase, and returns the counts of sent messages and received copies.
     *
     * @throws TransportException if a message was corrupt or the server does not respond.
     */
    public PhaseCounts endPhase() {
        final long corruptCount =
                tracker.corruptCount() + firstControlChannel().requestProgress().corrupt();
        if (corruptCount > 0) {
            throw firstControlChannel()
                    .failure("the transport corrupts messages: " + corruptCount
                            + " had a wrong length or content at the client or the server, over " + connections.size()
                            + " connections");
        }
        return new PhaseCounts(
                nextSequence, nextSequence * connections.size(), tracker.staleCount(), backPressureCount);
    }

    /**
     * Runs a phase that verifies the full payload of every copy.
     *
     * @param messageCount the number of messages to publish.
     * @throws TransportException on a corrupt message or a timeout.
     */
    public void verify(final int messageCount) {
        begin(MessageCheck.CONTENT);
        for (int i = 0; i < messageCount; i++) {
            publish();
        }
        endPhase();
    }

    /** Returns and resets the latencies from the send to each copy. */
    public LatencyDistribution drainPerReceiverLatencies() {
        return tracker.drainPerReceiverLatencies();
    }

    /** Returns and resets the latencies from the send to the last copy of each message. */
    public LatencyDistribution drainLastReceiverLatencies() {
        return tracker.drainLastReceiverLatencies();
    }

    /** Closes the connections; the node stays open. */
    @Override
    public void close() {
        connections.forEach(FanOutConnection::close);
    }

    private ControlChannel firstControlChannel() {
        return connections.get(0).controlChannel();
    }

    /** One receiver. Its callbacks run on the delivery thread. */
    private static final class FanOutConnection extends LoadConnection {
        private final FanOutTracker tracker;

        FanOutConnection(final ClientContext context, final FanOutTracker tracker) {
            super(context);
            this.tracker = tracker;
        }

        @Override
        protected Delivery onResponse(final DirectBuffer buffer, final int offset, final int length) {
            final boolean isIntact = !tracker.isContentChecked || new MessageContent().isIntact(buffer, offset, length);
            tracker.onCopy(BenchmarkFrame.phaseId(buffer, offset), BenchmarkFrame.sequence(buffer, offset), isIntact);
            return Delivery.CONSUMED;
        }

        @Override
        protected void onCorrupt() {
            tracker.onCorrupt();
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            tracker.hasClosedConnection = true;
        }
    }

    /**
     * Counts and times the copies of the message in flight, discarding stale copies. Synchronized because copies may
     * arrive on multiple threads.
     */
    private static final class FanOutTracker {
        private final LatencyRecorder perReceiverLatencies = LatencyRecorder.withEpisodes();
        private final LatencyRecorder lastReceiverLatencies = LatencyRecorder.withEpisodes();
        private final int receiverCount;
        private int phase; // this and the following fields are guarded by this
        private long sequence;
        private long sentNs;
        private int copyCount;
        private long staleCount;
        private long corruptCount;
        private volatile boolean isContentChecked; // written by the benchmark thread between phases
        private volatile boolean isComplete; // writes are guarded by this
        private volatile boolean hasClosedConnection; // written by the thread on which a connection closes

        FanOutTracker(final int receiverCount) {
            this.receiverCount = receiverCount;
        }

        synchronized void begin(final int newPhase, final boolean shouldCheckContent) {
            phase = newPhase;
            isContentChecked = shouldCheckContent;
            sequence = -1;
            staleCount = 0;
            corruptCount = 0;
            perReceiverLatencies.reset();
            lastReceiverLatencies.reset();
        }

        /** Prepares for a message; call it just before the send. */
        synchronized void expect(final long newSequence) {
            sequence = newSequence;
            copyCount = 0;
            isComplete = false;
            sentNs = System.nanoTime();
        }

        synchronized void onCopy(final int copyPhase, final long copySequence, final boolean isIntact) {
            final long nowNs = System.nanoTime();
            if (copyPhase != phase || copySequence != sequence || isComplete) {
                staleCount++;
                return;
            }
            corruptCount += isIntact ? 0 : 1;
            perReceiverLatencies.record(nowNs - sentNs);
            if (++copyCount == receiverCount) {
                lastReceiverLatencies.record(nowNs - sentNs);
                isComplete = true;
            }
        }

        synchronized void onCorrupt() {
            corruptCount++;
        }

        synchronized int copyCount() {
            return copyCount;
        }

        synchronized long staleCount() {
            return staleCount;
        }

        synchronized long corruptCount() {
            return corruptCount;
        }

        synchronized LatencyDistribution drainPerReceiverLatencies() {
            return perReceiverLatencies.drain();
        }

        synchronized LatencyDistribution drainLastReceiverLatencies() {
            return lastReceiverLatencies.drain();
        }
    }
}
