package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.fork.counters.WireProtocol;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.results.suite.SuiteTrait;
import io.fizeau.transports.aeron.AeronProperties;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Validation that rejects every option that would have no effect. An option that changes the placement or the network
 * must apply to all suites, because it labels the whole run. A workload option must apply to at least one suite. All
 * methods throw {@link ExperimentException}.
 */
record PlanValidation(Experiment experiment, List<SelectedBenchmark> benchmarks) {
    private static final String PROCESS = "process";

    /** Checks the options against each other and against the suites' declarations. */
    void checkSupport() {
        final String server = experiment.server().text();
        final boolean isImpaired = !experiment.impairments().isEmpty();
        final boolean hasServerOption = !server.equals(PROCESS);
        final String hostOptions = "--hosts or --slurm";
        rejectIf(
                experiment.usesHosts() && hasServerOption,
                "server",
                "--server " + server + " cannot be combined with " + hostOptions
                        + ": the server is a process on the second host");
        rejectIf(
                experiment.usesHosts() && isImpaired,
                "impair",
                "--impair cannot be combined with " + hostOptions + ": links are emulated on one host only");
        rejectIf(
                experiment.server().isExternal()
                        && experiment.variants().stream()
                                .anyMatch(variant -> !variant.java().isEmpty()
                                        || !variant.jvmArgs().isEmpty()),
                "server",
                "--server " + server
                        + " cannot be combined with a JDK or JVM options, which would not reach that server: use --hosts");
        rejectIf(
                isImpaired
                        && experiment.profile() == Profile.OVERVIEW
                        && benchmarks.stream()
                                .noneMatch(benchmark -> benchmark.suite().plan().usesEmulatedLink()),
                "impair",
                "in the overview profile, --impair applies only to suites that need a link: use --profile quick");
        for (final SelectedBenchmark benchmark : benchmarks) {
            final String suite = "suite " + benchmark.suiteName();
            final boolean hasServer = benchmark.has(Params.SERVER);
            rejectIf(
                    hasServerOption && !hasServer,
                    "server",
                    "--server " + server + " does not apply to " + suite + ": the location of its server is fixed");
            rejectIf(
                    isImpaired && !hasServer && !benchmark.has(SuiteTrait.CLUSTER),
                    "impair",
                    "--impair does not apply to " + suite + ": its messages do not cross the emulated link");
            rejectIf(
                    isImpaired && benchmark.has(SuiteTrait.REPLACES_IMPAIRMENT),
                    "impair",
                    "--impair does not apply to " + suite + ": it varies the link itself");
            rejectIf(
                    hasServerOption && (isImpaired || benchmark.suite().plan().usesEmulatedLink()),
                    "server",
                    "--server " + server + " cannot be combined with an emulated link (" + suite
                            + "): the server must be a process behind the link");
            rejectIf(
                    experiment.usesHosts() && !hasServer && !benchmark.has(SuiteTrait.PLACES_SERVERS),
                    "hosts",
                    suite + " cannot be combined with " + hostOptions + ": it runs on one host");
            rejectIf(
                    experiment.usesHosts()
                            && !hasServer
                            && experiment.jmh().paramNames().contains("serverCpu"),
                    "jmh",
                    "-p serverCpu cannot be combined with " + hostOptions + " in " + suite
                            + ": its remote servers are not pinned");
            rejectIf(
                    experiment.usesHosts() && benchmark.has(SuiteTrait.CONTROLS_LINK),
                    "hosts",
                    suite + " cannot be combined with " + hostOptions + ": it needs an emulated link");
            rejectIf(benchmark.has(Params.VARIANT), "suites", suite + " has a parameter 'variant', which is reserved");
        }
        selectedParams().forEach((param, option) -> {
            final String hint = option.startsWith("-p") ? "; their parameters are " + settableParams() : "";
            rejectIf(
                    benchmarks.stream().noneMatch(benchmark -> benchmark.has(param)),
                    experimentKey(option),
                    option + " does not apply to the selected suites (" + suiteNames(benchmarks.stream()) + ')' + hint);
        });
    }

