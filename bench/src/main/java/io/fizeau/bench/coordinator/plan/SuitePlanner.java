package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.DURATION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FLAMEGRAPH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.IMPAIR;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.LINK;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.METRIC;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PCAP;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SEED;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.ExperimentYaml;
import io.fizeau.bench.coordinator.experiment.JmhArguments;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.experiment.SuiteSettings;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.bench.fork.fixture.BackgroundTraffic;
import io.fizeau.bench.fork.fixture.IterationExtension;
import io.fizeau.bench.fork.fixture.ThreadSummary;
import io.fizeau.bench.fork.fixture.TrialHost;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.fork.load.ResponseTracker;
import io.fizeau.bench.protocol.WorkerPool;
import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.bench.suite.RowRequest;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.transports.link.LinkKind;
import java.time.Duration;
import java.util.ArrayList;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.Options;

/**
 * Expands an experiment into rows: the cross product of its variants, benchmarks, transports and parameters. The plan
 * depends only on the experiment, the build and the available transports, so a run can be reproduced from its stored
 * experiment. Immutable.
 */
public final class SuitePlanner implements RowCatalog {

    /** A rate that a link emulator on a slow host, and TCP under heavy loss, can sustain. */
    private static final String DEFAULT_RATE_OVER_LINK = "500";

    private final BenchmarkCatalog catalog;
    private final Function<PlannedVariant, Transports> registries;
    private final PlannedWorkload workload;
    private final boolean isTuning;

    /**
     * Creates a planner.
     *
     * @param registries returns the transports and layers of a variant, including those of its plug-ins.
     */
    public SuitePlanner(
            final BenchmarkCatalog catalog,
            final Function<PlannedVariant, Transports> registries,
            final PlannedWorkload workload) {
        this(catalog, registries, workload, true);
    }

    private SuitePlanner(
            final BenchmarkCatalog catalog,
            final Function<PlannedVariant, Transports> registries,
            final PlannedWorkload workload,
            final boolean isTuning) {
        this.isTuning = isTuning;
        this.catalog = catalog;
        this.registries = registries;
        this.workload = workload;
    }

    /** Returns the planner of {@code benchmarks.jar}, which runs each combination of options once, and confirms none. */
    public static SuitePlanner forPlainJmh() {
        return new SuitePlanner(
                BenchmarkCatalog.installed(), variant -> Transports.installed(), PlannedWorkload.NONE, false);
    }

    @Override
    public String client(final PlannedVariant variant) {
        return RowFactory.serverOptions(registries.apply(variant), variant.transport())
                .client(variant.transport());
    }

    /** Returns a plan with at least one row for every selected suite, transport and variant. */
    @Override
    public SuitePlan plan(final Experiment experiment, final RoundPolicy policy, final HostCapabilities host) {
        // A sweep lengthens each step to cover the trace.
        if (!workload.hasTrace() || experiment.kind() == ExperimentKind.SWEEP) {
            return plan(experiment, policy, host, workload);
        }
        // The times depend on the excerpt, unless the user has set them. Then the excerpt depends on them.
        final SuitePlan draft =
                plan(experiment, policy, host, workload.replayedWithin(TimingRules.MAX_REPLAY_TIME, experiment));
        final Duration time = draft.rows().stream()
                .map(row -> draft.timing(row).measurementTime())
                .min(Comparator.naturalOrder())
                .orElseThrow();
        return plan(experiment, policy, host, workload.replayedWithin(time, experiment));
    }

