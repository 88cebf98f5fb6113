package io.fizeau.bench.suite;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.IterationExtension;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.fork.fixture.WorkloadMetrics;
import io.fizeau.bench.fork.load.ClosedLoop;
import io.fizeau.bench.fork.load.OpenLoop;
import io.fizeau.bench.fork.load.PhaseCounts;
import io.fizeau.bench.fork.load.PhaseReport;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.settings.SendMode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleToLongFunction;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * Measures latency under random packet loss, which includes the effects of congestion control.
 *
 * <p>{@link #offered} is the open loop of {@link OpenLoopBenchmark} over an impaired link. Latency counts from the
 * intended send time, so it includes head-of-line blocking. {@link #closed} is a closed loop with one message in
 * flight: no later packet reveals a loss, so recovery depends on the RTO. The baseline of each is the same
 * configuration with {@code loss} 0.
 *
 * <p>Secondary results: the percentiles of all messages, and the protocol counters
 * ({@link io.fizeau.bench.fork.counters.TransportCounters}). An iteration goes on until enough separate losses lie beyond
 * its p99.
 */
@Warmup(iterations = 1, time = 2)
@Measurement(iterations = 2, time = 5)
public class LossRecoveryBenchmark extends BaseBenchmark {
    /**
     * The number of messages whose full payload is verified. It is small because each may take a second at 20% loss.
     */
    private static final int VERIFIED_MESSAGES = 10;

    /** The episodes beyond p99 that end an iteration. The margin covers the messages that are still in flight. */
    static final int TAIL_EPISODES = LatencyDistribution.MIN_TAIL_COUNT + 2;

    private static final double TAIL_PERCENTILE = 99;

    /** The messages of both loops. */
    @State(Scope.Thread)
    public abstract static class LossyLoopState extends ImpairedLoopState {
        /** The length of each message in bytes, header included. */
        @Param("256")
        public int messageBytes;

        /** A size distribution or a trace, which replaces {@code messageBytes}; set by --sizes or --replay. */
        @Param(Workload.NO_SIZES)
        public String workload;

        /** The content hash of the samples that fill the messages; set by --payload. */
        @Param(Workload.RANDOM_PAYLOAD)
        public String payload;

        /** How much longer than JMH's time an iteration may run, to meet enough losses. */
        @Param(IterationExtension.DEFAULT_LIMIT)
        public String maxExtension;

        /** Continues a measurement iteration. A trace is not continued, because it sets the length. */
        final void extend(
                final IterationParams iteration, final Runnable operation, final DoubleToLongFunction episodes) {
            if (iteration.getType() == IterationType.MEASUREMENT
                    && TrialImpairment.parse(impair, congestion, rtoMin).hasRandomLoss()
                    && fixture.workload().trace().isEmpty()) {
                IterationExtension.run(
                        maxExtension, operation, () -> episodes.applyAsLong(TAIL_PERCENTILE) >= TAIL_EPISODES);
            }
        }

        final TrialSettings trialSettings(final String spec) {
            return impairedSettings(spec, SendMode.EACH, messageBytes)
                    .withWorkload(Workload.ofParams(workload, payload));
        }
    }

    /** The state of the open loop. */
    @State(Scope.Thread)
    public static class LossyOpenLoopState extends LossyLoopState {
        /** The message rate per second, such as 500 or 1k. */
        @Param("500")
        public String rate;

        /** The arrival process: constant, poisson or burst:N. */
        @Param("constant")
        public String arrivals;

        /**
         * The number of client threads: 1 (the sender polls between sends), 2 (a separate receiver thread), or auto.
         */
        @Param("auto")
        public String clientThreads;

        /**
         * The latency above which a message is late, and the maximum time that an iteration waits for outstanding
         * responses.
         */
        @Param("10s")
        public String deadline;

        /** The seed for random inter-arrival times. */
        @Param("42")
        public long seed;

        private OpenLoop loop;

        /**
         * Opens client and server, and verifies the full payload of a few messages.
         *
         * @param params provides the iteration time, which is used to preallocate buffers.
         */
        @Setup(Level.Trial)
        public void open(final BenchmarkParams params) {
            final OpenLoopParams openLoopParams =
                    OpenLoopParams.parse(rate, arrivals, 1, clientThreads, deadline, seed);
            open(trialSettings(openLoopParams.specFor(transport)), () -> {
                loop = fixture.connectOpenLoop(openLoopParams);
                loop.reserve(OpenLoopParams.maxIterationSeconds(params)
                        + IterationExtension.limit(Map.of(IterationExtension.PARAM, maxExtension))
                                .toSeconds());
            });
        }

        @Override
        void verify() {
            loop.verify(fixture.verifiedMessages(VERIFIED_MESSAGES));
        }

        /** Restarts the schedule. */
        @Setup(Level.Iteration)
        public void beginIteration() {
            fixture.warmUpInOnePhase(() -> loop.begin(MessageCheck.SEQUENCE), loop::sendNext, loop::finish);
            loop.begin(MessageCheck.SEQUENCE);
            fixture.beginIteration();
        }

        /** Waits for in-flight messages and publishes the metrics. */
        @TearDown(Level.Iteration)
        public void endIteration(final IterationParams iteration) {
            extend(iteration, loop::sendNext, loop::tailEpisodes);
            loop.finish();
            fixture.stopMeter();
            final PhaseReport report = loop.report();
            final List<SecondaryMetric> metrics =
                    fixture.costMetrics(report.counts().accepted(), loop.usefulPollFraction());
            metrics.addAll(fixture.saturationMetrics(report, fixture.link().isEmpty()));
            publishMetrics(fixture, WorkloadMetrics.addTo(IterationMetrics.ofOpenLoop(report, metrics), loop));
        }
    }

    /** The state of the closed loop, with one message in flight. */
    @State(Scope.Thread)
    public static class LossyClosedLoopState extends LossyLoopState {
        private ClosedLoop loop;

        /** Opens client and server, and verifies the full payload of a few messages. */
        @Setup(Level.Trial)
        public void open() {
            open(trialSettings(transport), () -> {
                fixture.requireReliable("a closed loop would wait forever for a lost message");
                loop = fixture.connectClosedLoop();
            });
        }

        @Override
        void verify() {
            loop.verify(fixture.verifiedMessages(VERIFIED_MESSAGES));
        }

        /** Resets the counters. */
        @Setup(Level.Iteration)
        public void beginIteration() {
            fixture.warmUpInOnePhase(() -> loop.begin(MessageCheck.SEQUENCE), loop::recordedRoundTrip, loop::endPhase);
            loop.begin(MessageCheck.SEQUENCE);
            fixture.beginIteration();
        }

        /** Publishes the metrics. Fails if either side received an invalid message. */
        @TearDown(Level.Iteration)
        public void endIteration(final IterationParams iteration) {
            extend(iteration, loop::recordedRoundTrip, loop::tailEpisodes);
            final PhaseCounts counts = loop.endPhase();
            fixture.stopMeter();
            final LatencyDistribution serviceTimes = loop.drainServiceTimes();
            publishMetrics(
                    fixture,
                    WorkloadMetrics.addTo(
                            IterationMetrics.ofClosedLoop(
                                    serviceTimes, fixture.costMetrics(counts.received(), loop.usefulPollFraction())),
                            loop));
        }
    }

    private static void publishMetrics(final BenchmarkFixture fixture, final IterationMetrics metrics) {
        metrics.publish();
        fixture.endIteration();
    }

    /** Sends one message at its intended send time and returns its sequence number. The score is the achieved rate. */
    @Benchmark
    public long offered(final LossyOpenLoopState state) {
        return state.loop.sendNext();
    }

    /**
     * Runs one round trip and returns its sequence number. JMH times only a sample of the round trips; the secondary
     * result {@code service} covers all of them.
     */
    @Benchmark
    @BenchmarkMode(Mode.SampleTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long closed(final LossyClosedLoopState state) {
        return state.loop.recordedRoundTrip();
    }
}
