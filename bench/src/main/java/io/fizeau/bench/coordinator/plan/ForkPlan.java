package io.fizeau.bench.coordinator.plan;

import org.openjdk.jmh.runner.options.Options;

/**
 * How the forks of a row run. Immutable.
 *
 * @param options the user's and the preset's options of JMH. The timing replaces their iterations.
 */
public record ForkPlan(Options options, ForkTiming timing) {}
