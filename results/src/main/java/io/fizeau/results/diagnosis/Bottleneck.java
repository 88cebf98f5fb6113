package io.fizeau.results.diagnosis;

/** The closed list of what can limit a row. */
public enum Bottleneck {
    /** The link's rate limit. */
    LINK_RATE("link rate", "send fewer bytes: --full shows the wire bytes per message"),
    /** The propagation delay. */
    LINK_DELAY("link delay", "only a shorter path or fewer round trips help"),
    /** Lost packets, and the reaction of the protocol to them. */
    LOSS("loss", "compare protocols with --suites recovery, or see the packets with --pcap"),
    /** The bytes that may be in flight. */
    WINDOW("window", "see the bytes in flight with --pcap"),
    /** The work of the sending thread. */
    SENDER("sender", "find the hot spots with 'fizeau run --flamegraph'"),
    /** The work of the receiving thread. */
    RECEIVER("receiver", "find the hot spots with 'fizeau run --flamegraph'"),
    /** An HTTP server's work, or its waiting. */
    SERVER("server", "profile the server"),
    /** Fizeau's HTTP client, so the server can do more. */
    CLIENT("client", "the server is faster than this result: choose a heavier request"),
    /** That client and the server take similar parts of a latency. */
    BOTH_SIDES("both sides", "measure the server's capacity with --suites throughput"),
    /** The number of requests in flight to an HTTP server. */
    CONNECTIONS("connections", "raise --connections"),
    /** The time to wake threads that have blocked. */
    WAKE_UPS("wake-ups", "compare with a transport that busy-polls"),
    /** The kernel's work for the messages. */
    SYSTEM_CALLS("system calls", "see the calls with --flamegraph, or compare with shared memory"),
    /** More runnable threads than CPUs. */
    CPU_SHORTAGE("CPU shortage", "stop other processes, or use more CPUs"),
    /** Nothing but the schedule of an open loop. */
    OFFERED_RATE("offered rate", "find the capacity with 'fizeau sweep'"),
    /** Fizeau's load generator or link emulator. */
    HARNESS("harness", "lower the rate, or use larger messages"),
    /** No evidence dominates, or counters are missing. */
    UNKNOWN("unknown", "read the notes and the costs in --full, or profile with 'fizeau run --flamegraph'");

    private final String label;
    private final String nextStep;

    Bottleneck(final String label, final String nextStep) {
        this.label = label;
        this.nextStep = nextStep;
    }

    /** Returns the term in the column {@code limited by}. */
    public String label() {
        return label;
    }

    /** Returns what a user can do if no setting relieves it. */
    public String nextStep() {
        return nextStep;
    }
}
