package io.fizeau.results.compare;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.NumberParser;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ComparisonPlan;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.run.Variant;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.DefaultBaseline;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricKind;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Groups the rows of a run into scenarios, names them, and finds the baseline of each row. */
final class ScenarioGrouper {
    private static final String SIZE_PARAM = "messageBytes";
    private static final String RATE_PARAM = "rate";
    private static final String IMPAIR_PARAM = "impair";

    private final Run run;
    private final ComparisonPlan plan;
    private final String selectedBaseline;
    private final RowNames rowNames;
    private final Optional<JmhBaseline> jmhBaseline;
    private final Set<String> sharedDefaults = new HashSet<>();

    private ScenarioGrouper(final Run run, final String baseline) {
        this.run = run;
        plan = run.manifest().comparison();
        jmhBaseline = baseline.isEmpty() || run.hasManifest()
                ? Optional.empty()
                : Optional.ofNullable(JmhBaseline.byName(run).get(baseline));
        selectedBaseline = baseline.isEmpty()
                ? plan.baseline()
                : jmhBaseline.map(JmhBaseline::value).orElse(baseline);
        LinkParameter.TCP_DEFAULTS.forEach((name, value) -> {
            if (run.rows().stream()
                    .allMatch(row -> List.of("", LinkParameter.HOST_DEFAULT, value)
                            .contains(row.key().param(name)))) {
                sharedDefaults.add(name);
            }
        });
        rowNames = new RowNames(
                run.rows().stream().map(Row::key).toList(), run.index().labels());
    }

    /**
     * Returns the scenarios in the order of the tables.
     *
     * @param name a variant, a value of a compared parameter or the name of a row; empty for the run's own baseline.
     * @throws ResultsException if no row matches the baseline.
     */
    static List<Scenario> group(final Run run, final String name) {
        final String baseline = name.isEmpty() ? "" : findBaseline(run, name).orElse(name);
        final ScenarioGrouper grouper = new ScenarioGrouper(run, baseline);
        final Map<SuiteDescriptor, Map<RowKey, List<Row>>> bySuite = new LinkedHashMap<>();
        for (final Row row : run.rows()) {
            final SuiteDescriptor suite = grouper.suite(row);
            bySuite.computeIfAbsent(suite, key -> new LinkedHashMap<>())
                    .computeIfAbsent(grouper.scenarioKey(suite, row), key -> new ArrayList<>())
                    .add(row);
        }
        final List<SuiteDescriptor> order = run.manifest().suites();
        final List<Scenario> allScenarios = bySuite.entrySet().stream()
                .sorted(Comparator.comparingInt(
                        suite -> order.contains(suite.getKey()) ? order.indexOf(suite.getKey()) : order.size()))
                .flatMap(suite -> grouper.scenariosOfSuite(suite.getKey(), suite.getValue()))
                .toList();
        final Set<String> knownBaselines = grouper.baselineNames(allScenarios);
        if (!baseline.isEmpty()
                && !knownBaselines.contains(baseline)
                && !JmhBaseline.byName(run).containsKey(baseline)) {
            JmhBaseline.byName(run).values().forEach(known -> knownBaselines.add(known.name()));
            throw new ResultsException("--baseline " + baseline
                    + (run.listsScores()
                            ? " is no method or class, and not the value of exactly one parameter that varies; "
                            : " is not in this run; ")
                    + (knownBaselines.isEmpty()
                            ? "it compares nothing"
                            : "known: " + String.join(", ", knownBaselines)));
        }
        return allScenarios;
    }

    /** Returns whether {@link #group} accepts a baseline. */
    static boolean hasBaseline(final Run run, final String baseline) {
        return findBaseline(run, baseline).isPresent();
    }

    /** Returns the full name of a baseline. Only a transport can be abbreviated. */
    private static Optional<String> findBaseline(final Run run, final String name) {
        final Set<String> names = new ScenarioGrouper(run, "").baselineNames(group(run, ""));
        names.addAll(JmhBaseline.byName(run).keySet());
        return names.contains(name)
                ? Optional.of(name)
                : BaselineNames.match(
                        name,
                        run.rows().stream()
                                .map(row -> row.key().transport())
                                .filter(names::contains)
                                .toList());
    }