    private SuitePlan plan(
            final Experiment experiment,
            final RoundPolicy policy,
            final HostCapabilities host,
            final PlannedWorkload replayed) {
        final PerLinkResolver links = new PerLinkResolver(experiment, host);
        final SuiteRequest request = SuiteRequest.of(experiment, policy, host, replayed, links);
        final List<SelectedBenchmark> benchmarks = selectBenchmarks(request, links);
        final PlanValidation validation = new PlanValidation(request, benchmarks);
        validation.checkSupport();

        final Map<String, Transports> registryByVariant = new HashMap<>();
        request.variants().forEach(variant -> registryByVariant.put(variant.name(), registries.apply(variant)));
        final Function<PlannedRow, Transports> registry =
                row -> Objects.requireNonNull(registryByVariant.get(row.variant()));
        final Map<String, String> skipped = new LinkedHashMap<>();
        final Map<String, ConfiguredTransport> transports = new LinkedHashMap<>();
        final OptionGrid grid = new OptionGrid(benchmarks);
        final List<PlannedRow> selected = rows(validation, grid, skipped, transports);
        validation.checkNames(grid);
        validation.checkEffects(
                selected, skipped, transports.values().stream().anyMatch(ConfiguredTransport::isClientOnly));
        validation.checkScenarios(selected);
        final List<PlannedRow> possible = selected.stream()
                .filter(row -> isPossible(row, validation, grid, registry.apply(row), skipped))
                .toList();
        final List<PlannedRow> rows =
                withoutUnusedOrigins(isTuning ? Tuning.stage(experiment, possible, grid) : possible, grid, skipped);
        PortValidation.check(experiment, request, rows, row -> SlicePlan.transport(row, registry));

        final Map<PlannedRow, ForkPlan> forks = forks(experiment, benchmarks, rows, registry);
        final Function<PlannedRow, ForkPlan> fork = row -> Objects.requireNonNull(forks.get(row));
        final List<List<PlannedRow>> scenarios = TransportRows.scenarios(rows, request.variants());
        final SlicePlan slices = SlicePlan.of(request, scenarios, fork, registry);
        final Schedule schedule = Schedule.of(
                scenarios.stream()
                        .map(members -> slices.scenario(members, registry))
                        .toList(),
                experiment.get(SEED),
                new ForkEstimates(request.path(), fork, slices, registry).of(rows));

        final Optional<LinkKind> link = request.usesHosts() ? Optional.empty() : link(experiment, rows, host);
        if (experiment.get(FLAMEGRAPH)) {
            rows.forEach(row -> validation.checkProfiling(row, fork.apply(row).options()));
        }
        final Optional<Tuning> tuning = Tuning.of(schedule, grid);
        final Schedule certain = tuning.map(Tuning::certain).orElse(schedule);
        return new SuitePlan(
                rows.stream().filter(Set.copyOf(certain.rows())::contains).toList(),
                certain,
                validation.baseline(rows),
                skipped,
                validation.comparableMetrics(rows, experiment.get(METRIC)),
                transports.values().stream()
                        .filter(transport -> rows.stream()
                                .anyMatch(row -> TransportRows.transport(row)
                                        .equals(transport.spec().text())))
                        .toList(),
                link,
                replayed,
                slices,
                forks,
                request.isRemote() || request.usesHosts() ? Map.of() : threads(rows, registry),
                tuning,
                Stream.of(
                                links.notes(),
                                validation.partialOptionWarnings(),
                                grid.notes(),
                                link.map(new LinkRequirements(rows, false)::loadNotes)
                                        .orElse(List.of()),
                                new RowNotes(
                                                rows,
                                                request.path(),
                                                fork,
                                                registry,
                                                request.isSweep() ? List.of() : experiment.get(ExperimentKeys.SLO))
                                        .all())
                        .flatMap(List::stream)
                        .toList());
    }

    /** Skips a combination of options that its suite rejects. Any other such row is an error. */
    private static boolean isPossible(
            final PlannedRow row,
            final PlanValidation validation,
            final OptionGrid grid,
            final Transports registry,
            final Map<String, String> skipped) {
        try {
            validation.checkParams(row, registry);
            return true;
        } catch (final ExperimentException e) {
            if (!grid.isCombination(row)) {
                throw e;
            }
            skipped.put(TransportRows.transport(row), String.valueOf(e.getMessage()));
            return false;
        }
    }

    /** Only a confirmation needs the baseline of the combinations, unless it is one of them. */
    private static List<PlannedRow> withoutUnusedOrigins(
            final List<PlannedRow> rows, final OptionGrid grid, final Map<String, String> skipped) {
        final Set<String> origins = rows.stream()
                .filter(grid::isCombination)
                .map(row -> grid.origin(TransportRows.transport(row)))
                .collect(Collectors.toSet());
        skipped.forEach((spec, reason) -> {
            if (!grid.origin(spec).equals(spec) && !origins.contains(grid.origin(spec))) {
                throw new ExperimentException(
                        ExperimentYaml.JMH, "no combination of -p can be measured; " + spec + ": " + reason);
            }
        });
        return rows.stream()
                .filter(row -> TuningStage.CONFIRMATION.includes(row.params())
                        || grid.isCombination(row)
                        || !origins.contains(TransportRows.transport(row)))
                .toList();
    }

