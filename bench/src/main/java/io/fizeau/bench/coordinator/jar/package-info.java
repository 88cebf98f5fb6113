/**
 * Compares the benchmarks of any JMH jars on the engine. The forks run with the jars' own JMH and libraries.
 *
 * <p><b>Any JMH jar runs with its own JMH.</b> A comparison of jars should estimate what plain JMH would report,
 * without a change to either jar.
 *
 * <p>Jars use the same engine as Fizeau's suites, but each fork gets a runner from the jar's own JMH. A runner and its
 * fork exchange serialized Java objects, which are not compatible between JMH's versions. The result comes back as
 * JMH's JSON, which all versions share.
 *
 * <ul>
 *   <li>An unsliced fork is plain JMH; a sliced fork is its own runner. It starts with the JVM options and compiler
 *       hints that JMH would give it. This saves a JVM, and the serialization of each slice's result.
 *   <li>The agent is a JMH profiler. {@code SliceGate} waits for its slice in {@code beforeIteration}, which needs no
 *       bytecode instrumentation.
 *   <li>A fork merges its slices into the declared iterations, by total operations and total time. A mean of the
 *       slices' scores would overweight a slice with a long pause.
 * </ul>
 *
 * <p>The cost: the control takes additional forks, and the agent depends on some of JMH's internals.
 */
@NullMarked
package io.fizeau.bench.coordinator.jar;

import org.jspecify.annotations.NullMarked;