    private Set<String> baselineNames(final List<Scenario> scenarios) {
        final Set<String> names = new LinkedHashSet<>();
        scenarios.forEach(scenario -> scenario.members().stream()
                .filter(member -> !comparedValue(scenario.suite(), member.row()).isEmpty())
                .forEach(
                        member -> names.addAll(List.of(comparedValue(scenario.suite(), member.row()), member.name()))));
        return names;
    }

    /** Returns the row's suite, or a descriptor that is derived from JMH's mode and unit. */
    private SuiteDescriptor suite(final Row row) {
        return row.suite().orElseGet(() -> {
            final Optional<JmhBaseline> selected = jmhBaseline.filter(baseline -> baseline.appliesTo(row.key()));
            final boolean isCompared = run.hasManifest()
                    && !(row.key().variant().isEmpty() && row.key().transport().isEmpty());
            final String name = selected.map(baseline -> baseline.title(row.key()))
                    .orElse(isCompared ? row.key().simpleName() : "");
            return SuiteDescriptor.builder(name, name, name)
                    .compares(selected.map(JmhBaseline::parameter).orElse(isCompared ? SuiteDescriptor.TRANSPORT : ""))
                    .primary(RowMetrics.primaryMetrics(row).stream()
                            .filter(metric -> metric.kind() != MetricKind.COUNTER)
                            .toArray(Metric[]::new))
                    .table(
                            "",
                            SuiteColumn.of("JMH's median", Metrics.POOLED_MEDIAN),
                            SuiteColumn.of(Metrics.JVM_ALLOCATION))
                    .build();
        });
    }

    private String comparedParameter(final SuiteDescriptor suite) {
        return plan.variants().isEmpty() ? suite.comparedParameter() : Variant.PARAMETER;
    }

    private String comparedValue(final SuiteDescriptor suite, final Row row) {
        return JmhBaseline.value(row.key(), comparedParameter(suite));
    }

    /** Returns the benchmark and parameters that a row has in common with all other rows of its scenario. */
    private RowKey scenarioKey(final SuiteDescriptor suite, final Row row) {
        if (comparedValue(suite, row).isEmpty()) {
            return new RowKey("", Map.of());
        }
        final Map<String, String> params = new TreeMap<>(row.key().params());
        params.remove(comparedParameter(suite));
        qualifiers(suite).forEach(params::remove);
        final String variantTransport =
                plan.variant(row.key().variant()).map(Variant::transport).orElse("");
        if (!variantTransport.isEmpty() && row.key().transport().startsWith(variantTransport)) {
            params.put(SuiteDescriptor.TRANSPORT, row.key().transport().substring(variantTransport.length()));
        }
        if (jmhBaseline.isPresent()) {
            // A single shot is not comparable with an average time, nor a batch with one invocation.
            params.put(JmhResult.MODE, row.mode());
            params.put(JmhResult.BATCH_SIZE, row.batchSize());
        }
        params.values().removeIf(String::isEmpty);
        return new RowKey(JmhBaseline.sharedName(row.key(), comparedParameter(suite)), params);
    }

    /**
     * Returns the qualifiers: parameters such as the congestion control, which refine the compared parameter. They
     * apply only if that parameter differs between the compared rows.
     */
    private List<String> qualifiers(final SuiteDescriptor suite) {
        final boolean transportsDiffer = plan.variants().stream()
                        .map(Variant::transport)
                        .map(run.manifest().serverOptions()::client)
                        .distinct()
                        .count()
                > 1;
        final boolean comparesTransports =
                transportsDiffer && suite.comparedParameter().equals(SuiteDescriptor.TRANSPORT);
        if (jmhBaseline.isPresent() || (!plan.variants().isEmpty() && !comparesTransports)) {
            return List.of();
        }
        final List<String> own =
                plan.variants().isEmpty() || suite.effectParameters().isEmpty() ? suite.qualifiers() : List.of();
        return Stream.concat(own.stream(), LinkParameter.TCP_SETTINGS.stream())
                .distinct()
                .toList();
    }

