package io.fizeau.bench.coordinator.selftest;

/**
 * The cost of reading the clock in a C loop.
 *
 * @param costNs the nanoseconds per clock read.
 * @param error the reason why there is no result, or empty.
 */
record NativeClockCost(double costNs, String error) {}
