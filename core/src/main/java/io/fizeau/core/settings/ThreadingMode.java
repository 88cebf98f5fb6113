package io.fizeau.core.settings;

/** The threads that run a transport's duty cycle: accepts, reads, timers and acknowledgements. */
public enum ThreadingMode {
    /**
     * Caller-driven: the transport makes progress only when the caller polls, and callbacks run on the polling thread.
     */
    CALLER,
    /** The transport runs internal threads, on which callbacks are invoked. Polling does nothing and returns 0. */
    INTERNAL
}
