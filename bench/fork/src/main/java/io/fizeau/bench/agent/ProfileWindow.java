package io.fizeau.bench.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;

/**
 * A JMH profiler that records when a fork measured, and what that cost, in {@link ForkFile#WINDOW}. The window excludes the last
 * iteration, which includes the trial's teardown. Used by the fork's main thread.
 */
public final class ProfileWindow implements InternalProfiler {

    /** The key of the window's start, in milliseconds since the epoch. */
    public static final String START_MS = "startMs";

    /** The key of the window's end, in milliseconds since the epoch. */
    public static final String END_MS = "endMs";

    /** The key of the number of operations. */
    public static final String OPERATIONS = "operations";

    /** The key of the process's CPU time in nanoseconds. Followed by a dot and a thread ID, it is that of one thread. */
    public static final String CPU_NS = "cpuNs";

    private final Path directory;
    private Map<String, Long> cpuNsAtStart = Map.of();
    private long startMs;
    private long operationCount;
    private int iterationCount;

    /** Creates the profiler of the fork with the given directory. Called by JMH. */
    public ProfileWindow(final String directory) {
        this.directory = Path.of(directory);
    }

    @Override
    public String getDescription() {
        return "marks the measurement in a CPU profile";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        if (iteration.getType() != IterationType.MEASUREMENT) {
            return;
        }
        iterationCount++;
        if (iterationCount == 1) {
            cpuNsAtStart = readCpuNs();
            startMs = System.currentTimeMillis();
        } else if (iterationCount == iteration.getCount()) {
            write();
        }
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        // A failed iteration has no result.
        if (iterationCount > 0 && !result.getRawPrimaryResults().isEmpty()) {
            operationCount += result.getMetadata().getAllOps();
        }
        return List.of();
    }

    private void write() {
        final Properties window = new Properties();
        window.setProperty(END_MS, Long.toString(System.currentTimeMillis()));
        readCpuNs()
                .forEach((key, ns) -> window.setProperty(key, Long.toString(ns - cpuNsAtStart.getOrDefault(key, 0L))));
        window.setProperty(START_MS, Long.toString(startMs));
        window.setProperty(OPERATIONS, Long.toString(operationCount));
        try {
            ForkFile.WINDOW.write(directory, window);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, Long> readCpuNs() {
        final Map<String, Long> cpuNs = new HashMap<>();
        final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        for (final long id : threads.getAllThreadIds()) {
            cpuNs.put(CPU_NS + '.' + id, Math.max(0, threads.getThreadCpuTime(id)));
        }
        cpuNs.put(
                CPU_NS,
                ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .orElse(Duration.ZERO)
                        .toNanos());
        return cpuNs;
    }
}
