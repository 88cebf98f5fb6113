package io.fizeau.results.grid;

import io.fizeau.results.compare.RowNames;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SpecOptions;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.run.Variant;
import io.fizeau.results.stats.FactorialModel;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rows that differ only in some crossed factors, with the model of their lead metric. The factors of a suite's rows are the options
 * in their specs. Those of any other JMH benchmark are its parameters. Immutable.
 */
public final class ParameterGrid {
    /** The rows of a screening that are measured again. */
    public static final int FINALISTS = 3;

    /** A row that is worse than the best by this factor was not just unlucky, and is no finalist. */
    private static final double HOPELESS_FACTOR = 4;

    /** What a JMH file or a jar's run adds to a row's own parameters. Values of different modes have different units. */
    private static final Set<String> CONDITIONS = Set.of(Variant.PARAMETER, JmhResult.MODE, JmhResult.BATCH_SIZE);

    private final RunEvaluation evaluation;
    private final Metric metric;
    private final List<String> factors;
    private final Map<List<String>, ScenarioMember> members;
    private final FactorialModel model;

    private ParameterGrid(
            final RunEvaluation evaluation,
            final Metric metric,
            final List<String> factors,
            final Map<List<String>, ScenarioMember> members,
            final FactorialModel model) {
        this.evaluation = evaluation;
        this.metric = metric;
        this.factors = factors;
        this.members = members;
        this.model = model;
    }

    /** Returns the grids of a run: each screening, and any other rows in which several factors vary. Invalid rows are excluded. */
    public static List<ParameterGrid> allOf(final RunEvaluation evaluation) {
        if (evaluation.run().manifest().sweep().isPresent()) {
            return List.of();
        }
        final Map<List<Object>, List<ScenarioMember>> groups = new LinkedHashMap<>();
        for (final Scenario scenario : evaluation.scenarios()) {
            for (final ScenarioMember member : scenario.members()) {
                final boolean isBaselineVariant = !member.key().variant().isEmpty()
                        && scenario.baselines().contains(member);
                if (!isBaselineVariant
                        && !TuningStage.CONFIRMATION.includes(member.key().params())) {
                    groups.computeIfAbsent(
                                    groupKey(evaluation.run(), member.row(), evaluation.leadMetric(scenario)),
                                    any -> new ArrayList<>())
                            .add(member);
                }
            }
        }
        return groups.values().stream()
                .filter(group -> group.size() > 1)
                .flatMap(group -> of(evaluation, group).stream())
                .toList();
    }

    private static List<Object> groupKey(final Run run, final Row row, final Metric metric) {
        final Map<String, String> shared = new HashMap<>(row.key().params());
        shared.keySet()
                .removeIf(
                        name -> row.suite().isPresent() ? name.equals(SuiteDescriptor.TRANSPORT) : isFactor(run, name));
        final Object shape = row.suite().isPresent()
                ? SpecOptions.parse(row.key().transport()).shape()
                : row.key().params().keySet();
        return List.of(row.key().benchmark(), row.mode(), row.batchSize(), metric.id(), shared, shape);
    }

    private static boolean isFactor(final Run run, final String name) {
        return run.manifest().isJarRun()
                ? !JarRows.declaredName(name).equals(name)
                : !CONDITIONS.contains(name) || (name.equals(Variant.PARAMETER) && !run.hasManifest());
    }

    private static Map<String, String> levels(final Run run, final Row row) {
        if (row.suite().isPresent()) {
            return SpecOptions.parse(row.key().transport()).values();
        }
        final Map<String, String> levels = new LinkedHashMap<>();
        row.key().params().forEach((name, value) -> {
            if (isFactor(run, name)) {
                levels.put(JarRows.declaredName(name), value);
            }
        });
        return levels;
    }

