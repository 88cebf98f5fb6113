package io.fizeau.bench.common.usage;

/** What a {@link UsageMeter} counts. The <em>message thread</em> sends the messages of a client, or handles those of a server. */
public enum UsageCounter {
    /** The time in which the meter ran. */
    ELAPSED_NS,
    /** The user time of the process. */
    USER_NS,
    /** The kernel time of the process. */
    KERNEL_NS,
    /** The voluntary context switches of the process. */
    WAKE_UPS,
    /** The involuntary context switches of the process. */
    PREEMPTIONS,
    /** The CPU time of the message thread; 0 for a virtual thread, whose time the JVM does not report. */
    THREAD_CPU_NS,
    /** The time in which the message thread was runnable without a CPU. */
    RUN_QUEUE_NS,
    /** The part of the elapsed time in which that was observed. Only Linux shows it. */
    RUN_QUEUE_OBSERVED_NS,
    /** The time of the message thread in the empty polls of the harness. */
    IDLE_NS,
    /** The CPU time of the message thread in {@link IdleKind#WAIT}. */
    WAIT_CPU_NS,
    /** Its elapsed time in {@link IdleKind#SPIN_WAIT}. */
    SPIN_WAIT_NS,
    /** The busy time of the blocking threads of a transport or its library, by a {@link LibraryThreadClock}. */
    LIBRARY_BUSY_NS,
    /** The CPU time of the message thread in polls that did work; 0 unless it uses a {@link WorkTimer}. */
    WORK_NS,
    /** The time in which any handler of the process was blocked by {@link HandlerWaits}. */
    HANDLER_BLOCKED_NS,
    /** The number of those waits. */
    HANDLER_WAITS,
    /** The elapsed time, summed over the threads that block in the handler while later messages depend on them. */
    HANDLER_THREAD_NS,

    /** The tasks that the server's worker pool has run. */
    WORKER_TASKS,

    /** Their time in its queue. */
    WORKER_WAIT_NS,

    /** Their time on a worker. */
    WORKER_BUSY_NS,

    /** The CPU time of all workers. */
    WORKER_CPU_NS
}
