package io.fizeau.plugins.loop;

import io.fizeau.core.error.TransportException;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;

/** Runs a node's Netty event loop. If an internal thread runs it, the methods that advance the loop do nothing. */
public sealed interface LoopDriver permits CallerEventLoop, InternalEventLoop {
    /** Returns the event loop, which is also a group of one. */
    EventLoop eventLoop();

    /**
     * Runs one iteration: I/O, and then the queued tasks.
     *
     * @param mayBlock whether it may wait for I/O, if the wait strategy blocks.
     * @return the work count.
     */
    int poll(boolean mayBlock);

    /** Ends a wait of {@link #poll}. Thread-safe. */
    void wakeUp();

    /** Runs the queued tasks, but no I/O. Does nothing inside an iteration, which runs them at its end. */
    void runTasks();

    /** Runs the queued tasks and one non-blocking iteration, and returns whether that did work. Does nothing inside an iteration. */
    boolean runIo();

    /**
     * Blocks until a future is done, and runs the loop meanwhile. Returns at once inside an iteration.
     *
     * @throws TransportException if it takes more than a few seconds.
     */
    void await(Future<?> future);

    /**
     * Checks that the calling thread may use the node.
     *
     * @throws TransportException if the loop is confined to another thread.
     */
    void checkThread();

    /** Closes all channels and the loop. Blocks until its thread has terminated. Idempotent. */
    void close();
}
