package io.fizeau.results.validity;

/** The category of a finding. */
public enum FindingCategory {
    /** The transport and the JVMs. */
    SETUP,
    /** Failed and missing forks. */
    FORKS,
    /** The number of samples, and whether they come from a steady state. */
    SAMPLES,
    /** Impossible values, which indicate a fault in the harness or a damaged file. */
    INVARIANT,
    /** Messages that were not accepted or not delivered correctly. Overload causes these. */
    DELIVERY,
    /** The load generator. */
    GENERATOR,
    /** The coverage of the workload. */
    WORKLOAD,
    /** The emulated link. */
    LINK,
    /** Spinning threads and CPU affinity. */
    CPU,
    /** Interference by the host or the JVM. */
    NOISE,
    /** Tail latency that may be attributed to the wrong cause. */
    TAIL
}
