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

/** The conclusions of a run as sentences: for each suite, one per scenario. */
final class RunSummary {
    /** A run with more scenarios gets one sentence per suite, so that its summary fits on one screen. */
    private static final int MAX_SCENARIOS = 4;

    /** A metric that is worse by this factor more than the lead metric is named separately. */
    private static final double NOTABLE_FACTOR = 2;

    private static final String IMPAIR = "impair";
    private static final String LOSS_SETTING = "(up\\.|down\\.)?(loss|burst|gilbert|drops|blackout)=.*";

    private final RunEvaluation evaluation;

    RunSummary(final RunEvaluation evaluation) {
        this.evaluation = evaluation;
    }

    /** Returns the sentences. Within a suite, scenarios with a worse row come first, then valid ones, then those with packet loss. */
    List<String> sentences() {
        final List<String> sentences = new ArrayList<>();
        evaluation.scenarios().stream()
                .filter(scenario -> !scenario.suite().title().isEmpty())
                .collect(Collectors.groupingBy(Scenario::suite, LinkedHashMap::new, Collectors.toList()))
                .forEach((suite, scenarios) -> {
                    final List<Scenario> ranked = scenarios.stream()
                            .sorted(Comparator.comparing((Scenario scenario) -> !hasWorseRow(scenario))
                                    .thenComparing(scenario -> !scenario.members().stream()
                                            .allMatch(member ->
                                                    evaluation.validity(member).isValid()))
                                    .thenComparing(
                                            scenario -> lossless(scenario).isEmpty()))
                            .toList();
                    final int shownCount =
                            evaluation.scenarios().size() <= MAX_SCENARIOS && !lacksRounds(ranked) ? ranked.size() : 1;
                    ranked.subList(0, shownCount).forEach(scenario -> sentences.add(sentence(scenario)));
                    final List<Scenario> rest = ranked.subList(shownCount, ranked.size());
                    if (!rest.isEmpty()) {
                        sentences.add(sentences.remove(sentences.size() - 1) + ' ' + remainder(rest));
                    }
                });
        return sentences;
    }

    /** Returns whether no scenario has a verdict because of too few rounds. One sentence then states that for all. */
    private boolean lacksRounds(final List<Scenario> scenarios) {
        final List<Verdict> verdicts = scenarios.stream()
                .flatMap(scenario -> scenario.members().stream())
                .flatMap(member -> evaluation.comparisons(member).stream())
                .map(MetricComparison::verdict)
                .toList();
        return verdicts.contains(Verdict.TOO_FEW_ROUNDS) && verdicts.stream().noneMatch(Verdict::isTested);
    }

    private String remainder(final List<Scenario> rest) {
        final String worse = rest.stream()
                .flatMap(scenario -> scenario.members().stream())
                .flatMap(member -> evaluation.comparisons(member).stream()
                        .filter(comparison -> comparison.verdict() == Verdict.WORSE)
                        .map(comparison ->
                                member.name() + " in " + comparison.metric().label()))
                .distinct()
                .collect(Collectors.joining(", "));
        return "The table has " + NumberFormats.pluralize(rest.size(), "more scenario")
                + (worse.isEmpty() ? "." : "; worse there: " + worse + '.');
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
            final Map<Boolean, List<ScenarioMember>> byValidity = scenario.withoutHarnessBaseline().stream()
                    .collect(Collectors.partitioningBy(
                            member -> evaluation.validity(member).isValid()));
            final String values = byValidity.getOrDefault(true, List.of()).stream()
                    .map(member -> valueText(member, metric) + " for " + member.name())
                    .collect(Collectors.joining(", "));
            final Map<String, String> invalid = new LinkedHashMap<>();
            byValidity.getOrDefault(false, List.of()).forEach(member -> invalid.put(member.name(), ""));
            parts.add(Document.joinNonEmpty(
                    "; ",
                    values.isEmpty() ? "" : metric.label() + " is " + values,
                    invalid.isEmpty() ? "" : clause(Verdict.INVALID, invalid)));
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
                        .filter(found ->
                                verdict != Verdict.INVALID && found.value().isPresent())
                        .map(found -> " (" + found.value().text() + changeText(found) + ')')
                        .orElse("");
                byVerdict.computeIfAbsent(verdict, key -> new LinkedHashMap<>()).put(member.name(), values);
            }
        }
        return byVerdict.entrySet().stream()
                .map(entry -> clause(entry.getKey(), entry.getValue()))
                .collect(Collectors.joining("; "));
    }

    /** An interval that excludes 1 is not significant only because of the other comparisons, so its change is shown too. */
    private static String changeText(final MetricComparison comparison) {
        if (comparison.verdict() == Verdict.INCONCLUSIVE
                && (comparison.ratio().low() > 1 || comparison.ratio().high() < 1)) {
            return "; " + comparison.changeText() + ", significant only without Holm's correction";
        }
        return comparison.verdict().isDifference() ? ", " + comparison.changeText() : "";
    }

    /** Returns a clause about the rows with one verdict, given as their names and the texts of their values. */
    private static String clause(final Verdict verdict, final Map<String, String> rows) {
        final String names = rows.entrySet().stream()
                .map(row -> row.getKey() + row.getValue())
                .collect(Collectors.joining(", "));
        return switch (verdict) {
            case WORSE, BETTER, EQUIVALENT, INVALID ->
                rows.size() == 1
                        ? String.join("", rows.keySet()) + " is " + verdict.label() + String.join("", rows.values())
                        : names + " are " + verdict.label();
            case INCONCLUSIVE -> "no significant difference for " + names;
            default -> "no verdict for " + names + ", because " + verdict.explanation();
        };
    }

    /** Names the significant differences of the other metrics, unless they only repeat that of the lead metric. */
    private String otherDifferences(final Scenario scenario, final Metric leadMetric) {
        final StringBuilder text = new StringBuilder();
        for (final Verdict verdict : List.of(Verdict.WORSE, Verdict.BETTER)) {
            final String rows = scenario.members().stream()
                    .flatMap(member -> evaluation.comparisons(member).stream()
                            .filter(comparison -> comparison.verdict() == verdict
                                    && evaluation.comparison(member, leadMetric).stream()
                                            .noneMatch(leadComparison -> repeats(comparison, leadComparison)))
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

    private static boolean repeats(final MetricComparison comparison, final MetricComparison leadMetric) {
        return comparison.verdict() == leadMetric.verdict()
                && (leadMetric.verdict() == Verdict.BETTER
                        || comparison.logRegression() - leadMetric.logRegression() < Math.log(NOTABLE_FACTOR));
    }

    /** Returns the values of the same rows over the same link without packet loss, if the run has them. */
    private String lossEffect(final Scenario scenario) {
        final Metric metric = scenario.suite().primaryMetrics().get(0);
        final String values = lossless(scenario).stream()
                .flatMap(other -> other.members().stream())
                .filter(member -> evaluation.validity(member).isValid())
                .flatMap(member -> Stream.of(evaluation.value(member, metric))
                        .filter(MetricValue::isPresent)
                        .map(value -> value.text() + " for " + member.name()))
                .collect(Collectors.joining(", "));
        return values.isEmpty() ? "" : " Without loss, " + metric.label() + " is " + values + '.';
    }

    private Optional<Scenario> lossless(final Scenario scenario) {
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
