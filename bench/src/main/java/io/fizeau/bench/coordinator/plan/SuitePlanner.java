package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.DURATION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FLAMEGRAPH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.IMPAIR;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.LINK;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.METRIC;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PCAP;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SEED;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TAIL_DURATION;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentYaml;
import io.fizeau.bench.coordinator.experiment.JmhArguments;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.experiment.SuiteSettings;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.bench.fork.fixture.BackgroundTraffic;
import io.fizeau.bench.fork.fixture.IterationExtension;
import io.fizeau.bench.fork.fixture.IterationTimes;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.ThreadSummary;
import io.fizeau.bench.fork.fixture.TrialHost;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.fork.load.ResponseTracker;
import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.bench.suite.RowRequest;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.transports.link.LinkKind;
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
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Expands an experiment into rows: the cross product of its variants, benchmarks, transports and parameters. The plan
 * depends only on the experiment, the build and the available transports, so a run can be reproduced from its stored
 * experiment. Immutable.
 */
public final class SuitePlanner implements RowCatalog {
    /** The estimated time of a fork outside its iterations: two JVM starts and the verification passes. */
    public static final Duration FORK_OVERHEAD = Duration.ofMillis(2_200);

    /**
     * The typical duration of the adaptive warm-up of a time-sliced closed-loop or streaming fork, including the
     * switches between slices. With a fixed warm-up, a fork waits about as long for the JIT compilers.
     */
    private static final Duration SLICED_WARM_UP_ESTIMATE = Duration.ofSeconds(3);

    /**
     * What the adaptive warm-up of a plug-in takes in addition, because the JIT compilers work much longer on a library. In the
     * reference runs, {@code tcp-nio} settles within 2 s, Netty within 7 s, and gRPC after 8 s or never.
     */
    private static final Duration PLUGIN_WARM_UP_ESTIMATE = Duration.ofSeconds(6);

    /** The time up to which a fork is extended to cover a whole trace. */
    private static final Duration MAX_DEFAULT_REPLAY_TIME = Duration.ofSeconds(30);

    /** The round trips of a fork outside its iterations: the handshake, the verification passes and the control messages. */
    private static final int SETUP_ROUND_TRIPS = 20;
    /** What an unsliced fork adds: it waits for the JIT compilers, or sets up its link and reads the counters. */
    private static final Duration UNSLICED_OVERHEAD = Duration.ofSeconds(2);

    /** A rate that a link emulator on a slow host, and TCP under heavy loss, can sustain. */
    private static final String DEFAULT_RATE_OVER_LINK = "500";

    /** A row that needs a longer iteration is measured that long only on request. */
    private static final Duration MAX_DEFAULT_SETTLING_TIME = Duration.ofMinutes(2);

    private static final double MS_PER_SECOND = 1e3;

    private final BenchmarkCatalog catalog;
    private final Function<PlannedVariant, Transports> registries;
    private final PlannedWorkload workload;

    /**
     * Creates a planner.
     *
     * @param registries returns the transports and layers of a variant, including those of its plug-ins.
     */
    public SuitePlanner(
            final BenchmarkCatalog catalog,
            final Function<PlannedVariant, Transports> registries,
            final PlannedWorkload workload) {
        this.catalog = catalog;
        this.registries = registries;
        this.workload = workload;
    }

    @Override
    public String client(final PlannedVariant variant) {
        return RowFactory.serverOptions(registries.apply(variant), variant.transport())
                .client(variant.transport());
    }

