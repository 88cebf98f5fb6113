package io.fizeau.bench.protocol;

import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConcurrentHandler;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.GroupSender;
import io.fizeau.core.transport.SendStatus;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.CompilerControl;

/**
 * The server-side handler of every benchmark. It validates messages and responds to, counts or fans them out, as each
 * client requests with {@link ControlFrame}s. Before the first request, it echoes and counts every message.
 *
 * <p>Callbacks run on the threads that drive the connections, serially per connection. {@link #counts()} is
 * thread-safe. A connection updates the shared counters only on a control frame, a credit or its close, which keeps
 * shared writes off the hot path.
 */
public final class EchoHandler implements ConcurrentHandler {
    private static final int SINK_BIT = 1;
    private static final int CONTENT_BIT = 2;
    private static final int PUBLISHER_BIT = 4;
    private static final int SUBSCRIBER_BIT = 8;
    private static final int LOSSY_BIT = 16;
    private static final int GROUP_BIT = 32;

    /** A sentinel that matches no run, because it is the run ID of control frames. */
    private static final int NOT_SUBSCRIBED = ControlFrame.CONTROL_RUN;

    /** Long enough to run the code of a wait, and short enough that the JIT compilers see thousands of messages a second. */
    private static final long WARM_UP_SERVICE_NS = 1_000;

    private final boolean shouldFlushInCallback;
    private final boolean isControlEnabled;
    private final ServiceTime serviceTime;
    private final boolean hasServiceTime;
    private final Optional<HandOff> handOff;
    private final List<EchoSession> pendingFlushSessions = new ArrayList<>();
    private volatile long maxServiceNs = Long.MAX_VALUE; // written by the controlling thread
    private volatile boolean hasClosedConnection; // set by any thread
    private volatile EchoSession[] subscribers = {}; // copy-on-write, guarded by this
    private final AtomicInteger publisherCount = new AtomicInteger();
    private final AtomicInteger openCount = new AtomicInteger();
    private final Set<Connection> openConnections = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Connection newestConnection;
    private final LongAdder messages = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder corrupt = new LongAdder();
    private volatile Consumer<Boolean> pauseListener = isPaused -> {};
    private volatile Supplier<GroupSender> groupFactory = () -> {
        throw TransportException.badRequest("this server has no group send");
    };
    private StallDetector stallDetector = StallDetector.DISABLED; // written by the sole delivery thread

    /**
     * Creates a handler for the listeners of one node.
     *
     * @param shouldFlushInCallback true to flush each response immediately; false if one thread polls the node and calls
     *     {@link #flush()} whenever it goes idle.
     * @param serviceTime the simulated work per message before the echo.
     * @param isControlEnabled whether control frames are interpreted; false for transports without message
     *     boundaries, where everything is echoed.
     */
    public EchoHandler(
            final boolean shouldFlushInCallback, final ServiceTime serviceTime, final boolean isControlEnabled) {
        this(shouldFlushInCallback, serviceTime, isControlEnabled, Optional.empty());
    }

    /** Creates a handler that leaves the service time of each echo, and its response, to a pool if there is one. */
    public EchoHandler(
            final boolean shouldFlushInCallback,
            final ServiceTime serviceTime,
            final boolean isControlEnabled,
            final Optional<HandOff> handOff) {
        this.handOff = handOff;
        this.shouldFlushInCallback = shouldFlushInCallback;
        this.serviceTime = serviceTime;
        this.hasServiceTime = serviceTime.isEnabled();
        this.isControlEnabled = isControlEnabled;
    }

    /**
     * Sets the stall detector that receives a heartbeat after each echo, because one poll can deliver a long backlog.
     * Only valid if a single thread delivers all messages, and must be called by that thread.
     */
    public void setStallDetector(final StallDetector detector) {
        stallDetector = detector;
    }

    /**
     * Sets the listener that is notified whether the client is between time slices. It is called on the delivery thread
     * for each control request.
     */
    public void setPauseListener(final Consumer<Boolean> listener) {
        pauseListener = listener;
    }

    /** Shortens the service time for an adaptive warm-up, or restores it. Thread-safe. */
    public void setWarmingUp(final boolean isWarmingUp) {
        maxServiceNs = isWarmingUp ? WARM_UP_SERVICE_NS : Long.MAX_VALUE;
    }

