package io.fizeau.bench.coordinator.jar;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.BASELINE;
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
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.options.Options;

/** The benchmarks that all variants have, and the settings of their forks. Immutable. */
public final class JarPlan implements RowPlan {
    /** The time to start two JVMs, for JMH's runner and for its fork. */
    private static final Duration START_TIME = Duration.ofMillis(1_200);

    private final JarArguments arguments;
    private final Map<PlannedRow, JarFork> forks = new LinkedHashMap<>();
    private final Map<String, String> omissions = new LinkedHashMap<>();
    private final Set<String> uncompared = new TreeSet<>();
    private final Schedule schedule;
    private final String baseline;

    /**
     * Plans a run. All variants use the iterations that the annotations of the last one declare.
     *
     * @param dispatch selects every n-th benchmark. Its parts cover each benchmark once.
     * @throws TransportException if the variants have no selected benchmark in common.
     */
    JarPlan(
            final List<JarCatalog> catalogs,
            final Experiment experiment,
            final RoundPolicy policy,
            final DispatchSettings dispatch) {
        this.arguments = experiment.jarArguments();
        this.baseline = experiment.get(BASELINE);
        final Map<RowKey, Map<JarCatalog, JarBenchmark>> benchmarks = select(catalogs);
        final JarRows names = new JarRows(benchmarks.keySet());
        final List<List<PlannedRow>> scenarios = new ArrayList<>();
        final Set<PlannedRow> slicedRows = new HashSet<>();
        final Map<PlannedRow, String> unslicedReasons = new HashMap<>();
        benchmarks.forEach((key, byVariant) -> {
            if (byVariant.size() < catalogs.size()) {
                omissions.put(
                        names.name(key),
                        "only in "
                                + byVariant.keySet().stream()
                                        .map(catalog -> catalog.variant().name())
                                        .collect(Collectors.joining(" and ")));
                return;
            }
            final JarBenchmark last = Objects.requireNonNull(byVariant.get(catalogs.get(catalogs.size() - 1)));
            final List<PlannedRow> rows = addRows(key, names.name(key), byVariant, last, policy.rounds());
            scenarios.add(rows);
            if (policy.isSliced()) {
                unslicedReason(last, catalogs)
                        .ifPresentOrElse(
                                reason -> rows.forEach(row -> unslicedReasons.put(row, reason)),
                                () -> slicedRows.addAll(rows));
            }
        });
        benchmarks.keySet().stream()
                .map(RowKey::benchmark)
                .filter(name -> isInAll(name, catalogs))
                .forEach(uncompared::add);
        forks.keySet().forEach(row -> uncompared.remove(row.benchmark()));
        validate(experiment, scenarios.size());
        schedule = new Schedule(
                part(scenarios, dispatch),
                policy.rounds(),
                experiment.get(SEED),
                meanForkTime(),
                slicedRows,
                unslicedReasons);
    }

    private Map<RowKey, Map<JarCatalog, JarBenchmark>> select(final List<JarCatalog> catalogs) {
        final Map<RowKey, Map<JarCatalog, JarBenchmark>> benchmarks = new LinkedHashMap<>();
        for (final JarCatalog catalog : catalogs) {
            for (final BenchmarkListEntry entry : catalog.entries()) {
                if (arguments.selects(entry.getUsername())) {
                    for (final JarBenchmark benchmark : JarBenchmark.expand(entry, arguments.options())) {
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
            final JarBenchmark last,
            final int rounds) {
        final Options options = arguments.options();
        final List<PlannedRow> rows = new ArrayList<>();
        byVariant.forEach((catalog, benchmark) -> {
            final Map<String, String> params = new TreeMap<>(key.params());
            params.put(Variant.PARAMETER, catalog.variant().name());
            final PlannedRow row =
                    new PlannedRow(key.benchmark(), params, catalog.variant().name(), label, rounds);
            rows.add(row);
            forks.put(
                    row,
                    new JarFork(
                            catalog.variant(),
                            benchmark,
                            last.warmUp(options),
                            last.measurement(options),
                            last.timeout(options)));
        });
        return rows;
    }

    private Optional<String> unslicedReason(final JarBenchmark benchmark, final List<JarCatalog> catalogs) {
        if (benchmark.mode() == Mode.SingleShotTime) {
            return Optional.of("a single shot cannot be divided");
        }
        if (catalogs.stream()
                .anyMatch(catalog -> catalog.withIterationFixture()
                        .contains(benchmark.entry().getUsername()))) {
            return Optional.of("its setup or teardown at Level.Iteration would run for each slice");
        }
        final boolean actsOnIterations = !arguments.options().getProfilers().isEmpty()
                || arguments.options().shouldDoGC().orElse(false);
        return actsOnIterations ? Optional.of("-prof and -gc act on every iteration") : Optional.empty();
    }

    private static boolean isInAll(final String benchmark, final List<JarCatalog> catalogs) {
        return catalogs.stream()
                .allMatch(catalog -> catalog.entries().stream()
                        .anyMatch(entry -> entry.getUsername().equals(benchmark)));
    }

    private void validate(final Experiment experiment, final int benchmarkCount) {
        if (forks.isEmpty()) {
            throw TransportException.badRequest(
                    omissions.isEmpty()
                            ? "no benchmark matches the arguments after '--': --dry-run without them lists all benchmarks"
                            : "the variants have no benchmark in common with the same mode, threads and parameters");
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

    private Duration meanForkTime() {
        Duration total = Duration.ZERO;
        for (final JarFork fork : forks.values()) {
            total = total.plus(START_TIME);
            if (fork.benchmark().mode() != Mode.SingleShotTime) {
                total = total.plus(fork.warmUp().total())
                        .plus(fork.measurement().total());
            }
        }
        return total.dividedBy(forks.size());
    }

    @Override
    public String baseline() {
        return baseline;
    }

    @Override
    public boolean hasComparison() {
        return true;
    }

    @Override
    public Set<String> comparableMetrics() {
        final Set<String> ids =
                new LinkedHashSet<>(List.of(Metrics.TIME.id(), Metrics.THROUGHPUT.id(), Metrics.JVM_ALLOCATION.id()));
        ids.addAll(Metrics.PERCENTILES);
        return ids;
    }

    @Override
    public Schedule schedule() {
        return schedule;
    }

    /** Returns the benchmarks that all variants have, but whose mode, threads or parameters changed. */
    @Override
    public Set<String> uncompared() {
        return Collections.unmodifiableSet(uncompared);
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
                    : "warm-up " + fork.warmUp() + ", measurement " + fork.measurement();
            final String slices = schedule.slicedRows().contains(row)
                    ? "in slices of " + fork.measurement().sliceTime().toMillis() + " ms"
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
