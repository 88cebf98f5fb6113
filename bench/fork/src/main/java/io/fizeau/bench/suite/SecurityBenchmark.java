package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.ClosedLoopTrial;
import io.fizeau.bench.fork.fixture.StreamTrial;
import io.fizeau.bench.fork.fixture.Trial;
import io.fizeau.bench.fork.load.ClosedLoop;
import io.fizeau.bench.fork.load.CreditBasedStream;
import io.fizeau.core.settings.SendMode;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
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
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Measures the overhead of TLS and checksums by message size.
 *
 * <p>It uses the same loops as {@link RoundTripBenchmark} and {@link ThroughputBenchmark}. The baseline is the same
 * transport without security. {@code fizeau run} measures both in each round and reports the overhead, paired by round.
 * For the handshake cost, see the suite {@code connections}.
 */
public class SecurityBenchmark extends BaseBenchmark {
    /** The most messages per invocation; see {@link Suite#operationsPerInvocation}. */
    static final int BATCH_SIZE = 100;

    /**
     * The parameters shared by both benchmarks.
     *
     * @param <T> the trial type.
     */
    @State(Scope.Thread)
    public abstract static class SecurityBenchmarkState<T extends Trial> extends TrialBenchmark<T> {
        /** The transport's spec string, with or without security. */
        @Param({
            "tls-nio",
            "tls-nio?provider=conscrypt",
            "tls-blocking",
            "tls-blocking?provider=conscrypt",
            "tcp-nio+crc32c"
        })
        public String transport;

        /** The length of each message in bytes, header included. */
        @Param({"32", "1024", "16384"})
        public int messageBytes;
    }

    /** The state for one message in flight. */
    @State(Scope.Thread)
    public static class SecurityRoundTripState extends SecurityBenchmarkState<ClosedLoopTrial> {
        private ClosedLoop loop;

        /** Opens client and server, and verifies the full payload of a few messages. */
        @Setup(Level.Trial)
        public void open() {
            trial = ClosedLoopTrial.open(settings(transport, SendMode.EACH, messageBytes));
            loop = trial.loop();
        }
    }

    /** The state for a one-way stream. */
    @State(Scope.Thread)
    public static class SecurityThroughputState extends SecurityBenchmarkState<StreamTrial> {
        /** The send mode: each or batched. */
        @Param("batched")
        public String sends;

        private CreditBasedStream stream;
        private int batchSize;

        /** Opens client and server, and verifies the full payload of a few messages. */
        @Setup(Level.Trial)
        public void open(final BenchmarkParams params) {
            batchSize = params.getOpsPerInvocation();
            trial = StreamTrial.open(
                    settings(transport, SendMode.valueOf(sends.toUpperCase(Locale.ROOT)), messageBytes));
            stream = trial.stream();
        }
    }

    /**
     * Times one round trip and returns its sequence number. The secondary result {@code service} covers all round
     * trips.
     */
    @Benchmark
    @BenchmarkMode(Mode.SampleTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long closed(final SecurityRoundTripState state) {
        return state.loop.recordedRoundTrip();
    }

    /** Sends until another batch is acknowledged. Returns the number received in this iteration. */
    @Benchmark
    @OperationsPerInvocation(BATCH_SIZE)
    public long oneWay(final SecurityThroughputState state, final ThroughputCounters counters) {
        counters.trial = state.trial;
        return state.stream.advance(state.batchSize);
    }
}