    /** Sets how the delivery thread opens the group of a {@link ServerRole#GROUP_PUBLISHER}. */
    public void setGroupFactory(final Supplier<GroupSender> factory) {
        groupFactory = factory;
    }

    /** Returns the bits of a control message that select the role and the payload check of a phase. */
    public static int roleBits(final ServerRole role, final MessageCheck check) {
        final int bits = switch (role) {
            case ECHO -> 0;
            case SINK -> SINK_BIT;
            case PUBLISHER -> PUBLISHER_BIT;
            case GROUP_PUBLISHER -> PUBLISHER_BIT | GROUP_BIT;
            case SUBSCRIBER -> SUBSCRIBER_BIT;
            case LOSSY_SUBSCRIBER -> SUBSCRIBER_BIT | LOSSY_BIT;
        };
        return bits | (check == MessageCheck.CONTENT ? CONTENT_BIT : 0);
    }

    /** Returns the counters, summed over all connections. */
    public EchoCounts counts() {
        return new EchoCounts(messages.sum(), bytes.sum(), corrupt.sum());
    }

    /** Returns whether the messages of a connection are fanned out. */
    public boolean hasPublisher() {
        return publisherCount.get() > 0;
    }

    /** Returns the number of open connections. */
    public int openCount() {
        return openCount.get();
    }

    /**
     * Returns the open connection if there is exactly one, or else null. Polling it directly is faster than polling the
     * node, but delays the next accept. So a connection qualifies only once it has begun a phase.
     */
    public @Nullable Connection onlyConnection() {
        final Connection connection = newestConnection;
        return connection != null && openCount.get() == 1 && connection.state() == ConnectionState.OPEN
                ? connection
                : null;
    }

    /** Flushes the responses that the callbacks sent, and returns on how many connections. The polling thread calls this method whenever it goes idle. */
    public int flush() {
        final int pendingCount = pendingFlushSessions.size();
        for (int i = pendingFlushSessions.size() - 1; i >= 0; i--) {
            final EchoSession session = pendingFlushSessions.get(i);
            if (session.connection.flush() != SendStatus.BACK_PRESSURED) {
                session.isFlushPending = false;
                pendingFlushSessions.remove(i);
            }
        }
        return pendingCount - pendingFlushSessions.size();
    }

    /**
     * Half-closes all connections; call it repeatedly until it returns true. The calling thread must be allowed to send
     * on them.
     *
     * @return whether every response has been delivered or has become undeliverable.
     */
    public boolean shutdownOutput() {
        boolean isDone = true;
        for (final Connection connection : openConnections) {
            isDone &= connection.shutdownOutput() != SendStatus.BACK_PRESSURED;
        }
        return isDone;
    }

    @Override
    public void onOpen(final Connection connection) {
        openCount.incrementAndGet();
        if (!isControlEnabled) {
            newestConnection = connection;
        }
        openConnections.add(connection);
        connection.attach(new EchoSession(connection));
    }

    @Override
    public void onClosed(final Connection connection, final CloseReason reason) {
        openConnections.remove(connection);
        hasClosedConnection = true;
        if (connection.attachment() instanceof EchoSession session) {
            session.publishCounts();
            session.setSubscribed(false);
            session.setPublishing(false);
            session.closeGenerator();
            CloseHelper.close(session.group);
            openCount.decrementAndGet();
            if (connection == newestConnection) {
                newestConnection = null;
            }
        }
    }

    @Override
    public void process(final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        if ((hasServiceTime || handOff.isPresent()) && connection.attachment() instanceof EchoSession session) {
            session.isServedAhead = true;
            if (session.needsService
                    && length >= BenchmarkFrame.HEADER_BYTES
                    && BenchmarkFrame.runAndPhase(buffer, offset) == session.runAndPhase) {
                serviceTime.serve(BenchmarkFrame.sequence(buffer, offset), maxServiceNs, true);
            }
        }
    }

    @Override
    public Optional<Executor> executor() {
        return handOff.map(HandOff::pool);
    }

