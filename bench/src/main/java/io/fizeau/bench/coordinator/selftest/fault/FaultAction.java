package io.fizeau.bench.coordinator.selftest.fault;

/** The way in which an injected fault delays the sending thread. */
public enum FaultAction {
    /** No delay. */
    NONE,
    /** A send spins on the clock. */
    SPIN,
    /** A send spins if a timer has expired, regardless of the number of messages sent since the last pause. */
    TIMER,
    /** A send parks its thread. */
    SLEEP,
    /** A send triggers a full stop-the-world collection. */
    GC,
    /** A background thread spins on the sender's CPU for as long as the connection is open. */
    THREAD
}
