package io.fizeau.results.run;

import io.fizeau.results.run.JmhResult.Metric;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One fork of a row, with what it measured if it did.
 *
 * @param entry what the manifest says about it; its {@code ok} is false too when the fork's file could not be used.
 * @param result what JMH wrote, empty for a failed fork.
 * @param noise what disturbed it.
 * @param position which fork of {@code result} this is: 0 in a run folder, where each file holds one.
 * @param latencies every message that the fork recorded; none outside of a run folder.
 * @param slicedMedianNs the p50 of a time-sliced fork, without the changes of host speed that its group shared; else NaN.
 */
public record ForkResult(
        ForkEntry entry,
        Optional<JmhResult> result,
        ForkNoise noise,
        int position,
        RecordedLatencies latencies,
        double slicedMedianNs) {
    /** A fork without histogram logs. */
    public ForkResult(
            final ForkEntry entry, final Optional<JmhResult> result, final ForkNoise noise, final int position) {
        this(entry, result, noise, position, RecordedLatencies.NONE, Double.NaN);
    }

    ForkResult withSlicedMedian(final double medianNs) {
        return new ForkResult(entry, result, noise, position, latencies, medianNs);
    }

    /** {@return the primary metric of this fork; empty for a failed fork} */
    public Optional<ForkData> primary() {
        return result.flatMap(r -> data(r.primary()));
    }

    /** {@return what was noted of this fork under a name; empty if nothing was} */
    public String note(final String name) {
        return entry.notes().getOrDefault(name, "");
    }

    /** {@return all samples of the primary metric; none where JMH wrote one number per iteration} */
    public Samples samples() {
        return primary().map(ForkData::merged).orElse(Samples.NONE);
    }

    /** {@return how many iterations were measured; 0 for a failed fork} */
    public int iterations() {
        return primary().map(data -> data.iterations().size()).orElse(0);
    }

    /**
     * {@return what this fork measured; empty for a failed fork or where there is no such metric}
     *
     * @param label of a secondary metric.
     */
    public Optional<ForkData> secondary(final String label) {
        return result.flatMap(r -> r.secondary(label)).flatMap(this::data);
    }

    private Optional<ForkData> data(final Metric metric) {
        return position < metric.forks().size() ? Optional.of(metric.forks().get(position)) : Optional.empty();
    }

    /**
     * What disturbed a fork, iteration by iteration, as {@code noise.json} has it. What could not be read on that platform is absent,
     * which is not the same as zero.
     *
     * @param iterations in the order run; empty if the fork told nothing.
     */
    public record ForkNoise(List<Iteration> iterations) {
        /** A fork that told nothing. */
        public static final ForkNoise NONE = new ForkNoise(List.of());

        /**
         * One iteration.
         *
         * @param durationMs the time between the edges at which everything was read, in milliseconds.
         * @param fork figures of the measuring process by name: times in milliseconds, else numbers.
         * @param server the same of the server's process; empty if it had none of its own.
         * @param host the same of the machine.
         */
        public record Iteration(
                double durationMs, Map<String, Double> fork, Map<String, Double> server, Map<String, Double> host) {}
    }
}