    @Override
    public Delivery onMessage(
            final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        final EchoSession session = (EchoSession) connection.attachment();
        if (session == null) {
            throw new IllegalStateException(
                    "onMessage was called before onOpen: the transport violates the SPI contract");
        }
        if (length == session.echoedBytes) {
            return session.echoThenCheck(buffer, offset, length);
        }
        return session.isExpected(buffer, offset, length)
                ? session.onExpected(buffer, offset, length)
                : session.onUnexpected(buffer, offset, length);
    }

    /**
     * Removes closed connections from the flush list. A busy server never flushes, and would otherwise retain buffers
     * that the memory budget no longer accounts for.
     */
    private void removeClosedSessions() {
        if (hasClosedConnection) {
            hasClosedConnection = false;
            pendingFlushSessions.removeIf(session -> session.connection.state() == ConnectionState.CLOSED);
        }
    }

    private synchronized void updateSubscribers(final EchoSession session, final boolean isJoining) {
        final List<EchoSession> updatedSubscribers = new ArrayList<>(List.of(subscribers));
        if (isJoining) {
            updatedSubscribers.add(session);
        } else {
            updatedSubscribers.remove(session);
        }
        subscribers = updatedSubscribers.toArray(new EchoSession[0]);
    }

    /** The phase state of one connection. Confined to the thread that drives the connection, which begins no phase and sends nothing while the outbox has requests. */
    private final class EchoSession implements HandOff.Session {
        private final Connection connection;
        private final HandOff.@Nullable Outbox outbox;
        private final UnsafeBuffer responseBuffer =
                new UnsafeBuffer(ByteBuffer.allocateDirect(ControlFrame.FRAME_BYTES));

        private int runId;
        private int phase;
        private int messageBytes = -1;
        private int echoedBytes = -1; // the length of the messages that need only an echo
        private long runAndPhase;
        private boolean isEcho;
        private boolean isSink;
        private boolean isPublisher;
        private boolean isContentChecked;
        private long messagesPerCredit;
        private long messagesUntilCredit;
        private long creditPeriodNs;
        private long lastProgressNs;

        private final SequenceTracker sequences = new SequenceTracker();
        private long corruptCount;
        private long expiredCount;
        private long publishedReceivedCount;
        private long publishedCorruptCount;
        private long unpublishedBytes;
        private @Nullable ResponseGenerator generator; // null if all messages of the phase have one length
        private boolean isFlushPending;
        private volatile boolean needsService; // written by begin; publishes runAndPhase to the threads of process
        private volatile boolean isServedAhead; // written by those threads
        private long lastServedSequence = -1;
        private @Nullable GroupSender group;
        private long lifetimeNs; // of a publisher's phase, from its first message; 0 for no limit
        private long firstMessageNs;
        private EchoSession @Nullable [] fanOutSnapshot; // snapshot of the subscribers of a back-pressured fan-out
        private int fanOutIndex; // the next position in that snapshot
        private volatile int subscribedRunId = NOT_SUBSCRIBED; // written by this session's thread, read by publishers
        private boolean isLossy; // published by subscribedRunId

        EchoSession(final Connection connection) {
            this.connection = connection;
            this.outbox =
                    handOff.map(workers -> workers.new Outbox(connection, this)).orElse(null);
        }

        boolean isExpected(final DirectBuffer buffer, final int offset, final int length) {
            return (generator == null ? length == messageBytes : hasValidSizes(generator, buffer, offset, length))
                    && BenchmarkFrame.runAndPhase(buffer, offset) == runAndPhase
                    && BenchmarkFrame.messageBytes(buffer, offset) == length;
        }

        /** Checks a request while its response is in flight. */
        Delivery echoThenCheck(final DirectBuffer buffer, final int offset, final int length) {
            if (send(buffer, offset, length) == SendStatus.BACK_PRESSURED) {
                return Delivery.RETRY;
            }
            if (isExpected(buffer, offset, length)) {
                sequences.onMessage(BenchmarkFrame.sequence(buffer, offset));
                unpublishedBytes += length;
            } else if (isStale(buffer, offset, length)) {
                sequences.onStale();
            } else {
                corruptCount++;
            }
            stallDetector.heartbeat();
            return Delivery.CONSUMED;
        }

        private boolean hasValidSizes(
                final ResponseGenerator responses, final DirectBuffer buffer, final int offset, final int length) {
            return length >= BenchmarkFrame.HEADER_BYTES
                    && length <= messageBytes
                    && responses.canRespondTo(buffer, offset);
        }

