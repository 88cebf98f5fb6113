package io.fizeau.results.store;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Reports the progress of an export after two seconds, and then every five seconds. Not thread-safe. */
public final class ExportProgress {
    private static final long INITIAL_DELAY_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final Consumer<String> output;
    private final LongSupplier nanoTime;
    private long nextReportNs;
    private boolean hasWaited;

    /**
     * Creates a reporter and starts its timer.
     *
     * @param output receives each progress line.
     * @param nanoTime a clock such as {@link System#nanoTime}.
     */
    public ExportProgress(final Consumer<String> output, final LongSupplier nanoTime) {
        this.output = output;
        this.nanoTime = nanoTime;
        nextReportNs = nanoTime.getAsLong() + INITIAL_DELAY_NS;
    }

    /** Reports once that another export writes to the directory. */
    void onWait(final Path directory) {
        if (!hasWaited) {
            hasWaited = true;
            output.accept("waiting for another export to " + directory);
        }
    }

    /** Reports progress if the interval has elapsed and runs remain. */
    public void update(final int completedCount, final int totalCount) {
        final long nowNs = nanoTime.getAsLong();
        if (nowNs - nextReportNs >= 0 && completedCount < totalCount) {
            nextReportNs = nowNs + INTERVAL_NS;
            output.accept("read " + completedCount + " of " + totalCount + " runs");
        }
    }
}
