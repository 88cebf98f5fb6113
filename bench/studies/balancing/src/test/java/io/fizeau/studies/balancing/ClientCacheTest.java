package io.fizeau.studies.balancing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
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
        final CacheRatios ratios = runRequests(new ClientCache(KEYS, zipf, KEYS / 10, Duration.ZERO, Duration.ZERO, 3));

        assertThat(ratios.hitRatio()).isBetween(lruHitRatio, optimalHitRatio + 0.005);
        assertThat(ratios.staleRatio()).isZero();
    }

    @Test
    void shouldDetectStaleHits() {
        final Duration updateInterval = Duration.ofNanos(REQUESTS / 2);

        final CacheRatios ratios = runRequests(new ClientCache(KEYS, 1, KEYS, Duration.ZERO, updateInterval, 3));

        // Each value changes once, or a little more often.
        assertThat(ratios.staleRatio()).isBetween(0.3, 0.8);
    }

    @Test
    void shouldRejectCacheThatExceedsHeap() {
        assertThatThrownBy(() -> new ClientCache(
                        Integer.MAX_VALUE / 2, 1, Integer.MAX_VALUE / 2, Duration.ZERO, Duration.ZERO, 1))
                .hasMessageContaining("choose a smaller one");
    }

    /** Issues one request per simulated nanosecond, with immediate responses. */
    private static CacheRatios runRequests(final ClientCache cache) {
        for (int now = 0; now < REQUESTS; now++) {
            final int key = cache.nextKey();
            if (!cache.lookUp(key, now)) {
                cache.onRequest(now, key);
                cache.put(now, now);
            }
        }
        return cache.drainRatios();
    }
}
