package io.fizeau.results.compare;

import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.SkippedTransport;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The regression gate. It passes only on evidence: the one-sided confidence bound of every required comparison must exclude a regression beyond the
 * threshold. Not thread-safe.
 */
public final class RegressionGate {
    private final Set<String> regressions = new LinkedHashSet<>();
    private final Set<String> doubts = new LinkedHashSet<>();
    private final List<String> unresolvedOptionalMetrics = new ArrayList<>();
    private int unmeasuredCount;
    private boolean isSkipped;
    private int passedCount;
    private final SortedSet<Double> thresholds = new TreeSet<>();
    private String advice = "";

    RegressionGate() {}

    /** Records that no benchmark of a jar needed a measurement. */
    void skip() {
        isSkipped = true;
    }

    /** Adds a comparison of the row with the given name. */
    void add(final String name, final MetricComparison comparison) {
        if (comparison.verdict() == Verdict.PENDING) {
            return; // the incomplete run is one doubt for all its comparisons
        }
        if (comparison.verdict().isTested() && comparison.isRequired()) {
            thresholds.add(comparison.checks().gateThreshold());
        }
        switch (comparison.gateOutcome()) {
            case PASSED, SKIPPED -> {
                if (comparison.verdict().isTested() && comparison.isRequired()) {
                    passedCount++;
                }
            }
            case REGRESSED -> regressions.add("Worse: " + name + ": " + comparison.valuesText());
            case UNDECIDED -> {
                if (comparison.hasUnknownDirection()) {
                    addCounter(name, comparison);
                } else if (comparison.isRequired() || comparison.verdict() == Verdict.INVALID) {
                    addDoubt(name + ": " + comparison.metric().label() + ": " + doubt(comparison));
                } else {
                    unresolvedOptionalMetrics.add(comparison.metric().id());
                }
            }
        }
    }

    private void addCounter(final String name, final MetricComparison comparison) {
        if (comparison.isWhollyBeyondThreshold()
                || (comparison.value().value() > 0)
                        != (comparison.baselineValue().value() > 0)
                || (!comparison.verdict().isTested()
                        && areDisjoint(
                                comparison.value().forks(),
                                comparison.baselineValue().forks()))) {
            addDoubt(name + ": " + comparison.valuesText() + ": say which is better, with --metric "
                    + comparison.metric().label() + '=' + String.join("|", RunChecks.COUNTER_DIRECTIONS));
        } else {
            unresolvedOptionalMetrics.add(comparison.metric().label());
        }
    }

    /** The test for a counter without a ratio, because a fork's value is zero or negative. */
    private static boolean areDisjoint(final Summary first, final Summary second) {
        return first.min() > second.max() || second.min() > first.max();
    }

    /** Returns whether only the width of its interval keeps a required comparison from passing. */
    static boolean lacksPrecision(final MetricComparison comparison) {
        return comparison.isRequired()
                && comparison.gateOutcome() == GateOutcome.UNDECIDED
                && comparison.verdict().isTested()
                && !comparison.lacksSteadyState()
                && !comparison.isUnansweredShare()
                && !comparison.looksBeyondThreshold()
                && !comparison.isBoundOfOneState()
                && !comparison.value().isLowerBound()
                && !comparison.value().isUncertain()
                && !comparison.baselineValue().isUncertain();
    }

    /** Sets the sentence that tells how an undecided gate could pass. */
    void advise(final String sentence) {
        advice = sentence;
    }

    /** Returns the gate of a run that has nothing but these benchmarks of a jar. It is never passed. */
    public static RegressionGate ofUnmeasured(final List<SkippedTransport> benchmarks) {
        final RegressionGate gate = new RegressionGate();
        gate.skip();
        benchmarks.forEach(gate::addUnmeasured);
        return gate;
    }

    /** Adds a benchmark of a jar that has no result. It never counts as passed. */
    void addUnmeasured(final SkippedTransport benchmark) {
        if (benchmark.blocksGate()) {
            addDoubt(benchmark.spec() + " was not compared: " + benchmark.reason());
        } else {
            unmeasuredCount++;
        }
    }

    /** Adds a reason why the gate cannot pass. */
    void addDoubt(final String reason) {
        doubts.add("Undecided: " + reason);
    }

    /** Adds what the comparisons of a row do not show. The failed forks of a candidate are a regression. */
    void addRow(final String name, final Row row, final boolean isCandidate) {
        addFailures(name, row, isCandidate);
        // Such a baseline is faster than its result by an unknown factor. Only its CPU time would show a regression.
        if (!isCandidate
                && !RowMetrics.value(row, Metrics.PROCESS_CPU).isPresent()
                && Diagnosis.of(row, Metrics.P50)
                        .filter(diagnosis -> diagnosis.bottleneck() == Bottleneck.CLIENT)
                        .isPresent()) {
            addDoubt(
                    name
                            + ": the client is the limit; choose a heavier request, or compare the servers' CPU time with --command on Linux");
        }
    }

