package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.workload.MessageSource;
import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.bench.protocol.DeliveryCounts;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.poll.PollLog;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.SendStatus;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.CompilerControl;

/**
 * A one-way throughput load generator with credit-based flow control. The server sends cumulative acknowledgements, at
 * most one window of messages is in flight, and only acknowledged messages count. A lost credit is requested again; a
 * lost message is counted and does not stall the stream.
 *
 * <p>On loopback, the window keeps the time short in which the stream drains. {@link #overNetwork} has none that limits the rate.
 *
 * <p>Confined to the thread that polls the node.
 */
public final class CreditBasedStream implements AutoCloseable {
    /** The minimum time between two credits over a network, where their acknowledgements compete with the stream. */
    static final long NETWORK_CREDIT_PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /** The minimum bytes between two such credits. */
    static final int NETWORK_CREDIT_BYTES = 8 << 10;

    private static final int NETWORK_BURST_BYTES = 64 << 10;
    /** The rate for which a window is sized if the capacity of the path is unknown: 10 Gbit/s. */
    private static final double UNKNOWN_PATH_BYTES_PER_NS = 1.25;

    private static final long PING_TIME_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long JOIN_TIMEOUT_MS = 5_000;
    private static final int MAX_WINDOW_BYTES = 4 * 1024 * 1024;
    private static final int MIN_WINDOW = 64;
    private static final int MAX_WINDOW = 64 * 1024;
    /** The maximum messages sent between polls for credit. A poll costs a system call, a batched send only nanoseconds. */
    private static final int MAX_BURST = 4096;

    private static final long CREDIT_PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long CREDIT_RETRY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int EMPTY_POLLS_PER_CLOCK_READ = 1024;
    private static final int POLL_LIMIT = 16;
    private static final int MAX_POLLS_PER_REFILL = 8;
    private static final int REFILLED_MESSAGES_PER_POLL = 6;
    private static final int MAX_LEAD_IN_BATCH = 100;
    private static final int OWN_LOOP_BYTES = 64 << 10;
    private static final int MIN_OWN_LOOP_MESSAGES = 16; // amortises the clock reads

