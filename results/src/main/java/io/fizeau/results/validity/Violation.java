package io.fizeau.results.validity;

/**
 * An impossible value in a result, which indicates a fault in the harness or a damaged file.
 *
 * @param invariant the relation that does not hold.
 * @param metric the name of the metric that exceeds its limit.
 * @param detail both sides of the relation with their values.
 */
record Violation(Invariant invariant, String metric, String detail) {}
