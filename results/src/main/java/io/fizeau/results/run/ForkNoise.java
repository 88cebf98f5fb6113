package io.fizeau.results.run;

import java.util.List;

/**
 * The per-iteration noise counters of a fork, from {@code noise.json}. A counter that the platform does not provide
 * is absent rather than zero.
 *
 * @param iterations in execution order; empty if the fork reported none.
 */
public record ForkNoise(List<IterationNoise> iterations) {
    /** The noise of a fork that reported none. */
    public static final ForkNoise NONE = new ForkNoise(List.of());
}
