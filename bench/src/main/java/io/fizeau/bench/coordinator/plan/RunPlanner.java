package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Expands an experiment into rows: the cross product of its variants, benchmarks, transports and parameters. The plan
 * depends only on the experiment, the build and the available transports, so a run can be reproduced from its stored
 * experiment. Immutable.
 */
public final class RunPlanner {
    /** The estimated time of a fork outside its iterations: two JVM starts and the verification passes. */
    public static final Duration FORK_OVERHEAD = Duration.ofMillis(2_200);

    /**
     * The typical duration of the adaptive warm-up of a time-sliced closed-loop or streaming fork, including the
     * switches between slices.
     */
    private static final Duration SLICED_WARM_UP_ESTIMATE = Duration.ofSeconds(3);

    /** The time up to which a fork is extended to cover a whole trace. */
    private static final Duration MAX_DEFAULT_REPLAY_TIME = Duration.ofSeconds(30);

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
        benchmarks.forEach(workloadValidation::checkOptions);
        final Map<String, String> skipped = new LinkedHashMap<>();
        final Map<PlannedRow, Optional<ConfiguredTransport>> rows = new LinkedHashMap<>();
        for (final PlannedVariant variant : experiment.variants()) {
            final RowFactory factory = new RowFactory(experiment, variant, registries.apply(variant), skipped);
            benchmarks.stream()
                    .filter(benchmark -> !benchmark.has(Params.TRANSPORT))
                    .forEach(benchmark -> factory.rows(benchmark).forEach(row -> rows.put(row, Optional.empty())));
            final Map<PlannedRow, ConfiguredTransport> variantRows = transportRows(factory, benchmarks);
            PlanValidation.checkProperties(variant, variantRows.values());
            variantRows.forEach(
                    (row, transport) -> workloadValidation.checkSamples(row, transport, factory.registry()));
            variantRows.forEach(validation::checkServer);
            variantRows.forEach((row, transport) -> rows.put(row, Optional.of(transport)));
        }
        final Map<String, ConfiguredTransport> transports = new LinkedHashMap<>();
        rows.values().stream()
                .flatMap(Optional::stream)
                .forEach(transport -> transports.putIfAbsent(transport.spec().text(), transport));
        final List<PlannedRow> plannedRows = List.copyOf(rows.keySet());
        validation.checkEffects(
                plannedRows, skipped, transports.values().stream().anyMatch(ConfiguredTransport::isClientOnly));
        validation.checkScenarios(plannedRows);
        final long forkCount =
                plannedRows.stream().mapToLong(PlannedRow::rounds).sum();
        final Map<String, JmhArguments> jmhByBenchmark = new HashMap<>();
        benchmarks.forEach(benchmark -> jmhByBenchmark.put(benchmark.benchmark(), jmh(benchmark)));
        final RunPlan plan = new RunPlan(
                plannedRows,
                plannedRows.stream().mapToInt(PlannedRow::rounds).max().orElseThrow(),
                experiment.seed(),
                List.copyOf(transports.values()),
                skipped,
                Duration.ZERO,
                experiment.variants(),
                validation.baseline(plannedRows),
                SlicePlan.NONE,
                jmhByBenchmark);
        final Map<String, Transports> registryByVariant = new HashMap<>();
        experiment.variants().forEach(variant -> registryByVariant.put(variant.name(), registries.apply(variant)));
        final SlicePlan slices =
                SlicePlan.of(experiment, plan, row -> Objects.requireNonNull(registryByVariant.get(row.variant())));
        return plan.withSlices(slices, duration(plan, slices).dividedBy(forkCount));
    }

    /** Returns one warning for each selected workload option that applies to only some of the suites. */
    public List<String> partialOptionWarnings(final Experiment experiment) {
        return new PlanValidation(experiment, selectBenchmarks(experiment)).partialOptionWarnings();
    }

    private List<SelectedBenchmark> selectBenchmarks(final Experiment experiment) {
        for (final SuiteSettings settings : experiment.preset().settings()) {
            if (!settings.isShared()) {
                ExperimentException.attributeTo("preset", () -> catalog.find(settings.suite()));
            }
            for (final String param : JmhArguments.params(settings.jmh()).keySet()) {
                if (!catalog.hasParam(param)) {
                    throw new ExperimentException("preset", "the preset sets -p " + param + ", which no benchmark has");
                }
            }
        }
        final Map<String, SelectedBenchmark> benchmarks = new LinkedHashMap<>();
        final List<List<SelectedBenchmark>> unsupportedSuites = new ArrayList<>();
        for (final String name : experiment.suitesOrDefaults()) {
            final List<SelectedBenchmark> suiteBenchmarks =
                    ExperimentException.attributeTo("suites", () -> catalog.find(name)).stream()
                            .map(benchmark -> select(experiment, name, benchmark))
                            .toList();
            // For example, a trace excludes the closed loop of a suite that also has an open loop.
            final List<SelectedBenchmark> supported = suiteBenchmarks.stream()
                    .filter(benchmark -> benchmark.workload().isSupportedBy(benchmark))
                    .toList();
            supported.forEach(benchmark -> benchmarks.putIfAbsent(benchmark.benchmark(), benchmark));
            if (supported.isEmpty()) {
                unsupportedSuites.add(suiteBenchmarks);
            }
        }
        // Skips the preset's suites that do not support the workload.
        if (!unsupportedSuites.isEmpty() && (!experiment.suites().isEmpty() || benchmarks.isEmpty())) {
            throw WorkloadValidation.unsupported(unsupportedSuites.get(0));
        }
        return List.copyOf(benchmarks.values());
    }

    private SelectedBenchmark select(final Experiment experiment, final String suiteName, final String benchmark) {
        final SuiteSettings settings =
                SuiteSettings.merge(experiment.allSettings().filter(each -> each.appliesTo(benchmark)));
        return new SelectedBenchmark(
                suiteName,
                benchmark,
                Suites.forPlanning(benchmark),
                catalog.params(benchmark),
                experiment.selections().stream()
                        .filter(selection -> selection.appliesTo(benchmark))
                        .toList(),
                settings,
                experiment.workload().withDistributionsOf(settings.sizes()));
    }

    /** Returns a benchmark's JMH options. The preset's measurement time is extended to cover a trace. */
    private static JmhArguments jmh(final SelectedBenchmark benchmark) {
        final SuiteSettings settings = benchmark.settings();
        final JmhArguments jmh =
                ExperimentException.attributeTo("jmh", () -> JmhArguments.parse(settings.jmh(), settings.warmup()));
        long replayMs = 0;
        for (final PlannedSizes sizes : benchmark.workload().sizes()) {
            for (final String rate : settings.rates()) {
                replayMs = Math.max(replayMs, sizes.replayTime(rate).toMillis());
            }
        }
        replayMs = Math.min(replayMs, MAX_DEFAULT_REPLAY_TIME.toMillis());
        if (replayMs <= jmh.measurementTime().convertTo(TimeUnit.MILLISECONDS)
                || benchmark.selections().stream().anyMatch(each -> JmhArguments.contains(each.jmh(), "-r"))) {
            return jmh;
        }
        final List<String> arguments = new ArrayList<>(settings.jmh());
        arguments.addAll(List.of("-r", replayMs + "ms"));
        return JmhArguments.parse(arguments, settings.warmup());
    }

    /**
     * Returns the rows of the benchmarks that have a transport, ordered by transport. A default transport may have no
     * row, but one that the user selected must have one.
     */
    private static Map<PlannedRow, ConfiguredTransport> transportRows(
            final RowFactory factory, final List<SelectedBenchmark> benchmarks) {
        final Map<String, Map<PlannedRow, ConfiguredTransport>> rowsBySpec = new LinkedHashMap<>();
        final Map<String, Set<String>> selectedSpecsByKey = new LinkedHashMap<>();
        final Map<String, Set<String>> measuredSpecsByKey = new HashMap<>();
        for (final SelectedBenchmark benchmark : benchmarks) {
            final Optional<String> selectionKey = factory.transportKey(benchmark);
            final String key = selectionKey.orElse("preset");
            final Map<String, ConfiguredTransport> transports = factory.transports(benchmark, key);
            if (selectionKey.isPresent()) {
                selectedSpecsByKey
                        .computeIfAbsent(key, any -> new LinkedHashSet<>())
                        .addAll(transports.keySet());
            }
            final Set<String> measuredSpecs = measuredSpecsByKey.computeIfAbsent(key, any -> new HashSet<>());
            transports.forEach((spec, transport) -> {
                final Map<PlannedRow, ConfiguredTransport> rows = ExperimentException.attributeTo(
                        key, () -> factory.rows(benchmark, transport, transports.values()));
                rowsBySpec.computeIfAbsent(spec, any -> new LinkedHashMap<>()).putAll(rows);
                for (final ConfiguredTransport measured : rows.values()) {
                    measuredSpecs.addAll(List.of(spec, measured.spec().text()));
                }
            });
        }
        selectedSpecsByKey.forEach((key, specs) -> {
            for (final String spec : specs) {
                if (!measuredSpecsByKey.getOrDefault(key, Set.of()).contains(spec)) {
                    throw new ExperimentException(
                            key,
                            spec + " cannot be measured: "
                                    + factory.skipped().getOrDefault(spec, "no selected suite has a row for it"));
                }
            }
        });
        final Map<PlannedRow, ConfiguredTransport> rows = new LinkedHashMap<>();
        rowsBySpec.values().forEach(rows::putAll);
        return rows;
    }

    private static Duration duration(final RunPlan plan, final SlicePlan slices) {
        Duration duration = Duration.ZERO;
        for (final PlannedRow row : plan.rows()) {
            final Slicing slicing = slices.slicedRows().get(row);
            final Duration forkTime =
                    slicing == null ? iterationTime(row, plan.jmh(row)) : slicedTime(row, plan.jmh(row), slicing);
            duration = duration.plus(forkTime.plus(FORK_OVERHEAD).multipliedBy(row.rounds()));
        }
        return duration;
    }

    private static Duration slicedTime(final PlannedRow row, final JmhArguments jmh, final Slicing slicing) {
        final Duration adaptiveWarmUpTime =
                row.params().containsKey(Params.RATE) ? JmhArguments.JIT_WARM_UP_ESTIMATE : SLICED_WARM_UP_ESTIMATE;
        return slicing.sliceTime()
                .multipliedBy(slicing.slices())
                .plus(slicing.warmUpTime().multipliedBy(slicing.warmUpSlices()))
                .plus(jmh.warmUpLimit().isZero() ? Duration.ZERO : adaptiveWarmUpTime);
    }

    private static Duration iterationTime(final PlannedRow row, final JmhArguments jmh) {
        final Suite suite = Suites.forPlanning(row.benchmark());
        final Duration extension = suite.minIterationTime(row.params())
                .minusMillis(jmh.measurementTime().convertTo(TimeUnit.MILLISECONDS));
        final Duration plannedDuration = jmh.forkTime(suite)
                .plus(extension.isNegative() ? Duration.ZERO : extension.multipliedBy(jmh.measurementIterations()));
        final String rate = row.params().get(Params.RATE);
        if (rate == null) {
            return plannedDuration;
        }
        // An iteration cannot end before its first message is sent.
        final double ratePerSecond = Math.max(Arrivals.MIN_RATE_PER_SECOND, Arrivals.parseRate(rate));
        final Duration minDuration = Duration.ofMillis((long) (jmh.iterations(suite) * MS_PER_SECOND / ratePerSecond));
        return plannedDuration.compareTo(minDuration) > 0 ? plannedDuration : minDuration;
    }
}
