package io.fizeau.results.suite;

/** The load model, which determines the latency distribution that the percentiles describe. */
public enum LoadModel {
    /** A closed loop. The percentiles describe round-trip times. */
    CLOSED,
    /** An open loop. The percentiles describe latency from the intended send time, free of coordinated omission. */
    OPEN
}
