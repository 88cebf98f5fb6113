/** The cases, expected percentiles and results that validate stall correction. */
@NullMarked
package io.fizeau.bench.coordinator.selftest.correction;

import org.jspecify.annotations.NullMarked;
