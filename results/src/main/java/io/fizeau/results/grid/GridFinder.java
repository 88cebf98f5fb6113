package io.fizeau.results.grid;

import io.fizeau.results.compare.JmhBaseline;
import io.fizeau.results.compare.RowNames;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.run.SpecOptions;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.run.Variant;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Divides the rows of a run into grids, and names them. Immutable. */
final class GridFinder {
    private final RunEvaluation evaluation;
    private final Run run;
    private final Map<String, String> shortNames;
    private final Map<String, Set<String>> modesByClass;
    private final Map<String, Set<String>> methodsByClass;

    /** A parameter with one value does not separate the methods that have it from the others. */
    private final Set<String> varying;

    GridFinder(final RunEvaluation evaluation) {
        this.evaluation = evaluation;
        this.run = evaluation.run();
        this.shortNames =
                ShortNames.ofBenchmarks(run.rows().stream().map(Row::key).toList());
        this.modesByClass = run.rows().stream()
                .collect(Collectors.groupingBy(
                        row -> RowKey.className(row.key().benchmark()),
                        Collectors.mapping(Row::mode, Collectors.toSet())));
        this.varying =
                RowNames.varyingParams(run.rows().stream().map(this::params).toList());
        this.methodsByClass = shortNames.keySet().stream()
                .collect(Collectors.groupingBy(
                        RowKey::className, Collectors.mapping(RowKey::methodName, Collectors.toSet())));
    }

    List<ParameterGrid> grids() {
        final Map<List<Object>, List<ScenarioMember>> groups = new LinkedHashMap<>();
        for (final Scenario scenario : evaluation.scenarios()) {
            for (final ScenarioMember member : scenario.members()) {
                final boolean isBaselineVariant = run.hasManifest()
                        && !member.key().variant().isEmpty()
                        && scenario.baselines().contains(member);
                final boolean isConfirmation = run.isTuning()
                        && TuningStage.CONFIRMATION.includes(member.key().params());
                if (!isBaselineVariant && !isConfirmation) {
                    groups.computeIfAbsent(groupKey(member), _ -> new ArrayList<>())
                            .add(member);
                }
            }
        }
        return groups.values().stream()
                .flatMap(group -> byComparableMethods(group).stream())
                .flatMap(group -> grid(group).stream())
                .toList();
    }

    /** Values of different modes or batch sizes have different units. */
    private List<Object> groupKey(final ScenarioMember member) {
        final Row row = member.row();
        final Map<String, String> shared = new HashMap<>(row.key().params());
        final Metric lead = evaluation.leadMetric(member);
        final List<String> metric = List.of(lead.id(), lead.unit(), Cell.isSum(lead) ? row.iterationTime() : "");
        if (row.suite().isPresent()) {
            shared.remove(SuiteDescriptor.TRANSPORT);
            return List.of(
                    row.key().benchmark(),
                    metric,
                    shared,
                    SpecOptions.parse(row.key().transport()).shape());
        }
        shared.keySet().removeIf(name -> isFactor(name) || name.equals(JmhResult.MODE));
        final String className = RowKey.className(row.key().benchmark());
        return List.of(
                RowKey.className(className),
                methodsByClass.getOrDefault(className, Set.of()),
                row.mode(),
                row.batchSize().isEmpty() ? "1" : row.batchSize(),
                metric,
                shared,
                settingOf(row).keySet());
    }

    private boolean isFactor(final String name) {
        if (run.manifest().isJarRun()) {
            return !JarRows.declaredName(name).equals(name);
        }
        return !name.equals(JmhResult.MODE) && !(name.equals(Variant.PARAMETER) && run.hasManifest());
    }

    /** Returns the values of a row's factors, but for its class and method. */
    private Map<String, String> settingOf(final Row row) {
        if (row.suite().isPresent()) {
            return SpecOptions.parse(row.key().transport()).values();
        }
        final Map<String, String> levels = new LinkedHashMap<>();
        params(row).forEach((name, value) -> {
            if (isFactor(name) && varying.contains(name)) {
                levels.put(JarRows.declaredName(name), value);
            }
        });
        return levels;
    }

