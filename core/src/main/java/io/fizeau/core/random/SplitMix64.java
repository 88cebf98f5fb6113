package io.fizeau.core.random;

/**
 * The mixing function of SplitMix64 (Steele, Lea and Flood, <em>Fast splittable pseudorandom number generators</em>,
 * OOPSLA 2014). Stateless: applying it to a counter yields a pseudorandom sequence with random access.
 */
public final class SplitMix64 {
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;
    private static final int DISCARDED_BITS = 11;
    /** Scales a 53-bit integer to the unit interval. */
    private static final double DOUBLE_UNIT = 0x1.0p-53;

    private SplitMix64() {}

    /** Adds the golden gamma to a value and returns its 64-bit mix. */
    public static long mix(final long word) {
        long z = word + GOLDEN_GAMMA;
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }

    /**
     * Converts a result of {@link #mix} to a uniform value in (0, 1]. Zero is excluded so that the logarithm exists.
     */
    public static double uniform(final long mixed) {
        return ((mixed >>> DISCARDED_BITS) + 1) * DOUBLE_UNIT;
    }

    /**
     * Converts a result of {@link #mix} to an exponentially distributed value by inverse transform sampling. The result
     * is bit-identical on all platforms.
     */
    public static double exponential(final long mixed, final double mean) {
        return -StrictMath.log(uniform(mixed)) * mean;
    }
}
