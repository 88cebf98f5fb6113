package io.fizeau.core.simple;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The server of a {@link SimpleTransport}, which passes a channel to Fizeau for each new client. */
public abstract class Acceptor {

    private final List<MessageChannel> earlyChannels = new ArrayList<>();
    private Consumer<MessageChannel> consumer = earlyChannels::add; // guarded by earlyChannels

    /** Creates an acceptor. */
    protected Acceptor() {}

    /** Returns the port to which clients connect: the one that was bound, or the broker's. Called after {@code listen}. */
    protected abstract int port();

    /**
     * Checks for new clients without blocking, and passes each to {@link #accept}. Called in a busy loop, so it should not
     * allocate while no client is waiting. The default does nothing, for a library with callbacks.
     */
    protected void poll() throws Exception {}

    /** Frees the server's resources. Called once, after all accepted channels have been closed. */
    protected abstract void close() throws Exception;

    /**
     * Passes the channel of a new client to Fizeau, which closes it later. Call it from a {@code poll}, or from a library's
     * thread if the I/O model is {@code LIBRARY_CALLBACKS}.
     */
    public final void accept(final MessageChannel channel) {
        synchronized (earlyChannels) {
            consumer.accept(channel);
        }
    }

    /** Sets the consumer of channels, and passes it those that were accepted before {@code listen} returned. */
    final void bind(final Consumer<MessageChannel> newConsumer) {
        synchronized (earlyChannels) {
            consumer = newConsumer;
            earlyChannels.forEach(newConsumer);
            earlyChannels.clear();
        }
    }
}