    private Map<String, String> params(final Row row) {
        return run.hasManifest() ? row.key().params() : row.paramsInFile();
    }

    /** Groups each method with the first preceding method that shares a combination of parameters with it. */
    private Collection<List<ScenarioMember>> byComparableMethods(final List<ScenarioMember> group) {
        final Map<RowKey, String> leaders = new HashMap<>();
        final Map<String, List<ScenarioMember>> byLeader = new LinkedHashMap<>();
        group.stream()
                .collect(Collectors.groupingBy(
                        member -> member.key().benchmark(), LinkedHashMap::new, Collectors.toList()))
                .forEach((benchmark, members) -> {
                    final List<RowKey> settings = members.stream()
                            .map(member -> new RowKey("", settingOf(member.row())))
                            .toList();
                    final String leader = settings.stream()
                            .filter(leaders::containsKey)
                            .map(leaders::get)
                            .findFirst()
                            .orElse(benchmark);
                    settings.forEach(setting -> leaders.putIfAbsent(setting, leader));
                    byLeader.computeIfAbsent(leader, _ -> new ArrayList<>()).addAll(members);
                });
        return byLeader.values();
    }

    private Optional<ParameterGrid> grid(final List<ScenarioMember> group) {
        final List<Map<String, String>> levels = new ArrayList<>();
        for (final ScenarioMember member : group) {
            final Map<String, String> own = new LinkedHashMap<>();
            own.put(JmhBaseline.CLASS, JmhBaseline.value(member.key(), JmhBaseline.CLASS));
            own.put(JmhBaseline.METHOD, RowKey.methodName(member.key().benchmark()));
            own.putAll(settingOf(member.row()));
            levels.add(own);
        }
        final Set<String> differing = RowNames.differingParams(levels);
        final List<Factor> factors = levels.getFirst().keySet().stream()
                .filter(differing::contains)
                .map(name -> Factor.of(
                        name,
                        levels.stream()
                                .map(own -> own.getOrDefault(name, ""))
                                .distinct()
                                .toList()))
                .toList();
        final Row first = group.getFirst().row();
        // Specs that were listed one by one rarely cross their options.
        final boolean isListed = first.suite().isPresent()
                && !TuningStage.SCREENING.includes(first.key().params())
                && (factors.size() < 2 || group.size() < 2 * factors.size());
        if (factors.isEmpty() || isListed) {
            return Optional.empty();
        }
        final Map<List<String>, ScenarioMember> members = new LinkedHashMap<>();
        for (int i = 0; i < group.size(); i++) {
            final Map<String, String> own = levels.get(i);
            members.put(factors.stream().map(Factor::name).map(own::get).toList(), group.get(i));
        }
        final String name = shortNames.getOrDefault(first.key().benchmark(), "");
        final String benchmark = switch (factors.getFirst().kind()) {
            case CLASS ->
                RowKey.methodName(RowKey.className(RowKey.className(first.key().benchmark()))) + ".*"
                        + (differing.contains(JmhBaseline.METHOD) ? "" : '.' + RowKey.methodName(name));
            case METHOD -> RowKey.className(name);
            case PARAMETER -> name;
        };
        return Optional.of(new ParameterGrid(evaluation, benchmark, title(first, benchmark), factors, members));
    }

    private String title(final Row row, final String benchmark) {
        final RowKey key = row.key();
        final String variant = run.manifest().comparison().variants().size() > 2 ? '[' + key.variant() + ']' : "";
        if (row.suite().isEmpty()) {
            final boolean hasOtherMode = modesByClass
                            .getOrDefault(RowKey.className(key.benchmark()), Set.of())
                            .size()
                    > 1;
            return Phrases.joinNonEmpty(" ", benchmark, hasOtherMode ? "(" + row.mode() + ')' : "", variant);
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
}
