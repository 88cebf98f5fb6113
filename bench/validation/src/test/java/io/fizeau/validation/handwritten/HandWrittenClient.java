package io.fizeau.validation.handwritten;

import org.agrona.CloseHelper;

/** Base class of the hand-written clients. Not thread-safe. */
abstract class HandWrittenClient implements AutoCloseable {
    final SpinTimeout timeout;
    final int messageBytes;
    final HandWrittenFrames frames;
    private final AutoCloseable connection;

    /** Creates a client that owns the connection. */
    HandWrittenClient(final HandWrittenSettings settings, final AutoCloseable connection, final SpinTimeout timeout) {
        this.timeout = timeout;
        this.messageBytes = settings.messageBytes();
        this.frames = new HandWrittenFrames(messageBytes);
        this.connection = connection;
    }

    @Override
    public final void close() {
        CloseHelper.close(connection);
    }
}
