package io.fizeau.core.message;

/**
 * Reversible whitening of message headers, whose constants and counters would otherwise compress well across messages. A header
 * stores its counter as a key, and adds a mask derived from that key to every other 64-bit word. Keys and masks are
 * Weyl sequences, in which an LZ compressor finds no match. Each operation costs one
 * multiplication. This is not encryption. Stateless and thread-safe.
 */
public final class HeaderScrambler {
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;
    /** The inverse of {@link #MULTIPLIER} modulo 2^64. */
    private static final long INVERSE = 0xf1de83e19937733dL;

    /** An offset that gives the first message a non-zero key. A key of 0 would leave the header unmasked. */
    private static final long SEED = 0x243f6a8885a308d3L;

    private HeaderScrambler() {}

    /** Returns the key that encodes a counter. The mapping is a bijection. */
    public static long key(final long counter) {
        return counter * MULTIPLIER + SEED;
    }

    /** Returns the counter that a key encodes. */
    public static long counter(final long key) {
        return (key - SEED) * INVERSE;
    }

    /** Returns the mask of the word that starts at the given byte offset within the header. */
    public static long mask(final long key, final int wordOffset) {
        return key * (MULTIPLIER * (2L * wordOffset + 1));
    }
}
