package io.fizeau.bench.suite;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.HitTraces.HitEstimate;
import io.fizeau.bench.fork.fixture.OpenLoopTrial;
import io.fizeau.bench.fork.fixture.TheoryRows;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.bench.fork.load.ClosedLoop;
import io.fizeau.bench.fork.load.OpenLoop;
import io.fizeau.bench.fork.load.PhaseReport;
import io.fizeau.bench.fork.load.PhaseReport.PhaseCounts;
import io.fizeau.bench.jmh.Figure;
import io.fizeau.bench.jmh.LatencyFigures;
import io.fizeau.bench.protocol.LoadSettings.Check;
import io.fizeau.core.latency.LatencyDistribution;
import io.fizeau.core.settings.Sends;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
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

/**
 * How long does a message take when packets are lost, and by how much do those take longer that a loss has hit?
 *
 * <p>{@link #offered} is the open loop of {@link OpenLoopBenchmark} over a bad link: what waits behind a lost packet is counted from
 * when it was due. {@link #closed} is the closed loop beside it, in which one message is under way: no later packet shows a loss, so
 * that only a timer repairs it. The baseline of each is the same row at {@code loss} 0.
 *
 * <p>Secondary rows: the percentiles of all messages; {@code hit.estimated} of those that a loss has hit
 * ({@link HitEstimate}); {@code hit.known} the same where traces of both ends tell which those are, over our own protocols
 * ({@link io.fizeau.bench.fork.fixture.HitTraces}); what the protocol did ({@link io.fizeau.bench.fork.counters.TransportCounters}); {@code theory:} what the textbook
 * says ({@link TheoryRows}).
 */
@Fork(
        value = 2,
        jvmArgs = {
            BenchmarkJvm.ADD_OPENS,
            BenchmarkJvm.NATIVE_ACCESS,
            BenchmarkJvm.COLLECTOR,
            BenchmarkJvm.HEAP_MIN,
            BenchmarkJvm.HEAP_MAX,
            BenchmarkJvm.COMPILE_QUIETLY,
            BenchmarkJvm.COMPILE_STUBS_EARLY,
            BenchmarkJvm.TRACES
        })
@Warmup(iterations = 1, time = 2)
@Measurement(iterations = 2, time = 5)
public class LossRecoveryBenchmark extends BaseBenchmark {
    /** At 20 % loss each of them may take a second. */
    private static final int VERIFIED_MESSAGES = 10;

    /** Both ends, with a loop whose schedule asks nobody. */
    @State(Scope.Thread)
    public static class Offered extends ImpairedParams.LoopOverLink {
        /** The length of each message in bytes, header included. */
        @Param("256")
        public int messageBytes;

        /** Messages a second: 500, 1k. */
        @Param("500")
        public String rate;

        /** How messages fall due: constant, poisson or burst:N. */
        @Param("constant")
        public String arrivals;

        /** Whether the sending thread takes the answers between two messages (1) or another one does (2), or auto. */
        @Param("auto")
        public String clientThreads;

        /** After this time a message is late, and so long an iteration waits for its last ones. */
        @Param("10s")
        public String deadline;

        /** What random intervals follow from. */
        @Param("42")
        public long seed;

        private OpenLoop loop;
        private double gapNs;

        /**
         * Opens both ends, and checks every byte of some messages.
         *
         * @param params says how long iterations are, so that room is made before them.
         */
        @Setup(Level.Trial)
        public void open(final BenchmarkParams params) {
            final OpenLoopTrial trial = OpenLoopTrial.parse(rate, arrivals, 1, clientThreads, deadline, seed);
            gapNs = TimeUnit.SECONDS.toNanos(1) / trial.arrivals().ratePerSecond();
            open(overLink(trial.specFor(transport), Sends.EACH, messageBytes), () -> {
                loop = ends.connectOpenLoop(trial);
                loop.reserve(OpenLoopTrial.longestIterationSeconds(params));
            });
        }

        @Override
        void verify() {
            loop.verify(VERIFIED_MESSAGES);
        }

