package io.fizeau.bench.suite;

import io.fizeau.bench.jmh.Figure;
import io.fizeau.bench.suite.balance.ClientCache;
import io.fizeau.bench.suite.balance.ClientCache.Shares;
import io.fizeau.bench.suite.balance.Outcome;
import io.fizeau.core.settings.Option;
import java.time.Duration;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * What does a cache in the client save?
 *
 * <p>Requests come at random times, and ask for keys of which few are frequent. What the cache has, no server sees. Secondary rows:
 * {@code caching:hits}, the share of requests that the cache answers; {@code caching:stale}, the share of these answers that were no longer
 * true; {@code caching:load}, what is left for the servers of their load without a cache; and {@code balancing:mean} as
 * {@link BalancingBenchmark} has it.
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 2)
@Measurement(iterations = 1, time = 5)
public class CachingBenchmark extends SimulatedServersParams {
    private static final int PERCENT = 100;
    private static final Option<Duration> EXPIRY =
            Option.duration("expiry", Duration.ZERO, Duration.ZERO, Duration.ofDays(1), "how long an entry counts");
    private static final Option<Duration> CHANGE =
            Option.duration("change", Duration.ZERO, Duration.ZERO, Duration.ofDays(1), "how often a value changes");

    /** The size of the cache, in per cent of the keys. */
    @Param({"0", "1", "10"})
    public int cache;

    /** How many keys there are. */
    @Param("5000")
    public int keys;

    /** How uneven their frequencies are: the exponent of Zipf's law, 0 for equal ones. */
    @Param("1.0")
    public double zipf;

    /** For how long an entry counts; 0s for ever. */
    @Param({"0s", "100ms"})
    public String expiry;

    /** How often each value changes at the servers. */
    @Param("1s")
    public String change;

    /** The share of the time in which the servers would work without a cache. */
    @Param("0.9")
    public double load;

    private ClientCache entries;

    /** Starts the servers, and connects to each. */
    @Setup(Level.Trial)
    public void open() {
        entries = new ClientCache(
                keys,
                zipf,
                (int) ((long) keys * cache / PERCENT),
                EXPIRY.parse(expiry),
                CHANGE.parse(change),
                System.nanoTime());
        open("random", 1, 0, load, 1);
        loop.use(entries);
    }

    /** Starts the schedule anew. The cache stays as it is. */
    @Setup(Level.Iteration)
    public void beginIteration() {
        begin();
        entries.take();
    }

    /** Waits for the answers that are missing. */
    @TearDown(Level.Iteration)
    public void endIteration() {
        final Outcome outcome = loop.finish();
        final Shares shares = entries.take();
        leave(
                outcome,
                List.of(
                        Figure.mean("caching:hits", shares.hits(), "share"),
                        Figure.mean("caching:stale", shares.stale(), "share"),
                        Figure.mean("caching:load", load * (1 - shares.hits()), "share")));
    }

    /**
     * One request: waits until it is due, and sends it if the cache has no answer.
     *
     * @return its number.
     */
    @Benchmark
    public long cached() {
        return loop.next();
    }
}