    private static final VarHandle ACKNOWLEDGED = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "acknowledged", VarHandle.class, CreditBasedStream.class, long.class);

    private MessageBlock block; // replaced by setContents
    private final ControlChannel controlChannel;
    private final Connection connection;
    private final int messageBytes;
    private final int runId;
    private final int maxWindow;
    private final boolean isReliable;
    private final long timeoutNs;
    private final boolean isBlocking;
    private final @Nullable ReceiverThread receiver;
    private final CreditHandler credits = new CreditHandler();
    private double idleRoundTripNs = Double.NaN; // written by fitToPath

    // Confined to the sending thread.
    private int window;
    private int maxBurst;
    private int phase;
    private long messagesPerCredit;
    private long activeTimeNs; // The active time in this phase, up to activeSinceNs.
    private long activeSinceNs;
    private boolean isDrained;
    private long nextSequence;
    private long targetAckCount;
    private long windowBase;
    private long backPressureCount;
    private int emptyPolls;
    private long lastRequestNs;
    private long sequenceAtLastRequest;
    private long lastRequestId;

    // Written by the delivering thread: ACKNOWLEDGED publishes the others.
    private long acknowledged;
    private long serverNextSequence;

    /**
     * Connects to an {@link EchoHandler}. The calling thread must be allowed to poll the node.
     *
     * @throws TransportException if the connection times out.
     */
    public CreditBasedStream(final ClientContext context) {
        this(context, null);
    }

    private CreditBasedStream(final ClientContext context, final @Nullable ThreadFactory receiverThreads) {
        this.messageBytes = context.settings().messageBytes();
        this.block = MessageBlock.of(context.settings(), context.runId());
        this.runId = context.runId();
        this.maxWindow = Math.max(MIN_WINDOW, Math.min(MAX_WINDOW, MAX_WINDOW_BYTES / messageBytes));
        this.window = maxWindow;
        this.maxBurst = maxBurst(window);
        this.messagesPerCredit = Math.max(1, window / 16);
        this.isReliable = context.settings().guarantees().has(Guarantee.RELIABLE);
        this.timeoutNs = context.settings().timeoutNs();
        this.controlChannel = ControlChannel.connect(
                context, credits, receiverThreads == null ? DeliveryThread.LOOP : DeliveryThread.RECEIVER);
        this.connection = controlChannel.connection();
        controlChannel.setLossProbe(this::probeLoss);
        this.isBlocking = controlChannel.isBlocking;
        this.receiver = receiverThreads == null
                ? null
                : new ReceiverThread(receiverThreads, connection::poll, context.settings());
    }

    /**
     * Connects, verifies the full payload of some messages, and starts a phase that only the transport's back pressure limits. A
     * transport without flow control gets a window of twice the capacity of the path. Draining such a phase can take minutes, so
     * use {@link #position()} in place of {@link #endPhase()}.
     *
     * @param capacityBytes what the path and its queues hold; 0 if that is unknown.
     * @param threads creates the thread that reads the credits, if a send can block.
     * @return the stream, which the caller must close.
     * @throws TransportException on a timeout or a corrupt message.
     */
    public static CreditBasedStream overNetwork(
            final ClientContext context,
            final int verifiedMessages,
            final long capacityBytes,
            final ThreadFactory threads) {
        final Guarantees guarantees = context.settings().guarantees();
        final boolean blocksInSend = guarantees.ioModel().isThreadPerConnection() && !context.usesInternalThreads();
        final CreditBasedStream stream = new CreditBasedStream(context, blocksInSend ? threads : null);
        try {
            stream.verify(verifiedMessages);
            stream.fitToPath(guarantees.has(Guarantee.FLOW_CONTROLLED), capacityBytes);
            stream.begin(MessageCheck.SEQUENCE);
            return stream;
        } catch (final RuntimeException e) {
            stream.close();
            throw e;
        }
    }

    private void fitToPath(final boolean isFlowControlled, final long capacityBytes) {
        maxBurst = Math.max(1, NETWORK_BURST_BYTES / messageBytes);
        messagesPerCredit = Math.max(1, NETWORK_CREDIT_BYTES / messageBytes);
        controlChannel.setCreditPeriod(isFlowControlled ? NETWORK_CREDIT_PERIOD_NS : CREDIT_PERIOD_NS);
        idleRoundTripNs = capacityBytes > 0 ? Double.NaN : minRoundTripNs();
        if (isFlowControlled) {
            window = Integer.MAX_VALUE;
        } else {
            final double pathBytes = capacityBytes > 0 ? capacityBytes : UNKNOWN_PATH_BYTES_PER_NS * idleRoundTripNs;
            window = (int) Math.max(maxWindow, 2 * pathBytes / messageBytes);
        }
    }

    private double minRoundTripNs() {
        final long endNs = System.nanoTime() + PING_TIME_NS;
        long minNs = Long.MAX_VALUE;
        do {
            final long startNs = System.nanoTime();
            controlChannel.requestProgress();
            minNs = Math.min(minNs, System.nanoTime() - startNs);
        } while (System.nanoTime() - endNs < 0);
        return (double) minNs;
    }

    /** Returns the shortest RTT before a stream {@link #overNetwork} began; NaN if the path's capacity was known. */
    public double idleRoundTripNs() {
        return idleRoundTripNs;
    }

    /** Returns the maximum number of unacknowledged messages. */
    public int window() {
        return window;
    }

    /** Returns the number of messages for which the server sends one credit in the next phase. */
    long messagesPerCredit() {
        return messagesPerCredit;
    }

    /**
     * Sets the window for subsequent messages. On a slow link, a large window takes minutes to drain, while a small one
     * limits the rate.
     *
     * @param messages the maximum number of messages in flight; clamped to between 1 and the initial window.
     */
    public void limitWindow(final int messages) {
        window = Math.max(1, Math.min(maxWindow, messages));
        maxBurst = maxBurst(window);
        // Applies to the next phase: a credit must arrive before the window is exhausted.
        messagesPerCredit = Math.max(1, Math.min(messagesPerCredit, window / 4));
    }

    /**
     * Replaces the random message content, starting with the next phase.
     *
     * @param contents the contents, used round-robin. The header overwrites the first bytes.
     */
    public void setContents(final List<byte[]> contents) {
        final MessageSource source = new RoundRobinSource(contents.stream()
                .map(content -> {
                    final UnsafeBuffer message = new UnsafeBuffer(ByteBuffer.allocateDirect(messageBytes));
                    message.putBytes(0, content, 0, messageBytes);
                    return message;
                })
                .toArray(UnsafeBuffer[]::new));
        block = new MessageBlock(source, runId, messageBytes);
    }

    private static int maxBurst(final int window) {
        return Math.max(1, Math.min(MAX_BURST, window / 8));
    }

    /**
     * Starts a phase, resetting the sequence and the counters.
     *
     * @param check how the server validates each message.
     * @throws TransportException if the server does not respond.
     */
    public void begin(final MessageCheck check) {
        block.begin(++phase, check);
        nextSequence = 0;
        targetAckCount = 0;
        windowBase = 0;
        backPressureCount = 0;
        serverNextSequence = 0;
        ACKNOWLEDGED.setRelease(this, 0L);
        controlChannel.begin(ServerRole.SINK, check, runId, phase, messagesPerCredit);
        activeTimeNs = 0;
        activeSinceNs = System.nanoTime();
        isDrained = false;
        lastRequestNs = activeSinceNs;
        lastRequestId = 0;
    }

    /**
     * Sends until the server has acknowledged the given number of additional messages. The window stays full between
     * calls, so a call may return immediately.
     *
     * @return the number of messages acknowledged in this phase.
     * @throws TransportException on a timeout, a closed connection or a corrupt message.
     */
    @CompilerControl(CompilerControl.Mode.DONT_INLINE) // warm-up and JMH must run the same compiled code
    public long advance(final long messages) {
        targetAckCount += messages;
        long ackCount = acknowledged();
        while (ackCount < targetAckCount) {
            final long sequenceLimit = Math.min(windowBase(ackCount) + window, nextSequence + maxBurst);
            if (PollLog.IS_ENABLED && sequenceLimit > nextSequence) {
                PollLog.onWork();
            }
            final long firstSequence = nextSequence;
            final SendStatus status = send(sequenceLimit);
            final boolean isAccepted = status == SendStatus.ACCEPTED;
            if (!isAccepted) {
                backPressureCount++;
                controlChannel.onNotAccepted(status, ackCount);
                if (isBlocking && nextSequence - ackCount >= messagesPerCredit) {
                    poll(POLL_LIMIT); // a credit is due, so this returns
                } else if (!isBlocking) {
                    collectAcknowledgements(nextSequence - firstSequence);
                }
            } else if (nextSequence - windowBase(ackCount) >= window) {
                awaitCredit(ackCount);
            } else if (!isBlocking) {
                collectCredits();
            }
            controlChannel.onDutyCycle(ackCount);
            ackCount = acknowledged();
        }
        return ackCount;
    }

    /** A slow burst earns more credits than one poll reads. Unread ones would hold the count back until the window is full. */
    private void collectCredits() {
        int pollCount = 0;
        while (poll(POLL_LIMIT) > 0 && pollCount * messagesPerCredit < maxBurst) {
            pollCount++;
        }
    }

    /**
     * Lets the transport read the ACKs that have queued while its window was refilled. Refilling after each single ACK would never
     * merge two short packets again: the silly window syndrome (RFC 813). A tiny window gets no extra polls, which would
     * only delay its next refill.
     */
    private void collectAcknowledgements(final long refilledMessages) {
        final long pollCount = Math.min(MAX_POLLS_PER_REFILL, refilledMessages / REFILLED_MESSAGES_PER_POLL);
        for (long i = 0; i < pollCount; i++) {
            poll(POLL_LIMIT);
        }
    }

    /**
     * Restarts a paused stream, and calls {@link #advance} at least once and until the given {@link System#nanoTime()}
     * deadline. The slice then starts in the same state in which it ends: just after a credit, with messages in flight
     * and with acknowledged messages that are not yet counted.
     */
    public void leadIn(final long deadlineNs) {
        targetAckCount = acknowledged();
        activeSinceNs = System.nanoTime();
        isDrained = false;
        do {
            advance(Math.min(MAX_LEAD_IN_BATCH, messagesPerCredit));
        } while (System.nanoTime() - deadlineNs < 0);
    }

    /**
     * Returns the latest credit, without waiting for one.
     *
     * @throws TransportException if the server has received a corrupt message, or the transport has violated a guarantee.
     */
    public StreamPosition position() {
        final StreamPosition position = credits.latest();
        checkDelivery(
                new DeliveryCounts(
                        position.nextSequence() - position.received(),
                        controlChannel.duplicateCount,
                        controlChannel.reorderedCount),
                controlChannel.corruptCount);
        return position;
    }

    /** Returns the latest credit, without any check. Thread-safe. */
    public StreamPosition latestCredit() {
        return credits.latest();
    }

    private void checkDelivery(final DeliveryCounts counts, final long corruptCount) {
        if (corruptCount > 0) {
            throw corruptionError(corruptCount);
        }
        controlChannel.checkDelivery(counts);
    }

    private long probeLoss() {
        return controlChannel.probe() ? nextSequence - controlChannel.receivedCount : 0;
    }

    /** Blocks until no message is in flight. The phase continues. */
    public void drain() {
        // requestProgress retries immediately under back pressure. The credit request in awaitAllAcknowledged would
        // spin for 100 ms before it retries, which would count as CPU time.
        controlChannel.requestProgress();
        awaitAllAcknowledged();
        activeTimeNs += System.nanoTime() - activeSinceNs;
        isDrained = true;
    }

    /** Makes one unrecorded round trip, which pauses or resumes the server's cost counters. */
    public void ping(final boolean pauseServerCounters) {
        controlChannel.ping(pauseServerCounters);
    }

    /**
     * Runs a phase in which the server verifies the full payload of the given number of messages.
     *
     * @throws TransportException on a corrupt message or a timeout.
     */
    public void verify(final int messages) {
        begin(MessageCheck.CONTENT);
        final int step = Math.min(messages, window);
        for (int verifiedCount = 0; verifiedCount < messages; verifiedCount += step) {
            advanceExactly(Math.min(step, messages - verifiedCount));
        }
        endPhase();
    }

    /**
     * Drains the messages in flight, ends the phase, and returns its message counters.
     *
     * @throws TransportException if the server received a corrupt message or does not respond, or the transport
     *     violated a guarantee.
     */
    public PhaseCounts endPhase() {
        awaitAllAcknowledged();
        final ServerProgress serverProgress = controlChannel.requestProgress();
        checkDelivery(serverProgress.delivery(nextSequence), serverProgress.corrupt());
        // The time between slices must not count, or the credit rate would depend on how long the other forks took.
        final long elapsedNs = Math.max(1, activeTimeNs + (isDrained ? 0 : System.nanoTime() - activeSinceNs));
        final double messagesPerPeriod = (double) serverProgress.received() * CREDIT_PERIOD_NS / elapsedNs;
        // Aims for one credit per millisecond. The overhead is then negligible, and an iteration still ends on time.
        messagesPerCredit = Math.max(1, Math.min(window / 4, (long) messagesPerPeriod));
        return new PhaseCounts(nextSequence, serverProgress.received(), serverProgress.outOfOrder(), backPressureCount);
    }

    /** Closes the connection; the node stays open. */
    @Override
    public void close() {
        if (receiver != null) {
            receiver.stop();
        }
        connection.close();
        if (receiver != null) {
            receiver.join(JOIN_TIMEOUT_MS);
        }
    }

    /** The hot loop; it neither reads the clock nor writes shared state. */
    private SendStatus send(final long sequenceLimit) {
        final MessageBlock messages = block;
        SendStatus status = SendStatus.ACCEPTED;
        long sequence = nextSequence;
        while (sequence < sequenceLimit) {
            final int offset = messages.offsetOf(sequence);
            status = connection.send(messages.buffer(), offset, messageBytes);
            if (status != SendStatus.ACCEPTED) {
                break;
            }
            final int count = (int) (Math.min(sequenceLimit, messages.endSequence()) - ++sequence);
            if (count > 0) {
                sequence += connection.fillBatch(messages.buffer(), offset + messageBytes, messageBytes, count);
            }
        }
        if (sequence != nextSequence) {
            controlChannel.onWork();
        }
        nextSequence = sequence;
        return status;
    }

    /** Writes and checks messages as client and server do, without sending them, and returns the time for one. Call it between phases. */
    public double timeOwnLoopNs() {
        return block.timeOwnLoopNs(Math.max(MIN_OWN_LOOP_MESSAGES, OWN_LOOP_BYTES / messageBytes));
    }

    private void advanceExactly(final int messages) {
        final long sequenceLimit = nextSequence + messages;
        while (nextSequence < sequenceLimit) {
            final SendStatus status = send(sequenceLimit);
            if (status != SendStatus.ACCEPTED) {
                controlChannel.onNotAccepted(status, nextSequence);
            }
        }
        awaitAllAcknowledged();
    }

    private void awaitAllAcknowledged() {
        long ackCount = acknowledged();
        // The last messages do not fill a credit interval, so request a credit now.
        if (windowBase(ackCount) < nextSequence) {
            requestCredit();
        }
        final long requestId = lastRequestId;
        long lastProgressNs = System.nanoTime();
        while (windowBase(ackCount) < nextSequence) {
            awaitCredit(ackCount);
            final long previousAckCount = ackCount;
            ackCount = acknowledged();
            if (ackCount != previousAckCount) {
                lastProgressNs = System.nanoTime();
            } else if (isReliable
                    && controlChannel.lastResponseId() >= requestId
                    && System.nanoTime() - lastProgressNs > timeoutNs / 2) {
                // The server responds, but the missing messages do not arrive. The caller reports them.
                return;
            }
        }
    }

    private void flush(final long ackCount) {
        final SendStatus status = connection.flush();
        if (status != SendStatus.ACCEPTED) {
            controlChannel.onNotAccepted(status, ackCount);
        }
    }

    private void awaitCredit(final long ackCount) {
        flush(ackCount);
        if (poll(isBlocking ? 1 : POLL_LIMIT) == 0) {
            controlChannel.idle(ackCount);
            if (isBlocking || ++emptyPolls >= EMPTY_POLLS_PER_CLOCK_READ) {
                emptyPolls = 0;
                retryCreditRequest();
            }
            if (controlChannel.corruptCount > 0) {
                throw corruptionError(controlChannel.corruptCount);
            }
        }
    }

    private int poll(final int limit) {
        if (receiver != null) {
            receiver.requireAlive();
            return 0;
        }
        PollLog.beforePoll();
        return PollLog.afterPoll(connection.poll(limit));
    }

    private void retryCreditRequest() {
        final long nowNs = System.nanoTime();
        if (nowNs - lastRequestNs >= CREDIT_RETRY_INTERVAL_NS) {
            // The server has responded to the last request. On an unreliable transport, any message that was sent
            // before that request and is still missing has therefore been lost.
            if (!isReliable && lastRequestId > 0 && controlChannel.lastResponseId() >= lastRequestId) {
                windowBase = Math.max(windowBase, sequenceAtLastRequest);
            }
            requestCredit();
        }
    }

    private void requestCredit() {
        lastRequestNs = System.nanoTime();
        sequenceAtLastRequest = nextSequence;
        lastRequestId = controlChannel.requestCredit();
    }

    private long acknowledged() {
        return (long) ACKNOWLEDGED.getAcquire(this);
    }

    /**
     * Returns the lower edge of the send window. The server has received either each earlier message or a later one.
     */
    private long windowBase(final long ackCount) {
        return Math.max(windowBase, Math.max(ackCount, serverNextSequence));
    }

    private TransportException corruptionError(final long count) {
        return controlChannel.deliveryFailure("the transport corrupts messages: " + count + " of " + nextSequence
                + ", of " + messageBytes + " bytes each, arrived at the server with a wrong length or content");
    }

    /** Prepared messages, sent without a copy. */
    private static final class RoundRobinSource implements MessageSource {
        private final UnsafeBuffer[] messages;
        private int index; // written by the sending thread

        RoundRobinSource(final UnsafeBuffer[] messages) {
            this.messages = messages;
        }

        @Override
        public UnsafeBuffer next(final int messageBytes) {
            return messages[index];
        }

        @Override
        public void onSent(final int messageBytes) {
            index = index + 1 == messages.length ? 0 : index + 1;
        }
    }

    /** The handler of credits. */
    private final class CreditHandler implements ConnectionHandler {
        private long serverTimeNs; // guarded by this

        synchronized StreamPosition latest() {
            return new StreamPosition(acknowledged, serverNextSequence, backPressureCount, serverTimeNs);
        }

        @Override
        public synchronized Delivery onMessage(
                final Connection sourceConnection, final DirectBuffer buffer, final int offset, final int length) {
            if (ControlFrame.isControl(buffer, offset, length) && controlChannel.onControl(buffer, offset)) {
                serverNextSequence = Math.max(serverNextSequence, controlChannel.nextSequence);
                final long received = controlChannel.receivedCount;
                if (received >= acknowledged) {
                    serverTimeNs = ControlFrame.timeNs(buffer, offset);
                    ACKNOWLEDGED.setRelease(CreditBasedStream.this, received);
                }
            }
            return Delivery.CONSUMED;
        }
    }
}
