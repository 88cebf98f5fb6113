package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FLAMEGRAPH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.METRIC;

import io.fizeau.bench.common.pin.CpuRequest;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentValidation;
import io.fizeau.bench.coordinator.experiment.ExperimentYaml;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.experiment.SuiteSettings;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.bench.protocol.WorkerPool;
import io.fizeau.bench.suite.LinkUse;
import io.fizeau.bench.suite.RowRequest;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.Topology;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.process.ManagedProcess;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.RequestOptions;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.results.cli.CommandErrors;
import io.fizeau.results.compare.BaselineNames;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.OfferedRate;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SizeClass;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.transports.aeron.AeronProperties;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.Options;

/**
 * Validation that rejects every option that would have no effect. An option that changes the placement or the network
 * must apply to all suites for which it is given. A workload option must apply to at least one of them. All methods
 * throw {@link ExperimentException}.
 */
record PlanValidation(SuiteRequest request, List<SelectedBenchmark> benchmarks) {
    private static final String PROCESS = "process";

    /** Checks the options against each other and against the suites' declarations. */
    void checkSupport() {
        final String server = request.server().text();
        final boolean hasServerOption = !server.equals(PROCESS);
        final String hostOptions = "--hosts or --slurm";
        rejectIf(
                request.usesHosts() && hasServerOption,
                "server",
                "--server " + server + " cannot be combined with " + hostOptions
                        + ": the server is a process on the second host");
        rejectIf(
                request.server().isExternal()
                        && request.variants().stream()
                                .anyMatch(variant -> !variant.java().isEmpty()
                                        || !variant.jvmArgs().isEmpty()),
                "server",
                "--server " + server
                        + " cannot be combined with a JDK or JVM options, which would not reach that server: use --hosts");
        rejectIf(
                !request.path().equals(NetworkPath.NONE)
                        && !request.usesHosts()
                        && !request.server().isExternal(),
                "path",
                "--path has no effect without --hosts, --slurm or --server HOST:PORT: to emulate a path, use --impair");
        for (final SelectedBenchmark benchmark : benchmarks) {
            final String suite = "suite " + benchmark.suiteName();
            final boolean hasServer = benchmark.has(Params.SERVER);
            final boolean isImpaired = !request.impairments(benchmark).isEmpty();
            final Optional<SuiteSettings> impairmentSelection = benchmark.impairmentSelection();
            final String impairKey = impairmentSelection
                    .map(selection -> selection.key("impair"))
                    .orElse("preset");
            rejectIf(
                    request.usesHosts() && isImpaired,
                    impairKey,
                    "--impair cannot be combined with " + hostOptions + ": links are emulated on one host only");
            rejectIf(
                    hasServerOption && !hasServer,
                    "server",
                    "--server " + server + " does not apply to " + suite + ": the location of its server is fixed");
            rejectIf(
                    isImpaired && !hasServer && !benchmark.isCluster(),
                    impairKey,
                    "--impair does not apply to " + suite + ": its messages do not cross the emulated link");
            rejectIf(
                    impairmentSelection.isPresent() && benchmark.linkUse() == LinkUse.REPLACED,
                    impairKey,
                    "--impair does not apply to " + suite + ": it varies the link itself");
            rejectIf(
                    hasServerOption && (isImpaired || benchmark.linkUse().isRequired()),
                    "server",
                    "--server " + server + " cannot be combined with an emulated link (" + suite
                            + "): the server must be a process behind the link");
            rejectIf(
                    request.usesHosts() && !hasServer && benchmark.suite().topology() == Topology.CLIENT_SERVER,
                    "hosts",
                    suite + " cannot be combined with " + hostOptions + ": it runs on one host");
            rejectIf(
                    request.usesHosts()
                            && !hasServer
                            && benchmark.selection("serverCpu").isPresent(),
                    "jmh",
                    "-p serverCpu cannot be combined with " + hostOptions + " in " + suite
                            + ": its remote servers are not pinned");
            rejectIf(
                    request.usesHosts() && benchmark.linkUse().isRequired(),
                    "hosts",
                    suite + " cannot be combined with " + hostOptions + ": it needs an emulated link");
            checkReservedParams(benchmark, suite);
        }
        for (final SuiteSettings selection : request.selections()) {
            rejectIf(
                    benchmarks.stream().noneMatch(benchmark -> selection.appliesTo(benchmark.benchmark())),
                    SuiteSettings.PER_SUITE + '.' + selection.suite(),
                    "the settings for " + selection.suite() + " have no effect: the run's suites are "
                            + suiteNames(benchmarks.stream()));
        }
        suiteParams().forEach(param -> requireAccepted(param, Set.of()));
    }

