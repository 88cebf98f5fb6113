package io.fizeau.bench.suite.baseline;

/** The round-trip baseline over blocking socket streams. */
final class TcpBlockingRoundTripBaseline {
    static final int ACCEPT_TIMEOUT_MS = 200;

    private TcpBlockingRoundTripBaseline() {}
}
