package io.fizeau.studies.balancing;

import io.fizeau.bench.jmh.SecondaryMetric;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;

/**
 * Compares load balancing policies under Poisson arrivals.
 *
 * <p>Secondary results: {@code balancing:mean} is the latency from the intended send time. {@code balancing:expected}
 * is the latency that the queueing model predicts from this run's arrivals, routing decisions and service times.
 * {@code balancing:copies} is the number of duplicates per request. {@code balancing:moved} and {@code balancing:lost}
 * count the requests outstanding at a server when it died. {@code balancing:load} is the server utilization, including
 * duplicates. {@code balancing:scheduleLag} is the servers' schedule lag (p99).
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 1)
@Measurement(iterations = 1, time = 10)
public class BalancingBenchmark extends SimulatedServersParams {
    private static final int KILL_TIME_DIVISOR = 2;

    /** The policy: random, round-robin, least-outstanding, two-choices, hedged, tied, or a custom one. */
    @Param({"random", "round-robin", "least-outstanding", "two-choices", "hedged", "tied"})
    public String policy;

    /** The target server utilization. */
    @Param({"0.5", "0.9"})
    public double load;

    /** The number of clients. Each sees only its own requests. */
    @Param("1")
    public int clients;

    /** The maximum age of a client's count of outstanding requests. */
    @Param("0ms")
    public String stale;

    /**
     * The fault injected into one server: none, slow (triple service time), or dies (halfway through each iteration).
     */
    @Param("none")
    public String fault;

    private long killTimeNs;

    /** Starts the servers, and connects to each. */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams params) {
        openPool(params);
    }

    /** Restarts the schedule. */
    @Setup(Level.Iteration)
    public void beginIteration(final IterationParams params) {
        beginPhase(params);
        killTimeNs = settings.fault() == ServerFault.DIES
                ? System.nanoTime() + params.getTime().convertTo(TimeUnit.NANOSECONDS) / KILL_TIME_DIVISOR
                : Long.MAX_VALUE;
    }

    /** Waits for outstanding responses and publishes the metrics. */
    @TearDown(Level.Iteration)
    public void endIteration(final IterationParams params) {
        final BalancingResult result = loop.finish();
        publishMetrics(
                params,
                result,
                List.of(
                        SecondaryMetric.mean(
                                "balancing:copies", (double) result.duplicates() / result.requests(), "fraction"),
                        SecondaryMetric.count("balancing:moved", (double) result.rerouted()),
                        SecondaryMetric.count("balancing:lost", (double) result.lost())));
    }

    /** Sends one request at its intended send time and returns its sequence number. */
    @Benchmark
    public long balanced() {
        if (System.nanoTime() > killTimeNs) {
            killTimeNs = Long.MAX_VALUE;
            loop.kill(0);
        }
        return loop.sendNext();
    }
}
