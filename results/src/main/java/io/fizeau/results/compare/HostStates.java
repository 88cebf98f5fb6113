package io.fizeau.results.compare;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Slices;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.stats.TwoWayFit;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.DoublePredicate;

/**
 * The ratio of two time-sliced rows at each of two levels of core-to-core latency. A hypervisor or scheduler that moves the
 * CPUs between cache domains causes such levels. Immutable.
 *
 * @param lowLatency the state with the lower core-to-core latency.
 * @param highLatency the state with the higher one.
 */
public record HostStates(HostState lowLatency, HostState highLatency) {
    /** The min factor between the two levels. */
    private static final double MIN_SEPARATION = 1.8;

    private static final int MIN_CYCLES_PER_ROUND = 3;
    private static final int MIN_ROUNDS = 3;
    private static final double SIGNIFICANCE = 0.01;

    private record Cycle(double coreToCoreNs, double nextCoreToCoreNs, double logRatio) {}

    /**
     * Returns the states if the ratio differs between them significantly (Welch's t test over rounds) and by more than the
     * metric's threshold. Only p50 and throughput have values per slice; other metrics give an empty result.
     */
    public static Optional<HostStates> of(final Row baseline, final Row row, final Metric metric) {
        final List<List<Cycle>> rounds = new ArrayList<>();
        for (final ForkResult base : baseline.successfulForks()) {
            row.successfulForks().stream()
                    .filter(fork -> fork.entry().round() == base.entry().round() && Slices.isSameGroup(base, fork))
                    .forEach(fork -> rounds.add(cycles(base, fork, metric)));
        }
        final double thresholdNs = splitNs(rounds.stream()
                .flatMap(List::stream)
                .mapToDouble(Cycle::coreToCoreNs)
                .toArray());
        final DoublePredicate isLowLatency = ns -> ns <= thresholdNs;
        final double[] lowLatencyRatios = ratios(rounds, isLowLatency);
        final double[] highLatencyRatios = ratios(rounds, isLowLatency.negate());
        if (Math.min(lowLatencyRatios.length, highLatencyRatios.length) < MIN_ROUNDS) {
            return Optional.empty();
        }
        final HostState lowLatency =
                new HostState(levelNs(rounds, isLowLatency), RatioEstimate.geometricMean(lowLatencyRatios));
        final HostState highLatency =
                new HostState(levelNs(rounds, isLowLatency.negate()), RatioEstimate.geometricMean(highLatencyRatios));
        final boolean differs =
                RatioEstimate.unpaired(lowLatencyRatios, highLatencyRatios).pValue() < SIGNIFICANCE
                        && Math.abs(Math.log(highLatency.ratio() / lowLatency.ratio()))
                                > Math.log1p(metric.threshold());
        return differs && highLatency.coreToCoreNs() >= MIN_SEPARATION * lowLatency.coreToCoreNs()
                ? Optional.of(new HostStates(lowLatency, highLatency))
                : Optional.empty();
    }

    private static List<Cycle> cycles(final ForkResult baseline, final ForkResult fork, final Metric metric) {
        final double[] coreToCoreNs = Slices.values(baseline, Slices.CORE_TO_CORE);
        final double[] base = values(baseline, metric);
        final double[] candidateValues = values(fork, metric);
        final List<Cycle> cycles = new ArrayList<>();
        for (int i = 0; i < Math.min(coreToCoreNs.length - 1, Math.min(base.length, candidateValues.length)); i++) {
            if (coreToCoreNs[i] > 0 && coreToCoreNs[i + 1] > 0 && base[i] > 0 && candidateValues[i] > 0) {
                cycles.add(new Cycle(coreToCoreNs[i], coreToCoreNs[i + 1], Math.log(candidateValues[i] / base[i])));
            }
        }
        return cycles;
    }

    private static double[] values(final ForkResult fork, final Metric metric) {
        if (metric.id().equals(Metrics.P50.id())) {
            return Slices.values(fork, Slices.MEDIAN);
        }
        return fork.primary().stream()
                .filter(data -> metric.id().equals(Metrics.THROUGHPUT.id()))
                .flatMap(data -> data.iterations().stream())
                .mapToDouble(Double::doubleValue)
                .toArray();
    }

    /**
     * Returns the highest value of the lower of two classes, chosen to maximise the variance between their logarithms (N. Otsu,
     * IEEE Transactions on Systems, Man, and Cybernetics 9, 1979).
     */
    private static double splitNs(final double[] valuesNs) {
        Arrays.sort(valuesNs);
        final double total = Arrays.stream(valuesNs).map(Math::log).sum();
        double bestNs = 0;
        double bestVariance = 0;
        double lower = 0;
        for (int count = 1; count < valuesNs.length; count++) {
            lower += Math.log(valuesNs[count - 1]);
            final double gap = (total - lower) / (valuesNs.length - count) - lower / count;
            final double variance = gap * gap * count * (valuesNs.length - count);
            if (variance > bestVariance) {
                bestVariance = variance;
                bestNs = valuesNs[count - 1];
            }
        }
        return bestNs;
    }

    /** Returns one ratio for each round, from the cycles that both began and ended in the state. */
    private static double[] ratios(final List<List<Cycle>> rounds, final DoublePredicate isInState) {
        return rounds.stream()
                .map(cycles -> cycles.stream()
                        .filter(cycle -> isInState.test(cycle.coreToCoreNs) && isInState.test(cycle.nextCoreToCoreNs))
                        .mapToDouble(Cycle::logRatio)
                        .toArray())
                .filter(logs -> logs.length >= MIN_CYCLES_PER_ROUND)
                .mapToDouble(logs -> Math.exp(TwoWayFit.trimmedMean(logs)))
                .toArray();
    }

    private static double levelNs(final List<List<Cycle>> rounds, final DoublePredicate isInState) {
        return Summary.of(rounds.stream()
                        .flatMap(List::stream)
                        .mapToDouble(Cycle::coreToCoreNs)
                        .filter(isInState)
                        .toArray())
                .median();
    }
}
