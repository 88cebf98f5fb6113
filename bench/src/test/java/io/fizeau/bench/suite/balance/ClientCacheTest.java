package io.fizeau.bench.suite.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.suite.balance.ClientCache.Shares;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientCacheTest {
    private static final int KEYS = 5_000;
    private static final int REQUESTS = 500_000;

    /** The hit rate of the least recently used (Che's approximation), and of a cache that always has the most frequent keys. */
    @ParameterizedTest
    @CsvSource({"1.0, 0.651, 0.747", "0.8, 0.423, 0.560"})
    void shouldHitMoreThanTheLeastRecentlyUsedWould(final double zipf, final double leastRecent, final double optimum) {
        final Shares shares = requested(new ClientCache(KEYS, zipf, KEYS / 10, Duration.ZERO, Duration.ZERO, 3));

        assertThat(shares.hits()).isBetween(leastRecent, optimum + 0.005);
        assertThat(shares.stale()).isZero();
    }

    @Test
    void shouldKnowWhichAnswersAreNoLongerTrue() {
        final Duration change = Duration.ofNanos(REQUESTS / 2);

        final Shares shares = requested(new ClientCache(KEYS, 1, KEYS, Duration.ZERO, change, 3));

        // Each value changes once, or a little more often.
        assertThat(shares.stale()).isBetween(0.3, 0.8);
    }

    @Test
    void shouldRefuseMoreThanThereIsMemoryFor() {
        assertThatThrownBy(() -> new ClientCache(
                        Integer.MAX_VALUE / 2, 1, Integer.MAX_VALUE / 2, Duration.ZERO, Duration.ZERO, 1))
                .hasMessageContaining("choose a smaller one");
    }

    /** One request in each nanosecond, answered at once. */
    private static Shares requested(final ClientCache cache) {
        for (int now = 0; now < REQUESTS; now++) {
            final int key = cache.nextKey();
            if (!cache.has(key, now)) {
                cache.expect(now, key);
                cache.put(now, now);
            }
        }
        return cache.take();
    }
}
