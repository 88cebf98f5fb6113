/** Turns an experiment into its rows, rounds and checks. Starts no process. */
@NullMarked
package io.fizeau.bench.coordinator.plan;

import org.jspecify.annotations.NullMarked;
