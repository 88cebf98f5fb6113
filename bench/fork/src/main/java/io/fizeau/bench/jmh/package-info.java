/** JMH profilers and secondary results: latencies, allocation, JVM pauses and server costs. */
@NullMarked
package io.fizeau.bench.jmh;

import org.jspecify.annotations.NullMarked;
