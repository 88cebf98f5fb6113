package io.fizeau.results.metric;

import io.fizeau.results.run.Episodes;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.JmhMetric;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Samples;
import io.fizeau.results.run.Slices;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SizeClass;
import io.fizeau.results.suite.StepMetrics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A percentile of one latency distribution, in nanoseconds. From p90 on, the value of several forks is a
 * {@link MergedPercentile}.
 *
 * @param latencyName the name of the distribution, such as {@code response}; {@link #CLOSED_LOOP} for the round-trip times
 *     of a closed loop.
 * @param percentileName {@code p50} to {@code p99.99}, or {@code max}.
 */
public record Percentile(String latencyName, String percentileName) implements ForkMetric {
    /** Selects the round-trip times that the benchmark recorded, or JMH's samples if it recorded none. */
    public static final String CLOSED_LOOP = "";

    /**
     * The highest reliable percentile of a time-sliced fork. The delays at slice boundaries affect more than 0.1% of
     * the messages.
     */
    public static final double MAX_SLICED_PERCENT = 99;

    private static final String RESPONSE = "response";
    private static final String SERVICE = "service";
    private static final String MAX = "max";

    /** Returns a percentile of the row's primary latency: the response time for an open loop, otherwise the RTT. */
    public static Percentile of(final Row row, final String percentileName) {
        return new Percentile(OpenLoopMetrics.isOpenLoop(row) ? RESPONSE : CLOSED_LOOP, percentileName);
    }

    /** Returns whether the boundaries of time slices can determine a percentile of some forks. Tables and charts omit it. */
    public static boolean isRaisedBySlices(final double percent, final List<ForkResult> forks) {
        return percent > MAX_SLICED_PERCENT && forks.stream().anyMatch(Slices::isSliced);
    }

    @Override
    public double applyAsDouble(final ForkResult fork) {
        if (Responses.hasOnlyPlaceholders(fork)) {
            return Double.NaN;
        }
        final double reportedNs = ForkMetrics.mergedSecondary(fork, label(percentileName));
        if (!Double.isNaN(reportedNs)) {
            return reportedNs;
        }
        final double sampledNs = samples(fork).percentile(percent());
        final double maxNs = ForkMetrics.mergedSecondary(fork, label(MAX));
        if (Double.isNaN(sampledNs)) {
            return isMerged() ? jmhPercentileNs(fork) : Double.NaN;
        }
        // JMH's samples include the benchmark's own clock reads, so they can exceed the recorded maximum.
        return sampledNs > maxNs ? maxNs : sampledNs;
    }

    @Override
    public Optional<MergedPercentile> merge(final List<ForkResult> forks) {
        return isMerged() ? Optional.of(ofAllMessages(independent(withValue(forks)))) : Optional.empty();
    }

    /** Keeps one fork of a foreign file without histograms, because all of them repeat the file's percentile. */
    private List<ForkResult> independent(final List<ForkResult> forks) {
        final Set<Double> fileValuesNs = new HashSet<>();
        final List<ForkResult> independent = new ArrayList<>();
        for (final ForkResult fork : forks) {
            final boolean hasOwnValue = samples(fork).count() > 0 || applyAsDouble(fork) != jmhPercentileNs(fork);
            if (hasOwnValue || fileValuesNs.add(jmhPercentileNs(fork))) {
                independent.add(fork);
            }
        }
        return independent;
    }

    private boolean isMerged() {
        return percent() >= MergedPercentile.MIN_PERCENT && percent() < 100;
    }

    /** Returns the percentile of all messages at any rank, or JMH's if it wrote no histograms; NaN if there is neither. */
    double mergedNs(final List<ForkResult> forks) {
        if (forks.stream().anyMatch(fork -> samples(fork).count() == 0)) {
            return ForkMetrics.summarize(forks, this::jmhPercentileNs).max();
        }
        return Samples.percentile(forks.stream().map(this::samples).toList(), percent());
    }

    private MergedPercentile ofAllMessages(final List<ForkResult> forks) {
        if (!lacksSamples(forks)) {
            return MergedPercentile.of(forks.stream().map(this::samples).toList(), percent());
        }
        // JMH has merged the forks of each file. The value of several files is at most that of the slowest.
        final double[] valuesNs = forks.stream().mapToDouble(this).toArray();
        return new MergedPercentile(
                Arrays.stream(valuesNs).mapToObj(Samples::of).toList(),
                percent(),
                ForkMetrics.summarize(forks, fork -> score(fork, percentileName).orElse(applyAsDouble(fork)))
                        .max());
    }

    @Override
    public Uncertainty uncertainty(final List<ForkResult> allForks) {
        final List<ForkResult> forks = withValue(allForks);
        if (forks.isEmpty() || forks.stream().anyMatch(Saturation::isSaturated)) {
            return Uncertainty.NONE; // a queue is a single episode, but the percentile is a valid lower bound
        }
        if (isMerged() && lacksSamples(forks) && forks.stream().anyMatch(fork -> hadLog(fork, forks.size()))) {
            return Uncertainty.UNUSABLE_LOG;
        }
        final MergedPercentile merged = ofAllMessages(forks);
        if (isMessageLatency() && StallRule.canDetermine(forks, merged)) {
            return Uncertainty.HOST_STALLS;
        }
        if (isRaisedBySlices(percent(), forks)) {
            return Uncertainty.TIME_SLICES;
        }
        if (latencyName.equals(RESPONSE) && OpenLoopMetrics.isLagExcessive(scheduleLagNs(forks), merged.valueNs())) {
            return Uncertainty.SCHEDULE_LAG;
        }
        return percent() == 100 || isSupported(forks, merged) ? Uncertainty.NONE : Uncertainty.FEW_EPISODES;
    }

    @Override
    public boolean hasFewSamples(final List<ForkResult> allForks) {
        final List<ForkResult> forks = withValue(allForks);
        return percent() < 100
                && (lacksSamples(forks)
                        ? !forks.stream().allMatch(this::isSupportedInFile)
                        : ofAllMessages(forks).hasFewSamples());
    }

    /** A fork of a run folder that reports a distribution has also logged it. Only several forks need them. */
    private boolean hadLog(final ForkResult fork, final int forkCount) {
        return fork.latencies().logs().containsKey(distributionName())
                || (forkCount > 1
                        && fork.latencies().lacksAllLogs()
                        && !Double.isNaN(ForkMetrics.secondary(fork, distributionName())));
    }

    /** JMH's samples cover only some messages, and include its clock reads. They never replace a percentile that the benchmark reports. */
    private boolean lacksSamples(final List<ForkResult> forks) {
        return forks.stream()
                .anyMatch(fork -> (score(fork, percentileName).isPresent()
                                        ? fork.latencies().samples(distributionName())
                                        : samples(fork))
                                .count()
                        == 0);
    }

    private boolean isMessageLatency() {
        return List.of(CLOSED_LOOP, RESPONSE, SERVICE).contains(latencyName) || isPartOfResponses();
    }

    private boolean isPartOfResponses() {
        return SizeClass.ofMetric(latencyName).isPresent() || latencyName.startsWith(StepMetrics.ID_PREFIX);
    }

    private double scheduleLagNs(final List<ForkResult> forks) {
        final Percentile lag = new Percentile("scheduleLag", percentileName);
        return lag.ofAllMessages(lag.withValue(forks)).valueNs();
    }

    private boolean isSupported(final List<ForkResult> forks, final MergedPercentile merged) {
        if (lacksSamples(forks)) {
            return forks.stream().allMatch(this::isSupportedInFile);
        }
        long episodeCount = 0;
        for (final ForkResult fork : forks) {
            episodeCount += fork.latencies()
                    .log(distributionName())
                    .episodes()
                    .map(episodes -> episodes.above(merged.valueNs()))
                    .orElse((long) Episodes.ENOUGH);
        }
        return !merged.hasFewSamples() && (!isMerged() || episodeCount >= Episodes.ENOUGH);
    }

    private boolean isSupportedInFile(final ForkResult fork) {
        return score(fork, percentileName).isPresent()
                && percent() <= score(fork, Metrics.SUPPORTED_SUFFIX).orElse(100.0);
    }

    private List<ForkResult> withValue(final List<ForkResult> forks) {
        return forks.stream()
                .filter(fork -> Double.isFinite(applyAsDouble(fork)))
                .toList();
    }

    @Override
    public boolean isCensored(final ForkResult fork) {
        if (isPartOfResponses()) {
            // Missing messages have the highest ranks.
            return ForkMetrics.count(fork, label("missing"))
                            > ForkMetrics.count(fork, label("messages")) * (100 - percent()) / 100
                    || Saturation.isLatencyUnbounded(fork);
        }
        final boolean isFromIntendedTime = latencyName.equals(RESPONSE) || latencyName.equals(Metrics.RECEIVER);
        return isFromIntendedTime
                && (OpenLoopMetrics.isCensored(fork, percentileName) || Saturation.isLatencyUnbounded(fork));
    }

    double percent() {
        return percentileName.equals(MAX) ? 100 : Double.parseDouble(percentileName.substring(1));
    }

    /** Returns the fork's latencies in nanoseconds, from its log or else from JMH's samples; none if it has neither. */
    Samples samples(final ForkResult fork) {
        if (Responses.hasOnlyPlaceholders(fork)) {
            return Samples.NONE;
        }
        final Samples recorded = fork.latencies().samples(distributionName());
        return recorded.count() == 0 && isSampledByJmh(fork)
                ? fork.samples().times(ForkMetrics.nsPerUnit(fork))
                : recorded;
    }

    /** Returns JMH's percentile over all forks of a file in SampleTime mode; NaN in another mode. */
    private double jmhPercentileNs(final ForkResult fork) {
        return isSampledByJmh(fork)
                ? fork.result().orElseThrow().primary().percentile(percent()) * ForkMetrics.nsPerUnit(fork)
                : Double.NaN;
    }

    boolean isSampledByJmh(final ForkResult fork) {
        return distributionName().equals(SERVICE)
                && ForkMetrics.nsPerUnit(fork) > 0
                && fork.result().orElseThrow().mode().equals("sample");
    }

    /** Returns a secondary result of the distribution, over all forks of the fork's file. */
    private Optional<Double> score(final ForkResult fork, final String suffix) {
        return fork.result().flatMap(result -> result.secondary(label(suffix))).map(JmhMetric::score);
    }

    private String label(final String suffix) {
        return distributionName() + ':' + suffix;
    }

    private String distributionName() {
        return latencyName.equals(CLOSED_LOOP) ? SERVICE : latencyName;
    }
}
