package io.fizeau.core.settings;

/** The send mode, which determines whether a transport may batch messages. */
public enum SendMode {
    /** Each message is sent as soon as possible. Used to measure latency. */
    EACH,
    /**
     * Messages may be buffered until the batch is full or the sender calls {@code flush()}. Used to measure throughput.
     * A transport that cannot batch treats this as {@link #EACH}.
     */
    BATCHED
}
