/** Run execution: launches the forks of each round, from this build or another one, and records their results. */
@NullMarked
package io.fizeau.bench.coordinator.runner;

import org.jspecify.annotations.NullMarked;
