package io.fizeau.results.validity;

/** The category of a finding. */
public enum FindingCategory {
    /** The transport and the JVMs. */
    SETUP,
    /** Forks that failed, are missing or have no samples. */
    FORKS,
    /** Results that no load can excuse: a safety violation, or impossible values from the harness or a damaged file. */
    INVARIANT,
    /** Messages that were not accepted or not delivered correctly. Overload causes these. */
    DELIVERY,
    /** The coverage of the workload. */
    WORKLOAD,
    /** The emulated link. */
    LINK,
    /** Limits of the host, which may slow one transport more than another. */
    HOST,
    /** Conditions under which a result measures the host, the JIT compilers or the harness instead of the transport. */
    NOISE
}