        Delivery onExpected(final DirectBuffer buffer, final int offset, final int length) {
            if (outbox != null && isEcho && !isServedAhead) {
                return outbox.offer(buffer, offset, length) ? onAccepted(buffer, offset, length) : Delivery.RETRY;
            }
            if (hasServiceTime && needsService && !isServedAhead) {
                simulateService(buffer, offset);
            }
            if (!isEcho && hasExpired()) {
                expiredCount++;
                return Delivery.CONSUMED;
            }
            if (isEcho
                    ? respond(buffer, offset, length) == SendStatus.BACK_PRESSURED
                    : !fanOut(buffer, offset, length)) {
                return Delivery.RETRY;
            }
            return onAccepted(buffer, offset, length);
        }

        private Delivery onAccepted(final DirectBuffer buffer, final int offset, final int length) {
            if (isContentChecked && !isIntact(buffer, offset, length)) {
                corruptCount++;
                return Delivery.CONSUMED;
            }
            sequences.onMessage(BenchmarkFrame.sequence(buffer, offset));
            unpublishedBytes += length;
            if (isEcho) {
                stallDetector.heartbeat();
            } else if (isSink && --messagesUntilCredit <= 0) {
                sendCredit();
            }
            return Delivery.CONSUMED;
        }

        /** The backlog of a saturated fan-out could take minutes to forward, and its subscribers no longer record it. */
        private boolean hasExpired() {
            if (lifetimeNs == 0 || fanOutSnapshot != null) {
                return false;
            }
            final long nowNs = System.nanoTime();
            if (sequences.inOrderCount() == 0) {
                firstMessageNs = nowNs;
            }
            return nowNs - firstMessageNs > lifetimeNs;
        }

        @Override
        public void serve(final long sequence) {
            if (hasServiceTime && needsService) {
                serviceTime.serve(sequence, maxServiceNs, true);
            }
        }

        /** Echoes a request, unless it asks for a response of another length. */
        @Override
        public SendStatus respond(final DirectBuffer buffer, final int offset, final int length) {
            final ResponseGenerator responses = generator;
            final int responseBytes =
                    responses == null ? length : SizeTag.responseBytes(BenchmarkFrame.tag(buffer, offset));
            if (responses == null || responseBytes == length) {
                return send(buffer, offset, length);
            }
            final SendStatus status =
                    send(responses.write(buffer, offset, responseBytes, isContentChecked), 0, responseBytes);
            if (status == SendStatus.ACCEPTED) {
                responses.onSent(responseBytes);
            }
            return status;
        }

        private boolean isIntact(final DirectBuffer buffer, final int offset, final int length) {
            final MessageContent content = new MessageContent();
            return generator == null
                    ? content.isIntact(buffer, offset, length)
                    : content.isPayloadIntact(buffer, offset, length);
        }

        /**
         * Sends a message to every subscriber of the run, in the order of subscription. Concurrent joins and leaves do
         * not affect the other subscribers.
         *
         * @return false if a lossless subscriber applied back pressure; the fan-out resumes there on redelivery.
         */
        private boolean fanOut(final DirectBuffer buffer, final int offset, final int length) {
            if (!isPublisher) {
                return true;
            }
            if (group != null) {
                return group.send(buffer, offset, length) != SendStatus.BACK_PRESSURED;
            }
            final EchoSession[] currentSubscribers = fanOutSnapshot == null ? subscribers : fanOutSnapshot;
            for (; fanOutIndex < currentSubscribers.length; fanOutIndex++) {
                final EchoSession subscriber = currentSubscribers[fanOutIndex];
                if (subscriber.subscribedRunId == runId
                        && subscriber.sendSynchronized(buffer, offset, length) == SendStatus.BACK_PRESSURED
                        && !subscriber.isLossy) {
                    fanOutSnapshot = currentSubscribers;
                    return false;
                }
            }
            fanOutSnapshot = null;
            fanOutIndex = 0;
            return true;
        }

        /** Serializes sends, because the thread of any connection may fan out to this connection. */
        private synchronized SendStatus sendSynchronized(
                final DirectBuffer buffer, final int offset, final int length) {
            return send(buffer, offset, length);
        }

