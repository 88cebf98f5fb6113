package io.fizeau.results.compare;

/**
 * The one-sided confidence bounds of a ratio, by which a comparison passes the regression gate. All comparisons must pass, so the
 * bounds need no correction for their number (R. L. Berger, "Multiparameter hypothesis testing and acceptance sampling",
 * Technometrics 24, 1982). Immutable.
 *
 * @param low the lower bound; NaN without an interval, as is the upper one.
 * @param alpha the probability that one given bound is wrong.
 */
public record OneSidedBounds(double low, double high, double alpha) {}
