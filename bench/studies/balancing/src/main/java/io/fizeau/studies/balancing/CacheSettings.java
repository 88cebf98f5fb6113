package io.fizeau.studies.balancing;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import java.time.Duration;
import java.util.Map;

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
}
