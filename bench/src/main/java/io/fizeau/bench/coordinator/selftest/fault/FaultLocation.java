package io.fizeau.bench.coordinator.selftest.fault;

/** The side that injects a fault in a stall correction self-test. */
public enum FaultLocation {
    /** The client side. */
    CLIENT,
    /** The server side. */
    SERVER
}
