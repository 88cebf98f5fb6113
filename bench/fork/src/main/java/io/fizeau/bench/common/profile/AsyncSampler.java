package io.fizeau.bench.common.profile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongUnaryOperator;
import one.profiler.AsyncProfiler;

/**
 * Samples CPU time with async-profiler: through perf events if the kernel permits them, and otherwise through CPU timers,
 * without kernel frames. The library extracts its native code to a new file with a random name, and deletes it.
 */
final class AsyncSampler implements StackSampler {
    private final AsyncProfiler profiler = AsyncProfiler.getInstance();

    /** Starts sampling. Throws a {@link LinkageError} or an unchecked exception if the profiler cannot run here. */
    AsyncSampler(final Path file) throws IOException {
        profiler.execute(
                "start,jfr,event=cpu,clock=monotonic,loglevel=error,interval=" + INTERVAL.toNanos() + ",file=" + file);
    }

    @Override
    public String name() {
        return "async-profiler " + profiler.getVersion();
    }

    @Override
    public LongUnaryOperator stop() {
        profiler.stop();
        return LongUnaryOperator.identity();
    }
}
