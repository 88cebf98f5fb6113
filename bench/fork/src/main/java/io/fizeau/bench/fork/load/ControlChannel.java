package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.common.usage.IdleKind;
import io.fizeau.bench.common.usage.IdleTimer;
import io.fizeau.bench.common.usage.WaitModel;
import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.bench.protocol.ControlFrameType;
import io.fizeau.bench.protocol.DeliveryCounts;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.poll.PollLog;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.SendStatus;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The control channel from a load generator to its {@link EchoHandler}. The channel starts phases and requests the
 * server's progress. While the load generator waits, the channel polls the node and checks the server's liveness and
 * the timeout. These checks run only periodically, which keeps clock reads off the hot path.
 *
 * <p>Used by the load generator's thread, except {@link #onControl}, which the delivering thread calls.
 */
public final class ControlChannel {
    private static final long NODE_POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long RETRY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /**
     * The number of polls between liveness checks, each of which reads the clock. A poll takes up to 1 us and a yield a
     * few milliseconds, so the checks are far less than 100 ms apart.
     */
    private static final int POLLS_PER_CHECK = 1024;

    private static final int YIELDS_PER_CHECK = 8;
    private static final int POLL_LIMIT = 16;

    /** A sleep of 0.1 ms adds little to a longer connect. */
    private static final long EXACT_CONNECT_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A probe gets a part of the timeout, so that it adds little to the wait for a server that hangs. */
    private static final int PROBE_TIMEOUT_DIVISOR = 4;

