package io.fizeau.studies.balancing;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import java.util.List;

/**
 * A load balancing policy, discovered by {@link java.util.ServiceLoader}.
 *
 * @implSpec Implementations must be immutable and thread-safe, and have a public no-arg constructor without side
 *     effects.
 */
public interface BalancingPolicy {
    /** Returns the name used in the {@code policy} parameter. */
    String name();

    /** Returns the supported options, as in {@code hedged?budget=10}. */
    default List<Option<?>> options() {
        return List.of();
    }

    /**
     * Creates the selector for one client.
     *
     * @param settings the values of {@link #options()}.
     * @param seed the seed for random choices.
     */
    ServerSelector newSelector(Settings settings, long seed);
}
