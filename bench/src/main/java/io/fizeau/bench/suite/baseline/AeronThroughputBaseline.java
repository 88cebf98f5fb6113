package io.fizeau.bench.suite.baseline;

/**
 * The throughput baseline over Aeron, with a burst of offers per driver duty cycle. A credit is a header-only message
 * from the server whose sequence field is the number of messages received.
 */
final class AeronThroughputBaseline {
    static final int OFFERS_PER_DUTY_CYCLE = 64;
    static final int POLL_LIMIT = 256;

    /** After this many empty polls, the sender is presumably blocked, so the server acknowledges a partial batch. */
    static final int MAX_IDLE_POLLS = 1 << 12;

    private AeronThroughputBaseline() {}
}