        void setPublishing(final boolean isPublishing) {
            publisherCount.addAndGet(Boolean.compare(isPublishing, isPublisher));
            isPublisher = isPublishing;
        }

        /** Adds this session to the subscribers, or removes it. */
        void setSubscribed(final boolean isSubscribed) {
            final boolean wasSubscribed = subscribedRunId != NOT_SUBSCRIBED;
            subscribedRunId = isSubscribed ? runId : NOT_SUBSCRIBED;
            if (isSubscribed != wasSubscribed) {
                updateSubscribers(this, isSubscribed);
            }
        }

        /** Simulates the service time once per message, even if back pressure causes a redelivery. */
        private void simulateService(final DirectBuffer buffer, final int offset) {
            final long sequence = BenchmarkFrame.sequence(buffer, offset);
            if (sequence != lastServedSequence) {
                lastServedSequence = sequence;
                serviceTime.serve(sequence, maxServiceNs, false);
            }
        }

        Delivery onUnexpected(final DirectBuffer buffer, final int offset, final int length) {
            if (isControlEnabled && ControlFrame.isControl(buffer, offset, length)) {
                return onControl(buffer, offset);
            }
            if (isStale(buffer, offset, length)) {
                sequences.onStale();
            } else if (messageBytes >= 0) {
                corruptCount++;
            } else if (send(buffer, offset, length) == SendStatus.BACK_PRESSURED) {
                return Delivery.RETRY;
            } else {
                messages.increment();
                bytes.add(length);
            }
            return Delivery.CONSUMED;
        }

        private boolean isStale(final DirectBuffer buffer, final int offset, final int length) {
            return length >= BenchmarkFrame.HEADER_BYTES
                    && length <= messageBytes
                    && BenchmarkFrame.messageBytes(buffer, offset) == length
                    && BenchmarkFrame.runId(buffer, offset) == runId
                    && BenchmarkFrame.phaseId(buffer, offset) >= 0
                    && BenchmarkFrame.phaseId(buffer, offset) < phase;
        }

        @CompilerControl(CompilerControl.Mode.DONT_INLINE) // its rare branches must not deoptimize the echo path
        private Delivery onControl(final DirectBuffer buffer, final int offset) {
            if (outbox != null && !outbox.isEmpty()) {
                return Delivery.RETRY; // a control response follows the responses to all earlier messages
            }
            final ControlFrameType type = ControlFrame.type(buffer, offset);
            if (type == ControlFrameType.PROGRESS) {
                corruptCount++;
                return Delivery.CONSUMED;
            }
            if (type == ControlFrameType.MARKER) {
                return fanOut(buffer, offset, ControlFrame.FRAME_BYTES) ? Delivery.CONSUMED : Delivery.RETRY;
            }
            final int requestedRunId = ControlFrame.targetRun(buffer, offset);
            final int requestedPhase = ControlFrame.targetPhase(buffer, offset);
            final boolean hasBegun = messageBytes >= 0 && requestedRunId == runId && requestedPhase <= phase;
            // Ignore a retransmitted BEGIN: resetting the counters would lose the messages received since the original
            // BEGIN.
            if (type == ControlFrameType.BEGIN && !hasBegun) {
                newestConnection = connection;
                begin(requestedRunId, requestedPhase, buffer, offset);
            }
            publishCounts();
            pauseListener.accept(ControlFrame.isPaused(buffer, offset));
            return sendProgress(BenchmarkFrame.sequence(buffer, offset)) == SendStatus.BACK_PRESSURED
                    ? Delivery.RETRY
                    : Delivery.CONSUMED;
        }

