package io.fizeau.bench.fork.load;

/** The distribution of an open loop's send intervals. */
public enum ArrivalPattern {
    /** Equal intervals. */
    CONSTANT,
    /** Exponential intervals. */
    POISSON,
    /** Bursts at equal intervals. */
    BURST
}
