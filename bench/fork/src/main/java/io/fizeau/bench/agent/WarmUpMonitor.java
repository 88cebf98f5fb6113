package io.fizeau.bench.agent;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;

/**
 * A JMH profiler that ends an adaptive warm-up at a {@link SteadyState}. For any warm-up, it records in {@link ForkFile#WARM_UP}
 * how steady the measurement was. Used by the fork's main thread.
 */
public final class WarmUpMonitor implements InternalProfiler {
    /** The setting with the limit of an adaptive warm-up, in milliseconds. Without it, all of JMH's warm-up iterations run. */
    public static final String LIMIT_MS = "warmUpLimitMs";

    /** The setting with the file that {@link CpuThrottling} reads. */
    public static final String QUOTA_STAT_FILE = "quotaStatFile";

    /** The key of {@link CpuThrottling#fraction()} during the measurement. */
    public static final String THROTTLED = "throttled";

    /** The setting that is {@code true} to measure the {@link BackgroundCpu}, and the key of its fraction of the measurement. */
    public static final String BACKGROUND = "background";

    /** With {@link #BACKGROUND}, the key of the name of one of the {@link TimerThreads}; absent if there is none. */
    public static final String TIMER_THREAD = "timerThread";

    /** The key that is {@code true} if the benchmark read the wall clock in a time slice. */
    public static final String READS_WALL_CLOCK = "readsWallClock";

    /** The key of the number of warm-up iterations that ran. */
    public static final String ITERATIONS = "iterations";

    /** The key that is 1 if an adaptive warm-up reached its limit, and otherwise 0. */
    public static final String TIMED_OUT = "timedOut";

    /** The key of the time that compilers and new pages took during the measurement, as a fraction of its duration. */
    public static final String JIT = "jit";

    /** The key of the factor by which the rate rose during the measurement; NaN if it was too short to tell. */
    public static final String DRIFT = "drift";

    /** The key of the fork's highest resident memory, in bytes; empty if unknown. */
    public static final String RESIDENT_BYTES = "residentBytes";

    /** The key of the time that an invocation of the slowest method takes with its fixtures, in nanoseconds. */
    public static final String INVOCATION_NS = "invocationNs";

    /** The first touch of a page of the heap is a transient cost, as a compilation is. This is about what it takes in a VM. */
    private static final long FIRST_TOUCH_NS_PER_BYTE = 1;

    /** Shorter iterations are combined, or this class would keep the compilers busy and change the profiles of the JDK's code. */
    private static final long MIN_WINDOW_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final String RESIDENT_FIELD = "VmRSS:";

    private final Path directory;
    private final long limitNs;
    private final CpuThrottling throttling;
    private final Optional<BackgroundCpu> background;
    private final JitCompilers compilers =
            new JitCompilers(List.of(ProcessHandle.current().pid()));
    private final Optional<TimerThreads> timers;
    private final SteadyState warmUp = SteadyState.ofGrowingHeap();
    private final SteadyState measurement = SteadyState.ofGrowingHeap();
    private long startNs;
    private long windowNs;
    private long windowOperations;
    private long totalTransientNs;
    private long peakResidentBytes;
    private int warmUpCount;
    private long warmUpNs;
    private int measuredCount;
    private long measuredNs;

    private long invocationNs = Long.MAX_VALUE;
    private Optional<IterationResult> lastWarmUp = Optional.empty();
    private Optional<String> timerThread = Optional.empty();

