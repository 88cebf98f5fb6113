package io.fizeau.bench.suite;

import io.fizeau.bench.jmh.Figure;
import io.fizeau.bench.suite.balance.Outcome;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import java.time.Duration;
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
import org.openjdk.jmh.infra.IterationParams;

/**
 * Which server should get a request?
 *
 * <p>Requests come at random times, as from many users. Secondary rows: {@code balancing:mean}, from when a request was due until its answer;
 * {@code balancing:expected}, the same by the queues of the servers, given the arrivals, choices and service times of this run;
 * {@code balancing:copies}, what went to a second server, per request; {@code balancing:moved} and {@code balancing:lost}, what a server
 * had when it died; {@code balancing:load}, the share of the time in which the servers worked, copies included; {@code balancing:late}, by how much they
 * answered later than due (p99).
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 1)
@Measurement(iterations = 1, time = 5)
public class BalancingBenchmark extends SimulatedServersParams {
    private static final Option<Duration> STALE =
            Option.duration("stale", Duration.ZERO, Duration.ZERO, Duration.ofSeconds(10), "the age of a count");
    private static final double SLOW = 3;
    private static final int DIES_AFTER = 2;

    /** Who decides: random, round-robin, least-outstanding, two-choices, hedged, tied, or your own. */
    @Param({"random", "round-robin", "least-outstanding", "two-choices", "hedged", "tied"})
    public String policy;

    /** The share of the time in which the servers work. */
    @Param({"0.5", "0.9"})
    public double load;

    /** How many clients send. Each knows its own requests only. */
    @Param("1")
    public int clients;

    /** How old a client's count of its open requests may be. */
    @Param("0ms")
    public String stale;

    /** What happens to one server: none, slow (it takes three times as long), or dies (in the middle of each iteration). */
    @Param("none")
    public String fault;

    private long diesNs;

    /** Starts the servers, and connects to each. */
    @Setup(Level.Trial)
    public void open() {
        if (!List.of("none", "slow", "dies").contains(fault)) {
            throw TransportException.badRequest("fault=" + fault + " is none of none, slow, dies");
        }
        open(policy, clients, STALE.parse(stale).toNanos(), load, fault.equals("slow") ? SLOW : 1);
    }

    /**
     * Starts the schedule anew.
     *
     * @param params says how long the iteration is.
     */
    @Setup(Level.Iteration)
    public void beginIteration(final IterationParams params) {
        begin();
        diesNs = fault.equals("dies")
                ? System.nanoTime() + params.getTime().convertTo(TimeUnit.NANOSECONDS) / DIES_AFTER
                : Long.MAX_VALUE;
    }

    /** Waits for the answers that are missing. */
    @TearDown(Level.Iteration)
    public void endIteration() {
        final Outcome outcome = loop.finish();
        leave(
                outcome,
                List.of(
                        Figure.mean("balancing:copies", (double) outcome.copies() / outcome.requests(), "share"),
                        Figure.count("balancing:moved", (double) outcome.moved()),
                        Figure.count("balancing:lost", (double) outcome.lost())));
    }

    /**
     * One request: waits until it is due, and sends it.
     *
     * @return its number.
     */
    @Benchmark
    public long balanced() {
        if (System.nanoTime() > diesNs) {
            diesNs = Long.MAX_VALUE;
            loop.kill(0);
        }
        return loop.next();
    }
}
