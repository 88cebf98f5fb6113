package io.fizeau.studies.balancing;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import java.time.Duration;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;

/**
 * The configuration of a {@link ClientCache} and its keys.
 *
 * @param zipfExponent the exponent s; 0 is uniform.
 * @param capacity the maximum number of entries.
 * @param ttl the TTL of an entry; zero disables expiry.
 * @param updateInterval the interval between updates of a value at the servers; zero disables updates.
 */
record CacheSettings(int keyCount, double zipfExponent, int capacity, Duration ttl, Duration updateInterval) {
    private static final int PERCENT = 100;

    /** Queues settle quickly at this load. A lower one would only lengthen the wait for enough requests. */
    private static final double LIGHT_LOAD = 0.3;

    private static final double MAX_LIFETIME = 1e15;

    private static final Option<Integer> KEYS = Option.integer("keys", 1, 1, 10_000_000, "the number of keys");
    private static final Option<Integer> CACHE =
            Option.integer("cache", 0, 0, PERCENT, "the percentage of cached keys");
    private static final Option<Duration> EXPIRY =
            Option.duration("expiry", Duration.ZERO, Duration.ZERO, Duration.ofDays(1), "the TTL of an entry");
    private static final Option<Duration> CHANGE =
            Option.duration("change", Duration.ZERO, Duration.ZERO, Duration.ofDays(1), "how often a value changes");

    /**
     * Reads the JMH parameters of {@code caching}.
     *
     * @throws TransportException if a value is invalid.
     */
    static CacheSettings of(final Map<String, String> params) {
        final String zipf = params.getOrDefault("zipf", "");
        if (!zipf.matches("\\d(\\.\\d+)?")) {
            throw TransportException.badRequest("zipf=" + zipf + " must be a number from 0 to below 10, such as 0.8");
        }
        final int keyCount = KEYS.parse(params.getOrDefault(KEYS.name(), ""));
        final String cache = params.getOrDefault(CACHE.name(), "");
        if (!cache.endsWith("%")) {
            throw TransportException.badRequest("cache=" + cache + " must be a percentage of the keys, such as 10%");
        }
        final int percent = CACHE.parse(cache.substring(0, cache.length() - 1));
        return new CacheSettings(
                keyCount,
                Double.parseDouble(zipf),
                keyCount * percent / PERCENT,
                EXPIRY.parse(params.getOrDefault(EXPIRY.name(), "")),
                CHANGE.parse(params.getOrDefault(CHANGE.name(), "")));
    }

    /** Returns the settings of the servers behind this cache. Their load is that of FIFO eviction, which errs on the high side. */
    LoadBalancingSettings behindCache(final LoadBalancingSettings uncached) {
        final double load = uncached.load() * (1 - fifoHitRatio(uncached.ratePerSecond()));
        return uncached.withLoad(Math.max(load, Math.min(uncached.load(), LIGHT_LOAD)));
    }

    /** Returns the probability that a key has not expired. */
    double presence(final double requestsPerSecond) {
        return ttl.isZero() ? 1 : presenceAfter(requestsPerSecond * ttl.toNanos() / 1e9);
    }

    /** Returns the probability that a key with so many requests per lifetime is cached (Jung, Berger and Balakrishnan, 2003). */
    private static double presenceAfter(final double requests) {
        return requests / (1 + requests);
    }

    /** FIFO eviction acts like the TTL at which the cache is just full (Martina, Garetto and Leonardi, 2014). */
    private double fifoHitRatio(final double ratePerSecond) {
        final double totalWeight = sumOverKeys(weight -> weight);
        // A lifetime is a number of requests to any key.
        final double ttlRequests = ttl.isZero() ? MAX_LIFETIME : ratePerSecond * ttl.toNanos() / 1e9;
        double low = Math.min(ttlRequests, capacity);
        double high = ttlRequests;
        while (low > 0 && high > 1.01 * low) {
            final double lifetime = Math.sqrt(low * high);
            if (sumOverKeys(weight -> presenceAfter(weight / totalWeight * lifetime)) > capacity) {
                high = lifetime;
            } else {
                low = lifetime;
            }
        }
        final double lifetime = low;
        return sumOverKeys(weight -> weight * presenceAfter(weight / totalWeight * lifetime)) / totalWeight;
    }

    /** Sums a function of each key's Zipf weight. Keys whose ranks are within 1% count as equal. */
    private double sumOverKeys(final DoubleUnaryOperator term) {
        double sum = 0;
        int key = 0;
        while (key < keyCount) {
            final int count = Math.min(keyCount - key, 1 + key / PERCENT);
            sum += count * term.applyAsDouble(Math.pow(key + (count + 1) / 2.0, -zipfExponent));
            key += count;
        }
        return sum;
    }
}
