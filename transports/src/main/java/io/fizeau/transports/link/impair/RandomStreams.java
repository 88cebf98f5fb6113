package io.fizeau.transports.link.impair;

import io.fizeau.core.random.SplitMix64;

/** The counter-based random numbers of one direction of an impaired link, with one independent stream per purpose. */
final class RandomStreams {
    static final int LOSS = 1;
    static final int JITTER = 2;
    static final int REORDER = 3;
    static final int DUPLICATE = 4;
    static final int CORRUPT = 5;
    static final int CORRUPT_BIT = 6;
    static final int CODEL = 7;

    private RandomStreams() {}

    /** Returns the seed of a stream. */
    static long stream(final long seed, final int purpose) {
        return SplitMix64.mix(SplitMix64.mix(seed) ^ purpose);
    }

    /** Returns an integer in [0, bound), with a bias below {@code bound / 2^64}. */
    static long nextLong(final long bound, final long stream, final long index) {
        return Long.remainderUnsigned(SplitMix64.mix(stream ^ index), bound);
    }

    /** Returns true with a probability of {@code ppm} parts per million. */
    static boolean isSelected(final int ppm, final long stream, final long index) {
        return ppm > 0 && nextLong(LossModel.MILLION, stream, index) < ppm;
    }
}
