package io.fizeau.results.profile;

import io.fizeau.results.run.ProfileLabels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A significant change in the CPU time per message that is charged to a frame; see {@link StackFrames#owner}.
 *
 * @param side the side of the profiles.
 */
public record FrameChange(String side, String frame, double baselineNs, double valueNs) {
    /** The minimum number of forks on each side, without which their variance is unknown. */
    public static final int MIN_FORKS = 2;

    /** The threshold in standard errors. It is high because a profile has dozens of frames, and each is tested. */
    private static final double MIN_Z_SCORE = 4;

    /** The minimum relative standard deviation between forks. A few forks can agree by chance although the host varies. */
    private static final double MIN_FORK_VARIATION = 0.15;

    /** Returns the growth, which is negative if the frame shrank. */
    public double deltaNs() {
        return valueNs - baselineNs;
    }

    /** Returns the changes that exceed the sampling error and the variation between forks, largest growth first. */
    public static List<FrameChange> between(final SideProfile baseline, final SideProfile candidate) {
        if (!canCompare(baseline, candidate)) {
            return List.of();
        }
        final List<Map<String, Double>> baselineForks = byOwner(baseline);
        final List<Map<String, Double>> candidateForks = byOwner(candidate);
        final double nsPerSample = Math.max(baseline.nsPerSample(), candidate.nsPerSample());
        final Set<String> frames = new TreeSet<>();
        Stream.concat(baselineForks.stream(), candidateForks.stream()).forEach(fork -> frames.addAll(fork.keySet()));
        // Compilation is what remains of the warm-up, not a cost per message.
        frames.remove(ProfileLabels.JIT_COMPILER);
        final List<FrameChange> changes = new ArrayList<>();
        for (final String frame : frames) {
            final double[] baselineNs = values(baselineForks, frame);
            final double[] candidateNs = values(candidateForks, frame);
            if (differ(baselineNs, candidateNs, nsPerSample)) {
                changes.add(new FrameChange(candidate.side(), frame, mean(baselineNs), mean(candidateNs)));
            }
        }
        changes.sort(Comparator.comparingDouble(FrameChange::deltaNs).reversed());
        return changes;
    }

    /** Returns whether both profiles have enough forks. */
    public static boolean canCompare(final SideProfile baseline, final SideProfile candidate) {
        return Math.min(baseline.forks().size(), candidate.forks().size()) >= MIN_FORKS;
    }

    private static List<Map<String, Double>> byOwner(final SideProfile profile) {
        return profile.forks().stream()
                .map(fork -> SideProfile.sumBy(fork.workNs(), StackFrames::owner))
                .toList();
    }

    private static double[] values(final List<Map<String, Double>> forks, final String frame) {
        return forks.stream().mapToDouble(fork -> fork.getOrDefault(frame, 0.0)).toArray();
    }

    private static double mean(final double[] values) {
        return Arrays.stream(values).average().orElseThrow();
    }

    /** Compares Anscombe transforms of the sample counts (Biometrika 35, 1948), whose sampling variance is 1 for any mean. */
    private static boolean differ(final double[] firstNs, final double[] secondNs, final double nsPerSample) {
        final double[] first = anscombe(firstNs, nsPerSample);
        final double[] second = anscombe(secondNs, nsPerSample);
        return Math.abs(mean(first) - mean(second))
                > MIN_Z_SCORE * Math.sqrt(varianceOfMean(first) + varianceOfMean(second));
    }

    private static double[] anscombe(final double[] valuesNs, final double nsPerSample) {
        return Arrays.stream(valuesNs)
                .map(ns -> 2 * Math.sqrt(ns / nsPerSample + 3.0 / 8))
                .toArray();
    }

    /** Uses the observed variance between forks, but at least that of sampling and of the minimum variation. */
    private static double varianceOfMean(final double[] transformed) {
        final double mean = mean(transformed);
        final double observed = Arrays.stream(transformed)
                        .map(value -> Math.pow(value - mean, 2))
                        .sum()
                / (transformed.length - 1);
        // The square root halves a relative variation.
        final double expected = 1 + Math.pow(MIN_FORK_VARIATION / 2 * mean, 2);
        return Math.max(observed, expected) / transformed.length;
    }
}
