/** The history of a metric over many runs, with change-point detection. */
@NullMarked
package io.fizeau.results.history;

import org.jspecify.annotations.NullMarked;
