/** Compares the benchmarks of any JMH jars on the engine. The forks run with the jars' own JMH and libraries. */
@NullMarked
package io.fizeau.bench.coordinator.jar;

import org.jspecify.annotations.NullMarked;
