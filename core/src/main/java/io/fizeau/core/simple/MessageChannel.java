package io.fizeau.core.simple;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * One side of a connection of a {@link SimpleTransport}. Client and server use the same type.
 *
 * <p>The channel of a client-only transport sends each message as a request, and delivers the same bytes when the response
 * arrives. Fizeau compares them. Requests may be pipelined.
 */
public abstract class MessageChannel {
    private final EarlyEvents earlyEvents = new EarlyEvents();
    private volatile ChannelSink sink = earlyEvents; // written once more, by bind

    /** Creates a channel. */
    protected MessageChannel() {}

    /**
     * Takes a whole message for sending, or none of it. It may wait in a buffer until the next {@link #flush}. Must not
     * block on the peer.
     *
     * @param length the length in bytes, from 0 to the declared maximum.
     * @return false if there is no room now; Fizeau then flushes, and offers the message again.
     */
    protected abstract boolean offer(DirectBuffer message, int offset, int length) throws Exception;

    /**
     * Writes as much of the offered messages as it can without blocking. Called after each message, or after each batch in
     * a throughput benchmark. The default returns true.
     *
     * @return true if nothing remains that needs another call; otherwise Fizeau calls it again soon. What a library writes by
     *     itself does not count.
     */
    protected boolean flush() throws Exception {
        return true;
    }

    /**
     * Reads once, and passes each complete message to {@link #deliver}. Fizeau does not poll while it has a backlog, which
     * applies back pressure to the peer. The default does nothing, for a library with callbacks.
     */
    protected void poll() throws Exception {}

    /** Frees the channel's resources. Called once, also after a failure, and never in {@link #deliver} or a callback. */
    protected abstract void close() throws Exception;

    /**
     * Passes a received message to Fizeau, which may call {@link #offer} and {@link #flush} before it returns. Call it from
     * any method that Fizeau calls; with the I/O model {@code LIBRARY_CALLBACKS}, from one thread at a time instead. Never
     * blocks or refuses a message. After {@link #close}, it discards the message.
     */
    public final void deliver(final DirectBuffer message, final int offset, final int length) {
        sink.onMessage(message, offset, length);
    }

    /** Passes a received message to Fizeau, which takes ownership of the array. Otherwise as the other {@code deliver}. */
    public final void deliver(final byte[] message) {
        sink.onMessage(message);
    }

    /** Ends the connection as if {@link #poll} had thrown the exception. For callbacks, which cannot throw. Thread-safe. Only
     * the first call has an effect, and none after {@link #close}. */
    public final void fail(final Exception cause) {
        sink.onFailure(cause);
    }

    /** Sets the receiver of events, and passes it those that occurred before Fizeau had the channel. */
    final void bind(final ChannelSink newSink) {
        synchronized (earlyEvents) {
            earlyEvents.events.forEach(event -> event.accept(newSink));
            earlyEvents.events.clear();
            sink = newSink;
        }
    }

    private final class EarlyEvents implements ChannelSink {
        private final List<Consumer<ChannelSink>> events = new ArrayList<>();

        @Override
        public void onMessage(final DirectBuffer message, final int offset, final int length) {
            final byte[] copy = new byte[length];
            message.getBytes(offset, copy);
            onMessage(copy);
        }

        @Override
        public void onMessage(final byte[] message) {
            add(target -> target.onMessage(message));
        }

        @Override
        public void onFailure(final Exception cause) {
            add(target -> target.onFailure(cause));
        }

        private synchronized void add(final Consumer<ChannelSink> event) {
            if (sink == this) {
                events.add(event);
            } else {
                event.accept(sink);
            }
        }
    }
}
