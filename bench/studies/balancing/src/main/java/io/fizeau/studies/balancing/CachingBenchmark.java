package io.fizeau.studies.balancing;

import io.fizeau.bench.jmh.SecondaryMetric;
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
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;

/**
 * Measures the effect of a client-side cache on latency and server load.
 *
 * <p>Requests have Poisson arrivals and Zipf-distributed keys. Cache hits do not reach a server. Secondary results:
 * {@code caching:hits} is the hit ratio, {@code caching:stale} the fraction of hits that were stale, and
 * {@code caching:load} the remaining server utilization. {@code balancing:mean} is defined as in
 * {@link BalancingBenchmark}.
 */
@State(Scope.Thread)
@Warmup(iterations = 1, time = 2)
@Measurement(iterations = 1, time = 10)
public class CachingBenchmark extends SimulatedServersParams {
    /** The cache capacity, as a percentage of the keys. */
    @Param({"0%", "1%", "10%"})
    public String cache;

    /** The number of keys. */
    @Param("5000")
    public int keys;

    /** The Zipf exponent of the key distribution; 0 is uniform. */
    @Param("1.0")
    public double zipf;

    /** The TTL of an entry; 0s disables expiry. */
    @Param({"0s", "100ms"})
    public String expiry;

    /** The interval between updates of each value at the servers. */
    @Param("1s")
    public String change;

    /** The server utilization without a cache. */
    @Param("0.9")
    public double load;

    private CacheSettings cacheSettings;
    private ClientCache clientCache;

    /** Brings the cache to its steady state, starts the servers, and connects to each. */
    @Setup(Level.Trial)
    public void open(final BenchmarkParams params) {
        cacheSettings = CacheSettings.of(paramValues(params));
        clientCache = new ClientCache(cacheSettings, System.nanoTime());
        clientCache.prime(LoadBalancingSettings.of(paramValues(params), 0).ratePerSecond());
        openPool(params);
        loop.setCache(clientCache);
    }

    @Override
    LoadBalancingSettings atServers() {
        return cacheSettings.behindCache(settings);
    }

    /** Restarts the schedule without clearing the cache. */
    @Setup(Level.Iteration)
    public void beginIteration(final IterationParams params) {
        beginPhase(params);
        clientCache.drainRatios();
    }

    /** Waits for outstanding responses and publishes the metrics. */
    @TearDown(Level.Iteration)
    public void endIteration(final IterationParams params) {
        final BalancingResult result = loop.finish();
        final CacheRatios ratios = clientCache.drainRatios();
        publishMetrics(
                params,
                result,
                List.of(
                        SecondaryMetric.mean("caching:hits", ratios.hitRatio(), "fraction"),
                        SecondaryMetric.mean("caching:stale", ratios.staleRatio(), "fraction"),
                        SecondaryMetric.mean("caching:load", load * (1 - ratios.hitRatio()), "fraction")));
    }

    /** Issues one request at its intended send time and returns its sequence number. Only cache misses are sent. */
    @Benchmark
    public long cached() {
        return loop.sendNext();
    }
}
