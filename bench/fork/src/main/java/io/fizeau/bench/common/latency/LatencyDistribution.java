package io.fizeau.bench.common.latency;

import io.fizeau.results.run.Episodes;
import java.io.Serializable;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The latency distribution of one phase, or the lossless merge of several. Percentiles are computed from the merged
 * histogram and are never averaged.
 *
 * <p>{@link #isSupported(double)} requires at least ten samples and ten separate <em>episodes</em> above a percentile.
 * An 8 ms preemption at 100,000 msg/s delays 800 messages, but they have one cause and are therefore one observation of
 * the tail. An episode is a maximal run of consecutive values above a threshold, so the episode count equals the number
 * of upcrossings of that threshold. It is derived for all thresholds at once from the start and end values of each rise
 * in the sequence. This is runs declustering with run length 1 (Leadbetter, Lindgren and Rootzen, <em>Extremes and
 * Related Properties of Random Sequences and Processes</em>, 1983).
 *
 * <p>Immutable, provided that callers do not modify {@link #histogram()}.
 */
public final class LatencyDistribution implements Serializable {
    private static final long serialVersionUID = 1L;

    /** The highest trackable latency, one hour. Larger values are clamped to it. */
    public static final long MAX_LATENCY_NS = 3_600_000_000_000L;

    /** The precision of the histogram, which corresponds to 0.1%. */
    public static final int SIGNIFICANT_DIGITS = 3;

    /** The minimum number of samples, and of episodes, above a supported percentile. */
    public static final int MIN_TAIL_COUNT = Episodes.ENOUGH;

    private static final double HUNDRED = 100.0;
    /** Absorbs floating-point error in 1 - 0.999, so that 10 of 10,000 samples support p99.9. */
    private static final double ROUNDING_TOLERANCE = 1e-6;

    private final Histogram values;
    private final @Nullable Histogram riseStarts;
    private final @Nullable Histogram riseEnds;
    private final LatencyBin[] timeline;

    LatencyDistribution(
            final Histogram values,
            final @Nullable Histogram riseStarts,
            final @Nullable Histogram riseEnds,
            final LatencyBin... timeline) {
        this.timeline = timeline;
        this.values = values;
        this.riseStarts = riseStarts;
        this.riseEnds = riseEnds;
    }

    /**
     * Returns a distribution without episode counts, for values that another program recorded. Support for its
     * percentiles depends only on the sample count.
     *
     * @param values the histogram, of which the distribution takes ownership.
     */
    public static LatencyDistribution of(final Histogram values) {
        return new LatencyDistribution(values, null, null);
    }

    /**
     * Merges distributions into a new one. The operation is associative and commutative.
     *
     * @param distributions at least one distribution. The result has episode counts only if all inputs have them.
     */
    public static LatencyDistribution merge(final Collection<LatencyDistribution> distributions) {
        final boolean hasEpisodes = distributions.stream().allMatch(distribution -> distribution.riseStarts != null);
        final Histogram values = newHistogram();
        final Histogram mergedRiseStarts = hasEpisodes ? newHistogram() : null;
        final Histogram mergedRiseEnds = hasEpisodes ? newHistogram() : null;
        for (final LatencyDistribution distribution : distributions) {
            values.add(distribution.values);
            if (mergedRiseStarts != null
                    && mergedRiseEnds != null
                    && distribution.riseStarts != null
                    && distribution.riseEnds != null) {
                mergedRiseStarts.add(distribution.riseStarts);
                mergedRiseEnds.add(distribution.riseEnds);
            }
        }
        return new LatencyDistribution(
                values,
                mergedRiseStarts,
                mergedRiseEnds,
                distributions.stream()
                        .flatMap(distribution -> Stream.of(distribution.timeline))
                        .toArray(LatencyBin[]::new));
    }

    /**
     * Merges distributions that different threads recorded over the same period. A stall that affects several threads
     * is one episode, but episodes cannot be matched across threads afterwards. The episode count at each threshold is
     * therefore the maximum over the inputs, which is a lower bound.
     *
     * @param distributions at least one distribution. The result has episode counts only if all inputs have them.
     */
    public static LatencyDistribution mergeConcurrent(final List<LatencyDistribution> distributions) {
        if (distributions.size() == 1) {
            return distributions.get(0);
        }
        final LatencyDistribution merged = merge(distributions);
        if (merged.riseStarts == null || merged.riseEnds == null) {
            return merged;
        }
        final Histogram mergedRiseStarts = newHistogram();
        final Histogram mergedRiseEnds = newHistogram();
        final long[] episodeCounts = new long[distributions.size()];
        long previousMaxEpisodes = 0;
        for (final long thresholdNs : thresholds(merged.riseStarts, merged.riseEnds)) {
            long maxEpisodes = 0;
            for (int i = 0; i < episodeCounts.length; i++) {
                episodeCounts[i] += distributions.get(i).episodeDeltaAt(thresholdNs);
                maxEpisodes = Math.max(maxEpisodes, episodeCounts[i]);
            }
            (maxEpisodes > previousMaxEpisodes ? mergedRiseStarts : mergedRiseEnds)
                    .recordValueWithCount(thresholdNs, Math.abs(maxEpisodes - previousMaxEpisodes));
            previousMaxEpisodes = maxEpisodes;
        }
        return new LatencyDistribution(merged.values, mergedRiseStarts, mergedRiseEnds, merged.timeline);
    }

    /**
     * Returns the latency over time of the messages that were recorded with timestamps. After a merge, the bins may overlap and
     * differ in width.
     */
    public List<LatencyBin> timeline() {
        return List.of(timeline);
    }

    /** Returns the change in the episode count from the next lower threshold to the given threshold. */
    private long episodeDeltaAt(final long thresholdNs) {
        return riseStarts == null || riseEnds == null
                ? 0
                : riseStarts.getCountAtValue(thresholdNs) - riseEnds.getCountAtValue(thresholdNs);
    }

    /** Returns the thresholds at which the episode count may change, in ascending order. */
    private static SortedSet<Long> thresholds(final Histogram... rises) {
        final SortedSet<Long> thresholds = new TreeSet<>();
        for (final Histogram histogram : rises) {
            histogram.recordedValues().forEach(value -> thresholds.add(value.getValueIteratedTo()));
        }
        return thresholds;
    }

    /** Merges at least one distribution, like {@link #merge(Collection)}. */
    public static LatencyDistribution merge(final LatencyDistribution... distributions) {
        return merge(List.of(distributions));
    }

    private static Histogram newHistogram() {
        return new Histogram(MAX_LATENCY_NS, SIGNIFICANT_DIGITS);
    }

    /** Returns the number of samples, including the censored samples of missing messages. */
    public long count() {
        return values.getTotalCount();
    }

    /**
     * Returns the value at a percentile to three significant digits, or 0 if there are no samples.
     *
     * @param percentile from 0 to 100.
     */
    public long percentileNs(final double percentile) {
        return count() == 0 ? 0 : values.getValueAtPercentile(percentile);
    }

    /** Returns the mean, or 0 if there are no samples. */
    public double meanNs() {
        return count() == 0 ? 0 : values.getMean();
    }

    /** Returns the maximum latency, or 0 if there are no samples. */
    public long maxNs() {
        return count() == 0 ? 0 : values.getMaxValue();
    }

    /** Returns the number of episodes above a threshold, or -1 if episodes were not recorded. */
    public long episodesAbove(final long thresholdNs) {
        if (riseStarts == null || riseEnds == null) {
            return -1;
        }
        final long highestEquivalentNs = values.highestEquivalentValue(thresholdNs);
        return riseStarts.getCountBetweenValues(0, highestEquivalentNs)
                - riseEnds.getCountBetweenValues(0, highestEquivalentNs);
    }

    /**
     * Returns whether there is enough data to trust a percentile. This requires at least {@value #MIN_TAIL_COUNT}
     * samples above the percentile. From p90 upwards, where one event can dominate the tail, it also requires
     * {@value #MIN_TAIL_COUNT} episodes above the percentile, if episodes were recorded.
     *
     * @param percentile from 0 inclusive to 100 exclusive.
     */
    public boolean isSupported(final double percentile) {
        final double tailSamples = count() * (HUNDRED - percentile) / HUNDRED;
        if (tailSamples < MIN_TAIL_COUNT - ROUNDING_TOLERANCE) {
            return false;
        }
        final long episodes = episodesAbove(percentileNs(percentile));
        return percentile < 90 || episodes < 0 || episodes >= MIN_TAIL_COUNT;
    }

    /** Returns the number of episodes above every threshold; empty if episodes were not recorded. */
    public Optional<Episodes> episodes() {
        if (riseStarts == null || riseEnds == null) {
            return Optional.empty();
        }
        final NavigableMap<Long, Long> steps = new TreeMap<>();
        long count = 0;
        for (final long thresholdNs : thresholds(riseStarts, riseEnds)) {
            final long previous = Math.min(count, MIN_TAIL_COUNT);
            count += episodeDeltaAt(thresholdNs);
            if (Math.min(count, MIN_TAIL_COUNT) != previous) {
                steps.put(thresholdNs, Math.min(count, MIN_TAIL_COUNT));
            }
        }
        return Optional.of(new Episodes(steps));
    }

    /** Returns the underlying histogram, for export in HdrHistogram's formats. The caller must not modify it. */
    public Histogram histogram() {
        return values;
    }
}
