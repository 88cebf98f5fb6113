package io.fizeau.studies.balancing;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fizeau.core.error.TransportException;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * A client-side cache of values that change at the servers. Keys are Zipf-distributed: the k-th most popular key has a
 * frequency proportional to 1/k^s. Not thread-safe.
 */
public final class ClientCache {
    /** The footprint of a Caffeine entry, including key and value. */
    private static final long ENTRY_BYTES = 150;

    private static final int MAX_OUTSTANDING = 1 << 17;

    private final Cache<Integer, Long> entries;
    private final double[] cdf; // cumulative probability by key
    private final long updateIntervalNs;
    private final SplittableRandom random;
    private final int[] keysByRequest = new int[MAX_OUTSTANDING];
    private long hitCount;
    private long staleHitCount;
    private long requestCount;

    /**
     * Creates an empty cache.
     *
     * @param keyCount the number of keys.
     * @param zipfExponent the exponent s; 0 is uniform.
     * @param capacity the maximum number of entries.
     * @param ttl the TTL of an entry; zero disables expiry.
     * @param updateInterval the interval between updates of a value at the servers; zero disables updates.
     * @param seed the seed of the key sequence.
     * @throws TransportException if the cache would need more than half of the heap.
     */
    public ClientCache(
            final int keyCount,
            final double zipfExponent,
            final int capacity,
            final Duration ttl,
            final Duration updateInterval,
            final long seed) {
        final long requiredBytes = capacity * ENTRY_BYTES + keyCount * (long) Double.BYTES;
        if (requiredBytes > Runtime.getRuntime().maxMemory() / 2) {
            throw TransportException.badRequest(
                    "a cache of " + capacity + " entries of " + keyCount + " keys needs about " + (requiredBytes >> 20)
                            + " MiB, more than half of the memory of this JVM: choose a smaller one");
        }
        // Evict synchronously. With asynchronous eviction, the cache would temporarily exceed its capacity.
        final Caffeine<Object, Object> builder =
                Caffeine.newBuilder().maximumSize(capacity).executor(Runnable::run);
        this.entries = (ttl.isZero() ? builder : builder.expireAfterWrite(ttl)).build();
        this.cdf = new double[keyCount];
        double sum = 0;
        for (int key = 0; key < keyCount; key++) {
            sum += Math.pow(key + 1.0, -zipfExponent);
            cdf[key] = sum;
        }
        for (int key = 0; key < keyCount; key++) {
            cdf[key] /= sum;
        }
        this.updateIntervalNs = updateInterval.toNanos();
        this.random = new SplittableRandom(seed);
    }

    int nextKey() {
        final int searchResult = Arrays.binarySearch(cdf, random.nextDouble());
        return Math.min(cdf.length - 1, searchResult < 0 ? -searchResult - 1 : searchResult);
    }

    /** Looks up a key, updates the counters, and returns whether it was a hit. */
    boolean lookUp(final int key, final long nowNs) {
        requestCount++;
        final Long version = entries.getIfPresent(key);
        if (version == null) {
            return false;
        }
        hitCount++;
        staleHitCount += version == version(key, nowNs) ? 0 : 1;
        return true;
    }

    void onRequest(final long requestId, final int key) {
        keysByRequest[(int) requestId & MAX_OUTSTANDING - 1] = key;
    }

    void put(final long requestId, final long nowNs) {
        final int key = keysByRequest[(int) requestId & MAX_OUTSTANDING - 1];
        entries.put(key, version(key, nowNs));
    }

    /** Returns the key's current version. All keys change at the same interval, staggered in time. */
    private long version(final int key, final long nowNs) {
        return updateIntervalNs == 0 ? 0 : (nowNs + key * (updateIntervalNs / cdf.length)) / updateIntervalNs;
    }

    /** Returns the ratios since the previous call and resets the counters. */
    public CacheRatios drainRatios() {
        final CacheRatios ratios = new CacheRatios(
                (double) hitCount / requestCount, hitCount == 0 ? 0 : (double) staleHitCount / hitCount);
        hitCount = 0;
        staleHitCount = 0;
        requestCount = 0;
        return ratios;
    }
}
