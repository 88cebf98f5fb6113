package io.fizeau.validation.handwritten;

import io.fizeau.bench.fork.fixture.AdaptiveWarmUp;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.suite.BaseBenchmark;
import io.fizeau.bench.suite.PinnedBenchmark;
import io.fizeau.core.settings.SendMode;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures the overhead of the transport SPI and of reading the clock.
 *
 * <p>The hand-written loops call the same APIs as the transport of the same name, with the same frames, validation,
 * wait strategy, threads and CPU affinity. With {@code -Dfizeau.throughSpi=true}, each benchmark measures that
 * transport instead, so the overhead is the difference of two variants; see {@code docs/accuracy.md}.
 */
public class HandWrittenBenchmark extends BaseBenchmark {
    /** The property that replaces each hand-written loop by its transport. */
    public static final String THROUGH_SPI_PROPERTY = "fizeau.throughSpi";

    private static final int BATCH_SIZE = 1_000;
    private static final int WARM_UP_BATCH_SIZE = 100;
    private static final long WARM_UP_PHASE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The client and server, which subclasses open. It has no fixtures at {@code Level.Iteration}, which would prevent time slices. */
    @State(Scope.Thread)
    public abstract static class HandWrittenState extends PinnedBenchmark {
        /** The length of each message in bytes, header included. */
        @Param("32")
        public int messageBytes;

        private @Nullable HandWrittenTrial trial; // null if the client is a transport's

        /** Returns the settings of the transport that replaces a hand-written loop. */
        final TrialSettings settings(final String transport, final SendMode sendMode) {
            return new TrialSettings(transport, sendMode, messageBytes, "process", clientCpu, serverCpu);
        }

        abstract AutoCloseable client();

        /** Connects the client. Closes the trial on failure. */
        final <T> T connect(final HandWrittenTrial openTrial, final Function<HandWrittenTrial, T> connector) {
            trial = openTrial;
            try {
                return connector.apply(openTrial);
            } catch (final RuntimeException | Error e) {
                openTrial.close();
                throw e;
            }
        }

        /**
         * Repeats an operation until the JIT compilers of client and server are idle, as the suites do, if the fork has a warm-up limit.
         * The SPI has more code to compile, so a fixed time would count its longer warm-up as overhead.
         */
        static void warmUp(final Runnable operation) {
            final ProcessHandle fork = ProcessHandle.current();
            final List<Long> pids = Stream.concat(Stream.of(fork), fork.children())
                    .map(ProcessHandle::pid)
                    .toList();
            AdaptiveWarmUp.runWithProcesses(pids, () -> {}, operation, () -> {});
        }

        /** Closes client and server. */
        @TearDown(Level.Trial)
        public void close() {
            CloseHelper.close(trial != null ? trial : client());
        }
    }

    /** The state of a round-trip loop. */
    @State(Scope.Thread)
    public static class HandWrittenRoundTripState extends HandWrittenState {
        /** The name of the transport that this loop is compared with. */
        @Param({"tcp-blocking", "tcp-nio", "aeron-udp", "aeron-ipc"})
        public String loop;

        private RoundTripClient roundTripClient;

        /** Opens client and server. */
        @Setup(Level.Trial)
        public void open() {
            roundTripClient = Boolean.getBoolean(THROUGH_SPI_PROPERTY)
                    ? SpiClients.roundTrips(settings(HandWrittenType.parse(loop).spec(), SendMode.EACH))
                    : connect(
                            HandWrittenTrial.ofRoundTrips(
                                    HandWrittenType.parse(loop), messageBytes, clientCpu, serverCpu),
                            HandWrittenTrial::connectRoundTrips);
            warmUp(roundTripClient::roundTrip);
        }

        @Override
        AutoCloseable client() {
            return roundTripClient;
        }
    }

    /** The state of a throughput loop. */
    @State(Scope.Thread)
    public static class HandWrittenThroughputState extends HandWrittenState {
        /** The name of the transport that this loop is compared with. */
        @Param({"tcp-nio", "aeron-udp", "aeron-ipc"})
        public String loop;

        /** The send mode: each or batched. They are equivalent for shared memory. */
        @Param({"each", "batched"})
        public String sends;

        private ThroughputClient throughputClient;
        private long phaseStartNs = System.nanoTime();

        /** Opens client and server. */
        @Setup(Level.Trial)
        public void open() {
            final SendMode sendMode = SendMode.valueOf(sends.toUpperCase(Locale.ROOT));
            throughputClient = Boolean.getBoolean(THROUGH_SPI_PROPERTY)
                    ? SpiClients.oneWay(settings(HandWrittenType.parse(loop).spec(), sendMode))
                    : connect(
                            HandWrittenTrial.ofOneWay(
                                    HandWrittenType.parse(loop), sendMode, messageBytes, clientCpu, serverCpu),
                            HandWrittenTrial::connectOneWay);
            warmUp(this::advanceInPhases);
        }

        /** The SPI's client adapts the interval between credits to the rate of the previous phase. */
        private void advanceInPhases() {
            throughputClient.advance(WARM_UP_BATCH_SIZE);
            if (System.nanoTime() - phaseStartNs > WARM_UP_PHASE_NS) {
                throughputClient.drain();
                phaseStartNs = System.nanoTime();
            }
        }

        @Override
        AutoCloseable client() {
            return throughputClient;
        }
    }

    /** Measures the cost of reading the clock, which every individually timed round trip includes. */
    @Benchmark
    @BenchmarkMode(Mode.AverageTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long clockCost() {
        return System.nanoTime();
    }

    /** Measures the round-trip time of a hand-written loop. Returns the sequence number. */
    @Benchmark
    @BenchmarkMode(Mode.SampleTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long closed(final HandWrittenRoundTripState state) {
        return state.roundTripClient.roundTrip();
    }

    /**
     * Measures the maximum throughput of a hand-written loop. Returns the number of messages that the server has received.
     */
    @Benchmark
    @OperationsPerInvocation(BATCH_SIZE)
    public long oneWay(final HandWrittenThroughputState state) {
        return state.throughputClient.advance(BATCH_SIZE);
    }
}
