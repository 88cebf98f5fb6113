/**
 * The effects of crossed options or parameters, and the best spec of a tuning.
 *
 * <p>Two values are compared only where all else is equal, and those ratios are never averaged unless they agree. In real grids,
 * effects depend on the other settings, so a model of their means misleads. See {@code docs/statistics.md}.
 */
@NullMarked
package io.fizeau.results.grid;

import org.jspecify.annotations.NullMarked;
