/** Plain JMH: what {@code java -jar benchmarks.jar} lists, runs and prints without the {@code fizeau} launcher. */
@NullMarked
package io.fizeau.bench.coordinator.plain;

import org.jspecify.annotations.NullMarked;
