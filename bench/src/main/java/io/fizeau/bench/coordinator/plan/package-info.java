/** Run planning: the rows of a run, their rounds and their execution order. */
@NullMarked
package io.fizeau.bench.coordinator.plan;

import org.jspecify.annotations.NullMarked;
