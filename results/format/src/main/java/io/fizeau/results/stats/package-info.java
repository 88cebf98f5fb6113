/** The summary of a few values, which forks use too. */
@NullMarked
package io.fizeau.results.stats;

import org.jspecify.annotations.NullMarked;
