package io.fizeau.studies.balancing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientCacheTest {
    private static final int KEYS = 5_000;
    private static final int REQUESTS = 500_000;

    /** The bounds are the hit ratios of LRU (Che's approximation) and of a cache that holds the most popular keys. */
    @ParameterizedTest
    @CsvSource({"1.0, 0.651, 0.747", "0.8, 0.423, 0.560"})
    void shouldHaveHigherHitRatioThanLru(final double zipf, final double lruHitRatio, final double optimalHitRatio) {
        final CacheRatios ratios =
                runRequests(new ClientCache(new CacheSettings(KEYS, zipf, KEYS / 10, Duration.ZERO, Duration.ZERO), 3));

        assertThat(ratios.hitRatio()).isBetween(lruHitRatio, optimalHitRatio + 0.005);
        assertThat(ratios.staleRatio()).isZero();
    }

    /** Uniform keys hit in proportion to the capacity, or n / (1 + n) with n requests per key and TTL. */
    @ParameterizedTest
    @CsvSource({"100000, 0, 1", "10000, 0, 0.1", "100000, 300, 0.75"})
    void shouldStartInTheSteadyState(final int capacity, final int ttlSeconds, final double hitRatio) {
        final ClientCache cache = new ClientCache(
                new CacheSettings(100_000, 0, capacity, Duration.ofSeconds(ttlSeconds), Duration.ZERO), 3);

        cache.prime(1_000);
        for (int i = 0; i < 10_000; i++) {
            cache.lookUp(cache.nextKey(), 0);
        }

        assertThat(cache.drainRatios().hitRatio()).isBetween(hitRatio - 0.015, hitRatio + 0.015);
    }

    /** The plan derives the duration from that load, so an underestimate would pass a queue that has not settled. */
    @ParameterizedTest
    @CsvSource({
        "1000, 0, 1, 0",
        "1000, 10, 1.5, 0",
        "1000, 1, 2, 0",
        "20000, 2000, 0, 0",
        "20000, 2000, 1, 100",
        "20000, 20000, 0.8, 5000"
    })
    void shouldNotUnderestimateTheLoadBehindIt(final int keys, final int capacity, final double zipf, final int ttlMs) {
        final CacheSettings settings = new CacheSettings(keys, zipf, capacity, Duration.ofMillis(ttlMs), Duration.ZERO);
        final LoadBalancingSettings uncached = LoadBalancingSettings.of(
                Map.of("servers", "10", "service", "exponential:1ms", "load", "0.9", "messageBytes", "32"), 0);
        final ClientCache cache = new ClientCache(settings, 3);
        for (int request = 0; request < REQUESTS; request++) {
            final int key = cache.nextKey();
            if (!cache.lookUp(key, (long) (1e9 / uncached.ratePerSecond()))) {
                cache.onRequest(request, key);
                cache.onResponse(request);
            }
        }

        final double hitRatio = cache.drainRatios().hitRatio();
        assertThat(settings.behindCache(uncached).load())
                .isBetween(0.9 * (0.99 - hitRatio), Math.max(0.3, 0.9 * (1.25 - hitRatio)));
    }

    @Test
    void shouldDetectStaleHits() {
        final Duration updateInterval = Duration.ofNanos(REQUESTS / 2);

        final CacheRatios ratios =
                runRequests(new ClientCache(new CacheSettings(KEYS, 1, KEYS, Duration.ZERO, updateInterval), 3));

        // Each value changes once, or a little more often.
        assertThat(ratios.staleRatio()).isBetween(0.3, 0.8);
    }

    @Test
    void shouldRejectCacheThatExceedsHeap() {
        assertThatThrownBy(() -> new ClientCache(
                        new CacheSettings(
                                Integer.MAX_VALUE / 2, 1, Integer.MAX_VALUE / 2, Duration.ZERO, Duration.ZERO),
                        1))
                .hasMessageContaining("choose a smaller one");
    }

    /** Issues one request per simulated nanosecond, with immediate responses. */
    private static CacheRatios runRequests(final ClientCache cache) {
        for (int now = 0; now < REQUESTS; now++) {
            final int key = cache.nextKey();
            if (!cache.lookUp(key, 1)) {
                cache.onRequest(now, key);
                cache.onResponse(now);
            }
        }
        return cache.drainRatios();
    }
}