    /** Creates the monitor of the fork with the given directory. Called by JMH. */
    public WarmUpMonitor(final String directory) throws IOException {
        this.directory = Path.of(directory);
        final Properties settings = ForkFile.SETTINGS.read(this.directory);
        this.limitNs = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(settings.getProperty(LIMIT_MS, "0")));
        this.throttling = new CpuThrottling(settings.getProperty(QUOTA_STAT_FILE, ""));
        this.background = Boolean.parseBoolean(settings.getProperty(BACKGROUND))
                ? Optional.of(new BackgroundCpu())
                : Optional.empty();
        sampleBackground(); // loads its classes before the warm-up
        this.timers = background.isPresent() ? Optional.of(new TimerThreads()) : Optional.empty();
    }

    @Override
    public String getDescription() {
        return "watches the warm-up";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        if (iteration.getType() == IterationType.MEASUREMENT && timers.isPresent() && timerThread.isEmpty()) {
            timerThread = timers.get().find();
        }
        if (iteration.getType() == IterationType.MEASUREMENT && measuredCount == 0) {
            if (background.isPresent()) {
                background.get().start();
            }
            throttling.resume();
        }
        startNs = System.nanoTime();
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        final long durationNs = System.nanoTime() - startNs;

        // A failed iteration has no result.
        if (result == null || result.getRawPrimaryResults().isEmpty()) {
            return List.of();
        }
        windowNs += durationNs;
        windowOperations += result.getMetadata().getAllOps();
        final boolean isWarmUp = iteration.getType() == IterationType.WARMUP;
        final boolean isLast = (isWarmUp ? ++warmUpCount : ++measuredCount) == iteration.getCount();
        if (windowNs >= MIN_WINDOW_NS || isLast) {
            if (isWarmUp) {
                lastWarmUp = Optional.of(result);
                endWarmUpWindow(iteration);
            } else {
                invocationNs = Math.min(invocationNs, invocationNs(benchmark, result, durationNs));
                endMeasuredWindow(benchmark, result, isLast);
            }
            windowNs = 0;
            windowOperations = 0;
        }
        return List.of();
    }

    private void endWarmUpWindow(final IterationParams iteration) {
        warmUp.addWindow(windowOperations, windowNs, readTransientNs());
        // The first iteration includes the trial's setup.
        warmUpNs += warmUpCount == 1 ? 0 : windowNs;
        if (limitNs > 0 && (warmUp.isSettled() || warmUpNs >= limitNs)) {
            IterationFields.setCount(iteration, warmUpCount);
        }
    }

    /** The last iteration includes the trial's teardown, so its rate means nothing. */
    private void endMeasuredWindow(
            final BenchmarkParams benchmark, final IterationResult result, final boolean isLast) {
        measuredNs += windowNs;
        sampleBackground();
        if (isLast) {
            write(benchmark, result);
        } else {
            measurement.addWindow(windowOperations, windowNs, 0);
        }
    }

    private void sampleBackground() {
        if (background.isPresent()) {
            background.get().sample();
        }
    }

    /** Returns the time that compilers and new pages have taken since the previous call. */
    private long readTransientNs() {
        final long previousNs = totalTransientNs;
        peakResidentBytes = Math.max(peakResidentBytes, residentBytes());
        totalTransientNs = compilers.cpuNs() + peakResidentBytes * FIRST_TOUCH_NS_PER_BYTE;
        return totalTransientNs - previousNs;
    }

    private static long invocationNs(
            final BenchmarkParams benchmark, final IterationResult result, final long durationNs) {
        final int operations = benchmark.getOpsPerInvocation();
        long slowestNs = durationNs
                * benchmark.getThreads()
                / Math.max(1, result.getMetadata().getAllOps() / operations);
        for (final Result<?> ofThread : result.getRawPrimaryResults()) {
            slowestNs = Math.max(slowestNs, (long) SliceSum.timeNs(ofThread, operations, benchmark.getTimeUnit()));
        }
        return slowestNs;
    }

    /** A single iteration has no trend, but may be slower than the warm-up's last one. That it is faster says nothing. */
    private double drift(final BenchmarkParams benchmark, final IterationResult result) {
        if (measuredCount > 1
                || lastWarmUp.isEmpty()
                || benchmark.getWarmup().getBatchSize()
                        != benchmark.getMeasurement().getBatchSize()) {
            return measurement.drift();
        }
        final double factor = result.getPrimaryResult().getScore()
                / lastWarmUp.get().getPrimaryResult().getScore();
        return Math.min(1, benchmark.getMode() == Mode.Throughput ? factor : 1 / factor);
    }

    private void write(final BenchmarkParams benchmark, final IterationResult result) {
        final Properties values = new Properties();
        values.setProperty(ITERATIONS, Integer.toString(warmUpCount));
        values.setProperty(TIMED_OUT, limitNs > 0 && !warmUp.isSettled() ? "1" : "0");
        values.setProperty(JIT, Double.toString((double) readTransientNs() / measuredNs));
        throttling.pause();
        values.setProperty(THROTTLED, Double.toString(throttling.fraction()));
        background.ifPresent(
                cpu -> values.setProperty(BACKGROUND, Double.toString((double) cpu.totalNs() / measuredNs)));
        timerThread.ifPresent(name -> values.setProperty(TIMER_THREAD, name));
        values.setProperty(READS_WALL_CLOCK, Boolean.toString(SliceClock.hasReadWallClock()));
        values.setProperty(DRIFT, Double.toString(drift(benchmark, result)));
        values.setProperty(RESIDENT_BYTES, peakResidentBytes > 0 ? Long.toString(peakResidentBytes) : "");
        values.setProperty(INVOCATION_NS, Long.toString(invocationNs));
        try (compilers) {
            ForkFile.WARM_UP.write(directory, values);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long residentBytes() {
        try (InputStream in = new FileInputStream("/proc/self/status")) {
            final String status = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            final int start = status.indexOf(RESIDENT_FIELD);
            return start < 0
                    ? 0
                    : Long.parseLong(status.substring(start + RESIDENT_FIELD.length(), status.indexOf("kB", start))
                                    .trim())
                            << 10;
        } catch (final IOException e) {
            return 0; // not Linux
        }
    }
}
