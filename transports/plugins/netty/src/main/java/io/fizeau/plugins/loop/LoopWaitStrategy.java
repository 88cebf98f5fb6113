package io.fizeau.plugins.loop;

/** How an event loop waits for I/O. */
public enum LoopWaitStrategy {
    /** Polls without blocking, as the spinning built-in transports do. */
    SPIN,
    /** Blocks in the kernel, as Netty does by default. */
    SELECT
}
