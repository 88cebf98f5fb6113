package io.fizeau.validation.baseline;

import org.agrona.CloseHelper;

/** Base class of the baseline clients. Not thread-safe. */
abstract class BaselineClient implements AutoCloseable {
    final SpinTimeout timeout;
    final int messageBytes;
    final BaselineFrames frames;
    private final AutoCloseable connection;

    /** Creates a client that owns the connection. */
    BaselineClient(final BaselineSettings settings, final AutoCloseable connection, final SpinTimeout timeout) {
        this.timeout = timeout;
        this.messageBytes = settings.messageBytes();
        this.frames = new BaselineFrames(messageBytes);
        this.connection = connection;
    }

    @Override
    public final void close() {
        CloseHelper.close(connection);
    }
}
