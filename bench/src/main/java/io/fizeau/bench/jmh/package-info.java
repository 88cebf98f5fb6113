/** JMH profilers and secondary results: latencies, allocation, noise and server costs. */
@NullMarked
package io.fizeau.bench.jmh;

import org.jspecify.annotations.NullMarked;
