/** Runs the rounds of a run: its forks, their build and their order; also those of another build. */
@NullMarked
package io.fizeau.bench.coordinator.runner;

import org.jspecify.annotations.NullMarked;
