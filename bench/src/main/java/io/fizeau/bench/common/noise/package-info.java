/** Measurement of system noise: host and JVM activity during a benchmark iteration. */
@NullMarked
package io.fizeau.bench.common.noise;

import org.jspecify.annotations.NullMarked;