    /** Asks the suites for the layout that their forks will use. The client of a fixed request is not under test. */
    private static Map<PlannedRow, ThreadSummary> threads(
            final List<PlannedRow> rows, final Function<PlannedRow, Transports> registry) {
        final LinkRequirements links = new LinkRequirements(rows, false);
        final Map<PlannedRow, ThreadSummary> threads = new LinkedHashMap<>();
        for (final PlannedRow row : rows) {
            if (!WorkloadLabel.isRequest(row.params())) {
                Suites.forPlanning(row.benchmark())
                        .threadLayout(
                                new RowRequest(row.params(), registry.apply(row), false, false),
                                TrialHost.ofThisThread(links.usesLink(row), false))
                        .ifPresent(layout -> threads.put(row, layout.summary()));
            }
        }
        return threads;
    }

    /**
     * Returns the rows of all variants.
     *
     * @param skipped receives the reason for each spec that lacks rows.
     * @param transports receives the transports of the rows, by spec.
     */
    private List<PlannedRow> rows(
            final PlanValidation validation,
            final OptionGrid grid,
            final Map<String, String> skipped,
            final Map<String, ConfiguredTransport> transports) {
        final SuiteRequest request = validation.request();
        final WorkloadValidation workloadValidation = new WorkloadValidation(request);
        validation.benchmarks().forEach(workloadValidation::checkOptions);
        final Set<PlannedRow> rows = new LinkedHashSet<>();
        for (final PlannedVariant variant : request.variants()) {
            final RowFactory factory =
                    new RowFactory(request, variant, registries.apply(variant), skipped, validation.benchmarks(), grid);
            validation.benchmarks().stream()
                    .filter(benchmark -> !benchmark.has(Params.TRANSPORT))
                    .forEach(benchmark -> rows.addAll(factory.rows(benchmark)));
            final Map<PlannedRow, ConfiguredTransport> variantRows = transportRows(factory, validation.benchmarks());
            PlanValidation.checkProperties(variant, variantRows.values());
            variantRows.forEach((row, transport) -> {
                workloadValidation.checkSamples(row, transport, factory.registry());
                validation.checkServer(row, transport);
                rows.add(row);
                transports.putIfAbsent(transport.spec().text(), transport);
            });
        }
        return List.copyOf(rows);
    }

    private static Optional<LinkKind> link(
            final Experiment experiment, final List<PlannedRow> rows, final HostCapabilities host) {
        return ExperimentException.attributeTo(
                experiment.isDefault(LINK) ? IMPAIR.name() : LINK.name(),
                () -> new LinkRequirements(rows, experiment.get(PCAP))
                        .choose(experiment.get(LINK), host.linkAvailability()));
    }

    /** Returns the maximum rate of an iteration, limited by the response tracker's capacity and the clock resolution. */
    public static double maxRatePerSecond(final Duration iterationTime) {
        final long seconds = Math.max(1, (iterationTime.toMillis() + 999) / 1_000);
        return Math.min(Arrivals.MAX_RATE_PER_SECOND, Math.floor((double) ResponseTracker.MAX_MESSAGES / seconds));
    }