    private static final VarHandle LAST_RESPONSE_ID = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "lastResponseId", VarHandle.class, ControlChannel.class, long.class);

    private final ClientContext context;
    private final LoadSettings settings;
    private final Connection connection;
    /** Off-heap, like the messages. C2 compiles slower accessors for a JVM that also writes to heap buffers. */
    private final UnsafeBuffer requestBuffer = new UnsafeBuffer(ByteBuffer.allocateDirect(ControlFrame.FRAME_BYTES));

    /** The time from the start of the connect until the connection was open. */
    final long connectNs;

    final WaitModel waitModel;
    private final boolean isCallerDriven;
    final boolean isBlocking;

    /** Whether the server is not Fizeau's, and returns a control request as it is. Its counters then stay at 0. */
    private final boolean isEchoedByServer;

    private final boolean hasFixedRequest; // a control frame would be one more request to the user's server

    private final boolean shouldPollOnBackPressure;
    private final IdleStrategy idleStrategy;
    private final StallDetector stallDetector;
    private final int pollsPerCheck;
    private final IdleTimer idleTimer;
    private final IdleKind idleKind;

    // Written by the load generator's thread between phases; published by the next request.
    private volatile int runId;
    private volatile int phase;
    private long requestId;

    // Written by the delivering thread in onControl; published by LAST_RESPONSE_ID.
    long receivedCount;
    long nextSequence;
    long corruptCount;
    long duplicateCount;
    long reorderedCount;
    long overtakenCount;
    private long expiredCount;
    private long lastResponseId = -1;

    // Confined to the load generator's thread.
    private long sentRequestId = -1;
    private long progressAtLastIdle;
    private long beginTimeNs;
    private LongSupplier lossProbe = () -> 0;
    private boolean areServerCountersPaused;
    private int pollsUntilCheck;
    private long lastNodePollNs = System.nanoTime();
    private long lastProgress = Long.MIN_VALUE;
    private long lastProgressNs = System.nanoTime();

    private ControlChannel(
            final ClientContext context,
            final Connection connection,
            final DeliveryThread deliveryThread,
            final long connectNs) {
        this.context = context;
        this.connectNs = connectNs;
        this.stallDetector = context.stallDetector();
        this.settings = context.settings();
        this.connection = connection;
        this.waitModel = context.waitModel();
        this.isCallerDriven = deliveryThread == DeliveryThread.LOOP && waitModel.isCallerDriven();
        this.isBlocking = isCallerDriven && waitModel.blocks();
        // A request-response transport needs a poll before it can send again; a blocking duplex poll might never
        // return.
        this.shouldPollOnBackPressure =
                isCallerDriven && !(isBlocking && settings.guarantees().has(Guarantee.DUPLEX));
        this.isEchoedByServer = settings.guarantees().has(Guarantee.CLIENT_ONLY);
        this.hasFixedRequest = settings.guarantees().has(Guarantee.FIXED_REQUEST);
        this.idleTimer = IdleTimer.ofCurrentThread();
        this.idleKind = IdleKind.of(waitModel, isCallerDriven, settings.idleMode());
        this.idleStrategy = settings.idleMode().newStrategy();
        this.pollsPerCheck = settings.idleMode() == IdleMode.SPIN ? POLLS_PER_CHECK : YIELDS_PER_CHECK;
    }

    /**
     * Connects, and blocks until the connection is open. The calling thread must be allowed to poll the node.
     *
     * @param handler the connection's handler; it must pass control frames to {@link #onControl}.
     * @param deliveryThread the thread that delivers afterwards.
     * @return the channel; the caller must close its connection.
     * @throws TransportException if the connection times out.
     */
    public static ControlChannel connect(
            final ClientContext context, final ConnectionHandler handler, final DeliveryThread deliveryThread) {
        return connectAll(context, List.of(handler), deliveryThread).get(0);
    }

    /** Like {@link #connect}, for concurrent handshakes. Returns a channel per handler, or closes all on a failure. */
    static List<ControlChannel> connectAll(
            final ClientContext context,
            final List<? extends ConnectionHandler> handlers,
            final DeliveryThread deliveryThread) {
        final List<Connection> connections = new ArrayList<>();
        final IdleStrategy idleStrategy = context.settings().idleMode().newStrategy();
        final long startNs = System.nanoTime();
        try {
            for (final ConnectionHandler handler : handlers) {
                connections.add(context.node().connect(context.address(), handler));
            }
            for (final Connection connection : connections) {
                // Waits as for a response, because awaitOpen would add its sleep to the time.
                while (connection.state() == ConnectionState.CONNECTING
                        && System.nanoTime() - startNs < EXACT_CONNECT_NS) {
                    idleStrategy.idle(
                            context.usesInternalThreads() ? 0 : context.node().poll(1));
                }
                Connections.awaitOpen(
                        context.node(),
                        connection,
                        Duration.ofNanos(context.settings().timeoutNs()));
                if (connection.threadingMode() == ThreadingMode.INTERNAL
                        && !context.settings().guarantees().ioModel().allowsConcurrentSend()) {
                    throw TransportException.badRequest(
                            "threading=internal on the client requires a transport that lets one thread"
                                    + " send while another delivers: use threading=caller");
                }
            }
        } catch (final TransportException e) {
            connections.forEach(Connection::close);
            final String diagnosis = context.peerMonitor().serverError();
            throw diagnosis.isEmpty()
                    ? e
                    : new TransportException(e.recoveryAction(), e.getMessage() + "; " + diagnosis, e);
        }
        final long connectNs = System.nanoTime() - startNs;
        final List<ControlChannel> channels = new ArrayList<>();
        for (final Connection connection : connections) {
            context.peerMonitor().onConnected(connection);
            channels.add(new ControlChannel(context, connection, deliveryThread, connectNs));
        }
        return channels;
    }

    /** Returns the connection, which may be closed. */
    public Connection connection() {
        return connection;
    }

    /** Sets the minimum time between two credits in later phases. */
    void setCreditPeriod(final long periodNs) {
        beginTimeNs = periodNs;
    }

    /** Sets the time after its first message from which the server discards the messages of a publisher's later phases; 0 for never. */
    public void setPhaseLifetime(final long lifetimeNs) {
        beginTimeNs = lifetimeNs;
    }

    /**
     * Starts a phase on the server, and blocks until the server has acknowledged it.
     *
     * @param role how the server handles the phase's messages.
     * @param check how the server validates each message.
     * @param newRunId the run ID in each message header.
     * @param newPhase the phase in each message header.
     * @param messagesPerCredit the number of messages per credit; 0 for no credits.
     * @throws TransportException if the server does not respond in time.
     */
    public void begin(
            final ServerRole role,
            final MessageCheck check,
            final int newRunId,
            final int newPhase,
            final long messagesPerCredit) {
        sendBegin(role, check, newRunId, newPhase, messagesPerCredit);
        awaitBegin();
    }

    /** The first half of {@link #begin}, which does not wait for the server. */
    void sendBegin(
            final ServerRole role,
            final MessageCheck check,
            final int newRunId,
            final int newPhase,
            final long messagesPerCredit) {
        if (isEchoedByServer && role != ServerRole.ECHO) {
            throw TransportException.badRequest("the server of a client-only transport can only echo");
        }
        areServerCountersPaused = false;
        runId = newRunId;
        phase = newPhase;
        ControlFrame.writeBegin(
                requestBuffer,
                ++requestId,
                newRunId,
                newPhase,
                EchoHandler.roleBits(role, check),
                settings.maxRequestBytes(),
                messagesPerCredit);
        ControlFrame.putTimeNs(requestBuffer, beginTimeNs);
        ControlFrame.addWorkload(requestBuffer, settings.workload());
        sendAhead();
    }

    /** Blocks until the transport has accepted the request of {@link #sendBegin}, so that a message can follow it. */
    void awaitAccepted() {
        while (sentRequestId != requestId) {
            onNotAccepted(
                    connection.state() == ConnectionState.CLOSED ? SendStatus.CLOSED : SendStatus.BACK_PRESSURED,
                    requestId);
            sendAhead();
        }
    }

    /** The second half of {@link #begin}. */
    void awaitBegin() {
        if (!hasFixedRequest) {
            exchange();
        }
        // Counters restart at 0 in a new phase, so a repeated value must not count as a lack of progress.
        lastProgress = Long.MIN_VALUE;
    }

    /**
     * Requests the server's counters for the current phase, and blocks until they arrive.
     *
     * @throws TransportException if the server does not respond in time.
     */
    public ServerProgress requestProgress() {
        sendProgressRequest();
        return awaitProgress();
    }

    /** The first half of {@link #requestProgress}, which does not wait for the server. */
    void sendProgressRequest() {
        writeQuery();
        sendAhead();
    }

    /** The second half of {@link #requestProgress}. */
    ServerProgress awaitProgress() {
        if (!hasFixedRequest) {
            return exchange();
        }
        final long startNs = System.nanoTime();
        while (connection.flush() == SendStatus.BACK_PRESSURED) {
            if (connection.poll(POLL_LIMIT) == 0) {
                idle(startNs);
            }
        }
        return new ServerProgress(0, 0, 0, 0, 0, 0);
    }

    private void writeQuery() {
        ControlFrame.writeQuery(requestBuffer, ++requestId, runId, phase);
        if (areServerCountersPaused) {
            ControlFrame.markPaused(requestBuffer);
        }
    }

    /** Tries once to send the request. {@link #exchange} handles a rejection. */
    private void sendAhead() {
        if (!hasFixedRequest && connection.send(requestBuffer, 0, ControlFrame.FRAME_BYTES) == SendStatus.ACCEPTED) {
            sentRequestId = requestId;
            connection.flush();
        }
    }

    /** Keeps the node from starving in a loop over many connections, of which this is the given one, counted from 1. */
    void pollNodePeriodically(final int count) {
        if (isCallerDriven) {
            context.pollNodePeriodically(count);
        }
    }

    /**
     * Polls a non-blocking node if the poll interval has elapsed, and makes one round trip with a control message. Blocks until
     * the response arrives.
     *
     * @param pauseServerCounters true to pause the server's cost counters, false to resume them. Starting a new phase also resumes
     *     them.
     * @throws TransportException if the server does not respond in time.
     */
    void ping(final boolean pauseServerCounters) {
        areServerCountersPaused = pauseServerCounters;
        if (!isBlocking) { // with nothing in flight, a blocking poll would wait for its whole timeout
            checkLiveness(System.nanoTime());
        }
        writeQuery();
        exchange();
    }

    /** Requests progress without waiting; the response arrives like a credit. Returns the request ID. */
    public long requestCredit() {
        ControlFrame.writeQuery(requestBuffer, ++requestId, runId, phase);
        if (connection.send(requestBuffer, 0, ControlFrame.FRAME_BYTES) == SendStatus.ACCEPTED) {
            connection.flush();
        }
        return requestId;
    }

    /** Returns the ID of the latest request for which a response has arrived. */
    public long lastResponseId() {
        return (long) LAST_RESPONSE_ID.getAcquire(this);
    }

    /**
     * Handles a control frame. Called on the delivering thread.
     *
     * @return true if the frame belongs to the current phase.
     */
    public boolean onControl(final DirectBuffer buffer, final int offset) {
        if (ControlFrame.targetRun(buffer, offset) != runId || ControlFrame.targetPhase(buffer, offset) != phase) {
            return false;
        }
        if (ControlFrame.type(buffer, offset) == ControlFrameType.PROGRESS) {
            receivedCount = ControlFrame.receivedCount(buffer, offset);
            nextSequence = ControlFrame.nextSequence(buffer, offset);
            corruptCount = ControlFrame.invalidCount(buffer, offset);
            duplicateCount = ControlFrame.duplicateCount(buffer, offset);
            reorderedCount = ControlFrame.reorderedCount(buffer, offset);
            expiredCount = ControlFrame.expiredCount(buffer, offset);
            overtakenCount = ControlFrame.overtakenCount(buffer, offset);
        } else if (!isEchoedByServer) {
            return false; // the request came back without reaching the server
        }
        final long responseId = BenchmarkFrame.sequence(buffer, offset);
        if (responseId > lastResponseId) {
            LAST_RESPONSE_ID.setRelease(this, responseId);
        }
        return true;
    }

    /**
     * Idles after an empty poll, and periodically checks the node, the server and the timeout.
     *
     * @param progress any value that changes whenever the load generator makes progress.
     * @throws TransportException if progress has timed out, the connection is closed, or the server has exited.
     */
    public void idle(final long progress) {
        if (progress != progressAtLastIdle) {
            progressAtLastIdle = progress;
            idleTimer.onWork();
        }
        idleTimer.idle(idleKind, idleStrategy);
        stallDetector.onPoll();
        // A blocking poll costs more than a check.
        if (isBlocking || --pollsUntilCheck <= 0) {
            checkLiveness(progress);
        }
    }

    /** Reports work that the progress value does not show. */
    void onWork() {
        idleTimer.onWork();
    }

    /**
     * Runs the periodic checks of {@link #idle(long)} without idling. Call it once per duty cycle, so that the node is
     * polled even if no poll is empty.
     */
    public void onDutyCycle(final long progress) {
        if (--pollsUntilCheck <= 0) {
            checkLiveness(progress);
        }
    }

    /**
     * Handles a rejected send or flush. Returns if the caller may retry.
     *
     * @param progress see {@link #idle(long)}.
     * @throws TransportException if a retry cannot succeed.
     */
    public void onNotAccepted(final SendStatus status, final long progress) {
        switch (status) {
            case ACCEPTED -> {}
            case BACK_PRESSURED -> {
                if (shouldPollOnBackPressure) {
                    PollLog.beforePoll();
                    PollLog.afterPoll(connection.poll(POLL_LIMIT));
                }
                idleTimer.onRetry();
                idle(progress);
            }
            case NOT_CONNECTED, CLOSED -> throw failure("the connection is closed");
            case TOO_LONG ->
                throw failure("a message of " + settings.messageBytes()
                        + " bytes exceeds the transport's max message length (" + connection.maxMessageBytes() + ")");
        }
    }

    /**
     * Returns an exception that fails the run, with the close reason and the server's diagnosis appended to the
     * message.
     */
    public TransportException failure(final String message) {
        final CloseReason reason = connection.closeReason();
        return new TransportException(
                RecoveryAction.FAIL_BENCHMARK,
                context.peerMonitor().appendServerError(reason == null ? message : message + " (" + reason + ')'));
    }

    /** Returns a {@link #failure} for a delivery fault, which invalidates the row whatever its other forks show. */
    public TransportException deliveryFailure(final String message) {
        context.peerMonitor().onDeliveryFault(message);
        return failure(message);
    }

    /**
     * Checks what a receiver has seen against the transport's guarantees.
     *
     * @throws TransportException a {@link #deliveryFailure}, if one message violates them.
     */
    public void checkDelivery(final DeliveryCounts counts) {
        final Optional<String> violation = counts.violation(settings.guarantees());
        if (violation.isPresent()) {
            throw deliveryFailure(violation.get());
        }
    }

    /** Sets how a timeout counts the lost messages: those that are still missing after a successful {@link #probe}. */
    public void setLossProbe(final LongSupplier lostCount) {
        lossProbe = lostCount;
    }

    /** Blocks for one control round trip, and returns whether it succeeded. That distinguishes a loss from a stall. */
    public boolean probe() {
        if (hasFixedRequest) {
            return false;
        }
        ControlFrame.writeQuery(requestBuffer, ++requestId, runId, phase);
        try {
            exchange(settings.timeoutNs() / PROBE_TIMEOUT_DIVISOR);
            return true;
        } catch (final TransportException e) {
            return false; // the caller reports the timeout that made it probe
        }
    }

    /** Returns the failure for a timeout: a {@link #deliveryFailure} if a reliable transport has lost a message. May block. */
    public TransportException timeoutFailure(final String message) {
        final long deadlineNs = System.nanoTime() + settings.timeoutNs() / PROBE_TIMEOUT_DIVISOR;
        DeliveryCounts counts;
        do { // a probe can overtake a stalled message, which then follows it
            counts = new DeliveryCounts(lossProbe.getAsLong(), 0, 0);
        } while (counts.isPending(settings.guarantees()) && System.nanoTime() - deadlineNs < 0);
        return counts.violation(settings.guarantees())
                .map(violation -> deliveryFailure(message + ": " + violation))
                .orElseGet(() -> failure(message));
    }

    private ServerProgress exchange() {
        return exchange(settings.timeoutNs());
    }

    private ServerProgress exchange(final long timeoutNs) {
        final long startNs = System.nanoTime();
        long sentNs = sentRequestId == requestId ? startNs : startNs - RETRY_INTERVAL_NS;
        boolean maySend = true;
        while (lastResponseId() != requestId) {
            final long nowNs = System.nanoTime();
            if (nowNs - startNs > timeoutNs) {
                throw failure("the server did not respond within " + TimeUnit.NANOSECONDS.toMillis(timeoutNs) + " ms");
            }
            if (maySend && nowNs - sentNs >= RETRY_INTERVAL_NS) {
                final SendStatus status = connection.send(requestBuffer, 0, ControlFrame.FRAME_BYTES);
                if (status == SendStatus.ACCEPTED) {
                    sentNs = nowNs;
                    maySend = !hasFixedRequest;
                    connection.flush();
                } else {
                    onNotAccepted(status, nowNs);
                }
            } else if (!isCallerDriven || connection.poll(POLL_LIMIT) == 0) {
                idle(nowNs);
            }
        }
        return new ServerProgress(
                receivedCount, nextSequence, corruptCount, duplicateCount, reorderedCount, expiredCount);
    }

    private void checkLiveness(final long progress) {
        pollsUntilCheck = pollsPerCheck;
        final long nowNs = System.nanoTime();
        if (nowNs - lastNodePollNs >= NODE_POLL_INTERVAL_NS) {
            lastNodePollNs = nowNs;
            if (isCallerDriven) {
                context.node().poll(POLL_LIMIT);
            }
            if (!context.peerMonitor().isAlive()) {
                throw failure("the server is gone");
            }
        }
        if (connection.state() == ConnectionState.CLOSED) {
            throw failure("the connection is closed");
        }
        if (progress != lastProgress) {
            lastProgress = progress;
            lastProgressNs = nowNs;
        } else if (nowNs - lastProgressNs > settings.timeoutNs()) {
            throw timeoutFailure("no response within " + TimeUnit.NANOSECONDS.toMillis(settings.timeoutNs()) + " ms");
        }
    }
}
