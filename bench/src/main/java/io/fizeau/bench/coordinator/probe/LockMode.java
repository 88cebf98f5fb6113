package io.fizeau.bench.coordinator.probe;

/** Whether a {@link ProbeAgent} holds JMH's lock on its host. A measurement would halve the probed rate, and suffer from the probe. */
public enum LockMode {
    /** It takes no lock. */
    NONE,
    /** It fails if a measurement is running. */
    TRY,
    /** It waits until no measurement is running. */
    WAIT
}