    /** Returns a plan with at least one row for every selected suite, transport and variant. */
    @Override
    public SuitePlan plan(final Experiment experiment, final RoundPolicy policy, final HostCapabilities host) {
        final PerLinkResolver links = new PerLinkResolver(experiment, host);
        final SuiteRequest request = SuiteRequest.of(experiment, policy, host, workload, links);
        final List<SelectedBenchmark> benchmarks = selectBenchmarks(request, links);
        final PlanValidation validation = new PlanValidation(request, benchmarks);
        validation.checkSupport();

        final Map<String, Transports> registryByVariant = new HashMap<>();
        request.variants().forEach(variant -> registryByVariant.put(variant.name(), registries.apply(variant)));
        final Function<PlannedRow, Transports> registry =
                row -> Objects.requireNonNull(registryByVariant.get(row.variant()));
        final Map<String, String> skipped = new LinkedHashMap<>();
        final Map<String, ConfiguredTransport> transports = new LinkedHashMap<>();
        final List<PlannedRow> rows = rows(validation, skipped, transports);
        validation.checkEffects(
                rows, skipped, transports.values().stream().anyMatch(ConfiguredTransport::isClientOnly));
        validation.checkScenarios(rows);
        rows.forEach(row -> validation.checkParams(row, registry.apply(row)));
        PortValidation.check(experiment, request, rows, row -> SlicePlan.transport(row, registry));

        final Map<PlannedRow, JmhArguments> jmhByRow =
                jmhByRow(benchmarks, rows, request.path(), experiment.get(DURATION));
        jmhByRow.replaceAll((row, arguments) -> SlicePlan.transport(row, registry)
                .map(Suites.forPlanning(row.benchmark())::primingTime)
                .map(time -> arguments.withPriming(Suites.forPlanning(row.benchmark()), time))
                .orElse(arguments));
        jmhByRow.forEach((row, arguments) -> ExperimentException.check(
                ExperimentYaml.JMH,
                () -> JmhArguments.checkRow(
                        arguments.options(),
                        row.benchmark(),
                        catalog.params(row.benchmark()),
                        row.params(),
                        arguments.maxIterationTime(Suites.forPlanning(row.benchmark())))));
        final Function<PlannedRow, JmhArguments> jmh = row -> Objects.requireNonNull(jmhByRow.get(row));
        final List<List<PlannedRow>> scenarios = TransportRows.scenarios(rows, request.variants());
        final SlicePlan slices = SlicePlan.of(request, scenarios, jmh, registry);
        final Schedule schedule = new Schedule(
                scenarios,
                rows.stream().mapToInt(PlannedRow::rounds).max().orElseThrow(),
                experiment.get(SEED),
                forkTimes(rows, request.path(), jmh, slices, registry),
                slices.slicedRows().keySet(),
                slices.withForeignProcess(registry),
                slices.exclusionReasons());

        final Optional<LinkKind> link = request.usesHosts() ? Optional.empty() : link(experiment, rows, host);
        if (experiment.get(FLAMEGRAPH)) {
            rows.forEach(row -> validation.checkProfiling(row, jmh.apply(row)));
        }
        return new SuitePlan(
                rows,
                schedule,
                validation.baseline(rows),
                skipped,
                validation.comparableMetrics(rows, experiment.get(METRIC)),
                List.copyOf(transports.values()),
                link,
                workload,
                slices,
                jmhByRow,
                request.isRemote() || request.usesHosts() ? Map.of() : threads(rows, registry),
                Stream.of(
                                links.notes(),
                                validation.partialOptionWarnings(),
                                new RowNotes(rows, request.path(), jmh, registry).all())
                        .flatMap(List::stream)
                        .toList());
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
            final Map<String, String> skipped,
            final Map<String, ConfiguredTransport> transports) {
        final SuiteRequest request = validation.request();
        final WorkloadValidation workloadValidation = new WorkloadValidation(request);
        validation.benchmarks().forEach(workloadValidation::checkOptions);
        final Set<PlannedRow> rows = new LinkedHashSet<>();
        for (final PlannedVariant variant : request.variants()) {
            final RowFactory factory =
                    new RowFactory(request, variant, registries.apply(variant), skipped, validation.benchmarks());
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
        if (request.isSweep()) {
            params.replace(IterationExtension.PARAM, List.of("0s")); // the search sets the duration of each step
        }
        return params;
    }

    /** Returns the JMH options of each row. A time that the user has not set is at least what the row needs. */
    private static Map<PlannedRow, JmhArguments> jmhByRow(
            final List<SelectedBenchmark> benchmarks,
            final List<PlannedRow> rows,
            final NetworkPath path,
            final Duration duration) {
        DURATION.rejectIf(
                !duration.isZero() && benchmarks.stream().allMatch(SelectedBenchmark::hasExplicitIterationTime),
                "cannot be combined with JMH's -r: both set the measured time");
        final Map<PlannedRow, JmhArguments> jmhByRow = new HashMap<>();
        for (final SelectedBenchmark benchmark : benchmarks) {
            final JmhArguments jmh = jmh(benchmark, duration);
            final SuiteSettings selected = SuiteSettings.merge(benchmark.selections().stream());
            final boolean isWarmUpSet = !selected.warmup().isZero() || JmhArguments.contains(selected.jmh(), "-w");
            final boolean isMeasurementSet = !duration.isZero() || benchmark.hasExplicitIterationTime();
            for (final PlannedRow row : rows) {
                if (row.benchmark().equals(benchmark.benchmark())) {
                    final IterationTimes times = minTimes(benchmark.suite(), row, path.ofRow(row.params()));
                    final JmhArguments lengthened = jmh.withMinTimes(new IterationTimes(
                            isWarmUpSet ? Duration.ZERO : times.warmUp(),
                            isMeasurementSet ? Duration.ZERO : times.measurement()));
                    final JmhArguments ofFork =
                            isMeasurementSet ? lengthened : lengthened.onChangingRate(path.ofRow(row.params()));
                    jmhByRow.put(
                            row,
                            WorkloadLabel.isRequest(row.params())
                                    ? FixedRequestRows.jmh(benchmark, ofFork, !duration.isZero())
                                    : ofFork);
                }
            }
        }
        return jmhByRow;
    }

    private static IterationTimes minTimes(final Suite suite, final PlannedRow row, final NetworkPath path) {
        final Duration settlingTime = suite.settlingTime(row.params());
        final IterationTimes times = suite.pathTimes(path, row.params());
        return settlingTime.compareTo(MAX_DEFAULT_SETTLING_TIME) > 0
                ? times
                : times.atLeast(new IterationTimes(Duration.ZERO, settlingTime));
    }

    /**
     * Returns a benchmark's JMH options. The preset's measurement time is extended to cover a trace, or the rare pauses
     * that make the tail of an open loop.
     *
     * @param duration the measured time of a row; zero if the user has set none.
     */
    private static JmhArguments jmh(final SelectedBenchmark benchmark, final Duration duration) {
        final SuiteSettings settings = benchmark.settings();
        final List<String> arguments =
                ExperimentException.attributeTo("jmh", () -> JmhArguments.withFirstValues(settings.jmh()));
        final JmhArguments jmh =
                ExperimentException.attributeTo("jmh", () -> JmhArguments.parse(arguments, settings.warmup()));
        final double iterations = (double) settings.rounds() * jmh.measurementIterations();
        final long timeMs = (long)
                Math.ceil(duration.isZero() ? minIterationMs(benchmark, iterations) : duration.toMillis() / iterations);
        if (benchmark.hasExplicitIterationTime()
                || (duration.isZero() && timeMs <= jmh.measurementTime().convertTo(TimeUnit.MILLISECONDS))) {
            return jmh;
        }

        arguments.addAll(List.of("-r", timeMs % 1_000 == 0 ? timeMs / 1_000 + "s" : timeMs + "ms"));
        return JmhArguments.parse(arguments, settings.warmup());
    }

    private static double minIterationMs(final SelectedBenchmark benchmark, final double iterationsPerRow) {
        if (!benchmark.workload().hasTrace()) {
            return benchmark.suite().equals(TransportSuites.OPEN_LOOP)
                    ? TAIL_DURATION.toMillis() / iterationsPerRow
                    : 0;
        }
        long replayMs = 0;
        for (final PlannedSizes sizes : benchmark.workload().sizes()) {
            for (final String rate : benchmark.settings().rates()) {
                replayMs = Math.max(replayMs, sizes.replayTime(rate).toMillis());
            }
        }
        return (double) Math.min(replayMs, MAX_DEFAULT_REPLAY_TIME.toMillis());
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

    private static Map<PlannedRow, Duration> forkTimes(
            final List<PlannedRow> rows,
            final NetworkPath runPath,
            final Function<PlannedRow, JmhArguments> jmh,
            final SlicePlan slices,
            final Function<PlannedRow, Transports> registry) {
        final Map<PlannedRow, Duration> times = new HashMap<>();
        for (final PlannedRow row : rows) {
            final Slicing slicing = slices.slicedRows().get(row);
            final NetworkPath path = runPath.ofRow(row.params());
            final Duration forkTime = slicing == null
                    ? iterationTime(row, path, jmh.apply(row)).plus(unslicedOverhead(row, path, jmh.apply(row)))
                    : slicedTime(slicing);
            times.put(
                    row,
                    jmh.apply(row).isBlock()
                            ? FixedRequestRows.blockTime(
                                    row,
                                    jmh.apply(row),
                                    SlicePlan.transport(row, registry).orElseThrow())
                            : forkTime.plus(FORK_OVERHEAD).plus(pluginWarmUp(row, jmh.apply(row), registry)));
        }
        for (final List<PlannedRow> shared : ForkSharing.forks(rows, jmh)) {
            final PlannedRow first = shared.get(0);
            final Duration overhead =
                    FORK_OVERHEAD.plus(unslicedOverhead(first, runPath.ofRow(first.params()), jmh.apply(first)));
            final Duration saving = overhead.minus(overhead.dividedBy(shared.size()));
            shared.forEach(row -> times.merge(row, saving, Duration::minus));
        }
        return times;
    }

    private static Duration pluginWarmUp(
            final PlannedRow row, final JmhArguments jmh, final Function<PlannedRow, Transports> registry) {
        final Duration timeToLimit = jmh.warmUpLimit().minus(SLICED_WARM_UP_ESTIMATE);
        final boolean isPlugin = SlicePlan.transport(row, registry)
                .map(ConfiguredTransport::transport)
                .filter(PluginLoader::isPlugin)
                .isPresent();
        return isPlugin && !timeToLimit.isNegative()
                ? Collections.min(List.of(PLUGIN_WARM_UP_ESTIMATE, timeToLimit))
                : Duration.ZERO;
    }

    private static Duration unslicedOverhead(final PlannedRow row, final NetworkPath path, final JmhArguments jmh) {
        if (!jmh.warmUpLimit().isZero()
                && path.isFast()
                && Collections.disjoint(row.params().keySet(), List.of(Params.RATE, Params.IMPAIR))) {
            return Duration.ZERO; // the estimate of the adaptive warm-up covers a closed loop on loopback
        }
        return path.roundTrip().multipliedBy(SETUP_ROUND_TRIPS).plus(UNSLICED_OVERHEAD);
    }

    private static Duration slicedTime(final Slicing slicing) {
        return slicing.sliceTime()
                .multipliedBy(slicing.slices())
                .plus(slicing.warmUpTime().multipliedBy(slicing.warmUpSlices()))
                .plus(SLICED_WARM_UP_ESTIMATE);
    }

    private static Duration iterationTime(final PlannedRow row, final NetworkPath path, final JmhArguments jmh) {
        final Suite suite = Suites.forPlanning(row.benchmark());
        final Duration extension = suite.minIterationTime(path, row.params())
                .minusMillis(jmh.measurementTime().convertTo(TimeUnit.MILLISECONDS));
        final Duration plannedDuration = jmh.forkTime(suite)
                .plus(WindowOffsets.of(row, jmh).mean(row.rounds()))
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
