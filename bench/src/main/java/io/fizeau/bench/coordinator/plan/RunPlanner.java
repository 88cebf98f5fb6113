package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.SuiteTrait;
import io.fizeau.results.suite.Suites;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Expands an experiment into rows. The plan depends only on the experiment, the build and the available transports, so
 * a run can be reproduced from its stored experiment. Immutable.
 */
public final class RunPlanner {
    /** The estimated time of a fork outside its iterations: two JVM starts and the verification passes. */
    public static final Duration FORK_OVERHEAD = Duration.ofMillis(2_200);

    /**
     * The typical duration of the adaptive warm-up of a time-sliced closed-loop or streaming fork, including the
     * switches between slices.
     */
    private static final Duration SLICED_WARM_UP_ESTIMATE = Duration.ofSeconds(3);

    /**
     * The default transports with the highest priority. They are the last to be skipped if the time budget is exceeded.
     */
    private static final List<String> PREFERRED_TRANSPORTS =
            List.of("tcp-nio", "aeron-udp", "aeron-ipc", "tcp-blocking", "tcp-nio?wait=select");

    private static final double MS_PER_SECOND = 1e3;

    private final BenchmarkCatalog catalog;
    private final Function<PlannedVariant, Transports> registries;

    /**
     * Creates a planner.
     *
     * @param registries returns the transports and layers of a variant, including those of its plug-ins.
     */
    public RunPlanner(final BenchmarkCatalog catalog, final Function<PlannedVariant, Transports> registries) {
        this.catalog = catalog;
        this.registries = registries;
    }

    /**
     * Returns a plan with at least one row for every selected suite, transport and variant.
     *
     * @throws ExperimentException if a name is unknown, options contradict each other, or an option would have no effect.
     */
    public RunPlan plan(final Experiment experiment) {
        final List<SelectedBenchmark> benchmarks = selectBenchmarks(experiment);
        final PlanValidation validation = new PlanValidation(experiment, benchmarks);
        validation.checkSupport();
        final WorkloadValidation workloadValidation = new WorkloadValidation(experiment);
        workloadValidation.checkOptions();
        final Map<String, String> skipped = new LinkedHashMap<>();
        final Map<PlannedRow, Optional<ConfiguredTransport>> rows = new LinkedHashMap<>();
        for (final PlannedVariant variant : experiment.variants()) {
            final RowFactory factory = new RowFactory(experiment, variant, registries.apply(variant), skipped);
            benchmarks.stream()
                    .filter(benchmark -> !benchmark.has(Params.TRANSPORT))
                    .forEach(benchmark -> factory.rows(benchmark).forEach(row -> rows.put(row, Optional.empty())));
            final Map<PlannedRow, ConfiguredTransport> variantRows =
                    experiment.transports(variant).isEmpty()
                            ? defaultRows(factory, benchmarks)
                            : selectedRows(factory, benchmarks);
            PlanValidation.checkProperties(variant, variantRows.values());
            variantRows.forEach(
                    (row, transport) -> workloadValidation.checkSamples(row, transport, factory.registry()));
            variantRows.forEach((row, transport) -> rows.put(row, Optional.of(transport)));
        }
        final Map<String, ConfiguredTransport> transports = new LinkedHashMap<>();
        rows.values().stream()
                .flatMap(Optional::stream)
                .forEach(transport -> transports.putIfAbsent(transport.spec().text(), transport));
        final List<PlannedRow> plannedRows = List.copyOf(rows.keySet());
        validation.checkEffects(plannedRows, skipped);
        validation.checkScenarios(plannedRows);
        final long forkCount =
                plannedRows.stream().mapToLong(PlannedRow::rounds).sum();
        final RunPlan plan = new RunPlan(
                plannedRows,
                experiment.rounds() > 0
                        ? experiment.rounds()
                        : experiment.profile().rounds(),
                experiment.seed(),
                List.copyOf(transports.values()),
                skipped,
                Duration.ZERO,
                experiment.variants(),
                validation.baseline(plannedRows),
                SlicePlan.NONE);
        final Map<String, Transports> registryByVariant = new HashMap<>();
        experiment.variants().forEach(variant -> registryByVariant.put(variant.name(), registries.apply(variant)));
        final SlicePlan slices = SlicePlan.of(
                experiment, plan.scenarios(), row -> Objects.requireNonNull(registryByVariant.get(row.variant())));
        return plan.withSlices(
                slices,
                duration(experiment, plannedRows, slices.slicedRows()::containsKey)
                        .dividedBy(forkCount));
    }

