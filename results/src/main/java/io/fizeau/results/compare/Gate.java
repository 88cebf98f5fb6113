package io.fizeau.results.compare;

import io.fizeau.results.document.Figures;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The result of the regression gate.
 *
 * @param details the counts first, then each regression and each comparison without a verdict.
 * @param tested the number of comparisons that were tested.
 */
public record Gate(Outcome outcome, List<String> details, int tested) {
    /** The outcome of the gate. */
    public enum Outcome {
        /** Every comparison was tested, and none is significantly worse than its baseline. */
        PASSED,
        /** At least one comparison is significantly worse than its baseline. */
        REGRESSED,
        /** No regression was found, but a comparison could not be tested, or nothing was compared. */
        UNDECIDED
    }

    /**
     * Evaluates comparisons.
     *
     * @param names returns the name of a comparison's row.
     * @param gaps other reasons why the gate cannot pass, one line each.
     */
    static Gate of(
            final List<Comparison> comparisons, final Function<Comparison, String> names, final List<String> gaps) {
        final List<String> worse = comparisons.stream()
                .filter(comparison -> comparison.verdict() == Verdict.WORSE)
                .map(comparison -> "Worse: " + names.apply(comparison) + ": " + comparison.valuesText() + '.')
                .toList();
        final List<String> undecided = new ArrayList<>();
        comparisons.stream()
                .filter(comparison -> isUndecided(comparison, comparisons))
                .map(comparison ->
                        names.apply(comparison) + ": " + comparison.metric().label() + ": "
                                + comparison.verdict().explanation())
                .forEach(undecided::add);
        undecided.addAll(gaps);
        final int tested = (int) comparisons.stream()
                .filter(comparison -> comparison.verdict().isTested())
                .count();
        if (tested == 0 && undecided.isEmpty()) {
            undecided.add("no row has a baseline to be compared with");
        }
        final Outcome outcome =
                !worse.isEmpty() ? Outcome.REGRESSED : undecided.isEmpty() ? Outcome.PASSED : Outcome.UNDECIDED;
        final long inconclusive = comparisons.stream()
                .filter(comparison -> comparison.verdict() == Verdict.INCONCLUSIVE)
                .count();
        final List<String> lines = new ArrayList<>();
        lines.add(Figures.counted(tested, "comparison") + " tested: " + worse.size() + " worse, " + inconclusive
                + " inconclusive" + (undecided.isEmpty() ? "." : "; " + undecided.size() + " without a verdict."));
        lines.addAll(worse);
        undecided.forEach(line -> lines.add("No verdict: " + line + '.'));
        return new Gate(outcome, List.copyOf(lines), tested);
    }

    /** Returns the text for the user, starting with the outcome. */
    public List<String> lines() {
        final List<String> lines = new ArrayList<>(details);
        lines.set(0, "Regression gate: " + outcome + ". " + details.get(0));
        return lines;
    }

    /** Returns a gate that passes if at least one comparison was tested and none is worse. */
    public Gate allowingUndecided() {
        return outcome == Outcome.UNDECIDED && tested > 0 ? new Gate(Outcome.PASSED, details, tested) : this;
    }

    private static boolean isUndecided(final Comparison comparison, final List<Comparison> all) {
        return switch (comparison.verdict()) {
            // A new row cannot have regressed.
            case WORSE, BETTER, EQUIVALENT, INCONCLUSIVE, NO_BASELINE -> false;
            // Host stalls make a raw p99 uncertain. Its stall-corrected counterpart then decides.
            case UNCERTAIN ->
                !comparison.metric().id().equals(Metrics.P99.id())
                        || all.stream()
                                .noneMatch(other -> other.row().equals(comparison.row())
                                        && other.metric().id().equals(Metrics.CORRECTED_P99.id())
                                        && other.verdict().isTested());
            default -> true;
        };
    }
}
