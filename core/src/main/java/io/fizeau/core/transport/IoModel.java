package io.fizeau.core.transport;

import java.util.Locale;

/**
 * Which threads send and receive a transport's messages, and whether they block. The harness derives its own threads from
 * the model, and a result shows the wait strategy where the models of its rows differ.
 *
 * <p>A {@code SimpleTransport} uses {@link #POLLED}, {@link #LIBRARY_QUEUE} or {@link #LIBRARY_CALLBACKS}, or {@link #BLOCKING} if it is
 * client-only. Fizeau serializes its own calls to such a transport in every model.
 */
public enum IoModel {
    /** One thread at a time sends and polls, and neither call blocks. With internal threads, only callbacks may send. */
    POLLED,
    /** As {@link #POLLED}, but one thread may send while another delivers. */
    POLLED_CONCURRENT,
    /** One thread at a time sends and polls. A poll blocks until data arrives or a short timeout expires. */
    BLOCKING,
    /** As {@link #BLOCKING}, but one thread may send while another delivers. */
    BLOCKING_CONCURRENT,
    /**
     * Each connection is polled by its own thread, and another thread may send. A poll blocks, and a send blocks instead
     * of returning {@link SendStatus#BACK_PRESSURED}. {@link Node#poll(int)} delivers no messages.
     */
    THREAD_PER_CONNECTION,
    /**
     * The thread that opened a node runs the library's event loop, without blocking. Only that thread may listen,
     * connect, send, poll and close, whatever {@link Node} and {@link Connection} otherwise permit. Accessors remain
     * thread-safe. See {@link Transport#newEventLoopThread} and {@link OwnerThread}.
     */
    EVENT_LOOP,
    /** As {@link #EVENT_LOOP}, but a poll blocks. */
    BLOCKING_EVENT_LOOP,
    /** The library's threads receive the messages and queue them. One thread at a time sends, and polls that queue. */
    LIBRARY_QUEUE,
    /** The library's threads receive the messages and run the handlers, while another thread may send. */
    LIBRARY_CALLBACKS;

    /** Returns whether a poll blocks until data arrives. */
    public boolean blocksInPoll() {
        return this == BLOCKING
                || this == BLOCKING_CONCURRENT
                || this == THREAD_PER_CONNECTION
                || this == BLOCKING_EVENT_LOOP;
    }

    /** Returns whether each connection needs its own polling thread. Only then may a send block. */
    public boolean isThreadPerConnection() {
        return this == THREAD_PER_CONNECTION;
    }

    /** Returns whether one thread may send on a connection while another delivers. */
    public boolean allowsConcurrentSend() {
        return this == POLLED_CONCURRENT
                || this == BLOCKING_CONCURRENT
                || this == THREAD_PER_CONNECTION
                || this == LIBRARY_CALLBACKS;
    }

    /** Returns whether a node belongs to the thread that opened it. */
    public boolean isThreadConfined() {
        return this == EVENT_LOOP || this == BLOCKING_EVENT_LOOP;
    }

    /** Returns whether a library's threads receive the messages, so that each latency includes their wake-up. */
    public boolean hasLibraryThreads() {
        return this == LIBRARY_QUEUE || this == LIBRARY_CALLBACKS;
    }

    /** Returns the name in listings: lower-case letters and hyphens. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