    /** Checks that each {@code -p} that no suite has is an option of a transport. */
    void checkNames(final OptionGrid grid) {
        selectedParams().stream()
                .filter(param -> !grid.uses(param.name()))
                .forEach(param -> requireAccepted(param, grid.knownOptions()));
    }

    private static void requireAccepted(final SelectedParam param, final Set<String> transportOptions) {
        final List<String> params = settableParams(param.targets());
        final String options = transportOptions.isEmpty()
                ? ""
                : ", and the options of their transports are " + String.join(", ", transportOptions);
        final String hint = Params.OPTION_BY_PARAM.containsKey(param.name())
                ? ""
                : "; their parameters are " + String.join(", ", params) + options + '.'
                        + CommandErrors.suggestion(
                                param.name(),
                                Stream.concat(params.stream(), transportOptions.stream())
                                        .toList());
        rejectIf(
                param.accepting().isEmpty(),
                param.key(),
                param.option() + " does not apply to the selected suites (" + suiteNames(param.targets().stream()) + ')'
                        + hint);
    }

    /**
     * Checks that every selected suite, message size and parameter value occurs in at least one row.
     *
     * @param hasClientOnly whether a transport is client-only. It need not suit all default suites of the preset.
     */
    void checkEffects(final List<PlannedRow> rows, final Map<String, String> skipped, final boolean hasClientOnly) {
        final String reasons = skipped.entrySet().stream()
                .limit(3)
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining("; "));
        for (final PlannedVariant variant : request.variants()) {
            for (final String name : benchmarks.stream()
                    .filter(benchmark -> rows.isEmpty() || !request.isLinkDispensable(benchmark))
                    .map(SelectedBenchmark::suiteName)
                    .distinct()
                    .toList()) {
                final List<String> benchmarkNames = benchmarks.stream()
                        .filter(benchmark -> benchmark.suiteName().equals(name))
                        .map(SelectedBenchmark::benchmark)
                        .toList();
                final boolean isPlanned = rows.stream()
                        .anyMatch(row ->
                                row.variant().equals(variant.name()) && benchmarkNames.contains(row.benchmark()));

                rejectIf(
                        !isPlanned && (!request.suites().isEmpty() || !hasClientOnly),
                        "suites",
                        "suite " + name + " has nothing to measure"
                                + (variant.isNamed() ? " for variant " + variant.name() : "") + ": "
                                + (reasons.isEmpty() ? "it applies to none of the selected transports" : reasons)
                                + "; change --suites or the transports");
            }
        }
        for (final SelectedParam param : suiteParams()) {
            checkValues(param, rows, reasons);
        }
        for (final SelectedBenchmark benchmark : benchmarks) {
            for (final PlannedSizes sizes : benchmark.workload().sizes()) {
                rejectIf(
                        !contains(rows, Params.WORKLOAD, sizes.param()),
                        sizes.key(),
                        sizes.option() + " fits no transport: " + reasons);
            }
        }
        final List<String> subjects =
                rows.stream().map(PlannedRow::name).distinct().toList();
        rejectIf(
                request.server().isExternal() && subjects.size() > 1,
                "server",
                "--server " + request.server().text()
                        + " serves one transport with one build and JVM, but the run has " + subjects.size() + ": "
                        + String.join(", ", subjects.subList(0, Math.min(3, subjects.size())))
                        + "; select one with --transports");
    }

    private static void checkReservedParams(final SelectedBenchmark benchmark, final String suite) {
        for (final String name : List.of(Params.VARIANT, WorkloadLabel.REQUEST, TuningStage.PARAMETER)) {
            rejectIf(
                    benchmark.has(name),
                    "suites",
                    suite + " has a parameter '" + name + "', which is reserved: rename its @Param field");
        }
    }

    private static void checkValues(final SelectedParam param, final List<PlannedRow> allRows, final String reasons) {
        final List<PlannedRow> rows = allRows.stream()
                .filter(row -> param.targets().stream()
                        .anyMatch(target -> target.benchmark().equals(row.benchmark())))
                .toList();
        if (param.name().equals(Params.MESSAGE_BYTES)) {
            for (final String size : PlannedWorkload.singleSizes(param.values())) {
                rejectIf(
                        !contains(rows, Params.MESSAGE_BYTES, size),
                        param.key(),
                        "--sizes " + size + " fits no transport: " + reasons);
            }
        } else if (!Params.OPTION_BY_PARAM.containsKey(param.name())) {
            for (final String value : param.values()) {
                rejectIf(
                        !contains(rows, param.name(), value),
                        param.key(),
                        param.option() + '=' + value
                                + " has no effect: it applies to TCP over an emulated link (--impair), not to other"
                                + " transports, --hosts or --slurm");
            }
        }
    }

    /** Checks that all rows or none measure a server, and that a suite adds the same layers to the transport of every variant. */
    void checkScenarios(final List<PlannedRow> rows) {
        rejectIf(
                rows.stream()
                                .map(row -> WorkloadLabel.isRequest(row.params()))
                                .distinct()
                                .count()
                        > 1,
                "url",
                "a run with a URL measures only HTTP servers: measure the rest in another run");
        for (final SelectedBenchmark benchmark : benchmarks) {
            final Map<String, Set<String>> layersByVariant = new LinkedHashMap<>();
            for (final PlannedVariant variant : request.variants()) {
                final int specLength = canonicalSpec(variant.transport()).length();
                rows.stream()
                        .filter(row -> specLength > 0
                                && row.benchmark().equals(benchmark.benchmark())
                                && row.variant().equals(variant.name()))
                        .filter(row -> row.params().containsKey(Params.TRANSPORT))
                        .forEach(row -> layersByVariant
                                .computeIfAbsent(variant.name(), any -> new LinkedHashSet<>())
                                .add(TransportRows.transport(row).substring(specLength)));
            }
            rejectIf(
                    Set.copyOf(layersByVariant.values()).size() > 1,
                    "suites",
                    "suite " + benchmark.suiteName()
                            + " adds its layers to only some variants, so they share no scenario: give all or none of them a layer, or use --suites roundtrip,throughput");
        }
    }

    /** Rejects the settings of a row that its server or its managed process would ignore. */
    void checkServer(final PlannedRow row, final ConfiguredTransport transport) {
        final String name = transport.transport().name();
        rejectIf(
                request.server().isExternal() && ManagedProcess.isConfigured(transport.settings()),
                "server",
                "--server " + request.server().text()
                        + " cannot be combined with the options of the managed process of " + name
                        + ": a run cannot configure a server that it did not start");
        if (WorkloadLabel.isRequest(row.params())) {
            for (final Option<Integer> option : List.of(RequestOptions.CONNECTIONS, RequestOptions.STREAMS)) {
                rejectIf(
                        transport.settings().isExplicit(option)
                                && transport.settings().get(option) > 1
                                && benchmarks.stream()
                                        .map(SelectedBenchmark::suite)
                                        .noneMatch(FixedRequestRows::isConcurrent),
                        option.name(),
                        "--" + option.name()
                                + " has no effect with one request in flight: select the suite throughput or openloop");
            }
        }
        if (transport.isClientOnly()) {
            final String reason = " cannot be combined with " + name + ", which is client-only: its server ";
            rejectIf(request.server().text().equals("thread"), "server", "--server thread" + reason + "is a process");
            rejectIf(
                    !row.params().getOrDefault("service", "none").equals("none"),
                    "jmh",
                    "--service" + reason + "only echoes");
            ExperimentKeys.WORKERS.rejectIf(
                    WorkerPool.workerCount(row.params()) > 0, reason.stripLeading() + "has its own threads");
            for (final SelectedBenchmark benchmark : benchmarks) {
                for (final PlannedSizes sizes : benchmark.workload().sizes()) {
                    rejectIf(
                            !sizes.bounds().isEcho()
                                    && sizes.param().equals(row.params().get(Params.WORKLOAD)),
                            sizes.key(),
                            sizes.option() + reason + "responds with the bytes of the request");
                }
            }
        }
    }

    /** Lets a row's suite check its parameters. */
    void checkParams(final PlannedRow row, final Transports registry) {
        final Map<String, String> params = new HashMap<>(row.params());
        for (final String name : List.of(CpuRequest.CLIENT, CpuRequest.SERVER)) {
            final boolean isOnOtherHost = name.equals(CpuRequest.SERVER) ? request.usesHosts() : request.isRemote();
            final String value = params.get(name);
            if (isOnOtherHost && value != null) {
                // That host checks whether it has the CPUs.
                ExperimentException.check(ExperimentYaml.JMH, () -> CpuRequest.parse(name, value));
                params.remove(name);
            }
        }

        final Suite suite = Suites.forPlanning(row.benchmark());
        final Impairment impairment = ExperimentException.attributeTo(
                ExperimentYaml.JMH,
                () -> TrialImpairment.of(params, Impairment.NONE).impairment());
        ImpairmentFeature.unsupported(impairment, suite.linkFeatures()).ifPresent(text -> {
            throw new ExperimentException("impair", "--impair: suite " + suite.label() + ' ' + text);
        });
        rejectIf(
                request.isSweep() && !impairment.changingRates().isEmpty(),
                "impair",
                "--impair: a sweep needs a constant rate, or its steps would meet different capacities:"
                        + " use fizeau run --suites openloop with several --rates");
        ExperimentKeys.RATES.rejectIf(
                OfferedRate.stepsOf(params).isPresent() && !suite.equals(TransportSuites.OPEN_LOOP),
                "with steps applies only to the suite openloop, not to " + suite.label());
        ExperimentException.check(
                ExperimentYaml.JMH,
                () -> suite.validate(new RowRequest(params, registry, request.isRemote(), request.usesHosts())));
        if (OpenLoopParams.PER_SIZE.equals(params.get(Params.CONNECTIONS))
                && benchmarks.stream()
                        .flatMap(benchmark -> benchmark.workload().sizes().stream())
                        .noneMatch(sizes -> sizes.param().equals(params.get(Params.WORKLOAD))
                                && !sizes.bounds().reportedClasses().isEmpty())) {
            throw new ExperimentException(
                    ExperimentYaml.JMH,
                    String.valueOf(OpenLoopParams.oneSizeClassError().getMessage()));
        }
    }

    /** Rejects a row that {@code --flamegraph} cannot profile. */
    void checkProfiling(final PlannedRow row, final Options options) {
        final Suite suite = Suites.forPlanning(row.benchmark());
        FLAMEGRAPH.rejectIf(
                request.server().isExternal(),
                "cannot profile a server that this run does not start: use --hosts instead of --server");
        ExperimentValidation.checkFlameGraph(options);
        FLAMEGRAPH.rejectIf(
                !suite.countsMessageCosts(),
                "does not apply to suite " + suite.label()
                        + ", whose result does not depend on CPU time: select others with --suites");
        FLAMEGRAPH.rejectIf(
                WorkloadLabel.isRequest(row.params()),
                "cannot be combined with --url: it would profile only Fizeau's client");
        final String subject = Suites.of(row.benchmark()).isPresent() ? "suite " + suite.label() : row.benchmark();
        FLAMEGRAPH.rejectIf(
                !row.params().containsKey(Params.SERVER) || suite.linkUse() == LinkUse.REPLACED,
                "needs one client and one server, so it does not apply to " + subject
                        + ": select others with --suites");
    }

    /** Returns the metrics of the rows. Each suite must have one of the selected ones, or the gate would not cover it. */
    Set<String> comparableMetrics(final List<PlannedRow> rows, final List<String> selectedIds) {
        final List<SizeClass> sizeClasses = benchmarks.stream()
                .flatMap(benchmark -> benchmark.workload().sizes().stream())
                .flatMap(sizes -> sizes.bounds().reportedClasses().stream())
                .distinct()
                .sorted()
                .toList();
        final Set<String> allIds = new LinkedHashSet<>();
        for (final SuiteDescriptor suite : rows.stream()
                .map(row -> Suites.forPlanning(row.benchmark()).descriptorOf(row.params()))
                .distinct()
                .toList()) {
            final List<String> ids = new ArrayList<>(suite.comparableMetrics());
            if (ids.contains(Metrics.P99.id())) {
                sizeClasses.forEach(sizeClass -> ids.addAll(sizeClass.comparableMetrics()));
            }
            METRIC.rejectIf(
                    !selectedIds.isEmpty() && Collections.disjoint(ids, selectedIds),
                    "selects nothing of suite " + suite.label() + ", whose metrics are " + String.join(", ", ids));
            allIds.addAll(ids);
        }
        return allIds;
    }

    /** Rejects a system property that a variant's transport overrides. */
    static void checkProperties(final PlannedVariant variant, final Collection<ConfiguredTransport> transports) {
        final boolean usesAeron = transports.stream()
                .map(ConfiguredTransport::transport)
                .anyMatch(transport ->
                        transport.wireProtocol() == WireProtocol.AERON && !PluginLoader.isPlugin(transport));
        for (final String option : usesAeron ? variant.jvmArgs() : List.<String>of()) {
            AeronProperties.reasonIgnored(option.replaceFirst("^-D([^=]*).*", "$1"))
                    .ifPresent(reason -> {
                        throw new ExperimentException(variant.key("jvmArgs"), option + " has no effect: " + reason);
                    });
        }
    }

    /**
     * Returns the selected baseline as it is spelled in the rows' parameters, or an empty string if the user selected
     * none.
     */
    String baseline(final List<PlannedRow> rows) {
        final String requestedBaseline = request.baseline();
        if (requestedBaseline.isEmpty()) {
            return "";
        }
        final Set<String> measuredValues = new LinkedHashSet<>();
        for (final SelectedBenchmark benchmark : benchmarks) {
            final String param = request.hasVariants()
                    ? Params.VARIANT
                    : benchmark.suite().descriptor().comparedParameter();
            final List<String> values = rows.stream()
                    .filter(row -> row.benchmark().equals(benchmark.benchmark()))
                    .flatMap(row -> Stream.ofNullable(row.params().get(param)))
                    .toList();
            measuredValues.addAll(values);
        }
        return BaselineNames.match(
                        measuredValues.contains(requestedBaseline)
                                ? requestedBaseline
                                : canonicalSpec(requestedBaseline),
                        measuredValues)
                .orElseThrow(() -> new ExperimentException(
                        "baseline",
                        "--baseline " + requestedBaseline
                                + (measuredValues.stream()
                                                        .filter(value -> value.startsWith(requestedBaseline + '?'))
                                                        .count()
                                                > 1
                                        ? " matches several rows"
                                        : " is not measured in this run")
                                + (measuredValues.isEmpty()
                                        ? ""
                                        : ": select one of " + String.join(", ", measuredValues))));
    }

    private static String canonicalSpec(final String spec) {
        try {
            return TransportSpec.parse(spec).text();
        } catch (final TransportException e) {
            return spec;
        }
    }

    /** Returns one warning for each workload option that applies to only some of the selected suites. */
    List<String> partialOptionWarnings() {
        final List<String> lines = new ArrayList<>();
        for (final SelectedParam param : suiteParams()) {
            final String affectedSuites = suiteNames(param.accepting().stream());
            if (!affectedSuites.equals(suiteNames(param.targets().stream()))) {
                lines.add(param.option() + " applies only to " + affectedSuites);
            }
        }
        return lines;
    }

    private List<SelectedParam> suiteParams() {
        return selectedParams().stream()
                .filter(param -> !OptionGrid.isOption(param.name(), benchmarks))
                .toList();
    }

    /** Returns the parameters that the user set, except where more specific settings override them in all suites. */
    private List<SelectedParam> selectedParams() {
        final List<SelectedParam> params = new ArrayList<>();
        final PlannedVariant variant = request.variants().get(0);
        if (!variant.transport().isEmpty()) {
            params.add(new SelectedParam(Params.TRANSPORT, List.of(), variant.key("transport"), benchmarks));
        }
        for (final SuiteSettings selection : request.selections()) {
            selection.params().forEach((name, values) -> {
                final List<SelectedBenchmark> targets = benchmarks.stream()
                        .filter(benchmark -> benchmark.selection(name).equals(Optional.of(selection)))
                        .toList();
                final String option = Params.OPTION_BY_PARAM.get(name);
                if (!targets.isEmpty()) {
                    params.add(new SelectedParam(
                            name, values, selection.key(option == null ? "jmh" : option.substring(2)), targets));
                }
            });
        }
        return params;
    }

    private static List<String> settableParams(final List<SelectedBenchmark> targets) {
        return targets.stream()
                .flatMap(benchmark -> benchmark.params().keySet().stream())
                .filter(param -> !Params.OPTION_BY_PARAM.containsKey(param))
                .distinct()
                .sorted()
                .toList();
    }

    private static String suiteNames(final Stream<SelectedBenchmark> selectedBenchmarks) {
        return selectedBenchmarks.map(SelectedBenchmark::suiteName).distinct().collect(Collectors.joining(", "));
    }

    private static boolean contains(final List<PlannedRow> rows, final String param, final String value) {
        return rows.stream().anyMatch(row -> value.equals(row.params().get(param)));
    }

    private static void rejectIf(final boolean isInvalid, final String experimentKey, final String message) {
        if (isInvalid) {
            throw new ExperimentException(experimentKey, message);
        }
    }

    /**
     * A benchmark parameter that the user set.
     *
     * @param key the key of the experiment file that sets it.
     * @param targets the benchmarks for which it is given.
     */
    private record SelectedParam(String name, List<String> values, String key, List<SelectedBenchmark> targets) {
        String option() {
            return isKey(name) ? "--" + name : Params.OPTION_BY_PARAM.getOrDefault(name, "-p " + name);
        }

        static boolean isKey(final String name) {
            return ExperimentKeys.PARAMETERS.stream().anyMatch(key -> key.name().equals(name));
        }

        /** Returns the targets that have the parameter. */
        List<SelectedBenchmark> accepting() {
            return targets.stream()
                    .filter(benchmark -> benchmark.has(name) || LinkParameter.TCP_SETTINGS.contains(name))
                    .toList();
        }
    }
}
