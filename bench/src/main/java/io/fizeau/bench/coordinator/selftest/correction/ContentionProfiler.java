package io.fizeau.bench.coordinator.selftest.correction;

import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.common.settings.SliceSettings;
import io.fizeau.bench.coordinator.selftest.fault.FaultControl;
import io.fizeau.bench.coordinator.selftest.fault.FaultLayer;
import io.fizeau.bench.jmh.LatencyResult;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;

/**
 * A JMH profiler that runs a given number of busy processes during each measurement interval, and reports the pauses that
 * the {@link FaultLayer} logged. Used by the main thread of a fork.
 */
public final class ContentionProfiler implements InternalProfiler {
    /** The label of the distribution of the logged pauses. */
    static final String PAUSES_LABEL = "fault.pause";

    /** The index of the warm-up iteration that contains the adaptive warm-up. */
    private static final int ADAPTIVE_WARM_UP_ITERATION = 1;

    private final BusyProcesses busyProcesses = new BusyProcesses();
    private final LatencyRecorder pauses = LatencyRecorder.withoutEpisodes();
    private final int[] processCounts;
    private final FaultControl control;
    private int iterationIndex; // written by afterIteration
    private int warmUpIndex; // written by beforeIteration
    private int measurementIndex; // written by beforeIteration

    /** Creates the profiler; JMH passes the options that {@link #profilerArgument} wrote. */
    public ContentionProfiler(final String options) {
        final String[] parts = options.split(";", 2);
        processCounts =
                Stream.of(parts[0].split("-", -1)).mapToInt(Integer::parseInt).toArray();
        control = new FaultControl(Path.of(parts[1]));
    }

    /**
     * Returns the value of JMH's {@code -prof} option.
     *
     * @param processCounts the number of busy processes for each measurement iteration.
     */
    public static String profilerArgument(final List<Integer> processCounts, final FaultPlugin plugin) {
        return ContentionProfiler.class.getName()
                + ':'
                + processCounts.stream().map(String::valueOf).collect(Collectors.joining("-"))
                + ';'
                + plugin.controlFile();
    }

    @Override
    public String getDescription() {
        return "Busy processes, and the pauses of the fault layer";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        if (!startsInterval() || !hasFaultLayer(benchmark)) {
            return;
        }
        if (iteration.getType() == IterationType.MEASUREMENT) {
            control.reset(false);
            busyProcesses.start(processCounts[measurementIndex++]);
        } else {
            control.reset(warmUpIndex++ == ADAPTIVE_WARM_UP_ITERATION);
            // Loads the process classes during the warm-up, because loading them later could deoptimize the hot path.
            busyProcesses.start(1);
            busyProcesses.stop();
        }
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        iterationIndex++;
        if (!hasFaultLayer(benchmark)) {
            return List.of();
        }
        if (!startsInterval()) {
            if (iterationIndex == ADAPTIVE_WARM_UP_ITERATION + 1 && iteration.getType() == IterationType.WARMUP) {
                control.reset(false);
            }
            return List.of();
        }
        busyProcesses.stop();
        control.pausesNs().forEach(pauses::record);
        return List.of(new LatencyResult(PAUSES_LABEL, pauses.drain()));
    }

    /**
     * Returns whether the fork's transport has the fault layer. It does not in the second fork of a time-sliced pair.
     */
    private static boolean hasFaultLayer(final BenchmarkParams benchmark) {
        return benchmark.getParam("transport").contains("+fault");
    }

    private boolean startsInterval() {
        return SliceSettings.ofThisProcess()
                .map(slices -> slices.startsInterval(iterationIndex))
                .orElse(true);
    }
}
