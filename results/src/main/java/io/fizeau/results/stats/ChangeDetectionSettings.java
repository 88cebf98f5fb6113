package io.fizeau.results.stats;

/**
 * The settings of change-point detection.
 *
 * @param level the significance level of the permutation test, in (0, 0.2].
 * @param minSegment the minimum number of values between change points; at least 2, because the distance within a
 *     segment needs two values.
 * @param seed the random seed of the permutations.
 */
public record ChangeDetectionSettings(double level, int minSegment, long seed) {
    /** The default settings. */
    public static final ChangeDetectionSettings DEFAULT = new ChangeDetectionSettings(0.05, 4, 42);

    /** The p-value has a resolution of the level divided by this number. */
    private static final int P_VALUE_STEPS_PER_LEVEL = 10;

    /** Validates the settings. */
    public ChangeDetectionSettings {
        if (!(level > 0 && level <= 0.2)) {
            throw new IllegalArgumentException("level " + level + " must be greater than 0 and at most 0.2");
        }
        if (minSegment < 2) {
            throw new IllegalArgumentException("minSegment " + minSegment + " must be at least 2");
        }
    }

    /** Returns a copy with another significance level, in (0, 0.2]. */
    public ChangeDetectionSettings withLevel(final double newLevel) {
        return new ChangeDetectionSettings(newLevel, minSegment, seed);
    }

    /** Returns the number of permutations per test: 199 at a level of 5%. */
    public int permutations() {
        return (int) Math.ceil(P_VALUE_STEPS_PER_LEVEL / level) - 1;
    }
}