    private Stream<Scenario> scenariosOfSuite(final SuiteDescriptor suite, final Map<RowKey, List<Row>> groups) {
        final Set<String> titleParameters =
                new LinkedHashSet<>(List.of(SIZE_PARAM, RATE_PARAM, IMPAIR_PARAM, SuiteDescriptor.TRANSPORT));
        if (groups.keySet().stream().allMatch(key -> key.param(IMPAIR_PARAM).equals(SuiteDescriptor.NONE))) {
            titleParameters.remove(IMPAIR_PARAM);
        }
        titleParameters.addAll(suite.scenarioParameters());
        LinkParameter.TCP_SETTINGS.stream()
                .filter(name -> groups.keySet().stream()
                        .anyMatch(key -> !key.param(name).equals(LinkParameter.HOST_DEFAULT)))
                .forEach(titleParameters::add);
        titleParameters.addAll(RowNames.differingParams(
                groups.keySet().stream().map(RowKey::params).toList()));
        titleParameters.addAll(plan.selectedParams());
        titleParameters.add(TuningStage.PARAMETER);
        if (groups.keySet().stream().anyMatch(key -> key.number(JarRows.THREADS) > 1)) {
            titleParameters.add(JarRows.THREADS);
        }
        Comparator<RowKey> order = Comparator.comparing(RowKey::benchmark);
        for (final String name : titleParameters) {
            order = order.thenComparing(key -> key.param(name), valueOrder(name));
        }
        return groups.keySet().stream().sorted(order).map(key -> {
            final List<Row> rows = sorted(suite, groups.getOrDefault(key, List.of()));
            final List<ScenarioMember> members = rows.stream()
                    .map(row -> new ScenarioMember(
                            row,
                            memberName(suite, row),
                            baseline(suite, row, rows).map(Row::key)))
                    .toList();
            final Map<String, String> labels = new LinkedHashMap<>();
            titleParameters.stream()
                    .filter(key.params()::containsKey)
                    .filter(name -> !WorkloadLabel.isCoveredBySize(key.params(), name))
                    .forEach(name -> labels.put(
                            name,
                            suite.scenarioLabels().getOrDefault(name + '=' + key.param(name), describe(key, name))));
            // An empty label hides a default value, unless it is what distinguishes this scenario.
            labels.replaceAll((name, label) -> label.isEmpty()
                            && groups.keySet().stream()
                                    .anyMatch(other -> !other.param(name).equals(key.param(name)))
                    ? describe(key, name)
                    : label);
            labels.values().removeIf(String::isEmpty);
            return new Scenario(suite, key, labels, key.benchmark().isEmpty() ? "" : comparedParameter(suite), members);
        });
    }

    private String describe(final RowKey key, final String name) {
        final String value = key.param(name);
        return switch (name) {
            case SIZE_PARAM -> key.workloadLabel();
            case RATE_PARAM ->
                (key.number(RATE_PARAM) >= 100 ? NumberFormats.rate(key.number(RATE_PARAM)) : value)
                        + ' '
                        + WorkloadLabel.rateUnit(key.params());
            case IMPAIR_PARAM -> "link " + value;
            case TuningStage.PARAMETER -> run.isTuning() ? value : name + '=' + value;
            case SuiteDescriptor.TRANSPORT -> run.transportName(value);
            default -> JarRows.declaredName(name) + '=' + value;
        };
    }

    private List<Row> sorted(final SuiteDescriptor suite, final List<Row> rows) {
        Comparator<Row> order =
                Comparator.comparing(row -> comparedValue(suite, row), valueOrder(comparedParameter(suite)));
        for (final String qualifier : qualifiers(suite)) {
            order = order.thenComparing(row -> row.key().param(qualifier), valueOrder(qualifier));
        }
        return rows.stream().sorted(order).toList();
    }

    /** Orders the values of a parameter as they were planned, and otherwise by the numbers in them. */
    private Comparator<String> valueOrder(final String parameter) {
        final List<String> plannedValues = switch (parameter) {
            case Variant.PARAMETER ->
                plan.variants().stream().map(Variant::name).toList();
            case SuiteDescriptor.TRANSPORT ->
                run.manifest().transports().stream()
                        .map(ManifestTransport::spec)
                        .toList();
            default -> plan.order().getOrDefault(parameter, List.of());
        };
        return Comparator.comparingInt((String value) ->
                        plannedValues.contains(value) ? plannedValues.indexOf(value) : plannedValues.size())
                .thenComparingDouble(NumberParser::count)
                .thenComparing(RowNames::compareNaturally);
    }

