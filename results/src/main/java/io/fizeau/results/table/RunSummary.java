package io.fizeau.results.table;

import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.suite.Metric;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Summarizes the conclusions of a run in one sentence per scenario, grouped by suite. */
final class RunSummary {
    /** A run with more scenarios gets one sentence per suite, so that its summary fits on one screen. */
    private static final int MAX_SCENARIOS = 4;

    /**
     * A worse metric is mentioned separately if its regression exceeds the lead metric's regression by at least this
     * factor.
     */
    private static final double NOTABLE_FACTOR = 2;

    private static final String IMPAIR = "impair";
    private static final String LOSS_SETTING = "(up\\.|down\\.)?(loss|burst|gilbert|drops|blackout)=.*";

    private final RunEvaluation evaluation;

    RunSummary(final RunEvaluation evaluation) {
        this.evaluation = evaluation;
    }

    /**
     * Returns the sentences. Within a suite, scenarios with a regression come first, then valid scenarios, then
     * scenarios with packet loss.
     */
    List<String> sentences() {
        final List<String> sentences = new ArrayList<>();
        evaluation.scenarios().stream()
                .filter(scenario -> !scenario.suite().title().isEmpty())
                .collect(Collectors.groupingBy(Scenario::suite, LinkedHashMap::new, Collectors.toList()))
                .forEach((suite, scenarios) -> {
                    final List<Scenario> rankedScenarios = scenarios.stream()
                            .sorted(Comparator.comparing((Scenario scenario) -> !hasWorseRow(scenario))
                                    .thenComparing(scenario -> !scenario.members().stream()
                                            .allMatch(member ->
                                                    evaluation.validity(member).isValid()))
                                    .thenComparing(scenario ->
                                            losslessScenario(scenario).isEmpty()))
                            .toList();
                    final int shownCount =
                            evaluation.scenarios().size() <= MAX_SCENARIOS && !lacksRounds(rankedScenarios)
                                    ? rankedScenarios.size()
                                    : 1;
                    rankedScenarios.subList(0, shownCount).forEach(scenario -> sentences.add(sentence(scenario)));
                    final List<Scenario> remainingScenarios =
                            rankedScenarios.subList(shownCount, rankedScenarios.size());
                    if (!remainingScenarios.isEmpty()) {
                        sentences.add(
                                sentences.remove(sentences.size() - 1) + ' ' + describeRemaining(remainingScenarios));
                    }
                });
        return sentences;
    }

    /**
     * Returns whether too few rounds prevented a verdict in all scenarios. A single sentence then reports this for all
     * of them.
     */
    private boolean lacksRounds(final List<Scenario> scenarios) {
        final List<Verdict> verdicts = scenarios.stream()
                .flatMap(scenario -> scenario.members().stream())
                .flatMap(member -> evaluation.comparisons(member).stream())
                .map(MetricComparison::verdict)
                .toList();
        return verdicts.contains(Verdict.TOO_FEW_ROUNDS) && verdicts.stream().noneMatch(Verdict::isTested);
    }

    private String describeRemaining(final List<Scenario> remainingScenarios) {
        final String worseRows = remainingScenarios.stream()
                .flatMap(scenario -> scenario.members().stream())
                .flatMap(member -> evaluation.comparisons(member).stream()
                        .filter(comparison -> comparison.verdict() == Verdict.WORSE)
                        .map(comparison ->
                                member.name() + " in " + comparison.metric().label()))
                .distinct()
                .collect(Collectors.joining(", "));
        return "The table has " + NumberFormats.pluralize(remainingScenarios.size(), "more scenario")
                + (worseRows.isEmpty() ? "." : "; worse in those scenarios: " + worseRows + '.');
    }

    private boolean hasWorseRow(final Scenario scenario) {
        return scenario.members().stream()
                .flatMap(member -> evaluation.comparisons(member).stream())
                .anyMatch(comparison -> comparison.verdict() == Verdict.WORSE);
    }

    private String sentence(final Scenario scenario) {
        final Metric metric = evaluation.leadMetric(scenario);
        final List<String> parts = new ArrayList<>();
        for (final ScenarioMember baseline : scenario.baselines()) {
            parts.add((parts.isEmpty() ? metric.label() + " compared with " : "Compared with ") + baseline.name() + " ("
                    + valueText(baseline, metric) + "): " + clauses(scenario, baseline, metric));
        }
        if (parts.isEmpty()) {
            final Map<Boolean, List<ScenarioMember>> byValidity = scenario.members().stream()
                    .collect(Collectors.partitioningBy(
                            member -> evaluation.validity(member).isValid()));
            final String values = byValidity.getOrDefault(true, List.of()).stream()
                    .map(member -> valueText(member, metric) + " for " + member.name())
                    .collect(Collectors.joining(", "));
            final Map<String, String> invalidRows = new LinkedHashMap<>();
            byValidity.getOrDefault(false, List.of()).forEach(member -> invalidRows.put(member.name(), ""));
            parts.add(Document.joinNonEmpty(
                    "; ",
                    values.isEmpty() ? "" : metric.label() + " is " + values,
                    invalidRows.isEmpty() ? "" : clause(Verdict.INVALID, invalidRows)));
        }
        return scenario.fullTitle() + ": " + String.join(". ", parts) + '.' + otherDifferences(scenario, metric)
                + lossEffect(scenario);
    }

