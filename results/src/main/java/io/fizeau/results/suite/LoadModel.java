package io.fizeau.results.suite;

/** The load model, which determines the latency distribution that the percentiles describe. */
public enum LoadModel {
    /** The percentiles describe round-trip times. */
    CLOSED,
    /** The percentiles describe response times from the intended send time, free of coordinated omission. */
    OPEN
}
