/** Statistics: ratio estimates with confidence intervals, multiple-testing correction, and power. */
@NullMarked
package io.fizeau.results.stats;

import org.jspecify.annotations.NullMarked;
