package io.fizeau.results.diagnosis;

/** The closed list of what can limit a row. */
public enum Bottleneck {
    /** The link's rate limit. */
    LINK_RATE("link rate", "send fewer bytes: --full shows the wire bytes per message"),
    /** The queue that other packets keep at the link's bottleneck. */
    LINK_QUEUE("link queue", "shorten the queue or manage it: compare with queue=32k or aqm=codel"),
    /** The propagation delay. */
    LINK_DELAY("link delay", "only a shorter path or fewer round trips help"),
    /** Lost packets, and the reaction of the protocol to them. */
    LOSS("loss", "compare protocols with --suites recovery, or see the packets with --pcap"),
    /** The bytes that may be in flight. */
    WINDOW("window", "see the bytes in flight with --pcap"),
    /** The commands that the client of a cluster keeps in flight. */
    CLIENT_WINDOW(
            "client window",
            "the rate is the window divided by the latency, not the cluster's capacity: see -p window"),
    /** The work of the sending thread. */
    SENDER("sender", "reduce its work per message"),
    /** The work of the receiving thread. */
    RECEIVER("receiver", "make it consume faster, or send to it more slowly"),
    /** The time for which the receiver's handler blocks its thread. */
    BLOCKED_RECEIVER("blocked receiver", "shorten the handler's wait, or give the connections more threads"),
    /** The requests wait for a thread of the server's worker pool. */
    WORKER_POOL("worker pool", "raise --workers, or shorten the service time"),

    /** An HTTP server's work, or its waiting. */
    SERVER("server", "profile the server"),
    /** Fizeau's HTTP client, so the server can do more. */
    CLIENT("client", "the server is faster than this result: choose a heavier request"),
    /** That client and the server take similar parts of a latency, or take turns at limiting a rate. */
    BOTH_SIDES("both sides", "measure throughput, or choose a heavier request"),
    /** The number of requests in flight to an HTTP server. */
    CONNECTIONS("connections", "raise --connections"),
    /** The time to wake threads that have blocked. */
    WAKE_UPS("wake-ups", "compare with a transport that busy-polls"),
    /** The kernel's work for the messages. */
    SYSTEM_CALLS("system calls", "compare with shared memory"),
    /** The transfers of cache lines between the CPUs of client and server. */
    CACHE_COHERENCE(
            "cache coherence",
            "pin both sides to cores that share an L3 cache (parameters clientCpu and serverCpu); in a VM, only the hypervisor can"),
    /** The stop-the-world pauses of a garbage collector. */
    GC_PAUSES("GC pauses", "allocate less, or try another collector with --jvm-args"),
    /** The pauses of other VM operations. */
    SAFEPOINTS("safepoints", "find the VM operation with -Xlog:safepoint"),
    /** Other processes or the hypervisor took the CPU of a measuring thread. */
    HOST_STALLS("host stalls", "stop other processes, or use a quieter machine"),
    /** More runnable threads than CPUs. */
    CPU_SHORTAGE("CPU shortage", "stop other processes, or use more CPUs"),
    /** The kernel stopped the threads, because their cgroup had used up its CPU quota. */
    CPU_QUOTA("CPU quota", "raise the quota, or replace it by a cpuset"),
    /** Nothing but the schedule of an open loop. */
    OFFERED_RATE("offered rate", "find the capacity with 'fizeau sweep'"),
    /** Fizeau's load generator or link emulator. */
    HARNESS("harness", "lower the rate, or use larger messages"),
    /** No evidence dominates, or counters are missing. */
    UNKNOWN("unknown", "read the costs in --full, and 'Latency over time' in the report");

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

    /** Returns whether a JVM stops its own threads. */
    public boolean isJvmPause() {
        return this == GC_PAUSES || this == SAFEPOINTS;
    }

    /** Returns what a user can do if no setting relieves it. */
    String nextStep() {
        return nextStep;
    }
}
