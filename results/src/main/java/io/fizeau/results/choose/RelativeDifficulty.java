package io.fizeau.results.choose;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** How demanding a measured scenario is, compared with the required one. */
enum RelativeDifficulty {
    /** Equal within the tolerance. */
    SAME,
    /**
     * Harder in at least one dimension and easier in none. A limit that is met there is assumed to be met in the
     * required scenario.
     */
    HARDER,
    /**
     * Easier in at least one dimension and harder in none. A limit that is exceeded there is assumed to be exceeded in
     * the required scenario.
     */
    EASIER,
    /** Harder in one dimension and easier in another, or unknown. */
    INCOMPARABLE;

    private static final double LINK_TOLERANCE = 0.10;
    private static final Set<String> BURST_LOSS_MODELS = Set.of("burst", "gilbert");

    /** Compares a quantity for which more is harder. The tolerance is a fraction of the required value. */
    static RelativeDifficulty of(final double measuredValue, final double requiredValue, final double tolerance) {
        if (Math.abs(measuredValue - requiredValue) <= tolerance * requiredValue) {
            return SAME;
        }
        return measuredValue > requiredValue ? HARDER : measuredValue < requiredValue ? EASIER : INCOMPARABLE;
    }

    /** Compares an impairment such as {@code loss=1%:up.delay=2ms}, or an empty one, with the required loss and RTT. */
    static RelativeDifficulty ofLink(final String impairment, final Requirements requirements) {
        final Map<String, String> settings = new HashMap<>();
        RelativeDifficulty combined = SAME;
        for (final String setting : impairment.split(":", -1)) {
            final String[] pair = setting.split("=", 2);
            final String name = pair[0].replaceFirst("^(up|down)\\.", "");
            if (pair.length == 2 && (name.equals("loss") || name.equals("delay"))) {
                settings.put(pair[0], pair[1]);
            } else if (pair.length == 2 && !name.equals("seed")) {
                // Whether bursts hurt more than independent losses depends on the protocol.
                combined = combined.combine(
                        BURST_LOSS_MODELS.contains(name) && requirements.lossFraction() > 0 ? INCOMPARABLE : HARDER);
            }
        }
        double rttNs = 0;
        for (final String direction : new String[] {"up.", "down."}) {
            final String loss = settings.getOrDefault(direction + "loss", settings.getOrDefault("loss", "0"));
            combined = combined.combine(
                    of(RequirementsParser.parseFraction(loss), requirements.lossFraction(), LINK_TOLERANCE));
            rttNs += RequirementsParser.parseNanos(
                    settings.getOrDefault(direction + "delay", settings.getOrDefault("delay", "0ns")));
        }
        return combined.combine(of(rttNs, requirements.rttNs(), LINK_TOLERANCE));
    }

    /** Combines the results of two dimensions. */
    RelativeDifficulty combine(final RelativeDifficulty other) {
        return this == SAME ? other : other == SAME || other == this ? this : INCOMPARABLE;
    }
}