    private void addFailures(final String name, final Row row, final boolean isCandidate) {
        final List<ForkEntry> failures = row.forks().stream()
                .map(ForkResult::entry)
                .filter(fork -> !fork.ok())
                .toList();
        if (failures.isEmpty()) {
            return;
        }
        final String text = name + ": " + failures.size() + " of "
                + NumberFormats.pluralize(row.forks().size(), "fork") + " failed: "
                + failures.get(0).reason();
        if (isCandidate) {
            regressions.add("Worse: " + text);
        } else {
            addDoubt(text);
        }
    }

    /** Returns the outcome. It is undecided if something was measured, but nothing compared. */
    public GateOutcome outcome() {
        if (!regressions.isEmpty()) {
            return GateOutcome.REGRESSED;
        }
        if (isSkipped && doubts.isEmpty()) {
            return GateOutcome.SKIPPED;
        }
        return doubts.isEmpty() && passedCount > 0 ? GateOutcome.PASSED : GateOutcome.UNDECIDED;
    }

    /** Returns the text for the user: the outcome, and then one line for each reason. */
    public List<String> lines() {
        final List<String> lines = new ArrayList<>();
        lines.add("Regression gate: " + outcome() + ". " + counts() + '.');
        regressions.forEach(line -> lines.add(line + '.'));
        doubts.forEach(line -> lines.add(line + '.'));
        if (outcome() == GateOutcome.UNDECIDED && !advice.isEmpty()) {
            lines.add(advice + '.');
        }
        if (!isSkipped && passedCount + regressions.size() + doubts.size() == 0) {
            lines.add("Undecided: no row has a baseline to be compared with.");
        }
        if (outcome() == GateOutcome.PASSED && !unresolvedOptionalMetrics.isEmpty()) {
            lines.add("Unclear, and required only if --metric names them: "
                    + String.join(", ", new LinkedHashSet<>(unresolvedOptionalMetrics)) + '.');
        }
        return lines;
    }

    /** Returns how the gate decides, for a reader who has only the report; empty if it has tested nothing. */
    public String rule() {
        return thresholds.isEmpty()
                ? ""
                : "A row is worse if its whole confidence interval (CI) is beyond the threshold of " + thresholdText()
                        + ". It passes if its worst case, a one-sided confidence bound that is closer than the CI, is within the threshold. The level of the"
                        + " intervals is above 95% if there are several tests, so that all of them together have 95%.";
    }

    private String thresholdText() {
        return thresholds.stream().map(NumberFormats::percent).collect(Collectors.joining(" or "));
    }

    private String counts() {
        if (outcome() == GateOutcome.SKIPPED) {
            return NumberFormats.pluralize(unmeasuredCount, "benchmark") + " not measured";
        }
        final String compared = outcome() == GateOutcome.PASSED
                ? NumberFormats.pluralize(passedCount, "confidence bound") + " excluded a regression beyond "
                        + thresholdText()
                : regressions.size() + " worse, " + doubts.size() + " undecided, " + passedCount + " passed"
                        + (thresholds.isEmpty() ? "" : ", with a threshold of " + thresholdText());
        return unmeasuredCount == 0
                ? compared
                : compared + "; " + NumberFormats.pluralize(unmeasuredCount, "benchmark") + " not measured";
    }

    private static String doubt(final MetricComparison comparison) {
        if (!comparison.verdict().isTested()) {
            return comparison.explanation();
        }
        if (comparison.leaks()) {
            return comparison.changeInWords()
                    + " so far, but it keeps falling behind within its forks, as with a leak, which no --threshold accepts";
        }
        if (comparison.lacksSteadyState()) {
            return comparison.changeInWords() + ", and a side has no steady state: lengthen the warm-up";
        }
        if (comparison.isUnansweredShare()) {
            return comparison.value().text() + " vs. "
                    + comparison.baselineValue().text() + ", but the rounds disagree";
        }
        if (comparison.value().isUncertain() || comparison.baselineValue().isUncertain()) {
            final MetricValue value =
                    comparison.value().isUncertain() ? comparison.value() : comparison.baselineValue();
            return value.text() + " is uncertain: " + value.uncertainty().explanation();
        }
        if (comparison.value().isLowerBound()) {
            return "the value is only a lower bound";
        }
        return comparison.changeInWords() + ", and its " + ComparisonTable.BOUND_HEADING + " of "
                + comparison.boundText() + (comparison.isBoundOfOneState() ? ", in one state of the host," : "")
                + " does not exclude a regression beyond "
                + NumberFormats.percent(comparison.checks().gateThreshold())
                + (lacksPrecision(comparison) ? neededRounds(comparison) : "");
    }

    private static String neededRounds(final MetricComparison comparison) {
        if (!comparison.samples().isPaired() || comparison.value().isMerged()) {
            return "";
        }
        final OptionalInt rounds = comparison.roundsToPass();
        return rounds.isPresent()
                ? "; it needs about " + rounds.getAsInt() + " rounds"
                : "; it needs over " + SequentialStoppingRule.MAX_GATE_ROUNDS + " rounds, or a higher --threshold";
    }
}
