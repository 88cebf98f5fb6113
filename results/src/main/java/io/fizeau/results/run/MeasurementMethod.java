package io.fizeau.results.run;

/** How the forks of a scenario share the machine. Each method distorts less than the one before, and cancels less of the host's noise. */
public enum MeasurementMethod {
    /** They alternate in short time slices. */
    SLICED,
    /** They alternate in slices of a second. Only servers have this method. */
    BLOCKS,
    /** They run one after the other. */
    ALONE
}
