/**
 * Statistics: ratio estimates with confidence intervals, multiple-testing correction, power, and change-point
 * detection.
 */
@NullMarked
package io.fizeau.results.stats;

import org.jspecify.annotations.NullMarked;