        private void begin(
                final int requestedRunId, final int requestedPhase, final DirectBuffer buffer, final int offset) {
            publishCounts();
            runId = requestedRunId;
            phase = requestedPhase;
            // Packs run and phase as in the header's first eight bytes, so that one comparison checks both.
            BenchmarkFrame.writeHeader(responseBuffer, 0, runId, phase, 0, 0, 0);
            runAndPhase = BenchmarkFrame.runAndPhase(responseBuffer, 0);
            messageBytes = ControlFrame.messageBytes(buffer, offset);
            prepareGenerator(buffer, offset);
            final int role = ControlFrame.roleBits(buffer, offset);
            isSink = (role & SINK_BIT) != 0;
            setPublishing((role & PUBLISHER_BIT) != 0);
            isLossy = (role & LOSSY_BIT) != 0;
            final boolean isSubscriber = (role & SUBSCRIBER_BIT) != 0;
            isEcho = !isSink && !isPublisher && !isSubscriber;
            isContentChecked = (role & CONTENT_BIT) != 0;
            needsService = isEcho && !isContentChecked;
            final boolean isPlainEcho =
                    isEcho && !isContentChecked && !hasServiceTime && generator == null && outbox == null;
            echoedBytes = isPlainEcho && messageBytes != ControlFrame.FRAME_BYTES ? messageBytes : -1;
            messagesPerCredit = Math.max(1, ControlFrame.creditInterval(buffer, offset));
            messagesUntilCredit = messagesPerCredit;
            creditPeriodNs = ControlFrame.timeNs(buffer, offset);
            lifetimeNs = isPublisher ? ControlFrame.timeNs(buffer, offset) : 0;
            if ((role & GROUP_BIT) != 0 && group == null) {
                group = groupFactory.get();
            }
            lastServedSequence = -1;
            fanOutSnapshot = null;
            fanOutIndex = 0;
            setSubscribed(isSubscriber);
            sequences.reset();
            if (outbox != null) {
                outbox.beginPhase();
            }
            corruptCount = 0;
            expiredCount = 0;
            publishedReceivedCount = 0;
            publishedCorruptCount = 0;
        }

        private void prepareGenerator(final DirectBuffer buffer, final int offset) {
            final int maxResponseBytes = ControlFrame.maxResponseBytes(buffer, offset);
            if (maxResponseBytes == 0) {
                closeGenerator();
                return;
            }
            TransportException.requireInRange(
                    "the response length", maxResponseBytes, BenchmarkFrame.HEADER_BYTES, connection.maxMessageBytes());
            final String payload = ControlFrame.responsePayload(buffer, offset);
            if (generator == null || !generator.matches(maxResponseBytes, payload)) {
                closeGenerator();
                generator = new ResponseGenerator(maxResponseBytes, payload);
            }
            generator.restart();
        }

        void closeGenerator() {
            if (generator != null) {
                generator.close();
                generator = null;
            }
        }

        private void sendCredit() {
            if (System.nanoTime() - lastProgressNs < creditPeriodNs) {
                messagesUntilCredit = messagesPerCredit;
                return;
            }
            publishCounts();
            // Under back pressure, retry with the next message or on the client's request.
            messagesUntilCredit = sendProgress(-1) == SendStatus.BACK_PRESSURED ? 1 : messagesPerCredit;
        }

        private SendStatus sendProgress(final long requestId) {
            ControlFrame.writeProgress(responseBuffer, requestId, runId, phase, sequences, corruptCount, expiredCount);
            lastProgressNs = System.nanoTime();
            ControlFrame.putTimeNs(responseBuffer, lastProgressNs);
            ControlFrame.putGroupId(responseBuffer, group == null ? 0 : group.id());
            if (outbox != null && isEcho) {
                ControlFrame.putOvertakenCount(responseBuffer, outbox.overtakenCount());
            }
            final SendStatus status = subscribedRunId != NOT_SUBSCRIBED
                    ? sendSynchronized(responseBuffer, 0, ControlFrame.FRAME_BYTES)
                    : send(responseBuffer, 0, ControlFrame.FRAME_BYTES);
            if (status == SendStatus.ACCEPTED) {
                connection.flush();
            }
            return status;
        }

        private SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
            final SendStatus status = connection.send(buffer, offset, length);
            if (shouldFlushInCallback) {
                connection.flush();
            } else if (!isFlushPending) {
                isFlushPending = true;
                pendingFlushSessions.add(this);
                removeClosedSessions();
            }
            return status;
        }

        void publishCounts() {
            final long receivedCount = sequences.arrivalCount(); // an overtaken message costs as much as any other
            final long newMessages = receivedCount - publishedReceivedCount;
            if (newMessages > 0) {
                messages.add(newMessages);
                bytes.add(unpublishedBytes);
                unpublishedBytes = 0;
            }
            corrupt.add(corruptCount - publishedCorruptCount);
            publishedReceivedCount = receivedCount;
            publishedCorruptCount = corruptCount;
        }
    }
}