    /** Checks that every selected suite, message size and parameter value occurs in at least one row. */
    void checkEffects(final List<PlannedRow> rows, final Map<String, String> skipped) {
        final String reasons = skipped.entrySet().stream()
                .limit(3)
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining("; "));
        for (final PlannedVariant variant : experiment.variants()) {
            for (final String name : experiment.suites()) {
                final List<String> benchmarkNames = benchmarks.stream()
                        .filter(benchmark -> benchmark.suiteName().equals(name))
                        .map(SelectedBenchmark::benchmark)
                        .toList();
                final boolean isPlanned = benchmarkNames.isEmpty()
                        || rows.stream()
                                .anyMatch(row -> row.variant().equals(variant.name())
                                        && benchmarkNames.contains(row.benchmark()));
                rejectIf(
                        !isPlanned,
                        "suites",
                        "suite " + name + " has nothing to measure"
                                + (variant.isNamed() ? " for variant " + variant.name() : "") + ": "
                                + (reasons.isEmpty() ? "it applies to none of the selected transports" : reasons)
                                + "; change --suites or the transports");
            }
        }
        for (final int size : experiment.sizesBytes()) {
            rejectIf(
                    !contains(rows, Params.MESSAGE_BYTES, Integer.toString(size)),
                    "sizes",
                    "--sizes " + size + " fits no transport: " + reasons);
        }
        for (final PlannedSizes sizes : experiment.workload().sizes()) {
            rejectIf(
                    !contains(rows, Params.WORKLOAD, sizes.param()),
                    sizes.key(),
                    sizes.option() + " fits no transport: " + reasons);
        }
        for (final String param : experiment.jmh().paramNames()) {
            for (final String value : experiment.jmh().param(param)) {
                rejectIf(
                        !contains(rows, param, value),
                        "jmh",
                        "-p " + param + '=' + value
                                + " has no effect: it applies to TCP over an emulated link with an impairment, not to other"
                                + " transports, --hosts or --slurm");
            }
        }
        final List<String> subjects =
                rows.stream().map(PlannedRow::transportAndVariant).distinct().toList();
        rejectIf(
                experiment.server().isExternal() && subjects.size() > 1,
                "server",
                "--server " + experiment.server().text()
                        + " serves one transport with one build and JVM, but the run has " + subjects.size() + ": "
                        + String.join(", ", subjects.subList(0, Math.min(3, subjects.size())))
                        + "; select one with --transports");
    }

    /** Checks that a suite adds the same layers to the transport of every variant. */
    void checkScenarios(final List<PlannedRow> rows) {
        for (final SelectedBenchmark benchmark : benchmarks) {
            final Map<String, Set<String>> layersByVariant = new LinkedHashMap<>();
            for (final PlannedVariant variant : experiment.variants()) {
                final int specLength = canonicalSpec(variant.transport()).length();
                rows.stream()
                        .filter(row -> specLength > 0
                                && row.benchmark().equals(benchmark.benchmark())
                                && row.variant().equals(variant.name()))
                        .filter(row -> row.params().containsKey(Params.TRANSPORT))
                        .forEach(row -> layersByVariant
                                .computeIfAbsent(variant.name(), any -> new LinkedHashSet<>())
                                .add(row.transport().substring(specLength)));
            }
            rejectIf(
                    Set.copyOf(layersByVariant.values()).size() > 1,
                    "suites",
                    "suite " + benchmark.suiteName()
                            + " adds its layers to only some variants, so they share no scenario: give all or none of them a layer, or use --suites roundtrip,throughput");
        }
    }

    /** Rejects a system property that a variant's transport overrides. */
    static void checkProperties(final PlannedVariant variant, final Collection<ConfiguredTransport> transports) {
        final boolean usesAeron = transports.stream()
                .map(ConfiguredTransport::transport)
                .anyMatch(transport ->
                        WireProtocol.of(transport) == WireProtocol.AERON && !PluginLoader.isPlugin(transport));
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
        final String requestedBaseline = experiment.baseline();
        if (requestedBaseline.isEmpty()) {
            return "";
        }
        final Set<String> measuredValues = new LinkedHashSet<>();
        for (final SelectedBenchmark benchmark : benchmarks) {
            final String param = experiment.hasVariants()
                    ? Params.VARIANT
                    : benchmark.suite().comparedParameter();
            final List<String> values = rows.stream()
                    .filter(row -> row.benchmark().equals(benchmark.benchmark()))
                    .flatMap(row -> Stream.ofNullable(row.params().get(param)))
                    .toList();
            measuredValues.addAll(values);
        }
        return measuredValues.stream()
                .filter(value -> value.equals(requestedBaseline) || value.equals(canonicalSpec(requestedBaseline)))
                .findFirst()
                .orElseThrow(() -> new ExperimentException(
                        "baseline",
                        "--baseline " + requestedBaseline + " is not measured in this run"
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
        selectedParams().forEach((param, option) -> {
            final Predicate<SelectedBenchmark> applies = benchmark -> benchmark.has(param);
            final Set<String> affectedSuites = benchmarks.stream()
                    .filter(applies)
                    .map(SelectedBenchmark::suiteName)
                    .collect(Collectors.toSet());
            if (!affectedSuites.containsAll(
                    benchmarks.stream().map(SelectedBenchmark::suiteName).toList())) {
                lines.add(option + " applies only to "
                        + suiteNames(benchmarks.stream().filter(applies)));
            }
        });
        return lines;
    }

    /** Maps each parameter that the user set to the command-line option that sets it. */
    private Map<String, String> selectedParams() {
        final Map<String, String> params = new LinkedHashMap<>();
        if (!experiment.transports(experiment.variants().get(0)).isEmpty()) {
            params.put(Params.TRANSPORT, "--transports");
        }
        if (!experiment.sizesBytes().isEmpty()) {
            params.put(Params.MESSAGE_BYTES, "--sizes");
        }
        if (!experiment.rates().isEmpty()) {
            params.put(Params.RATE, "--rates");
        }
        experiment.jmh().paramNames().forEach(name -> params.put(name, "-p " + name));
        return params;
    }

    private static String experimentKey(final String option) {
        return option.startsWith("--") ? option.substring(2) : "jmh";
    }

    private List<String> settableParams() {
        return benchmarks.stream()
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
}
