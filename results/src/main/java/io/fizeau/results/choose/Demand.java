package io.fizeau.results.choose;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** How demanding a measured scenario is, compared with the required one. */
enum Demand {
    /** Equal within the tolerance. */
    SAME,
    /** Harder in some respect and easier in none. A limit that is met there is assumed to be met as required. */
    HARDER,
    /** Easier in some respect and harder in none. A limit that is exceeded there is assumed to be exceeded as required. */
    EASIER,
    /** Harder in one respect and easier in another, or unknown. */
    INCOMPARABLE;

    private static final double LINK_TOLERANCE = 0.10;
    private static final Set<String> BURSTS = Set.of("burst", "gilbert");

    /** Compares a quantity for which more is harder. The tolerance is a fraction of the required value. */
    static Demand of(final double measured, final double required, final double tolerance) {
        if (Math.abs(measured - required) <= tolerance * required) {
            return SAME;
        }
        return measured > required ? HARDER : measured < required ? EASIER : INCOMPARABLE;
    }

    /** Compares an impairment such as {@code loss=1%:up.delay=2ms}, or an empty one, with the required loss and RTT. */
    static Demand ofLink(final String impairment, final Requirements needs) {
        final Map<String, String> settings = new HashMap<>();
        Demand others = SAME;
        for (final String setting : impairment.split(":", -1)) {
            final String[] pair = setting.split("=", 2);
            final String name = pair[0].replaceFirst("^(up|down)\\.", "");
            if (pair.length == 2 && (name.equals("loss") || name.equals("delay"))) {
                settings.put(pair[0], pair[1]);
            } else if (pair.length == 2 && !name.equals("seed")) {
                // Whether bursts hurt more than independent losses depends on the protocol.
                others = others.and(BURSTS.contains(name) && needs.loss() > 0 ? INCOMPARABLE : HARDER);
            }
        }
        double rttNs = 0;
        for (final String direction : new String[] {"up.", "down."}) {
            final String loss = settings.getOrDefault(direction + "loss", settings.getOrDefault("loss", "0"));
            others = others.and(of(RequirementsParser.fraction(loss), needs.loss(), LINK_TOLERANCE));
            rttNs += RequirementsParser.nanoseconds(
                    settings.getOrDefault(direction + "delay", settings.getOrDefault("delay", "0ns")));
        }
        return others.and(of(rttNs, needs.rttNs(), LINK_TOLERANCE));
    }

    /** Combines two respects. */
    Demand and(final Demand other) {
        return this == SAME ? other : other == SAME || other == this ? this : INCOMPARABLE;
    }
}