    /** Returns one warning for each selected workload option that applies to only some of the suites. */
    public List<String> partialOptionWarnings(final Experiment experiment) {
        return new PlanValidation(experiment, selectBenchmarks(experiment)).partialOptionWarnings();
    }

    private List<SelectedBenchmark> selectBenchmarks(final Experiment experiment) {
        final Map<String, SelectedBenchmark> benchmarks = new LinkedHashMap<>();
        for (final String name : experiment.suites()) {
            final List<SelectedBenchmark> suiteBenchmarks =
                    ExperimentException.attributeTo("suites", () -> catalog.find(name)).stream()
                            .map(benchmark -> new SelectedBenchmark(
                                    name, benchmark, Suites.forPlanning(benchmark), catalog.params(benchmark)))
                            .toList();
            new WorkloadValidation(experiment)
                    .supported(suiteBenchmarks)
                    .forEach(benchmark -> benchmarks.putIfAbsent(benchmark.benchmark(), benchmark));
        }
        return List.copyOf(benchmarks.values());
    }

    private static Map<PlannedRow, ConfiguredTransport> selectedRows(
            final RowFactory factory, final List<SelectedBenchmark> benchmarks) {
        final PlannedVariant variant = factory.variant();
        final String key = variant.transport().isEmpty() ? "transports" : variant.key("transport");
        final Map<String, ConfiguredTransport> selectedTransports = new LinkedHashMap<>();
        for (final String spec : factory.experiment().transports(variant)) {
            final ConfiguredTransport transport = ExperimentException.attributeTo(
                    key, () -> factory.registry().resolve(spec));
            if (selectedTransports.put(transport.spec().text(), transport) != null) {
                throw new ExperimentException(key, "--transports names '" + spec + "' twice");
            }
        }
        final Map<PlannedRow, ConfiguredTransport> rows = new LinkedHashMap<>();
        final Set<String> measuredSpecs = new HashSet<>();
        selectedTransports.forEach((spec, transport) -> {
            for (final SelectedBenchmark benchmark : benchmarks) {
                final Map<PlannedRow, ConfiguredTransport> benchmarkRows = ExperimentException.attributeTo(
                        key, () -> factory.selectedRows(benchmark, transport, selectedTransports.values()));
                rows.putAll(benchmarkRows);
                benchmarkRows
                        .values()
                        .forEach(rowTransport -> measuredSpecs.addAll(
                                List.of(spec, rowTransport.spec().text())));
            }
        });
        for (final String spec : selectedTransports.keySet()) {
            if (!measuredSpecs.contains(spec)) {
                throw new ExperimentException(
                        key,
                        spec + " cannot be measured: "
                                + factory.skipped().getOrDefault(spec, "no selected suite has a row for it"));
            }
        }
        return rows;
    }

    private static Map<PlannedRow, ConfiguredTransport> defaultRows(
            final RowFactory factory, final List<SelectedBenchmark> benchmarks) {
        final Experiment experiment = factory.experiment();
        final Map<String, List<SelectedBenchmark>> benchmarksBySpec = new LinkedHashMap<>();
        final List<String> defaultSpecs = defaultSpecsByPriority(factory.registry());
        for (final SelectedBenchmark benchmark : benchmarks) {
            if (benchmark.has(Params.TRANSPORT)) {
                (benchmark.has(SuiteTrait.OWN_DEFAULTS) ? benchmark.defaults(Params.TRANSPORT) : defaultSpecs)
                        .forEach(spec -> benchmarksBySpec
                                .computeIfAbsent(spec, any -> new ArrayList<>())
                                .add(benchmark));
            }
        }
        final Duration budget = experiment
                .profile()
                .budget(benchmarks.stream().map(SelectedBenchmark::suite).toList());
        final Map<PlannedRow, ConfiguredTransport> rows = new LinkedHashMap<>();
        benchmarksBySpec.forEach((spec, specBenchmarks) -> {
            final Map<PlannedRow, ConfiguredTransport> candidateRows = new LinkedHashMap<>(rows);
            specBenchmarks.forEach(benchmark -> candidateRows.putAll(factory.defaultRows(benchmark, spec)));
            if (candidateRows.size() == rows.size()
                    || !hasTwoComparableTransports(rows.values())
                    || duration(experiment, candidateRows.keySet(), row -> false)
                                    .compareTo(budget)
                            <= 0) {
                rows.putAll(candidateRows);
            } else {
                factory.skipped()
                        .put(
                                spec,
                                "exceeds the " + experiment.profile().label() + " profile's budget of "
                                        + budget.toSeconds() + " s" + (experiment.hasVariants() ? " per variant" : "")
                                        + "; select with --transports");
            }
        });
        return rows;
    }

