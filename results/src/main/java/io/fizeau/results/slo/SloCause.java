package io.fizeau.results.slo;

/** Why a rate or a latency limit is not met. A sweep's search depends on it. */
public enum SloCause {
    /** Nothing, or something that says nothing about other rates or times. */
    OTHER,
    /** The transport lacks a required guarantee. */
    GUARANTEE,

    /** The rate is beyond the capacity of the transport or the server. */
    SATURATION,
    /** The rate is beyond the capacity of the link emulator. */
    EMULATOR,
    /** Messages got no response. */
    LOSS,
    /** A fork failed, so nothing is known about the rate. */
    FAILED_FORK,
    /** The load generator was late. */
    SCHEDULE_LAG,
    /** A longer measurement could decide. */
    SHORT_MEASUREMENT
}
