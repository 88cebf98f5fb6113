package io.fizeau.results.run;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that one run may occupy. Parsers reserve an estimate for what they retain. Once the limit is exceeded, every
 * later reservation fails too. Thread-safe.
 */
final class RunMemoryBudget {
    /** The estimated heap of a fork and its row, without their data. */
    static final long FORK_BYTES = 1024;

    private final Path location;
    private final long limitBytes;
    private final String remedy;
    private final AtomicLong reservedBytes = new AtomicLong();

    /** Limits a run to half of the maximum heap, and to what its archive may expand to. */
    RunMemoryBudget(final Path location, final long maxExpandedBytes) {
        this.location = location;
        this.limitBytes = Math.min(Runtime.getRuntime().maxMemory() / 2, maxExpandedBytes);
        this.remedy = limitBytes == maxExpandedBytes ? "unpack it" : "enlarge the heap with _JAVA_OPTIONS=-Xmx<size>";
    }

    void reserve(final long bytes) {
        reservedBytes.addAndGet(bytes);
        check();
    }

    void release(final long bytes) {
        reservedBytes.updateAndGet(reserved -> reserved > limitBytes ? reserved : reserved - bytes);
    }

    /** Throws a {@link ResultsException} if the limit has been exceeded. */
    void check() {
        if (reservedBytes.get() > limitBytes) {
            throw new ResultsException(
                    location,
                    "needs more than " + (limitBytes >> 20) + " MiB of memory; if you trust this run, " + remedy);
        }
    }
}
