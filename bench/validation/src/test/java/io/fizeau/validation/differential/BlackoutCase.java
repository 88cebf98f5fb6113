package io.fizeau.validation.differential;

/**
 * The settings of a run of the suite "blackout".
 *
 * @param jitterMs the jitter of each direction.
 * @param mbit the link's rate in Mbit/s; 0 without a limit.
 */
record BlackoutCase(double blackoutMs, double rttMs, double jitterMs, double mbit, double ratePerSecond) {}
