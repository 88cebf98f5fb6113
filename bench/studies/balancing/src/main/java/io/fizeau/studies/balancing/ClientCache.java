package io.fizeau.studies.balancing;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fizeau.core.error.TransportException;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.agrona.collections.IntArrayList;

/**
 * A client-side cache of values that change at the servers. Keys are Zipf-distributed: the k-th most popular key has a
 * frequency proportional to 1/k^s. Its clock follows the schedule of the requests, so a pause between iterations
 * expires nothing. Not thread-safe.
 */
final class ClientCache {
    /** The footprint of a Caffeine entry, including key and value. */
    private static final long ENTRY_BYTES = 150;

    private static final int MAX_OUTSTANDING = 1 << 17;

    /** Caffeine halves its frequencies and adapts its window after ten requests per entry. */
    private static final long REPLAYED_PER_ENTRY = 30;

    private static final long MIN_REPLAYED = 1_000_000;
    private static final long MAX_REPLAYED = 30_000_000;

    private final CacheSettings settings;
    private final Cache<Integer, Long> entries;
    private final double[] cdf; // cumulative probability by key
    private final long updateIntervalNs;
    private final SplittableRandom random;
    private final int[] keysByRequest = new int[MAX_OUTSTANDING];
    private long nowNs;
    private long hitCount;
    private long staleHitCount;
    private long requestCount;

    /**
     * Creates an empty cache.
     *
     * @param seed the seed of the key sequence.
     * @throws TransportException if the cache would need more than half of the heap.
     */
    ClientCache(final CacheSettings settings, final long seed) {
        this.settings = settings;
        final int keyCount = settings.keyCount();
        final int capacity = settings.capacity();
        final long requiredBytes = capacity * ENTRY_BYTES + keyCount * (long) Double.BYTES;
        if (requiredBytes > Runtime.getRuntime().maxMemory() / 2) {
            throw TransportException.badRequest(
                    "a cache of " + capacity + " entries of " + keyCount + " keys needs about " + (requiredBytes >> 20)
                            + " MiB, more than half of the heap: choose a smaller one, or add -jvmArgsAppend -Xmx"
                            + 3 * (requiredBytes >> 20) + 'm');
        }
        // Evict synchronously. With asynchronous eviction, the cache would temporarily exceed its capacity.
        final Caffeine<Object, Object> builder = Caffeine.newBuilder()
                .maximumSize(capacity)
                .executor(Runnable::run)
                .ticker(() -> nowNs);
        this.entries = (settings.ttl().isZero() ? builder : builder.expireAfterWrite(settings.ttl())).build();
        this.cdf = new double[keyCount];
        double sum = 0;
        for (int key = 0; key < keyCount; key++) {
            sum += Math.pow(key + 1.0, -settings.zipfExponent());
            cdf[key] = sum;
        }
        for (int key = 0; key < keyCount; key++) {
            cdf[key] /= sum;
        }
        this.updateIntervalNs = settings.updateInterval().toNanos();
        this.random = new SplittableRandom(seed);
    }

    /** Brings the cache to its steady state without I/O. Takes up to about 20 us per entry. */
    void prime(final double ratePerSecond) {
        fill(ratePerSecond);
        final boolean evicts = entries.estimatedSize() >= settings.capacity() && settings.capacity() < cdf.length;
        final long count =
                Math.min(MAX_REPLAYED, MIN_REPLAYED + (evicts ? REPLAYED_PER_ENTRY * settings.capacity() : 0));
        for (long i = 0; i < count; i++) {
            final int key = nextKey();
            if (!lookUp(key, (long) (1e9 / ratePerSecond * random.nextExponential()))) {
                put(key);
            }
        }
        drainRatios();
    }

    /**
     * Creates the steady state of a cache that does not evict, which rare keys would take very long to reach. The age
     * of an entry is uniform.
     */
    private void fill(final double ratePerSecond) {
        final long ttlNs = settings.ttl().toNanos();
        final IntArrayList keys = new IntArrayList();
        for (int key = 0; key < cdf.length && keys.size() < settings.capacity(); key++) {
            if (random.nextDouble() < settings.presence((cdf[key] - (key == 0 ? 0 : cdf[key - 1])) * ratePerSecond)) {
                keys.addInt(key);
            }
        }
        final long stepNs = ttlNs / Math.max(1, keys.size());
        while (!keys.isEmpty()) {
            nowNs += stepNs;
            put(keys.fastUnorderedRemove(random.nextInt(keys.size())));
        }
        nowNs += ttlNs == 0 ? updateIntervalNs : 0; // an entry that never expires has outlived an update
    }

    int nextKey() {
        final int searchResult = Arrays.binarySearch(cdf, random.nextDouble());
        return Math.min(cdf.length - 1, searchResult < 0 ? -searchResult - 1 : searchResult);
    }

    /** Advances the clock by the time since the previous request. Then looks up a key, updates the counters, and returns whether it was a hit. */
    boolean lookUp(final int key, final long intervalNs) {
        nowNs += intervalNs;
        requestCount++;
        final Long version = entries.getIfPresent(key);
        if (version == null) {
            return false;
        }
        hitCount++;
        staleHitCount += version == version(key) ? 0 : 1;
        return true;
    }

    void onRequest(final long requestId, final int key) {
        keysByRequest[(int) requestId & MAX_OUTSTANDING - 1] = key;
    }

    void onResponse(final long requestId) {
        put(keysByRequest[(int) requestId & MAX_OUTSTANDING - 1]);
    }

    private void put(final int key) {
        entries.put(key, version(key));
    }

    /** Returns the key's current version. All keys change at the same interval, staggered in time. */
    private long version(final int key) {
        return updateIntervalNs == 0 ? 0 : (nowNs + key * (updateIntervalNs / cdf.length)) / updateIntervalNs;
    }

    /** Returns the ratios since the previous call and resets the counters. */
    CacheRatios drainRatios() {
        final CacheRatios ratios = new CacheRatios(
                (double) hitCount / requestCount, hitCount == 0 ? 0 : (double) staleHitCount / hitCount);
        hitCount = 0;
        staleHitCount = 0;
        requestCount = 0;
        return ratios;
    }
}
