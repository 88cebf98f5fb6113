package io.fizeau.bench.coordinator.jar;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.ADAPTIVE;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.AFFECTED;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.BASELINE;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FAIL_ON_REGRESSION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FLAMEGRAPH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.ROUNDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SEED;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLURM;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuTopology;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentValidation;
import io.fizeau.bench.coordinator.experiment.JarArguments;
import io.fizeau.bench.coordinator.plan.RoundPolicy;
import io.fizeau.bench.coordinator.plan.RowPlan;
import io.fizeau.bench.coordinator.runfolder.PartFolder;
import io.fizeau.bench.coordinator.source.DispatchSettings;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.PlannedScenario;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.compare.JmhBaseline;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.Variant;
import io.fizeau.results.suite.Metrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;

/** The benchmarks that all variants have, and the settings of their forks. Immutable. */
public final class JarPlan implements RowPlan {
    /** From this duration of its first rounds, a plan offers {@code --affected} and {@code --adaptive}. */
    private static final Duration LONG_PLAN = Duration.ofMinutes(10);

    private final JarArguments arguments;
    private final Map<PlannedRow, JarFork> forks = new LinkedHashMap<>();
    private final Map<String, String> omissions = new LinkedHashMap<>();
    private final Map<String, String> uncompared = new LinkedHashMap<>();
    private final Map<String, String> selectionReasons = new LinkedHashMap<>();
    private final Set<String> distinguishingParams = new HashSet<>();
    private final List<String> notes = new ArrayList<>();
    private final Schedule schedule;
    private final String baseline;
    private final boolean hasComparison;
    private final int cpuCount = CpuTopology.ofThisHost().cpuCount(CpuAffinity.allowed());
    private boolean hasDifferentConfigurations; // written by the constructor

    /**
     * Plans a run. All variants use the iterations that the annotations of the last one declare.
     *
     * @param selection those benchmarks of this part that need a measurement; empty if all do.
     * @param dispatch selects every n-th benchmark. Its parts cover each benchmark once.
     * @throws TransportException if the variants have no selected benchmark in common.
     */
    JarPlan(
            final List<JarCatalog> catalogs,
            final Optional<Selection> selection,
            final Experiment experiment,
            final RoundPolicy policy,
            final DispatchSettings dispatch) {
        this.arguments = experiment.jarArguments();

        this.baseline = experiment.get(BASELINE);
        this.hasComparison = catalogs.size() > 1;
        final Map<RowKey, Map<JarCatalog, JarBenchmark>> benchmarks = select(catalogs);
        final JarRows names = new JarRows(benchmarks.keySet());
        final List<List<PlannedRow>> scenarios = new ArrayList<>();
        benchmarks.forEach((key, byVariant) -> {
            final Optional<String> mismatch = mismatch(catalogs, byVariant);
            if (mismatch.isPresent()) {
                addMismatch(catalogs, key.benchmark(), names.name(key), mismatch.get());
                return;
            }
            final int rounds =
                    experiment.has(ROUNDS) ? policy.rounds() : Math.max(policy.rounds(), declaredForks(byVariant));
            scenarios.add(addRows(key, names.name(key), byVariant, experiment.get(ADAPTIVE), rounds));
        });
        validate(experiment, scenarios.size());
        final List<List<PlannedRow>> part = part(scenarios, dispatch);
        dispatch.part()
                .ifPresent(own -> notes.add("Part " + own.number() + '/' + own.count() + " has " + part.size() + " of "
                        + NumberFormats.pluralize(scenarios.size(), "benchmark") + '.'));
        selection.ifPresent(selected -> narrow(part, selected));
        findDistinguishingParams(part);
        schedule = Schedule.of(
                part.stream().map(rows -> scenario(rows, policy)).toList(),
                experiment.get(SEED),
                forks.keySet().stream()
                        .collect(Collectors.toMap(row -> row, row -> fork(row).estimatedTime())));
        addNotes(experiment, catalogs);
    }

