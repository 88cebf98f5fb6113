package io.fizeau.bench.server;

/** How a server's thread polls. */
public enum PollMode {
    /** With its own idle strategy. */
    MEASUREMENT,

    /** Likewise, from now on and not only once a client has connected. The harness's classes are loaded first. */
    COLD_START,
    /** With its own idle strategy, but it runs its periodic duties at a high rate, so that the JIT compiles them before the measurement. */
    WARM_UP,

    /** It sleeps between its polls, which leaves its CPU to the JIT compilers. */
    SLEEP
}
