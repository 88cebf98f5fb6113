package io.fizeau.bench.coordinator.selftest.fault;

/** The side that injects the fault. */
public enum FaultLocation {
    /** The client side. */
    CLIENT,
    /** The server side. */
    SERVER
}
