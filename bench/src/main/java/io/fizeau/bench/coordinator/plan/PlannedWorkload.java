package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.common.workload.SamplePayload;
import io.fizeau.results.suite.SizeClass;
import java.util.List;
import java.util.Optional;

/**
 * The workload options of an experiment, beyond plain message sizes. Immutable.
 *
 * @param sizes the size distributions or the trace; each is a separate scenario.
 * @param samples the payload of all scenarios; empty for incompressible bytes.
 */
public record PlannedWorkload(List<PlannedSizes> sizes, Optional<SamplePayload> samples) {
    /** The workload of an experiment with only plain message sizes. */
    public static final PlannedWorkload NONE = new PlannedWorkload(List.of(), Optional.empty());

    /** Copies the list. */
    public PlannedWorkload {
        sizes = List.copyOf(sizes);
    }

    /** Returns whether a trace is replayed. */
    public boolean hasTrace() {
        return sizes.stream().anyMatch(PlannedSizes::isTrace);
    }

    /** Returns the size classes that have their own metrics in at least one scenario. */
    public List<SizeClass> reportedClasses() {
        return sizes.stream()
                .flatMap(each -> each.bounds().reportedClasses().stream())
                .distinct()
                .sorted()
                .toList();
    }

    boolean isSupportedBy(final SelectedBenchmark benchmark) {
        return sizes.stream().allMatch(each -> each.isSupportedBy(benchmark))
                && (samples.isEmpty() || benchmark.has(Params.PAYLOAD));
    }
}