    /** An author declares many forks if they differ, and fewer rounds could miss the slow ones. */
    private static int declaredForks(final Map<JarCatalog, JarBenchmark> byVariant) {
        return List.copyOf(byVariant.values()).getLast().entry().getForks().orElse(0);
    }

    private PlannedScenario scenario(final List<PlannedRow> rows, final RoundPolicy policy) {
        if (!policy.isSliced() || !hasComparison) {
            return PlannedScenario.alone(rows, "");
        }
        return rows.stream()
                .flatMap(row -> fork(row).unslicedReason(arguments.options(), cpuCount).stream())
                .findFirst()
                .map(reason -> PlannedScenario.alone(rows, reason))
                .orElseGet(() -> PlannedScenario.sliced(rows, _ -> true));
    }

    /** Only a new benchmark cannot hide a regression. A renamed one can. */
    private void addMismatch(
            final List<JarCatalog> catalogs, final String benchmark, final String name, final String reason) {
        final List<String> owners = catalogs.stream()
                .filter(catalog -> catalog.benchmarks().stream()
                        .anyMatch(declared -> declared.name().equals(benchmark)))
                .map(catalog -> catalog.variant().name())
                .toList();
        if (owners.size() == catalogs.size()) {
            hasDifferentConfigurations = true;
            uncompared.put(name, reason);
        } else if (owners.contains(
                baseline.isEmpty() ? catalogs.get(0).variant().name() : baseline)) {
            uncompared.put(
                    name,
                    reason + "; if it was renamed or removed on purpose, exclude it after '--' with -e '"
                            + benchmark.replace(".", "\\.") + "$'");
        } else {
            omissions.put(name, reason);
        }
    }

    private void narrow(final List<List<PlannedRow>> scenarios, final Selection selection) {
        for (final List<PlannedRow> scenario : List.copyOf(scenarios)) {
            final PlannedRow row = scenario.get(0);
            final String reason = selection.reasons().get(fork(row).benchmark().key());
            if (reason == null) {
                omissions.put(row.scenarioLabel(), selection.omissionReason());
                scenarios.remove(scenario);
            } else {
                selectionReasons.put(row.scenarioLabel(), reason);
            }
        }
    }

    private void findDistinguishingParams(final List<List<PlannedRow>> scenarios) {
        final Map<List<String>, Long> scheduled = countValues(scenarios.stream().map(rows -> fork(rows.get(0))));
        countValues(forks.values().stream()).forEach((param, count) -> {
            if (count > 1 && scheduled.getOrDefault(param, 0L) == 1) {
                distinguishingParams.add(JarRows.paramName(param.get(1)));
            }
        });
    }

    /** Counts the values of each pair of a benchmark and a parameter. */
    private static Map<List<String>, Long> countValues(final Stream<JarFork> forks) {
        return forks.map(JarFork::benchmark)
                .flatMap(benchmark -> benchmark.params().entrySet().stream()
                        .map(param -> List.of(benchmark.declaration().name(), param.getKey(), param.getValue())))
                .distinct()
                .collect(Collectors.groupingBy(value -> value.subList(0, 2), Collectors.counting()));
    }

    private Optional<String> mismatch(final List<JarCatalog> catalogs, final Map<JarCatalog, JarBenchmark> byVariant) {
        if (byVariant.size() < catalogs.size()) {
            return Optional.of("only in "
                    + byVariant.keySet().stream()
                            .map(catalog -> catalog.variant().name())
                            .collect(Collectors.joining(" and ")));
        }
        if (JarCatalog.differInBlackholes(catalogs)) {
            return Optional.of("only some variants have compiler blackholes: omit -Djmh.blackhole.*");
        }
        final JarBenchmark first = byVariant.values().iterator().next();
        return byVariant.values().stream()
                .flatMap(other -> first.mismatch(other, arguments.options()).stream())
                .findFirst();
    }

