package io.fizeau.results.suite;

import java.util.List;

/**
 * What the planner must know about a suite to validate an experiment. Rounds, durations and default scenarios are not
 * part of it: the profiles set them. Immutable.
 *
 * @param layers the layers under test, such as {@code raft}; added to each transport unless its spec already names one.
 */
public record SuitePlan(List<SuiteTrait> traits, List<String> layers) {
    /** The plan of a suite without traits and layers. */
    public static final SuitePlan STANDARD = of();

    /** Copies the lists. */
    public SuitePlan {
        traits = List.copyOf(traits);
        layers = List.copyOf(layers);
    }

    /** Returns a plan with the given traits and without layers. */
    public static SuitePlan of(final SuiteTrait... traits) {
        return new SuitePlan(List.of(traits), List.of());
    }

    /** Returns whether the suite has a trait. */
    public boolean has(final SuiteTrait trait) {
        return traits.contains(trait);
    }
}
