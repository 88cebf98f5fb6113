/** The effects of crossed options or parameters, and the best spec of a tuning. */
@NullMarked
package io.fizeau.results.grid;

import org.jspecify.annotations.NullMarked;
