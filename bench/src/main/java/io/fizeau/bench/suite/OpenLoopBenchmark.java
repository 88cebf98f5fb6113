package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.OpenLoopTrial;
import io.fizeau.bench.fork.fixture.Trial.OpenTrial;
import io.fizeau.bench.fork.load.OpenLoop;
import io.fizeau.core.settings.Sends;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * What is the latency of a message at a given load, counted from when the message was due?
 *
 * <p>An open loop: messages leave on a schedule that never asks whether the last one came back, and the far end sends each one
 * back. The score is the rate that was achieved; the latencies and what became of each message are secondary rows, which
 * {@link io.fizeau.bench.jmh.LatencyProfiler} makes. Its baseline is {@code inproc}, and the closed loop in
 * {@link RoundTripBenchmark}, which shows what is hidden by waiting for each answer.
 */
@State(Scope.Thread)
public class OpenLoopBenchmark extends BaseBenchmark.TrialEnds<OpenTrial> {
    private static final int VERIFIED_MESSAGES = 200;

    /** The transport's spec string. */
    @Param({"tcp-blocking", "tcp-nio", "aeron-udp", "aeron-ipc", "inproc"})
    public String transport;

    /** The length of each message in bytes, header included. */
    @Param({"32", "256", "1024"})
    public int messageBytes;

    /** Messages a second, offered over all connections: 10000, 10k, 1M. */
    @Param("10k")
    public String rate;

    /** How messages fall due: constant, poisson or burst:N. */
    @Param("constant")
    public String arrivals;

    /** Over how many connections they go in turn. */
    @Param("1")
    public int connections;

    /** Whether the sending thread takes the answers between two messages (1) or another one does (2); auto: what suits the transport. */
    @Param("auto")
    public String clientThreads;

    /** After this time a message is late, and so long an iteration waits for its last ones. */
    @Param("1s")
    public String deadline;

    /** How long the server works on each message: none, constant:1ms, exponential:1ms or stall:200ms/1200ms. */
    @Param("none")
    public String service;

    /** What random intervals follow from. */
    @Param("42")
    public long seed;

    private OpenLoop loop;

    /**
     * Opens both ends, and checks every byte of some messages.
     *
     * @param params says how long iterations are, so that room is made before them.
     */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams params) {
        final OpenLoopTrial schedule = OpenLoopTrial.parse(rate, arrivals, connections, clientThreads, deadline, seed);
        trial = OpenTrial.open(
                settings(schedule.specFor(transport), Sends.EACH, messageBytes).working(service),
                schedule,
                OpenLoopTrial.longestIterationSeconds(params),
                VERIFIED_MESSAGES);
        loop = trial.loop();
    }

    /**
     * One message: waits until it is due, and sends it.
     *
     * @return its sequence.
     */
    @Benchmark
    public long offered() {
        return loop.sendNext();
    }
}
