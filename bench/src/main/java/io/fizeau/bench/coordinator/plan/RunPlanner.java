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
 * Turns an experiment into rows. The plan depends only on the experiment, the build and the available transports, so a stored
 * experiment repeats its run. Immutable.
 */
public final class RunPlanner {
    /** The estimated time of a fork outside its iterations: two JVM starts and the verification passes. */
    public static final Duration FORK_OVERHEAD = Duration.ofMillis(2_200);

    /** The typical duration of the adaptive warm-up of a sliced closed loop or stream, and of its boundaries. */
    private static final Duration SLICED_WARM_UP = Duration.ofSeconds(3);

    /** The first default transports; the time budget excludes them last. */
    private static final List<String> PREFERRED =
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
        final List<SelectedBenchmark> workloads = workloads(experiment);
        final PlanValidation validation = new PlanValidation(experiment, workloads);
        validation.checkSupport();
        final Map<String, String> skipped = new LinkedHashMap<>();
        final Map<PlannedRow, Optional<ConfiguredTransport>> rows = new LinkedHashMap<>();
        for (final PlannedVariant variant : experiment.variants()) {
            final RowFactory factory = new RowFactory(experiment, variant, registries.apply(variant), skipped);
            workloads.stream()
                    .filter(workload -> !workload.has(Params.TRANSPORT))
                    .forEach(workload -> factory.rows(workload).forEach(row -> rows.put(row, Optional.empty())));
            final Map<PlannedRow, ConfiguredTransport> variantRows =
                    experiment.transports(variant).isEmpty()
                            ? defaultRows(factory, workloads)
                            : selectedRows(factory, workloads);
            PlanValidation.checkProperties(variant, variantRows.values());
            variantRows.forEach((row, transport) -> rows.put(row, Optional.of(transport)));
        }
        final Map<String, ConfiguredTransport> transports = new LinkedHashMap<>();
        rows.values().stream()
                .flatMap(Optional::stream)
                .forEach(transport -> transports.putIfAbsent(transport.spec().text(), transport));
        final List<PlannedRow> planned = List.copyOf(rows.keySet());
        validation.checkEffects(planned, skipped);
        validation.checkScenarios(planned);
        final long forks = planned.stream().mapToLong(PlannedRow::rounds).sum();
        final RunPlan plan = new RunPlan(
                planned,
                experiment.rounds() > 0
                        ? experiment.rounds()
                        : experiment.profile().rounds(),
                experiment.seed(),
                List.copyOf(transports.values()),
                skipped,
                Duration.ZERO,
                experiment.variants(),
                validation.baseline(planned),
                SlicePlan.NONE);
        final Map<String, Transports> byVariant = new HashMap<>();
        experiment.variants().forEach(variant -> byVariant.put(variant.name(), registries.apply(variant)));
        final SlicePlan slices =
                SlicePlan.of(experiment, plan.scenarios(), row -> Objects.requireNonNull(byVariant.get(row.variant())));
        return plan.with(
                slices,
                duration(experiment, planned, slices.sliced()::containsKey).dividedBy(forks));
    }

    /** Returns one line for each selected workload option that applies to only some of the suites. */
    public List<String> partialOptions(final Experiment experiment) {
        return new PlanValidation(experiment, workloads(experiment)).partialOptions();
    }

    private List<SelectedBenchmark> workloads(final Experiment experiment) {
        final Map<String, SelectedBenchmark> workloads = new LinkedHashMap<>();
        for (final String name : experiment.suites()) {
            for (final String benchmark : ExperimentException.at("suites", () -> catalog.find(name))) {
                workloads.putIfAbsent(
                        benchmark,
                        new SelectedBenchmark(
                                name, benchmark, Suites.forPlanning(benchmark), catalog.params(benchmark)));
            }
        }
        return List.copyOf(workloads.values());
    }

    private static Map<PlannedRow, ConfiguredTransport> selectedRows(
            final RowFactory factory, final List<SelectedBenchmark> workloads) {
        final PlannedVariant variant = factory.variant();
        final String key = variant.transport().isEmpty() ? "transports" : variant.key("transport");
        final Map<String, ConfiguredTransport> selected = new LinkedHashMap<>();
        for (final String spec : factory.experiment().transports(variant)) {
            final ConfiguredTransport transport =
                    ExperimentException.at(key, () -> factory.registry().resolve(spec));
            if (selected.put(transport.spec().text(), transport) != null) {
                throw new ExperimentException(key, "--transports names '" + spec + "' twice");
            }
        }
        final Map<PlannedRow, ConfiguredTransport> rows = new LinkedHashMap<>();
        final Set<String> measured = new HashSet<>();
        selected.forEach((spec, transport) -> {
            for (final SelectedBenchmark workload : workloads) {
                final Map<PlannedRow, ConfiguredTransport> workloadRows =
                        ExperimentException.at(key, () -> factory.selectedRows(workload, transport, selected.values()));
                rows.putAll(workloadRows);
                workloadRows
                        .values()
                        .forEach(rowTransport -> measured.addAll(
                                List.of(spec, rowTransport.spec().text())));
            }
        });
        for (final String spec : selected.keySet()) {
            if (!measured.contains(spec)) {
                throw new ExperimentException(
                        key,
                        spec + " cannot be measured: "
                                + factory.skipped().getOrDefault(spec, "no selected suite has a row for it"));
            }
        }
        return rows;
    }

    private static Map<PlannedRow, ConfiguredTransport> defaultRows(
            final RowFactory factory, final List<SelectedBenchmark> workloads) {
        final Experiment experiment = factory.experiment();
        final Map<String, List<SelectedBenchmark>> workloadsBySpec = new LinkedHashMap<>();
        final List<String> general = generalDefaults(factory.registry());
        for (final SelectedBenchmark workload : workloads) {
            if (workload.has(Params.TRANSPORT)) {
                (workload.has(SuiteTrait.OWN_DEFAULTS) ? workload.defaults(Params.TRANSPORT) : general)
                        .forEach(spec -> workloadsBySpec
                                .computeIfAbsent(spec, any -> new ArrayList<>())
                                .add(workload));
            }
        }
        final Duration budget = experiment
                .profile()
                .budget(workloads.stream().map(SelectedBenchmark::suite).toList());
        final Map<PlannedRow, ConfiguredTransport> rows = new LinkedHashMap<>();
        workloadsBySpec.forEach((spec, specWorkloads) -> {
            final Map<PlannedRow, ConfiguredTransport> candidateRows = new LinkedHashMap<>(rows);
            specWorkloads.forEach(workload -> candidateRows.putAll(factory.defaultRows(workload, spec)));
            if (candidateRows.size() == rows.size()
                    || !comparesTransports(rows.values())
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

    /** The budget never excludes the first two transports, because one alone cannot be compared. */
    private static boolean comparesTransports(final Collection<ConfiguredTransport> planned) {
        return planned.stream()
                        .filter(transport -> transport.guarantees().has(Guarantee.CROSSES_PROCESSES))
                        .map(ConfiguredTransport::spec)
                        .distinct()
                        .count()
                >= 2;
    }

    /** Returns all transports by priority: the noise floor, the preferred ones, and the ARQ protocols last. */
    private static List<String> generalDefaults(final Transports registry) {
        final Map<Boolean, List<String>> byCrossesProcesses = registry.transports().keySet().stream()
                .map(registry::resolve)
                .sorted(Comparator.comparing(RowFactory::isBuiltInArq)
                        .thenComparing(transport -> transport.guarantees().has(Guarantee.ALLOCATES)))
                .collect(Collectors.partitioningBy(
                        transport -> transport.guarantees().has(Guarantee.CROSSES_PROCESSES),
                        Collectors.mapping(transport -> transport.spec().text(), Collectors.toList())));
        final Set<String> specs = new LinkedHashSet<>(byCrossesProcesses.getOrDefault(false, List.of()));
        PREFERRED.stream()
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
        final Duration adaptive =
                row.params().containsKey(Params.RATE) ? JmhArguments.JIT_WARM_UP_ESTIMATE : SLICED_WARM_UP;
        return slicing.time()
                .multipliedBy(slicing.slices())
                .plus(slicing.warmUpTime().multipliedBy(slicing.warmUpSlices()))
                .plus(isAdaptive ? adaptive : Duration.ZERO);
    }

    private static Duration iterationTime(final Experiment experiment, final PlannedRow row) {
        final Suite suite = Suites.forPlanning(row.benchmark());
        final Duration planned = experiment.jmh().forkTime(experiment.profile(), suite);
        final String rate = row.params().get(Params.RATE);
        if (rate == null) {
            return planned;
        }
        // An iteration cannot end before its first message is sent.
        final double ratePerSecond = Math.max(Arrivals.MIN_RATE_PER_SECOND, Arrivals.parseRate(rate));
        final Duration min =
                Duration.ofMillis((long) (experiment.jmh().iterations(suite) * MS_PER_SECOND / ratePerSecond));
        return planned.compareTo(min) > 0 ? planned : min;
    }
}
