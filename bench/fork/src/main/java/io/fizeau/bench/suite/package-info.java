/** The JMH benchmarks. */
@NullMarked
package io.fizeau.bench.suite;

import org.jspecify.annotations.NullMarked;
