package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.protocol.DeliveryCounts;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.poll.PollLog;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.CompilerControl;

/**
 * A closed-loop load generator with one message in flight. It measures the unloaded round-trip time and is subject to
 * coordinated omission.
 *
 * <p>A response counts only if its run, phase, sequence and length match the message in flight. Confined to the thread
 * that polls the node.
 */
public final class ClosedLoop implements AutoCloseable {
    private static final VarHandle LAST_RESPONSE_SEQUENCE = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "lastResponseSequence", VarHandle.class, ClosedLoop.class, long.class);

    /** A blocking poll without a message returns within this time. */
    private static final long MAX_BLOCKING_POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final RequestWriter requests;
    private final @Nullable SizeClassRecorder sizeClasses;
    private final ControlChannel controlChannel;
    private final Connection connection;
    private final int messageBytes;
    private final boolean isEcho;
    private final int runId;

    private final LatencyRecorder serviceTimes = LatencyRecorder.withEpisodes();
    private final LatencyRecorder leadInRecorder = LatencyRecorder.withEpisodes();
    private LatencyRecorder recorder = serviceTimes; // written by leadIn
    private final StallDetector stallDetector;
    private int phaseCount;
    private long nextSequence;
    private long backPressureCount;
    private long emptyPollCount;
    private boolean isBackPressured;

    // Written by the loop's thread between phases, read by the delivering thread.
    private volatile int phase;
    private volatile boolean isContentChecked;
    private volatile @Nullable PayloadCodec payloadCodec;

    // Written by the delivering thread.
    private long lastResponseSequence = -1;
    private final AtomicLong staleCount = new AtomicLong();
    private final AtomicLong corruptCount = new AtomicLong();

    /**
     * Connects to an {@link EchoHandler}. The calling thread must be allowed to poll the node.
     *
     * @throws TransportException if the connection times out.
     */
    public ClosedLoop(final ClientContext context) {
        this.messageBytes = context.settings().messageBytes();
        this.requests = new RequestWriter(context.settings(), context.runId());
        this.sizeClasses = SizeClassRecorder.of(context.settings().workload());
        this.runId = context.runId();
        this.isEcho = context.settings()
                .workload()
                .sizes()
                .map(sizes -> sizes.bounds().isEcho())
                .orElse(true);
        this.stallDetector = context.stallDetector();
        final EchoResponseHandler responseHandler = new EchoResponseHandler(context);
        responseHandler.connect(DeliveryThread.LOOP);
        this.controlChannel = responseHandler.controlChannel();
        this.connection = controlChannel.connection();
        controlChannel.setLossProbe(this::probeLoss);
    }

    /**
     * Starts a phase: resets the sequence to 0, and treats responses from earlier phases as stale.
     *
     * @param check how client and server validate each message.
     * @throws TransportException if the server does not respond.
     */
    public void begin(final MessageCheck check) {
        timedBeginNs(check);
    }

    /** Like {@link #begin}, and returns the round-trip time of its control message. */
    public long timedBeginNs(final MessageCheck check) {
        phase = ++phaseCount;
        isContentChecked = check == MessageCheck.CONTENT;
        nextSequence = 0;
        backPressureCount = 0;
        emptyPollCount = 0;
        staleCount.set(0);
        LAST_RESPONSE_SEQUENCE.setRelease(this, -1L);
        serviceTimes.reset();
        requests.begin(phase, check);
        if (sizeClasses != null) {
            sizeClasses.reset();
        }
        final long startNs = System.nanoTime();
        controlChannel.begin(ServerRole.ECHO, check, runId, phase, 0);
        return System.nanoTime() - startNs;
    }

    /** Returns the time from the start of the connect until the connection was open. */
    public long connectNs() {
        return controlChannel.connectNs;
    }

    /**
     * Times the first round trip of a new connection, in place of {@link #begin}, which must follow. No control message precedes it,
     * unless the server must learn to respond with another length. That one is not awaited, so the transport must be ordered and duplex.
     */
    public long firstRoundTripNs() {
        phase = ++phaseCount;
        requests.begin(phase, MessageCheck.SEQUENCE);
        final long startNs = System.nanoTime();
        if (!isEcho) {
            controlChannel.sendBegin(ServerRole.ECHO, MessageCheck.SEQUENCE, runId, phase, 0);
            controlChannel.awaitAccepted();
        }
        roundTrip();
        return System.nanoTime() - startNs;
    }

    /** Sends nothing for a time, and meanwhile waits as for a response, so that the transport runs its timers. */
    public void pause(final long timeNs) {
        final long startNs = System.nanoTime();
        for (long elapsedNs = 0; elapsedNs < timeNs; elapsedNs = System.nanoTime() - startNs) {
            if (controlChannel.isBlocking && timeNs - elapsedNs < MAX_BLOCKING_POLL_NS) {
                LockSupport.parkNanos(timeNs - elapsedNs);
            } else if (connection.poll(1) == 0) {
                controlChannel.idle(elapsedNs);
            }
        }
    }

    /** Sets the payload of subsequent messages; null for random bytes. No message may be in flight. */
    public void setPayload(final @Nullable PayloadCodec codec) {
        payloadCodec = codec;
    }

    /**
     * Sends one message and waits for its response.
     *
     * @return the sequence number, for the benchmark to consume.
     * @throws TransportException on a timeout, a closed connection or a corrupt response.
     */
    public long roundTrip() {
        final long sequence = nextSequence++;
        final UnsafeBuffer message = requests.write(sequence, 0);
        final PayloadCodec codec = payloadCodec;
        if (codec != null) {
            codec.write(message, BenchmarkFrame.HEADER_BYTES);
        }
        send(message, sequence);
        if (codec == null) {
            requests.onSent(sequence);
        }
        awaitResponse(sequence);
        return sequence;
    }

    /**
     * Performs a {@link #roundTrip()} and records its latency, at the cost of two clock reads. Records every round
     * trip, whereas JMH samples at most 20 per millisecond.
     *
     * @return the sequence number.
     * @throws TransportException on a timeout, a closed connection or a corrupt response.
     */
    @CompilerControl(CompilerControl.Mode.DONT_INLINE) // warm-up and JMH must run the same compiled code
    public long recordedRoundTrip() {
        final int tag = requests.tag();
        final long startNs = System.nanoTime();
        final long sequence = roundTrip();
        final long endNs = System.nanoTime();
        recorder.recordMessage(startNs, endNs);
        if (sizeClasses != null && recorder == serviceTimes) {
            sizeClasses.record(tag, startNs, endNs);
        }
        stallDetector.heartbeat(endNs);
        return sequence;
    }

    /**
     * Runs the measured code at least once and until the given {@link System#nanoTime()} deadline, and discards the
     * latencies. This warms the caches before a slice.
     */
    public void leadIn(final long deadlineNs) {
        recorder = leadInRecorder;
        do {
            recordedRoundTrip();
        } while (System.nanoTime() - deadlineNs < 0);
        recorder = serviceTimes;
    }

    /** Makes one unrecorded round trip, which pauses or resumes the server's cost counters. */
    public void ping(final boolean pauseServerCounters) {
        controlChannel.ping(pauseServerCounters);
    }

    /**
     * Returns a copy of the round-trip times recorded since the previous call. These are service times: they omit the
     * queueing delay that a stall causes in an open loop.
     */
    public LatencyDistribution drainServiceTimes() {
        return serviceTimes.drain();
    }

    /** Returns {@link LatencyRecorder#takeRecentMedianNs} of the round-trip times. */
    public long takeRecentMedianNs() {
        return serviceTimes.takeRecentMedianNs();
    }

    /** Returns {@link LatencyRecorder#tailEpisodes} of the round-trip times since the last {@link #drainServiceTimes}. */
    public long tailEpisodes(final double percentile) {
        return serviceTimes.tailEpisodes(percentile);
    }

    /** Returns the round-trip times of the last phase per size class; empty if the workload has only one class. */
    public List<SizeClassLatency> drainSizeClasses() {
        return sizeClasses == null ? List.of() : sizeClasses.drain(0, 0);
    }

    /**
     * Returns the fraction of this phase's polls that did work, or NaN if polls block or another thread polls. For a
     * spinning thread, this is more informative than CPU time.
     */
    public double usefulPollFraction() {
        return !controlChannel.waitModel.callerPolls() || nextSequence == 0
                ? Double.NaN
                : (double) nextSequence / (nextSequence + emptyPollCount);
    }

    /**
     * Runs a phase in which client and server verify the full payload.
     *
     * @param messageCount the number of round trips.
     * @throws TransportException on a corrupt message or a timeout.
     */
    public void verify(final int messageCount) {
        begin(MessageCheck.CONTENT);
        for (int i = 0; i < messageCount; i++) {
            final long sequence = nextSequence++;
            send(requests.write(sequence, 0), sequence);
            requests.onSent(sequence);
            awaitResponse(sequence);
        }
        endPhase();
    }

    /**
     * Ends the phase and returns its message counters.
     *
     * @throws TransportException if a message was corrupt, the transport violated a guarantee, or the server does not respond.
     */
    public PhaseCounts endPhase() {
        final ServerProgress serverProgress = controlChannel.requestProgress();
        if (corruptCount.get() + serverProgress.corrupt() > 0) {
            throw corruptionError(serverProgress.corrupt());
        }
        // Every request has had its response, so any other response is a duplicate.
        controlChannel.checkDelivery(new DeliveryCounts(0, staleCount.get(), 0));
        controlChannel.checkDelivery(serverProgress.delivery(nextSequence).withoutLoss());
        return new PhaseCounts(
                nextSequence, nextSequence, staleCount.get() + serverProgress.outOfOrder(), backPressureCount);
    }

    /** Closes the connection; the node stays open. */
    @Override
    public void close() {
        connection.close();
    }

    private void send(final UnsafeBuffer message, final long sequence) {
        SendStatus status = connection.send(message, 0, requests.requestBytes());
        while (status != SendStatus.ACCEPTED) {
            backPressureCount++;
            isBackPressured = true;
            controlChannel.onNotAccepted(status, sequence);
            isBackPressured = false;
            status = connection.send(message, 0, requests.requestBytes());
            if (status == SendStatus.ACCEPTED) {
                controlChannel.onWork();
            }
        }
        controlChannel.onDutyCycle(sequence);
    }

    private void awaitResponse(final long sequence) {
        while ((long) LAST_RESPONSE_SEQUENCE.getAcquire(this) != sequence) {
            PollLog.beforePoll();
            if (PollLog.afterPoll(connection.poll(1)) == 0) {
                emptyPollCount++;
                if (corruptCount.get() != 0) {
                    throw corruptionError(0);
                }
                controlChannel.idle(sequence);
            }
        }
    }

    private long probeLoss() {
        return !isBackPressured && controlChannel.probe()
                ? nextSequence - 1 - (long) LAST_RESPONSE_SEQUENCE.getAcquire(this)
                : 0;
    }

    private TransportException corruptionError(final long serverCorruptCount) {
        return controlChannel.deliveryFailure("the transport corrupts messages: " + corruptCount.get()
                + " with a wrong length or content arrived at the client, " + serverCorruptCount
                + " at the server; message length " + messageBytes + " bytes");
    }

    /** The response handler. */
    private final class EchoResponseHandler extends LoadConnection {
        private final MessageContent content = new MessageContent();

        EchoResponseHandler(final ClientContext context) {
            super(context);
        }

        @Override
        protected void onCorrupt() {
            corruptCount.incrementAndGet();
        }

        @Override
        protected Delivery onResponse(final DirectBuffer buffer, final int offset, final int length) {
            final long sequence = BenchmarkFrame.sequence(buffer, offset);
            // Only one message is in flight, so the expected sequence is the last one plus 1.
            if (sequence != lastResponseSequence + 1 || BenchmarkFrame.phaseId(buffer, offset) != phase) {
                staleCount.incrementAndGet();
            } else if (isContentChecked && !isIntact(content, buffer, offset, length)) {
                corruptCount.incrementAndGet();
            } else {
                final PayloadCodec codec = payloadCodec;
                if (codec != null && !isContentChecked) {
                    codec.read(buffer, offset + BenchmarkFrame.HEADER_BYTES);
                }
                LAST_RESPONSE_SEQUENCE.setRelease(ClosedLoop.this, sequence);
            }
            return Delivery.CONSUMED;
        }
    }
}
