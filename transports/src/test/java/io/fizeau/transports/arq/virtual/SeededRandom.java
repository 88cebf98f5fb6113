package io.fizeau.transports.arq.virtual;

import io.fizeau.core.random.SplitMix64;

/** A deterministic SplitMix64 random number generator. */
final class SeededRandom {
    private static final int MILLION = 1_000_000;
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    private long state;

    SeededRandom(final long seed) {
        state = SplitMix64.mix(seed);
    }

    long nextLong() {
        state += GOLDEN_GAMMA;
        return SplitMix64.mix(state);
    }

    /** Returns a value from 0 (inclusive) to the bound (exclusive). */
    int nextInt(final int bound) {
        return (int) Math.floorMod(nextLong(), (long) bound);
    }

    /** Returns a value between the bounds, both inclusive. */
    int nextIntBetween(final int min, final int max) {
        return min + nextInt(max - min + 1);
    }

    /** Returns a log-uniformly distributed duration between the bounds. */
    long nextDurationNs(final long minNs, final long maxNs) {
        return (long) (minNs * StrictMath.exp(SplitMix64.uniform(nextLong()) * StrictMath.log(maxNs / (double) minNs)));
    }

    boolean isOneIn(final int count) {
        return nextInt(count) == 0;
    }

    boolean nextChancePpm(final int ppm) {
        return ppm > 0 && nextInt(MILLION) < ppm;
    }

    /** Computes the inverse of {@link SplitMix64#mix}. */
    static long unmix(final long mixed) {
        long z = unshift(mixed, 31) * inverse(0x94d049bb133111ebL);
        z = unshift(z, 27) * inverse(0xbf58476d1ce4e5b9L);
        return unshift(z, 30) - GOLDEN_GAMMA;
    }

    private static long unshift(final long word, final int bits) {
        long z = word;
        for (int shift = bits; shift < Long.SIZE; shift += bits) {
            z = word ^ (z >>> bits);
        }
        return z;
    }

    /** The inverse of an odd number modulo 2^64, by Newton's iteration: each step doubles the bits that are right. */
    private static long inverse(final long odd) {
        long inverse = odd;
        for (int bits = 3; bits < Long.SIZE; bits *= 2) {
            inverse *= 2 - odd * inverse;
        }
        return inverse;
    }
}
