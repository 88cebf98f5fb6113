package io.fizeau.results.compare;

import io.fizeau.results.document.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The result of the regression gate.
 *
 * @param details the counts first, then each regression and each comparison without a verdict.
 * @param testedCount the number of comparisons that were tested.
 */
public record RegressionGate(GateOutcome outcome, List<String> details, int testedCount) {

    /**
     * Evaluates comparisons.
     *
     * @param nameFunction returns the name of a comparison's row.
     * @param otherUndecidedReasons other reasons why the gate cannot pass, one line each.
     */
    static RegressionGate of(
            final List<MetricComparison> comparisons,
            final Function<MetricComparison, String> nameFunction,
            final List<String> otherUndecidedReasons) {
        final List<String> regressionLines = comparisons.stream()
                .filter(comparison -> comparison.verdict() == Verdict.WORSE)
                .map(comparison -> "Worse: " + nameFunction.apply(comparison) + ": " + comparison.valuesText() + '.')
                .toList();
        final List<String> undecidedReasons = new ArrayList<>();
        comparisons.stream()
                .filter(RegressionGate::isUndecided)
                .map(comparison -> nameFunction.apply(comparison) + ": "
                        + comparison.metric().label() + ": "
                        + comparison.verdict().explanation())
                .forEach(undecidedReasons::add);
        undecidedReasons.addAll(otherUndecidedReasons);
        final int testedCount = (int) comparisons.stream()
                .filter(comparison -> comparison.verdict().isTested())
                .count();
        if (testedCount == 0 && undecidedReasons.isEmpty()) {
            undecidedReasons.add("no row has a baseline to be compared with");
        }
        final GateOutcome outcome = !regressionLines.isEmpty()
                ? GateOutcome.REGRESSED
                : undecidedReasons.isEmpty() ? GateOutcome.PASSED : GateOutcome.UNDECIDED;
        final long inconclusiveCount = comparisons.stream()
                .filter(comparison -> comparison.verdict() == Verdict.INCONCLUSIVE)
                .count();
        final List<String> lines = new ArrayList<>();
        lines.add(NumberFormats.pluralize(testedCount, "comparison") + " tested: " + regressionLines.size() + " worse, "
                + inconclusiveCount + " inconclusive"
                + (undecidedReasons.isEmpty() ? "." : "; " + undecidedReasons.size() + " without a verdict."));
        lines.addAll(regressionLines);
        undecidedReasons.forEach(line -> lines.add("No verdict: " + line + '.'));
        return new RegressionGate(outcome, List.copyOf(lines), testedCount);
    }

    /** Returns the text for the user, starting with the outcome. */
    public List<String> lines() {
        final List<String> lines = new ArrayList<>(details);
        lines.set(0, "Regression gate: " + outcome + ". " + details.get(0));
        return lines;
    }

    /** Returns a gate that passes if at least one comparison was tested and none is worse. */
    public RegressionGate allowingUndecided() {
        return outcome == GateOutcome.UNDECIDED && testedCount > 0
                ? new RegressionGate(GateOutcome.PASSED, details, testedCount)
                : this;
    }

    private static boolean isUndecided(final MetricComparison comparison) {
        return switch (comparison.verdict()) {
            // A new row cannot have regressed.
            case WORSE, BETTER, EQUIVALENT, INCONCLUSIVE, NO_BASELINE -> false;
            default -> true;
        };
    }
}