    /**
     * Returns whether at least two inter-process transports are planned. The time budget never excludes the first two,
     * because a comparison needs both.
     */
    private static boolean hasTwoComparableTransports(final Collection<ConfiguredTransport> plannedTransports) {
        return plannedTransports.stream()
                        .filter(transport -> transport.guarantees().has(Guarantee.CROSSES_PROCESSES))
                        .map(ConfiguredTransport::spec)
                        .distinct()
                        .count()
                >= 2;
    }

    /**
     * Returns the specs of all transports in priority order: the noise floor first, then the preferred transports, then
     * the others, with the ARQ protocols last.
     */
    private static List<String> defaultSpecsByPriority(final Transports registry) {
        final Map<Boolean, List<String>> byCrossesProcesses = registry.transports().keySet().stream()
                .map(registry::resolve)
                .sorted(Comparator.comparing(RowFactory::isBuiltInArq)
                        .thenComparing(transport -> transport.guarantees().has(Guarantee.ALLOCATES)))
                .collect(Collectors.partitioningBy(
                        transport -> transport.guarantees().has(Guarantee.CROSSES_PROCESSES),
                        Collectors.mapping(transport -> transport.spec().text(), Collectors.toList())));
        final Set<String> specs = new LinkedHashSet<>(byCrossesProcesses.getOrDefault(false, List.of()));
        PREFERRED_TRANSPORTS.stream()
                .filter(spec -> registry.transports()
                        .containsKey(TransportSpec.parse(spec).transport().name()))
                .forEach(specs::add);
        specs.addAll(byCrossesProcesses.getOrDefault(true, List.of()));
        return List.copyOf(specs);
    }

    private static Duration duration(
            final Experiment experiment, final Collection<PlannedRow> rows, final Predicate<PlannedRow> isSliced) {
        return rows.stream()
                .map(row -> (isSliced.test(row) ? slicedTime(experiment, row) : iterationTime(experiment, row))
                        .plus(FORK_OVERHEAD)
                        .multipliedBy(row.rounds()))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration slicedTime(final Experiment experiment, final PlannedRow row) {
        final Slicing slicing = Slicing.of(row, experiment.profile(), experiment.jmh());
        final boolean isAdaptive = !experiment
                .jmh()
                .warmUpLimit(experiment.profile(), Suites.forPlanning(row.benchmark()))
                .isZero();
        final Duration adaptiveWarmUpTime =
                row.params().containsKey(Params.RATE) ? JmhArguments.JIT_WARM_UP_ESTIMATE : SLICED_WARM_UP_ESTIMATE;
        return slicing.sliceTime()
                .multipliedBy(slicing.slices())
                .plus(slicing.warmUpTime().multipliedBy(slicing.warmUpSlices()))
                .plus(isAdaptive ? adaptiveWarmUpTime : Duration.ZERO);
    }

    private static Duration iterationTime(final Experiment experiment, final PlannedRow row) {
        final Suite suite = Suites.forPlanning(row.benchmark());
        final Duration plannedDuration = experiment.jmh().forkTime(experiment.profile(), suite);
        final String rate = row.params().get(Params.RATE);
        if (rate == null) {
            return plannedDuration;
        }
        // An iteration cannot end before its first message is sent.
        final double ratePerSecond = Math.max(Arrivals.MIN_RATE_PER_SECOND, Arrivals.parseRate(rate));
        final Duration minDuration =
                Duration.ofMillis((long) (experiment.jmh().iterations(suite) * MS_PER_SECOND / ratePerSecond));
        return plannedDuration.compareTo(minDuration) > 0 ? plannedDuration : minDuration;
    }
}