    private String valueText(final ScenarioMember member, final Metric metric) {
        return evaluation.validity(member).isValid()
                ? evaluation.value(member, metric).text()
                : "invalid";
    }

    private String clauses(final Scenario scenario, final ScenarioMember baseline, final Metric metric) {
        final Map<Verdict, Map<String, String>> byVerdict = new EnumMap<>(Verdict.class);
        for (final ScenarioMember member : scenario.members()) {
            if (member.baseline().equals(Optional.of(baseline.key()))) {
                final Optional<MetricComparison> comparison = evaluation.comparison(member, metric);
                final Verdict verdict = evaluation.validity(member).isValid()
                        ? comparison.map(MetricComparison::verdict).orElse(Verdict.NO_RATIO)
                        : Verdict.INVALID;
                final String values = comparison
                        .filter(metricComparison -> verdict != Verdict.INVALID
                                && metricComparison.value().isPresent())
                        .map(metricComparison ->
                                " (" + metricComparison.value().text() + changeText(metricComparison) + ')')
                        .orElse("");
                byVerdict.computeIfAbsent(verdict, key -> new LinkedHashMap<>()).put(member.name(), values);
            }
        }
        return byVerdict.entrySet().stream()
                .map(entry -> clause(entry.getKey(), entry.getValue()))
                .collect(Collectors.joining("; "));
    }

    private static String changeText(final MetricComparison comparison) {
        return comparison.verdict().isDifference() ? ", " + comparison.changeText() : "";
    }

    /** Returns a clause about the rows that share a verdict. The map holds each row's name and formatted value. */
    private static String clause(final Verdict verdict, final Map<String, String> rows) {
        final String names = rows.entrySet().stream()
                .map(row -> row.getKey() + row.getValue())
                .collect(Collectors.joining(", "));
        return switch (verdict) {
            case EQUIVALENT -> "the same for " + names;
            case WORSE, BETTER, INVALID ->
                rows.size() == 1
                        ? String.join("", rows.keySet()) + " is " + verdict.label() + String.join("", rows.values())
                        : names + " are " + verdict.label();
            case INCONCLUSIVE -> "no significant difference for " + names;
            default -> "no verdict for " + names + ", because " + verdict.explanation();
        };
    }

    /**
     * Describes the significant differences in the other metrics, unless they only repeat the difference in the lead
     * metric.
     */
    private String otherDifferences(final Scenario scenario, final Metric leadMetric) {
        final StringBuilder text = new StringBuilder();
        for (final Verdict verdict : List.of(Verdict.WORSE, Verdict.BETTER)) {
            final String rows = scenario.members().stream()
                    .flatMap(member -> evaluation.comparisons(member).stream()
                            .filter(comparison -> comparison.verdict() == verdict
                                    && evaluation.comparison(member, leadMetric).stream()
                                            .noneMatch(leadComparison -> isRedundant(comparison, leadComparison)))
                            .map(comparison -> member.name() + " in "
                                    + comparison.metric().label() + " (" + comparison.changeText() + ')'))
                    .collect(Collectors.joining(", "));
            if (!rows.isEmpty()) {
                text.append(verdict == Verdict.WORSE ? " Worse: " : " Better: ")
                        .append(rows)
                        .append('.');
            }
        }
        return text.toString();
    }

    /** Returns whether a difference only repeats that of the lead metric. */
    static boolean isRedundant(final MetricComparison comparison, final MetricComparison leadComparison) {
        return comparison.verdict() == leadComparison.verdict()
                && (leadComparison.verdict() == Verdict.BETTER
                        || comparison.logRegression() - leadComparison.logRegression() < Math.log(NOTABLE_FACTOR));
    }

    /** Returns the values of the same rows over the same link without packet loss, if the run has them. */
    private String lossEffect(final Scenario scenario) {
        final Metric metric = scenario.suite().primaryMetrics().get(0);
        final String values = losslessScenario(scenario).stream()
                .flatMap(other -> other.members().stream())
                .filter(member -> evaluation.validity(member).isValid())
                .flatMap(member -> Stream.of(evaluation.value(member, metric))
                        .filter(MetricValue::isPresent)
                        .map(value -> value.text() + " for " + member.name()))
                .collect(Collectors.joining(", "));
        return values.isEmpty() ? "" : " Without loss, " + metric.label() + " is " + values + '.';
    }

    private Optional<Scenario> losslessScenario(final Scenario scenario) {
        final String link = scenario.key().param(IMPAIR);
        final String losslessLink = Arrays.stream(link.split(":"))
                .filter(setting -> !setting.matches(LOSS_SETTING))
                .collect(Collectors.joining(":"));
        if (losslessLink.equals(link)) {
            return Optional.empty();
        }
        final Map<String, String> params = new HashMap<>(scenario.key().params());
        params.put(
                IMPAIR,
                losslessLink.isEmpty()
                        ? "none"
                        : losslessLink.startsWith("seed=") ? "none:" + losslessLink : losslessLink);
        final RowKey key = new RowKey(scenario.key().benchmark(), params);
        return evaluation.scenarios().stream()
                .filter(other -> other.key().equals(key))
                .findFirst();
    }
}
