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
 * The ratio of two time-sliced rows in each of two host states. A host state is a level of core-to-core latency; a
 * hypervisor or scheduler that moves the CPUs between cache domains causes such levels. Immutable.
 *
 * @param lowLatency the state with the lower core-to-core latency.
 * @param highLatency the state with the higher core-to-core latency.
 */
public record HostStates(HostState lowLatency, HostState highLatency) {
    /** The minimum factor between the core-to-core latencies of the two states. */
    private static final double MIN_SEPARATION = 1.8;

    private static final int MIN_CYCLES_PER_ROUND = 3;
    private static final int MIN_ROUNDS = 3;
    private static final double SIGNIFICANCE = 0.01;

    /** One slice of each of the two rows, with the core-to-core latency at the start of this cycle and of the next. */
    private record Cycle(double coreToCoreNs, double nextCoreToCoreNs, double logRatio) {}

    /**
     * Returns the states if the ratio differs between them significantly (Welch's t test over rounds) and by more than the
     * metric's threshold. Only p50 and throughput have values per slice; other metrics give an empty result.
     */
    public static Optional<HostStates> of(final Row baseline, final Row row, final Metric metric) {
        final List<List<Cycle>> rounds = new ArrayList<>();
        for (final ForkResult baselineFork : baseline.successfulForks()) {
            row.successfulForks().stream()
                    .filter(fork -> fork.entry().round() == baselineFork.entry().round()
                            && Slices.isSameGroup(baselineFork, fork))
                    .forEach(fork -> rounds.add(cycles(baselineFork, fork, metric)));
        }
        final double thresholdNs = otsuThresholdNs(rounds.stream()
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
                new HostState(medianCoreToCoreNs(rounds, isLowLatency), RatioEstimate.geometricMean(lowLatencyRatios));
        final HostState highLatency = new HostState(
                medianCoreToCoreNs(rounds, isLowLatency.negate()), RatioEstimate.geometricMean(highLatencyRatios));
        final boolean isDifferent =
                RatioEstimate.unpaired(lowLatencyRatios, highLatencyRatios).pValue() < SIGNIFICANCE
                        && Math.abs(Math.log(highLatency.ratio() / lowLatency.ratio()))
                                > Math.log1p(metric.threshold());
        return isDifferent && highLatency.coreToCoreNs() >= MIN_SEPARATION * lowLatency.coreToCoreNs()
                ? Optional.of(new HostStates(lowLatency, highLatency))
                : Optional.empty();
    }

    private static List<Cycle> cycles(final ForkResult baseline, final ForkResult fork, final Metric metric) {
        final double[] coreToCoreNs = Slices.values(baseline, Slices.CORE_TO_CORE);
        final double[] baselineValues = values(baseline, metric);
        final double[] candidateValues = values(fork, metric);
        final List<Cycle> cycles = new ArrayList<>();
        for (int i = 0;
                i < Math.min(coreToCoreNs.length - 1, Math.min(baselineValues.length, candidateValues.length));
                i++) {
            if (coreToCoreNs[i] > 0 && coreToCoreNs[i + 1] > 0 && baselineValues[i] > 0 && candidateValues[i] > 0) {
                cycles.add(new Cycle(
                        coreToCoreNs[i], coreToCoreNs[i + 1], Math.log(candidateValues[i] / baselineValues[i])));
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
    private static double otsuThresholdNs(final double[] valuesNs) {
        Arrays.sort(valuesNs);
        final double totalLogSum = Arrays.stream(valuesNs).map(Math::log).sum();
        double bestNs = 0;
        double bestVariance = 0;
        double lowerLogSum = 0;
        for (int count = 1; count < valuesNs.length; count++) {
            lowerLogSum += Math.log(valuesNs[count - 1]);
            final double gap = (totalLogSum - lowerLogSum) / (valuesNs.length - count) - lowerLogSum / count;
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
                .filter(logRatios -> logRatios.length >= MIN_CYCLES_PER_ROUND)
                .mapToDouble(logRatios -> Math.exp(TwoWayFit.trimmedMean(logRatios)))
                .toArray();
    }

    private static double medianCoreToCoreNs(final List<List<Cycle>> rounds, final DoublePredicate isInState) {
        return Summary.of(rounds.stream()
                        .flatMap(List::stream)
                        .mapToDouble(Cycle::coreToCoreNs)
                        .filter(isInState)
                        .toArray())
                .median();
    }
}
