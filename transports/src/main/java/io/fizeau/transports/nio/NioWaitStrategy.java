package io.fizeau.transports.nio;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Relief;
import io.fizeau.core.transport.IoModel;

/** The way an NIO node waits for input. */
public enum NioWaitStrategy {
    /**
     * Spins on non-blocking reads and selects only occasionally, which gives the lowest latency. Falls back to
     * selecting on each poll if there are more than a few connections.
     */
    READ,
    /** Spins on {@code selectNow}. */
    SELECT_NOW,
    /** Blocks in {@code select}. */
    SELECT;

    /** The maximum number of connections read without the selector. A select costs about as much as two reads. */
    static final int MAX_DIRECT_READ_CONNECTIONS = 2;

    /** The option for transports that support all strategies. */
    public static final Option<NioWaitStrategy> OPTION = Option.choice(
                    "wait",
                    NioWaitStrategy.class,
                    READ,
                    "how to wait for input: spin on read (or on selectNow with more than " + MAX_DIRECT_READ_CONNECTIONS
                            + " connections), spin on selectNow, or block in select")
            .relieving(Relief.WAKE_UPS, READ);

    /** Returns the I/O model of a node that waits in this way. With internal threads, another thread may send. */
    public IoModel ioModel(final boolean hasInternalThreads) {
        if (this == SELECT) {
            return hasInternalThreads ? IoModel.BLOCKING_CONCURRENT : IoModel.BLOCKING;
        }
        return hasInternalThreads ? IoModel.POLLED_CONCURRENT : IoModel.POLLED;
    }
}
