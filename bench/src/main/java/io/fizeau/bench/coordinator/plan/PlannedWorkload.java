package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.common.workload.SamplePayload;
import io.fizeau.bench.common.workload.SizeDistribution;
import java.util.ArrayList;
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

    /** Returns a copy with those values of {@code --sizes} that are distributions, unless a trace sets the sizes. */
    PlannedWorkload withDistributionsOf(final List<String> sizeValues) {
        return hasTrace()
                ? this
                : new PlannedWorkload(
                        sizeValues.stream()
                                .map(SizeDistribution::parse)
                                .filter(distribution ->
                                        distribution.singleSizeBytes().isEmpty())
                                .map(PlannedSizes::of)
                                .toList(),
                        samples);
    }

    /** Returns those values of {@code --sizes} that are one size for all messages, in bytes. */
    static List<String> singleSizes(final List<String> sizeValues) {
        final List<String> singleSizes = new ArrayList<>();
        for (final String text : sizeValues) {
            SizeDistribution.parse(text).singleSizeBytes().ifPresent(bytes -> singleSizes.add(String.valueOf(bytes)));
        }
        return singleSizes;
    }

    boolean isSupportedBy(final SelectedBenchmark benchmark) {
        return sizes.stream().allMatch(each -> each.isSupportedBy(benchmark))
                && (samples.isEmpty() || benchmark.has(Params.PAYLOAD));
    }
}