    private void addNotes(final Experiment experiment, final List<JarCatalog> catalogs) {
        if (hasDifferentConfigurations && experiment.get(FAIL_ON_REGRESSION)) {
            notes.add(
                    "The gate cannot pass without what is not compared. After '--', set it with -bm, -t or -p, or exclude it with -e.");
        }
        final Duration duration = schedule.estimatedDuration();
        if (duration.compareTo(LONG_PLAN) > 0
                && !experiment.get(AFFECTED)
                && catalogs.stream()
                                .map(catalog -> catalog.variant().jvmSettings())
                                .distinct()
                                .count()
                        == 1
                && catalogs.stream()
                                .map(catalog -> catalog.variant().definition().build())
                                .distinct()
                                .count()
                        > 1) {
            notes.add("--affected measures only the benchmarks that reach a changed class or file.");
        }
        final Duration adaptiveDuration = schedule.estimatedDuration(row -> adaptiveTime(fork(row)));
        if (duration.compareTo(LONG_PLAN) > 0 && duration.dividedBy(adaptiveDuration) >= 2) {
            notes.add("--adaptive replaces the iterations of the annotations, and would take about "
                    + NumberFormats.estimate(adaptiveDuration) + '.');
        }
    }

    private Map<RowKey, Map<JarCatalog, JarBenchmark>> select(final List<JarCatalog> catalogs) {
        final Map<RowKey, Map<JarCatalog, JarBenchmark>> benchmarks = new LinkedHashMap<>();
        for (final JarCatalog catalog : catalogs) {
            for (final DeclaredBenchmark declared : catalog.benchmarks()) {
                if (arguments.selects(declared.name())) {
                    for (final JarBenchmark benchmark : JarBenchmark.expand(catalog, declared, arguments.options())) {
                        benchmarks
                                .computeIfAbsent(benchmark.key(), key -> new LinkedHashMap<>())
                                .put(catalog, benchmark);
                    }
                }
            }
        }
        return benchmarks;
    }

    private List<PlannedRow> addRows(
            final RowKey key,
            final String label,
            final Map<JarCatalog, JarBenchmark> byVariant,
            final boolean isAdaptive,
            final int rounds) {
        final JarBenchmark last = List.copyOf(byVariant.values()).get(byVariant.size() - 1);
        final List<PlannedRow> rows = new ArrayList<>();
        byVariant.forEach((catalog, benchmark) -> {
            final Map<String, String> params = new TreeMap<>(key.params());
            params.put(Variant.PARAMETER, catalog.variant().name());
            final PlannedRow row =
                    new PlannedRow(key.benchmark(), params, catalog.variant().name(), label, rounds);
            rows.add(row);
            forks.put(row, JarFork.of(catalog, benchmark, last.entry(), arguments.options(), isAdaptive));
        });
        return rows;
    }

    private void validate(final Experiment experiment, final int benchmarkCount) {
        if (forks.isEmpty() && experiment.get(FAIL_ON_REGRESSION) && uncompared.size() + omissions.size() > 0) {
            return; // the gate reports them
        }
        if (forks.isEmpty()) {
            throw TransportException.badRequest(
                    Stream.concat(uncompared.entrySet().stream(), omissions.entrySet().stream())
                            .map(entry -> "the variants have no benchmark that can be compared; " + entry.getKey()
                                    + ": " + entry.getValue())
                            .findFirst()
                            .orElse(
                                    "no benchmark matches the arguments after '--': --dry-run without them lists all benchmarks"));
        }
        for (final String name : arguments.paramNames()) {
            if (forks.values().stream()
                    .noneMatch(fork -> fork.benchmark().params().containsKey(name))) {
                throw TransportException.badRequest(
                        "-p " + name + " has no effect: no selected benchmark has that parameter");
            }
        }
        if (!baseline.isEmpty()) {
            validateBaseline();
        }
        SLURM.rejectIf(
                experiment.get(SLURM) > benchmarkCount,
                experiment.get(SLURM) + " exceeds the number of benchmarks, which is " + benchmarkCount);
        if (experiment.get(FLAMEGRAPH)) {
            ExperimentValidation.checkFlameGraph(arguments.options());
        }
    }

