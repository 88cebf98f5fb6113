package io.fizeau.validation.handwritten;

import io.fizeau.bench.protocol.PeerMonitor;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A busy-spin idle strategy that fails if there is no progress or the server dies. Not thread-safe. */
final class SpinTimeout {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int SPINS_PER_CHECK = 1024;

    private final PeerMonitor server;
    private int spinsUntilCheck = SPINS_PER_CHECK;
    private long lastProgress = -1;
    private long lastProgressNs;

    SpinTimeout(final PeerMonitor server) {
        this.server = server;
    }

    /**
     * Spins once, and periodically checks for a timeout.
     *
     * @param progress any value that changes while the loop makes progress.
     */
    void idle(final long progress) {
        Thread.onSpinWait();
        if (--spinsUntilCheck == 0) {
            checkProgress(progress);
        }
    }

    TransportException failure(final String message, final @Nullable Throwable cause) {
        return new TransportException(RecoveryAction.FAIL_BENCHMARK, server.appendServerError(message), cause);
    }

    private void checkProgress(final long progress) {
        spinsUntilCheck = SPINS_PER_CHECK;
        final long nowNs = System.nanoTime();
        if (progress != lastProgress) {
            lastProgress = progress;
            lastProgressNs = nowNs;
        } else if (nowNs - lastProgressNs > TIMEOUT_NS || !server.isAlive()) {
            throw failure("no progress for " + TimeUnit.NANOSECONDS.toMillis(nowNs - lastProgressNs) + " ms", null);
        }
    }
}