    private static Optional<ParameterGrid> of(final RunEvaluation evaluation, final List<ScenarioMember> group) {
        final List<Map<String, String>> levels = group.stream()
                .map(member -> levels(evaluation.run(), member.row()))
                .toList();
        final List<String> factors = levels.get(0).keySet().stream()
                .filter(RowNames.differingParams(levels)::contains)
                .toList();
        final RowKey first = group.get(0).key();
        // Specs that were listed one by one rarely cross their options.
        if (!TuningStage.SCREENING.includes(first.params())
                && (factors.size() < 2 || group.size() < 2 * factors.size())) {
            return Optional.empty();
        }
        final Metric lead = evaluation.leadMetric(evaluation.scenario(first));
        final Metric metric = lead.withThreshold(evaluation.checks().of(first).margin(lead.threshold()));
        final Map<List<String>, ScenarioMember> members = new LinkedHashMap<>();
        final List<FactorialModel.Observation> observations = new ArrayList<>();
        for (int i = 0; i < group.size(); i++) {
            final ScenarioMember member = group.get(i);
            final List<String> cell = factors.stream().map(levels.get(i)::get).toList();
            final RowMetric reader = RowMetrics.read(member.row().pooled(), lead);
            for (final ForkResult fork : member.row().successfulForks()) {
                final double value = reader.valueIn(fork);
                if (value > 0
                        && Double.isFinite(value)
                        && evaluation.validity(member).isValid()) {
                    members.put(cell, member);
                    observations.add(
                            new FactorialModel.Observation(cell, fork.entry().round(), value));
                }
            }
        }
        return FactorialModel.fit(observations)
                .map(model -> new ParameterGrid(evaluation, metric, factors, members, model));
    }

    /** Returns the modelled metric, with the threshold that applies. */
    public Metric metric() {
        return metric;
    }

    /** Returns the key of one of the rows. */
    public RowKey firstRow() {
        return members.values().iterator().next().key();
    }

    /** Returns the benchmark, and what the rows share. */
    public String title() {
        final RowKey key = firstRow();
        final Row row = evaluation.member(key).row();
        final String variant =
                evaluation.run().manifest().comparison().variants().size() > 2 ? '[' + key.variant() + ']' : "";
        if (row.suite().isEmpty()) {
            final boolean hasOtherMode = evaluation.run().rows().stream()
                    .anyMatch(other -> other.key().benchmark().equals(key.benchmark())
                            && !other.mode().equals(row.mode()));
            return Phrases.joinNonEmpty(" ", key.simpleName(), hasOtherMode ? "(" + row.mode() + ')' : "", variant);
        }
        final Scenario scenario = evaluation.scenario(key);
        final Stream<String> labels = scenario.labels().entrySet().stream()
                .filter(label -> !List.of(TuningStage.PARAMETER, SuiteDescriptor.TRANSPORT)
                        .contains(label.getKey()))
                .map(Map.Entry::getValue);
        final Stream<String> tcpSettings = LinkParameter.TCP_SETTINGS.stream()
                .filter(name -> scenario.members().stream()
                                .map(member -> member.key().param(name))
                                .distinct()
                                .count()
                        > 1)
                .filter(key.params()::containsKey)
                .map(name -> name + '=' + key.param(name));
        return Stream.of(
                        Stream.of(scenario.suite().title()),
                        labels,
                        Stream.of(String.join(
                                "+", SpecOptions.parse(key.transport()).stack())),
                        tcpSettings,
                        Stream.of(variant))
                .flatMap(parts -> parts)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** Estimates the effect of each factor. */
    public Effects effects() {
        return new Effects(metric, factors, members.keySet(), model);
    }

    /**
     * Returns the best combinations of a tuning by the model, other than its baseline. They include the best measured one, whose lead may
     * come from an interaction of three options.
     */
    public List<RowKey> finalists() {
        final double sign = metric.better() == MetricDirection.HIGHER ? -1 : 1;
        final ToDoubleFunction<ScenarioMember> logCost =
                member -> sign * Math.log(evaluation.value(member, metric).value());
        final List<ScenarioMember> byModel = members.entrySet().stream()
                .sorted(Comparator.comparingDouble(cell -> sign * model.fitted(cell.getKey())))
                .map(Map.Entry::getValue)
                .filter(member -> !evaluation.run().tunedFrom(member.key()).isEmpty())
                .toList();
        return byModel.stream().min(Comparator.comparingDouble(logCost)).stream()
                .flatMap(best -> Stream.concat(Stream.of(best), byModel.stream())
                        .filter(member -> logCost.applyAsDouble(member) - logCost.applyAsDouble(best)
                                < Math.log(HOPELESS_FACTOR)))
                .map(ScenarioMember::key)
                .distinct()
                .limit(FINALISTS)
                .toList();
    }
}