        /** Starts the schedule anew. */
        @Setup(Level.Iteration)
        public void beginIteration() {
            ends.warmUpInOnePhase(() -> loop.begin(Check.SEQUENCE), loop::sendNext, loop::finish);
            loop.begin(Check.SEQUENCE);
            begin(ends);
        }

        /** Waits for what is under way, and closes the account. */
        @TearDown(Level.Iteration)
        public void endIteration() {
            loop.finish();
            ends.endMessages();
            final PhaseReport report = loop.report();
            final long sent = report.counts().accepted();
            leave(
                    ends,
                    LatencyFigures.of(report, ends.cost(sent, loop.usefulPollShare())),
                    report.response(),
                    gapNs,
                    sent);
        }
    }

    /** Both ends, with a loop that has one message under way. */
    @State(Scope.Thread)
    public static class Closed extends ImpairedParams.LoopOverLink {
        /** The length of each message in bytes, header included. */
        @Param("256")
        public int messageBytes;

        private ClosedLoop loop;

        /** Opens both ends, and checks every byte of some messages. */
        @Setup(Level.Trial)
        public void open() {
            open(overLink(transport, Sends.EACH, messageBytes), () -> {
                ends.requireReliable("one message under way would wait for ever for one that is lost");
                loop = ends.connectClosedLoop();
            });
        }

        @Override
        void verify() {
            loop.verify(VERIFIED_MESSAGES);
        }

        /** Starts to count anew. */
        @Setup(Level.Iteration)
        public void beginIteration() {
            ends.warmUpInOnePhase(() -> loop.begin(Check.SEQUENCE), loop::recordedRoundTrip, loop::end);
            loop.begin(Check.SEQUENCE);
            begin(ends);
        }

        /** Fails if either end saw a wrong message. */
        @TearDown(Level.Iteration)
        public void endIteration() {
            final PhaseCounts counts = loop.end();
            ends.endMessages();
            final LatencyDistribution service = loop.takeService();
            leave(
                    ends,
                    LatencyFigures.ofClosed(service, ends.cost(counts.arrived(), loop.usefulPollShare())),
                    service,
                    Double.POSITIVE_INFINITY,
                    counts.arrived());
        }
    }

    /** Starts to count anew, once the loop's phase has begun. */
    private static void begin(final BenchmarkFixture ends) {
        ends.protocol().begin();
        ends.hits().begin();
        ends.beginIteration();
    }

    /**
     * Leaves an iteration's figures, with what the protocol did, what theory says, and what losses did.
     *
     * @param latencies of all messages.
     * @param gapNs from one message to the next; infinite where the next waits for the answer.
     * @param messages how many were answered in their order.
     */
    private static void leave(
            final BenchmarkFixture ends,
            final LatencyFigures figures,
            final LatencyDistribution latencies,
            final double gapNs,
            final long messages) {
        final TrialImpairment link = ends.impairment();
        final List<Figure> theory = TheoryRows.recovery(ends.protocol().kind(), link, gapNs);
        // Where the next message waits for the answer, the only row is that of the timer.
        final double timerMs =
                Double.isInfinite(gapNs) && !theory.isEmpty() ? theory.get(0).value() : 0;
        final LatencyFigures all = figures.with(ends.protocol().end().rows()).with(theory);
        final HitEstimate estimate = HitEstimate.of(latencies, link, timerMs * TimeUnit.MILLISECONDS.toNanos(1));
        ends.hits().addTo(estimate.addTo(all), messages).leave();
        ends.endIteration();
    }

    /**
     * One message: waits until it is due, and sends it. The score is the rate that was achieved.
     *
     * @param offered both ends.
     * @return its sequence.
     */
    @Benchmark
    public long offered(final Offered offered) {
        return offered.loop.sendNext();
    }

    /**
     * One round trip. JMH keeps a sample of them; the secondary rows {@code service} are of all.
     *
     * @param closed both ends.
     * @return the message's sequence.
     */
    @Benchmark
    @BenchmarkMode(Mode.SampleTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long closed(final Closed closed) {
        return closed.loop.recordedRoundTrip();
    }
}
