package io.fizeau.results.run;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap budget of one run. Parsers reserve the estimated size of the data that they retain. Once the limit is
 * exceeded, every later reservation fails too. Thread-safe.
 */
final class RunMemoryBudget {
    /** The estimated heap size of a fork and its row, excluding their data. */
    static final long FORK_BYTES = 1024;

    private final Path location;
    private final long limitBytes;
    private final String remedy;
    private final AtomicLong reservedBytes = new AtomicLong();

    /**
     * Creates a budget of half the maximum heap size, or of the archive's maximum uncompressed size if that is smaller.
     */
    RunMemoryBudget(final Path location, final long maxExpandedBytes) {
        this.location = location;
        this.limitBytes = Math.min(Runtime.getRuntime().maxMemory() / 2, maxExpandedBytes);
        this.remedy = limitBytes == maxExpandedBytes ? "unpack it" : "enlarge the heap with _JAVA_OPTIONS=-Xmx<size>";
    }

    void reserve(final long bytes) {
        reservedBytes.addAndGet(bytes);
        checkLimit();
    }

    void release(final long bytes) {
        reservedBytes.updateAndGet(reserved -> reserved > limitBytes ? reserved : reserved - bytes);
    }

    /** Throws a {@link ResultsException} if the limit has been exceeded. */
    void checkLimit() {
        if (reservedBytes.get() > limitBytes) {
            throw new ResultsException(
                    location,
                    "needs more than " + (limitBytes >> 20) + " MiB of memory; if you trust this run, " + remedy);
        }
    }
}