    private String memberName(final SuiteDescriptor suite, final Row row) {
        final String value = comparedValue(suite, row);
        if (value.isEmpty()) {
            return rowNames.fullName(row.key());
        }

        return Phrases.joinNonEmpty(
                " ",
                ScenarioMember.nameOfValue(run, comparedParameter(suite), value),
                qualifiers(suite).stream()
                        .map(name -> qualifierText(suite, name, row.key().param(name)))
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining(" ")));
    }

    /** Returns what a qualifier adds to a row's name; nothing for its neutral value, or for a default that all rows share. */
    private String qualifierText(final SuiteDescriptor suite, final String name, final String value) {
        final boolean isNeutral = suite.effectParameters().contains(name)
                ? value.equals(SuiteDescriptor.NONE)
                : value.equals(LinkParameter.HOST_DEFAULT) || sharedDefaults.contains(name);
        return isNeutral || value.isEmpty() ? "" : name + '=' + value;
    }

    /** Returns the row's baseline, or empty if it has none or is itself the baseline. */
    private Optional<Row> baseline(final SuiteDescriptor suite, final Row row, final List<Row> scenario) {
        if (comparedValue(suite, row).isEmpty()
                || TuningStage.SCREENING.includes(row.key().params())) {
            return Optional.empty();
        }
        final Optional<Row> untuned = selectedBaseline.isEmpty() ? untuned(row, scenario) : Optional.empty();
        if (untuned.isPresent()) {
            return untuned;
        }
        final List<Row> plainRows =
                scenario.stream().filter(other -> !showsEffect(suite, other)).toList();
        // In an intervention of --why, all rows can have the qualifier.
        final List<Row> rows = plainRows.isEmpty() ? scenario : plainRows;
        if (showsEffect(suite, row) && !plainRows.isEmpty()) {
            return rows.stream()
                    .filter(other -> comparedValue(suite, other).equals(comparedValue(suite, row)))
                    .filter(other -> LinkParameter.TCP_SETTINGS.stream()
                            .allMatch(name ->
                                    other.key().param(name).equals(row.key().param(name))))
                    .findFirst();
        }
        final List<Row> candidates = baselineRules(suite, row, rows.get(0))
                .map(rule -> rows.stream().filter(rule).toList())
                .filter(matches -> !matches.isEmpty())
                .findFirst()
                .orElse(List.of());
        if (candidates.contains(row)) {
            return plan.variants().isEmpty()
                    ? Optional.of(candidates.get(0)).filter(firstRow -> !firstRow.equals(row))
                    : Optional.empty();
        }
        return candidates.stream()
                .filter(other -> qualifiers(suite).stream()
                        .allMatch(
                                name -> other.key().param(name).equals(row.key().param(name))))
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }

    /** Returns the row with which a tuning compares a finalist. */
    private Optional<Row> untuned(final Row row, final List<Row> scenario) {
        return scenario.stream()
                .filter(other -> TuningStage.CONFIRMATION.includes(other.key().params()))
                .filter(other -> LinkParameter.TCP_SETTINGS.stream()
                        .allMatch(
                                name -> other.key().param(name).equals(row.key().param(name))))
                .filter(other -> other.key().transport().equals(run.tunedFrom(row.key())))
                .findFirst();
    }

    /** Returns whether a row is compared with the same row without its qualifiers. */
    private boolean showsEffect(final SuiteDescriptor suite, final Row row) {
        return plan.variants().isEmpty() && suite.hasEffect(row.key().params());
    }

    /** Returns the rules that select baseline rows, in order of priority. */
    private Stream<Predicate<Row>> baselineRules(final SuiteDescriptor suite, final Row row, final Row firstRow) {
        final List<Predicate<Row>> rules = new ArrayList<>();
        rules.add(other -> comparedValue(suite, other).equals(selectedBaseline));
        rules.add(other -> memberName(suite, other).equals(selectedBaseline));
        if (!run.hasManifest()) {
            return rules.stream(); // a JMH file has no baseline of its own
        }
        if (!plan.variants().isEmpty()) {
            // Another variant must not replace a baseline that lacks this scenario.
            if (selectedBaseline.isEmpty()) {
                rules.add(other -> comparedValue(suite, other)
                        .equals(plan.variants().get(0).name()));
            }
        } else if (suite.defaultBaseline() == DefaultBaseline.WITHOUT_LAYERS) {
            run.transport(row.key())
                    .ifPresent(transport ->
                            rules.add(other -> comparedValue(suite, other).equals(transport.baseSpec())));
        } else {
            rules.add(other -> comparedValue(suite, other).equals(comparedValue(suite, firstRow)));
        }
        return rules.stream();
    }
}
