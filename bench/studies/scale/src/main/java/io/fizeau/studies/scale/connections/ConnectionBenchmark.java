package io.fizeau.studies.scale.connections;

import io.fizeau.bench.fork.fixture.Trial;
import io.fizeau.bench.suite.BaseBenchmark;
import io.fizeau.bench.suite.RoundTripBenchmark;
import io.fizeau.bench.suite.TrialBenchmark;
import io.fizeau.core.settings.SendMode;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Measures the cost of establishing connections, holding many, and serving all of them concurrently.
 *
 * <p>{@link #setUp} measures the time from connect to the first response. {@link #handshakes} measures new connections
 * per second. {@link #echoed} measures throughput, latency and per-connection memory on both sides, with 1 to 10,000
 * connections that each run a closed loop. The transport determines the threading model: one selector, a thread per
 * connection, or virtual threads.
 *
 * <p>The baseline of {@code echoed} is a single connection. For caller-driven transports ({@code tcp-nio}, {@code uds},
 * {@code tls-nio}), this baseline is the same loop as in {@link RoundTripBenchmark}. For transports that need a thread
 * per connection ({@code tcp-blocking}, also with virtual threads, and {@code tls-blocking}), all benchmarks except
 * {@link #setUp} use {@code threading=internal}: a transport thread receives each response and sends the next request,
 * and {@code echoed} checks progress every 200 us. Such a result differs from {@code RoundTripBenchmark} even with one
 * connection, because in that benchmark the measuring thread itself blocks in the read.
 */
public class ConnectionBenchmark extends BaseBenchmark {
    /**
     * The parameters shared by all benchmarks.
     *
     * @param <T> the trial type.
     */
    @State(Scope.Thread)
    public abstract static class ConnectionBenchmarkState<T extends Trial> extends TrialBenchmark<T> {
        /** The transport's spec string. */
        @Param({"tcp-nio", "tcp-blocking", "tcp-blocking?threads=virtual", "uds", "tls-nio", "tls-blocking"})
        public String transport;

        /** The length of each message in bytes, header included. */
        @Param("32")
        public int messageBytes;
    }

    /** The state for opening connections sequentially. */
    @State(Scope.Thread)
    public static class SequentialConnectState extends ConnectionBenchmarkState<ConnectionSetupTrial> {
        /** Opens client and server. */
        @Setup(Level.Trial)
        public void open(final BenchmarkParams params) {
            // As in a single-connection application, the calling thread performs a blocking transport's connect and
            // read.
            trial = ConnectionSetupTrial.open(settings(transport, SendMode.EACH, messageBytes), 1, params.getWarmup());
        }
    }

    /** The state for opening connections concurrently. */
    @State(Scope.Thread)
    public static class ConcurrentConnectState extends ConnectionBenchmarkState<ConnectionSetupTrial> {
        /** The number of concurrent connection attempts. */
        @Param("64")
        public int inFlight;

        /** Opens client and server. */
        @Setup(Level.Trial)
        public void open(final BenchmarkParams params) {
            trial = ConnectionSetupTrial.open(
                    settings(MultiConnectionParams.specFor(transport), SendMode.EACH, messageBytes),
                    inFlight,
                    params.getWarmup());
        }
    }

    /** The state for established connections with one message in flight on each. */
    @State(Scope.Thread)
    public static class MultiConnectionEchoState extends ConnectionBenchmarkState<EchoTrial> {
        /** The number of connections. */
        @Param({"1", "100", "1000", "10000"})
        public int connections;

        /** The number of client threads that share the connections. Each has its own node. */
        @Param("1")
        public int clientThreads;

        /** Opens client and server, and verifies the full payload of a few messages on each connection. */
        @Setup(Level.Trial)
        public void open() {
            trial = EchoTrial.open(
                    settings(MultiConnectionParams.specFor(transport), SendMode.EACH, messageBytes),
                    connections,
                    clientThreads);
        }
    }

    /**
     * Connects, completes one round trip, and closes. The score covers all three. The secondary result {@code service}
     * is the time from connect to the response, and {@code opened} the time until the client side is open.
     *
     * @return the number of completed connections.
     */
    @Benchmark
    @BenchmarkMode(Mode.SampleTime)
    @OutputTimeUnit(TimeUnit.NANOSECONDS)
    public long setUp(final SequentialConnectState state) {
        return state.trial.advance(1);
    }

    /**
     * Completes one of many concurrent connection attempts, including its first round trip.
     *
     * @return the number of completed connections.
     */
    @Benchmark
    public long handshakes(final ConcurrentConnectState state) {
        return state.trial.advance(1);
    }

    /**
     * Waits for the next response on any connection. The secondary result {@code service} is the round-trip
     * time, and {@code memory} the memory per connection on each side.
     *
     * @return the number of responses awaited in this iteration.
     */
    @Benchmark
    public long echoed(final MultiConnectionEchoState state) {
        return state.trial.advance(1);
    }
}
