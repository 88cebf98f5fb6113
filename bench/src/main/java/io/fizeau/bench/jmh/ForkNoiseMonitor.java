package io.fizeau.bench.jmh;

import io.fizeau.bench.common.noise.NoiseMeter;
import io.fizeau.bench.common.settings.SliceSettings;
import io.fizeau.bench.server.BenchmarkServer;
import io.fizeau.core.host.HostFiles;
import org.jspecify.annotations.Nullable;

/**
 * Holds the noise meter of a fork. {@link NoiseProfiler} starts and stops it around an iteration, and a benchmark may
 * mark its timed section. Without the profiler, marking has no effect. Thread-safe.
 */
public final class ForkNoiseMonitor {
    private static final String NO_SERVER = HostFiles.UNAVAILABLE + "this benchmark has no Fizeau server";

    private static @Nullable NoiseMeter meter; // guarded by this class
    private static boolean isActive; // guarded by this class
    private static String serverNoise = NO_SERVER; // guarded by this class

    private ForkNoiseMonitor() {}

    /**
     * Marks the start of the timed section; call it immediately before.
     *
     * @param server the benchmark's server, whose noise is recorded too.
     */
    public static synchronized void startTiming(final BenchmarkServer server) {
        if (isActive && meter != null) {
            server.startNoiseMeasurement();
            if (SliceSettings.ofThisProcess().isPresent()) {
                // Since the iteration began, this fork has waited for the other interleaved forks to warm up.
                meter.begin();
            }
            meter.startTiming();
        }
    }

    /** Marks the end of the timed section; call it immediately afterwards. */
    public static synchronized void stopTiming(final BenchmarkServer server) {
        if (isActive && meter != null) {
            meter.stopTiming();
            serverNoise = server.stopNoiseMeasurement();
        }
    }

    /** Starts an iteration. The caller must not be pinned, because the meter's thread inherits its CPU affinity. */
    static synchronized void beginIteration() {
        if (meter == null) {
            meter = new NoiseMeter(HostFiles.ofThisHost());
        }
        serverNoise = NO_SERVER;
        if (SliceSettings.ofThisProcess().isEmpty()) {
            meter.begin();
        }
        isActive = true;
    }

    /** Ends the iteration, and returns the noise since {@link #beginIteration()}. */
    static synchronized IterationNoiseReport endIteration() {
        isActive = false;
        if (meter == null) {
            throw new IllegalStateException("endIteration() was called before beginIteration()");
        }
        return new IterationNoiseReport(meter.end(), serverNoise);
    }
}