    private List<SelectedBenchmark> selectBenchmarks(final SuiteRequest request, final PerLinkResolver links) {
        for (final SuiteSettings settings : request.preset().settings()) {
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
        for (final String name : request.suitesOrDefaults()) {
            final List<SelectedBenchmark> suiteBenchmarks =
                    ExperimentException.attributeTo("suites", () -> catalog.find(name)).stream()
                            .map(benchmark -> select(request, links, name, benchmark))
                            .toList();
            // A suite may have several benchmarks, of which only some support the workload.
            final List<SelectedBenchmark> supported = suiteBenchmarks.stream()
                    .filter(benchmark -> benchmark.workload().isSupportedBy(benchmark))
                    .toList();
            supported.stream()
                    .filter(benchmark -> !request.suites().isEmpty() || benchmark.supportsImpairments())
                    .forEach(benchmark -> benchmarks.putIfAbsent(benchmark.benchmark(), benchmark));
            if (supported.isEmpty()) {
                unsupportedSuites.add(suiteBenchmarks);
            }
        }
        // Skips the preset's suites that do not support the workload.
        if (!unsupportedSuites.isEmpty() && (!request.suites().isEmpty() || benchmarks.isEmpty())) {
            throw WorkloadValidation.unsupported(unsupportedSuites.get(0));
        }
        return List.copyOf(benchmarks.values());
    }

    private SelectedBenchmark select(
            final SuiteRequest request, final PerLinkResolver links, final String suiteName, final String benchmark) {
        final SuiteSettings settings = SuiteSettings.merge(
                request.allSettings().filter(each -> each.appliesTo(benchmark)).map(links::resolve));
        return new SelectedBenchmark(
                suiteName,
                benchmark,
                Suites.forPlanning(benchmark),
                params(request, benchmark, settings),
                request.selections().stream()
                        .filter(selection -> selection.appliesTo(benchmark))
                        .toList(),
                settings,
                request.workload().withDistributionsOf(settings.sizes()));
    }

    /** Returns a benchmark's parameters. Those of an optional link are part of a row only if the row uses it. */
    private Map<String, List<String>> params(
            final SuiteRequest request, final String benchmark, final SuiteSettings settings) {
        final Map<String, List<String>> params = new LinkedHashMap<>(catalog.params(benchmark));
        final Suite suite = Suites.forPlanning(benchmark);
        if (!suite.linkUse().isRequired()) {
            params.keySet().removeAll(Params.LINK_PARAMS);
            final boolean isEmulated = !settings.impairments().isEmpty();
            // Before the probe, any path between hosts may turn out to lose packets.
            final boolean isSetForHosts =
                    request.usesHosts() && settings.params().containsKey(IterationExtension.PARAM);
            if (!isEmulated && !isSetForHosts && !request.path().hasRandomLoss()) {
                params.remove(IterationExtension.PARAM);
            }
            if (isEmulated && suite.equals(TransportSuites.OPEN_LOOP)) {
                params.put(Params.RATE, List.of(DEFAULT_RATE_OVER_LINK));
            }
        }
        if (!settings.params().containsKey(BackgroundTraffic.PARAM)) {
            params.remove(BackgroundTraffic.PARAM, List.of(BackgroundTraffic.NONE));
        }
        if (!settings.params().containsKey(WorkerPool.PARAM)) {
            params.remove(WorkerPool.PARAM, List.of(WorkerPool.NONE));
        }
        if (request.isSweep()) {
            params.replace(IterationExtension.PARAM, List.of("0s")); // the search sets the duration of each step
        }
        return params;
    }

    private Map<PlannedRow, ForkPlan> forks(
            final Experiment experiment,
            final List<SelectedBenchmark> benchmarks,
            final List<PlannedRow> rows,
            final Function<PlannedRow, Transports> registry) {
        final Duration duration = experiment.get(DURATION);
        DURATION.rejectIf(
                !duration.isZero() && benchmarks.stream().allMatch(SelectedBenchmark::hasExplicitIterationTime),
                "cannot be combined with JMH's -r: both set the measured time");
        final Map<String, TimingRules> rulesByBenchmark = new HashMap<>();
        for (final SelectedBenchmark benchmark : benchmarks) {
            final Options options = ExperimentException.attributeTo(
                    ExperimentYaml.JMH,
                    () -> JmhArguments.parse(
                            JmhArguments.withFirstValues(benchmark.settings().jmh())));
            rulesByBenchmark.put(
                    benchmark.benchmark(),
                    new TimingRules(benchmark, options, duration, experiment.get(ExperimentKeys.SLO)));
        }
        final Map<PlannedRow, ForkPlan> forks = new HashMap<>();
        for (final PlannedRow row : rows) {
            final TimingRules rules = Objects.requireNonNull(rulesByBenchmark.get(row.benchmark()));
            final ForkTiming timing =
                    rules.of(row, experiment.path().ofRow(row.params()), SlicePlan.transport(row, registry));
            ExperimentException.check(
                    ExperimentYaml.JMH,
                    () -> JmhArguments.checkRow(
                            rules.options(),
                            row.benchmark(),
                            catalog.params(row.benchmark()),
                            row.params(),
                            timing.maxIterationTime()));
            forks.put(row, new ForkPlan(rules.options(), timing));
        }
        return forks;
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
                        .addAll(transports.keySet().stream()
                                .map(factory.grid()::origin)
                                .toList());
            }
            final Set<String> measuredSpecs = measuredSpecsByKey.computeIfAbsent(key, any -> new HashSet<>());
            transports.forEach((spec, transport) -> {
                final Map<PlannedRow, ConfiguredTransport> rows = ExperimentException.attributeTo(
                        key, () -> factory.rows(benchmark, transport, transports.values()));
                rowsBySpec.computeIfAbsent(spec, any -> new LinkedHashMap<>()).putAll(rows);
                for (final ConfiguredTransport measured : rows.values()) {
                    measuredSpecs.addAll(
                            List.of(factory.grid().origin(spec), measured.spec().text()));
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
}
