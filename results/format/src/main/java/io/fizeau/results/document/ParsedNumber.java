package io.fizeau.results.document;

/**
 * A finite number with its unit.
 *
 * @param unit {@code ns}, {@code %} or {@code bit/s}; empty for a plain number.
 */
public record ParsedNumber(double value, String unit) {}
