package io.fizeau.validation.fault;

/** The way in which an injected fault delays the sending thread. */
public enum FaultAction {
    /** A send spins on the clock. */
    SPIN,
    /** A send parks its thread. */
    SLEEP
}
