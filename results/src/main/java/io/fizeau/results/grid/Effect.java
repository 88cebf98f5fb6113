package io.fizeau.results.grid;

import io.fizeau.results.compare.Verdict;
import java.util.List;
import java.util.Optional;

/**
 * How one value of a factor compares with another, its reference. Immutable.
 *
 * @param pairs their ratio in each setting of the other factors that has both.
 * @param mean the geometric mean of those ratios; empty if there is none.
 * @param gaps the settings in which only one of the two has a usable value.
 */
public record Effect(
        Factor factor, String value, String reference, List<Contrast> pairs, Optional<Contrast> mean, List<Gap> gaps) {
    /**
     * A setting in which one value has no usable result.
     *
     * @param problem a phrase such as {@code no result}.
     */
    public record Gap(List<String> setting, boolean isOfReference, String problem) {}

    /** Returns the one ratio that holds in every setting, within the margin. */
    public Optional<Contrast> uniform() {
        return mean.filter(all -> pairs.size() == 1
                || (all.verdict() == Verdict.EQUIVALENT
                        ? pairs.stream().allMatch(pair -> pair.isNear(1))
                        : all.verdict().isDifference()
                                && pairs.stream()
                                        .allMatch(pair ->
                                                pair.isNear(all.ratio().ratio()) && pair.loss() * all.loss() > 0)));
    }

    /**
     * Returns the pairs that are shown to differ in one direction. If noise hides each single difference but not their mean, or if
     * all pairs agree, these are all that exceed the margin.
     *
     * @param sign 1 for those in which the value is worse, and -1 for those in which it is better.
     */
    public List<Contrast> differences(final int sign) {
        final List<Contrast> beyondMargin = pairs.stream()
                .filter(pair -> sign * pair.loss() > 0 && !pair.isNear(1))
                .toList();
        final List<Contrast> shown = beyondMargin.stream()
                .filter(pair -> pair.verdict().isDifference())
                .toList();
        final boolean isMeanShown = mean.filter(all -> all.verdict().isDifference() && sign * all.loss() > 0)
                .isPresent();
        final boolean allAgree = beyondMargin.size() == pairs.size();
        return (shown.isEmpty() ? isMeanShown : allAgree) ? beyondMargin : shown;
    }

    /** Returns whether the value is shown to differ from its reference anywhere. */
    public boolean matters() {
        return !differences(1).isEmpty() || !differences(-1).isEmpty();
    }

    /** Returns whether the value is shown to be better in one setting, and worse in another. */
    public boolean isReversal() {
        return !differences(1).isEmpty() && !differences(-1).isEmpty();
    }

    /** Returns the mean {@link Contrast#loss}, by which values are sorted; infinite without a ratio. */
    public double loss() {
        return mean.map(Contrast::loss).orElse(Double.POSITIVE_INFINITY);
    }
}
