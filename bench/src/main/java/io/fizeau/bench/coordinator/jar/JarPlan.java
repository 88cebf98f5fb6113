package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.coordinator.runner.ForkJvm;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.Document;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Variant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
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

/** The benchmarks that all variants have, and the settings of their forks. Not thread-safe. */
public final class JarPlan {
    /** The time to start two JVMs, for JMH's runner and for its fork. */
    private static final Duration START_TIME = Duration.ofMillis(1_200);

    private final JarArguments arguments;
    private final Map<PlannedRow, JarFork> forks = new LinkedHashMap<>();
    private final Map<String, String> omissions = new LinkedHashMap<>();
    private final Set<String> uncompared = new TreeSet<>();
    private Schedule schedule; // replaced by retainPart

    /**
     * Plans a run. All variants use the iterations that the annotations of the last one declare.
     *
     * @param isSliced whether to use time slices where possible.
     * @throws TransportException if the variants have no selected benchmark in common, or a fork's JVM does not start.
     */
    public JarPlan(
            final List<JarCatalog> catalogs,
            final JarArguments arguments,
            final int rounds,
            final long seed,
            final boolean isSliced) {
        this.arguments = arguments;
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
            final List<PlannedRow> rows = addRows(key, names.name(key), byVariant, last, rounds);
            scenarios.add(rows);
            if (isSliced) {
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
        validate();
        schedule = new Schedule(scenarios, rounds, seed, meanForkTime(), slicedRows, unslicedReasons);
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

    /** Throws a {@link TransportException} if a benchmark that all variants have would escape a regression gate. */
    public void requireAllCompared() {
        if (!uncompared.isEmpty()) {
            throw TransportException.badRequest(
                    "the gate cannot compare " + String.join(", ", uncompared)
                            + ", whose mode, threads or parameters changed: after '--', set them with -bm, -t or -p, or exclude it with -e");
        }
    }

    private void validate() {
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
        for (final JarFork fork : forks.values()) {
            ForkJvm.checkStart(
                    fork.benchmark().java(fork.variant()), fork.benchmark().jvmArgs(fork.variant()));
        }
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

    /** Keeps every n-th benchmark, with all its variants. The parts from 0 to {@code partCount - 1} cover each benchmark once. */
    public void retainPart(final int part, final int partCount) {
        final List<List<PlannedRow>> scenarios = new ArrayList<>();
        for (int i = part; i < schedule.scenarios().size(); i += partCount) {
            scenarios.add(schedule.scenarios().get(i));
        }
        if (scenarios.isEmpty()) {
            throw TransportException.badRequest("part " + part + " has no benchmark: use fewer parts");
        }
        schedule = new Schedule(
                scenarios,
                schedule.rounds(),
                schedule.seed(),
                schedule.forkTime(),
                schedule.slicedRows(),
                schedule.unslicedReasons());
    }

    /** Returns the rows and their order. */
    public Schedule schedule() {
        return schedule;
    }

    /** Returns the benchmarks that all variants have, but whose mode, threads or parameters changed. */
    public Set<String> uncompared() {
        return Collections.unmodifiableSet(uncompared);
    }

    /** Maps each benchmark that some variant lacks to the variants that have it. */
    public Map<String, String> omissions() {
        return Collections.unmodifiableMap(omissions);
    }

    /** Returns a line for each benchmark, with its iterations and the reason if it is not sliced. */
    public List<String> describeBenchmarks() {
        final List<String> lines = new ArrayList<>();
        for (final List<PlannedRow> scenario : schedule.scenarios()) {
            final PlannedRow row = scenario.get(0);
            final JarFork fork = fork(row);
            final String iterations = fork.benchmark().mode() == Mode.SingleShotTime
                    ? fork.warmUp().count() + " warm-up shots, "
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
