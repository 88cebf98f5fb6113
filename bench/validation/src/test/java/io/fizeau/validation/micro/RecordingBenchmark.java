package io.fizeau.validation.micro;

import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.fork.load.PacedSender;
import io.fizeau.bench.fork.load.PacedSink;
import io.fizeau.bench.fork.load.ResponseTracker;
import io.fizeau.bench.suite.BaseBenchmark;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.transport.SendStatus;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures the open loop's bookkeeping overhead per message, excluding clock reads.
 *
 * <p>{@link #sendAndReceive} measures the total, with a stub sink that responds immediately and a simulated clock. Its
 * baseline is {@link #baseline}, which makes the same clock and sink calls without bookkeeping. {@link #recordLatencies}
 * measures only the recording: five histograms, episodes and the timeline. {@link #receive} measures the
 * receive side: the response tracker and three histograms. {@link #send} measures the send side: schedule, pacing, the
 * send timestamp ring and two histograms. {@link #stallDetection} measures the additional cost of stall detection.
 * Each message also needs four reads of the real clock; see {@link ClockBenchmark#clockCost}.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RecordingBenchmark extends BaseBenchmark {
    private static final double RATE_PER_SECOND = 1e4;
    private static final long SEED = 42;
    /** Models an idle loopback: 7 to 8 us, plus up to 65 us for one message in sixteen. */
    private static final long MIN_LATENCY_NS = 7_000;

    private static final int JITTER_SHIFT = 54;
    private static final int TAIL_SHIFT = 48;
    private static final int TAIL_MASK = 15;

    /** Must not exceed the capacity of the send timestamp ring at this rate. */
    private static final int BATCH_SIZE = 1 << 14;

    private final long[] latenciesNs = new long[BATCH_SIZE];
    private final long[] lagsNs = new long[BATCH_SIZE];
    private final LatencyRecorder responseTime = LatencyRecorder.withEpisodes();
    private final LatencyRecorder serviceTime = LatencyRecorder.withoutEpisodes();
    private final LatencyRecorder flightTime = LatencyRecorder.withoutEpisodes();
    private final LatencyRecorder scheduleLag = LatencyRecorder.withoutEpisodes();
    private final LatencyRecorder sendLag = LatencyRecorder.withoutEpisodes();

    private long clockNs;
    private EchoStub stub;
    private PacedSender sender;
    private ResponseTracker tracker;

    /** Creates a new sender and tracker for each iteration, as the real suite does. */
    @Setup(Level.Iteration)
    public void setUp() {
        stub = new EchoStub();
        sender = newSender(stub);
        tracker = newTracker(sender);
        sender.begin(1);
        tracker.open();
        stub.tracker = tracker;
        for (int i = 0; i < BATCH_SIZE; i++) {
            latenciesNs[i] = EchoStub.latencyNs(i);
            lagsNs[i] = EchoStub.latencyNs(i) & TAIL_MASK;
        }
    }

    /** Sends one message in simulated time, records its response, and returns its sequence number. */
    @Benchmark
    public long sendAndReceive() {
        return sender.sendNext();
    }

    /** Records only the five latency values of each message. Returns the last response time. */
    @Benchmark
    @OperationsPerInvocation(BATCH_SIZE)
    public long recordLatencies() {
        long responseNs = 0;
        for (int i = 0; i < BATCH_SIZE; i++) {
            final long lagNs = lagsNs[i];
            responseNs = latenciesNs[i];
            responseTime.recordMessage(clockNs, clockNs + responseNs);
            clockNs += responseNs;
            serviceTime.record(responseNs - lagNs);
            flightTime.record(responseNs - 2 * lagNs);
            scheduleLag.record(lagNs);
            sendLag.record(lagNs + 1);
        }
        return responseNs;
    }

    /** Emits a heartbeat. Reads the clock once, as the real loop does. Returns the last timestamp. */
    @Benchmark
    @OperationsPerInvocation(BATCH_SIZE)
    public long stallDetection(final StallRecordingState state) {
        long nowNs = 0;
        for (int i = 0; i < BATCH_SIZE; i++) {
            nowNs = System.nanoTime();
            state.stallDetector.heartbeat(nowNs);
        }
        return nowNs;
    }

    /** The stall detector of the benchmark thread. */
    @State(Scope.Thread)
    public static class StallRecordingState {
        private StallDetector stallDetector;

        /** Starts stall detection. */
        @Setup
        public void setUp() {
            stallDetector = StallDetector.open();
        }
    }

    /** Records the responses to previously sent messages. Returns the total number of responses. */
    @Benchmark
    @OperationsPerInvocation(BATCH_SIZE)
    public long receive(final InFlightMessagesState state) {
        for (int i = 0; i < BATCH_SIZE; i++) {
            state.tracker.onResponse(
                    state.firstSequence + i, state.intendedTimesNs[i], state.intendedTimesNs[i] + latenciesNs[i]);
        }
        return state.tracker.responseCount();
    }

    /** Sends one message without tracking its response. Returns its sequence number. */
    @Benchmark
    public long send() {
        stub.tracker = null;
        return sender.sendNext();
    }

    /** A batch of in-flight messages, refilled before each invocation. An invocation takes about 100 us. */
    @State(Scope.Thread)
    public static class InFlightMessagesState {
        private final EchoStub stub = new EchoStub();
        private final long[] intendedTimesNs = new long[BATCH_SIZE];
        private PacedSender sender;
        private ResponseTracker tracker;
        private long firstSequence;

        /** Creates a new sender and tracker for each iteration. */
        @Setup(Level.Iteration)
        public void setUp() {
            sender = newSender(stub);
            tracker = newTracker(sender);
            sender.begin(1);
            tracker.open();
        }

        /** Sends the batch. */
        @Setup(Level.Invocation)
        public void send() {
            firstSequence = sender.accepted();
            for (int i = 0; i < BATCH_SIZE; i++) {
                sender.sendNext();
                intendedTimesNs[i] = stub.intendedNs;
            }
        }
    }

    private static PacedSender newSender(final EchoStub stub) {
        return new PacedSender(
                Arrivals.parse("constant", RATE_PER_SECOND, SEED).newSchedule(),
                RATE_PER_SECOND,
                TimeUnit.SECONDS.toNanos(1),
                stub,
                stub);
    }

    private static ResponseTracker newTracker(final PacedSender sender) {
        final ResponseTracker tracker = new ResponseTracker(sender, 1, 1);
        tracker.reserve(1L << 26);
        return tracker;
    }

    /** Makes the same clock and sink calls without any bookkeeping. */
    @Benchmark
    public long baseline() {
        stub.nanoTime();
        stub.idle(stub.nowNs + 100_000);
        stub.nanoTime();
        stub.sequence++;
        return EchoStub.latencyNs(stub.sequence);
    }

    /** A stub sink and clock. Accepts every message and responds at the next idle call with a pseudo-random latency. */
    private static final class EchoStub implements PacedSink, NanoClock {
        private @Nullable ResponseTracker tracker; // set by the benchmark
        private long nowNs;
        private long sequence = -1;
        private long intendedNs;

        @Override
        public long nanoTime() {
            return nowNs;
        }

        @Override
        public SendStatus offer(final long newSequence, final long newIntendedNs) {
            sequence = newSequence;
            intendedNs = newIntendedNs;
            return SendStatus.ACCEPTED;
        }

        @Override
        public void onRejected(final SendStatus status) {}

        @Override
        public void poll() {}

        @Override
        public void idle(final long deadlineNs) {
            if (tracker != null && sequence >= 0) {
                tracker.onResponse(sequence, intendedNs, intendedNs + latencyNs(sequence));
            }
            nowNs = deadlineNs;
        }

        /** Returns a pseudo-random latency that defeats branch prediction. */
        private static long latencyNs(final long sequence) {
            final long random = SplitMix64.mix(sequence);
            final long baseNs = MIN_LATENCY_NS + (random >>> JITTER_SHIFT);
            return (random & TAIL_MASK) == 0 ? baseNs + (SplitMix64.mix(random) >>> TAIL_SHIFT) : baseNs;
        }
    }
}
