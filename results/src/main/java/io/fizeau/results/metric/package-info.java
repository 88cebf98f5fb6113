/** The metrics of forks, rows and runs: their names, units, directions and values. */
@NullMarked
package io.fizeau.results.metric;

import org.jspecify.annotations.NullMarked;
