package io.fizeau.bench.suite.balance;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fizeau.core.error.TransportException;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * A cache in the client, for values that change at the servers. Keys follow Zipf's law: the k-th most frequent one comes with a frequency of
 * 1/k^s. Used by one thread.
 */
public final class ClientCache {
    /** Of an entry in Caffeine, with key and value. */
    private static final long ENTRY_BYTES = 150;

    private static final int MOST_OPEN = 1 << 17;

    private final Cache<Integer, Long> entries;
    private final double[] upTo; // the share of all requests for the keys up to each
    private final long changeNs;
    private final SplittableRandom random;
    private final int[] expected = new int[MOST_OPEN]; // the key, by request
    private long hits;
    private long staleHits;
    private long requests;

    /**
     * Makes an empty one.
     *
     * @param keys how many there are.
     * @param zipf the exponent s, 0 for keys that are equally frequent.
     * @param size how many entries the cache holds.
     * @param expiry for how long an entry counts; zero for ever.
     * @param change how often a value changes at the servers; zero for never.
     * @param seed the same keys for the same seed.
     * @throws TransportException if there is no memory for so many.
     */
    public ClientCache(
            final int keys,
            final double zipf,
            final int size,
            final Duration expiry,
            final Duration change,
            final long seed) {
        final long neededBytes = size * ENTRY_BYTES + keys * (long) Double.BYTES;
        if (neededBytes > Runtime.getRuntime().maxMemory() / 2) {
            throw TransportException.badRequest("a cache of " + size + " entries of " + keys + " keys needs about "
                    + (neededBytes >> 20) + " MiB, more than half of the memory of this JVM: choose a smaller one");
        }
        // Otherwise, another thread would evict, and the cache would be too large meanwhile.
        final Caffeine<Object, Object> builder =
                Caffeine.newBuilder().maximumSize(size).executor(Runnable::run);
        this.entries = (expiry.isZero() ? builder : builder.expireAfterWrite(expiry)).build();
        this.upTo = new double[keys];
        double sum = 0;
        for (int key = 0; key < keys; key++) {
            sum += Math.pow(key + 1.0, -zipf);
            upTo[key] = sum;
        }
        for (int key = 0; key < keys; key++) {
            upTo[key] /= sum;
        }
        this.changeNs = change.toNanos();
        this.random = new SplittableRandom(seed);
    }

    int nextKey() {
        final int found = Arrays.binarySearch(upTo, random.nextDouble());
        return Math.min(upTo.length - 1, found < 0 ? -found - 1 : found);
    }

    boolean has(final int key, final long nowNs) {
        requests++;
        final Long version = entries.getIfPresent(key);
        if (version == null) {
            return false;
        }
        hits++;
        staleHits += version == version(key, nowNs) ? 0 : 1;
        return true;
    }

    void expect(final long request, final int key) {
        expected[(int) request & MOST_OPEN - 1] = key;
    }

    void put(final long request, final long nowNs) {
        final int key = expected[(int) request & MOST_OPEN - 1];
        entries.put(key, version(key, nowNs));
    }

    /** All values change as often, but not at once. */
    private long version(final int key, final long nowNs) {
        return changeNs == 0 ? 0 : (nowNs + key * (changeNs / upTo.length)) / changeNs;
    }

    /**
     * What the cache did since the last call.
     *
     * @param hits the share of the requests that it answered.
     * @param stale the share of these answers that were no longer true.
     */
    public record Shares(double hits, double stale) {}

    /** {@return the shares, and begins to count anew} */
    public Shares take() {
        final Shares shares = new Shares((double) hits / requests, hits == 0 ? 0 : (double) staleHits / hits);
        hits = 0;
        staleHits = 0;
        requests = 0;
        return shares;
    }
}
