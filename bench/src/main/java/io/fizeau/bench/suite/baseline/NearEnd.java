package io.fizeau.bench.suite.baseline;

import io.fizeau.bench.suite.baseline.Loop.LoopSettings;
import org.agrona.CloseHelper;

/** What the near ends of all loops have. Used by one thread. */
abstract class NearEnd implements AutoCloseable {
    final SpinTimeout patience;
    final int messageBytes;
    final Frames frames;
    private final AutoCloseable connection;

    /** An end that closes its connection with itself. */
    NearEnd(final LoopSettings settings, final AutoCloseable connection, final SpinTimeout patience) {
        this.patience = patience;
        this.messageBytes = settings.messageBytes();
        this.frames = new Frames(messageBytes);
        this.connection = connection;
    }

    @Override
    public final void close() {
        CloseHelper.close(connection);
    }
}
