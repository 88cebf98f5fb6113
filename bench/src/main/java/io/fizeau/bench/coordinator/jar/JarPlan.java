package io.fizeau.bench.coordinator.jar;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.ADAPTIVE;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.BASELINE;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FAIL_ON_REGRESSION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FLAMEGRAPH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SEED;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLURM;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentValidation;
import io.fizeau.bench.coordinator.experiment.JarArguments;
import io.fizeau.bench.coordinator.plan.RoundPolicy;
import io.fizeau.bench.coordinator.plan.RowPlan;
import io.fizeau.bench.coordinator.source.DispatchSettings;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.Variant;
import io.fizeau.results.suite.Metrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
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
    /** From this duration of its first rounds, a plan offers {@code --adaptive}. */
    private static final Duration LONG_PLAN = Duration.ofMinutes(10);

    private final JarArguments arguments;
    private final Map<PlannedRow, JarFork> forks = new LinkedHashMap<>();
    private final Map<String, String> omissions = new LinkedHashMap<>();
    private final Map<String, String> uncompared = new LinkedHashMap<>();
    private final Set<RowKey> redeclaredBenchmarks = new HashSet<>();
    private final List<String> notes = new ArrayList<>();
    private final Schedule schedule;
    private final String baseline;
    private final Optional<CodeDifference> difference;

    /**
     * Plans a run. All variants use the iterations that the annotations of the last one declare.
     *
     * @param difference empty if every benchmark must be measured.
     * @param dispatch selects every n-th benchmark. Its parts cover each benchmark once.
     * @throws TransportException if the variants have no selected benchmark in common.
     */
    JarPlan(
            final List<JarCatalog> catalogs,
            final Optional<CodeDifference> difference,
            final Experiment experiment,
            final RoundPolicy policy,
            final DispatchSettings dispatch) {
        this.arguments = experiment.jarArguments();
        this.difference = difference;
        this.baseline = experiment.get(BASELINE);
        final Map<RowKey, Map<JarCatalog, JarBenchmark>> benchmarks = select(catalogs);
        final JarRows names = new JarRows(benchmarks.keySet());
        final List<List<PlannedRow>> scenarios = new ArrayList<>();
        final Set<PlannedRow> slicedRows = new HashSet<>();
        final Map<PlannedRow, String> unslicedReasons = new HashMap<>();
        benchmarks.forEach((key, byVariant) -> {
            final Optional<String> mismatch = mismatch(catalogs, byVariant);
            if (mismatch.isPresent()) {
                (isInAll(key.benchmark(), catalogs) ? uncompared : omissions).put(names.name(key), mismatch.get());
                return;
            }
            final List<PlannedRow> rows =
                    addRows(key, names.name(key), byVariant, experiment.get(ADAPTIVE), policy.rounds());
            scenarios.add(rows);
            if (byVariant.values().stream()
                            .map(benchmark -> benchmark.entry().toLine())
                            .distinct()
                            .count()
                    > 1) {
                redeclaredBenchmarks.add(key);
            }
            if (policy.isSliced()) {
                rows.stream()
                        .flatMap(row -> fork(row).unslicedReason(arguments.options()).stream())
                        .findFirst()
                        .ifPresentOrElse(
                                reason -> rows.forEach(row -> unslicedReasons.put(row, reason)),
                                () -> slicedRows.addAll(rows));
            }
        });
        validate(experiment, scenarios.size());
        final List<List<PlannedRow>> part = part(scenarios, dispatch);
        slicedRows.retainAll(part.stream().flatMap(List::stream).collect(Collectors.toSet()));
        schedule = new Schedule(
                part,
                policy.rounds(),
                experiment.get(SEED),
                forks.keySet().stream()
                        .collect(Collectors.toMap(row -> row, row -> fork(row).estimatedTime())),
                slicedRows,
                slicedRows,
                unslicedReasons);
        addNotes(experiment);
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

    private void addNotes(final Experiment experiment) {
        difference
                .filter(any -> !isUnchanged())
                .ifPresent(
                        code -> notes.add(
                                "Only " + code.classCount()
                                        + (code.classCount() == 1 ? " class differs" : " classes differ")
                                        + ". A benchmark that loads no such class ends after one round, which shortens the run; --rounds measures all."));
        if (!uncompared.isEmpty() && experiment.get(FAIL_ON_REGRESSION)) {
            notes.add(
                    "The gate cannot pass without what is not compared. After '--', set it with -bm, -t or -p, or exclude it with -e.");
        }
        final Duration duration = schedule.estimatedDuration();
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

    private static boolean isInAll(final String benchmark, final List<JarCatalog> catalogs) {
        return catalogs.stream()
                .allMatch(catalog -> catalog.benchmarks().stream()
                        .anyMatch(declared -> declared.name().equals(benchmark)));
    }

    private void validate(final Experiment experiment, final int benchmarkCount) {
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
        BASELINE.rejectIf(
                !baseline.isEmpty()
                        && forks.keySet().stream()
                                .noneMatch(row -> row.variant().equals(baseline)),
                baseline + " is not the name of a variant");
        SLURM.rejectIf(
                experiment.get(SLURM) > benchmarkCount,
                experiment.get(SLURM) + " exceeds the number of benchmarks, which is " + benchmarkCount);
        if (experiment.get(FLAMEGRAPH)) {
            ExperimentValidation.checkFlameGraph(arguments.options());
        }
    }

    private static List<List<PlannedRow>> part(
            final List<List<PlannedRow>> allScenarios, final DispatchSettings dispatch) {
        final List<List<PlannedRow>> scenarios = new ArrayList<>();
        for (int i = dispatch.part(); i < allScenarios.size(); i += dispatch.partCount()) {
            scenarios.add(allScenarios.get(i));
        }
        if (scenarios.isEmpty()) {
            throw TransportException.badRequest("part " + dispatch.part() + " has no benchmark: use fewer parts");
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
    public boolean isUnchanged() {
        return uncompared.isEmpty()
                && difference.filter(code -> code.classCount() == 0).isPresent()
                && forks.values().stream()
                        .allMatch(fork -> difference(fork)
                                .filter(code -> !code.mayReadOtherFiles(
                                        fork.benchmark().key().benchmark()))
                                .isPresent());
    }

    /** Returns the classes that could change a fork's result; empty if its benchmark must be measured anyway. */
    Optional<CodeDifference> difference(final JarFork fork) {
        return difference.filter(
                any -> !redeclaredBenchmarks.contains(fork.benchmark().key()));
    }

    @Override
    public boolean hasComparison() {
        return true;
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

    /** Maps each benchmark that some variant lacks to the variants that have it. */
    @Override
    public Map<String, String> skipped() {
        return Collections.unmodifiableMap(omissions);
    }

    /** Returns a line for each benchmark, with its iterations and the reason if it is not sliced. */
    public List<String> describeBenchmarks() {
        final List<String> lines = new ArrayList<>();
        for (final List<PlannedRow> scenario : schedule.scenarios()) {
            final PlannedRow row = scenario.get(0);
            final JarFork fork = fork(row);
            final String iterations = fork.benchmark().mode() == Mode.SingleShotTime
                    ? NumberFormats.pluralize(fork.warmUp().count(), "warm-up shot") + ", "
                            + fork.measurement().count() + " measured"
                    : (fork.isAdaptive() ? "adaptive warm-up" : "warm-up " + fork.warmUp()) + ", measurement "
                            + fork.measurement();
            final String slices = schedule.slicedRows().contains(row)
                    ? "time-sliced"
                    : Document.joinNonEmpty(
                            ": ", "not sliced", schedule.unslicedReasons().getOrDefault(row, ""));
            lines.add(row.scenarioLabel() + ": " + iterations + ", " + slices);
        }
        return lines;
    }

    JarFork fork(final PlannedRow row) {
        return Objects.requireNonNull(forks.get(row));
    }

    JarArguments arguments() {
        return arguments;
    }
}