    private void validateBaseline() {
        if (hasComparison) {
            BASELINE.rejectIf(
                    forks.keySet().stream().noneMatch(row -> row.variant().equals(baseline)),
                    baseline + " is not the name of a variant");
            return;
        }
        final Map<String, JmhBaseline> known = JmhBaseline.byName(
                forks.values().stream().map(fork -> fork.benchmark().key()).toList());
        BASELINE.rejectIf(
                !known.containsKey(baseline),
                baseline + " is no method or class, and not the value of exactly one parameter that varies; "
                        + (known.isEmpty()
                                ? "the run compares nothing"
                                : known.values().stream()
                                        .map(JmhBaseline::name)
                                        .distinct()
                                        .collect(Collectors.joining(", ", "known: ", ""))));
    }

    private static List<List<PlannedRow>> part(
            final List<List<PlannedRow>> allScenarios, final DispatchSettings dispatch) {
        final List<List<PlannedRow>> scenarios = new ArrayList<>();
        final int number = dispatch.part().map(PartFolder::number).orElse(0);
        for (int i = number;
                i < allScenarios.size();
                i += dispatch.part().map(PartFolder::count).orElse(1)) {
            scenarios.add(allScenarios.get(i));
        }

        return scenarios;
    }

    private Duration adaptiveTime(final JarFork fork) {
        return JarFork.of(fork.catalog(), fork.benchmark(), fork.benchmark().entry(), arguments.options(), true)
                .estimatedTime();
    }

    @Override
    public String baseline() {
        return baseline;
    }

    @Override
    public Set<String> distinguishingParams() {
        return Set.copyOf(distinguishingParams);
    }

    /** Maps each benchmark that {@code --affected} has selected to the reason. */
    public Map<String, String> selectionReasons() {
        return Collections.unmodifiableMap(selectionReasons);
    }

    @Override
    public boolean hasComparison() {
        return hasComparison;
    }

    @Override
    public Set<String> comparableMetrics() {
        final Set<String> ids =
                new LinkedHashSet<>(List.of(Metrics.TIME.id(), Metrics.THROUGHPUT.id(), Metrics.JVM_ALLOCATION.id()));
        ids.add(Metrics.SAMPLE_MEAN.id());
        ids.addAll(Metrics.PERCENTILES);
        for (final JarFork fork : forks.values()) {
            fork.benchmark().declaration().methods().forEach(method -> ids.add(':' + method));
            fork.benchmark()
                    .declaration()
                    .counters()
                    .forEach(counter -> RunChecks.COUNTER_DIRECTIONS.forEach(word -> ids.add(counter + '=' + word)));
        }
        return ids;
    }

    @Override
    public Schedule schedule() {
        return schedule;
    }

    @Override
    public Map<String, String> uncompared() {
        return Collections.unmodifiableMap(uncompared);
    }

    @Override
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Maps each benchmark that is new or not selected to the reason. */
    @Override
    public Map<String, String> skipped() {
        return Collections.unmodifiableMap(omissions);
    }

    /** Returns a line for each benchmark, with its iterations and the reason if it is not sliced. */
    public List<String> describeBenchmarks() {
        final List<String> lines = new ArrayList<>();
        for (final PlannedScenario scenario : schedule.scenarios()) {
            final PlannedRow row = scenario.rows().getFirst();
            final JarFork fork = fork(row);
            final String iterations = fork.benchmark().mode() == Mode.SingleShotTime
                    ? NumberFormats.pluralize(fork.warmUp().count(), "warm-up shot") + ", "
                            + fork.measurement().count() + " measured"
                    : (fork.isAdaptive() ? "adaptive warm-up" : "warm-up " + fork.warmUp()) + ", measurement "
                            + fork.measurement();
            final String slices =
                    scenario.isSliced() ? "time-sliced" : Phrases.joinNonEmpty(": ", "not sliced", scenario.reason());
            lines.add(row.scenarioLabel() + ": " + iterations + ", " + slices);
        }
        return lines;
    }

    JarFork fork(final PlannedRow row) {
        return Objects.requireNonNull(forks.get(row));
    }

    /** Returns the number of CPUs that the forks may use. */
    int cpuCount() {
        return cpuCount;
    }

    JarArguments arguments() {
        return arguments;
    }
}
