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
record PlanValidation(Experiment experiment, List<SelectedBenchmark> workloads) {
    private static final String PROCESS = "process";

    /** Checks the options against each other and against the suites' declarations. */
    void checkSupport() {
        final String server = experiment.server().text();
        final boolean isImpaired = !experiment.impairments().isEmpty();
        final boolean hasServerOption = !server.equals(PROCESS);
        final String hosts = "--hosts or --slurm";
        reject(
                experiment.usesHosts() && hasServerOption,
                "server",
                "--server " + server + " cannot be combined with " + hosts
                        + ": the server is a process on the second host");
        reject(
                experiment.usesHosts() && isImpaired,
                "impair",
                "--impair cannot be combined with " + hosts + ": links are emulated on one host only");
        reject(
                experiment.server().isAddress()
                        && experiment.variants().stream()
                                .anyMatch(variant -> !variant.java().isEmpty()
                                        || !variant.jvmArgs().isEmpty()),
                "server",
                "--server " + server
                        + " cannot be combined with a JDK or JVM options, which would not reach that server: use --hosts");
        reject(
                isImpaired
                        && experiment.profile() == Profile.OVERVIEW
                        && workloads.stream()
                                .noneMatch(workload -> workload.suite().plan().isOverLink()),
                "impair",
                "in the overview profile, --impair applies only to suites that need a link: use --profile quick");
        for (final SelectedBenchmark workload : workloads) {
            final String suite = "suite " + workload.name();
            final boolean hasServer = workload.has(Params.SERVER);
            reject(
                    hasServerOption && !hasServer,
                    "server",
                    "--server " + server + " does not apply to " + suite + ": its server cannot be placed");
            reject(
                    isImpaired && !hasServer,
                    "impair",
                    "--impair does not apply to " + suite + ": its messages do not cross the emulated link");
            reject(
                    isImpaired && workload.has(SuiteTrait.REPLACES_IMPAIRMENT),
                    "impair",
                    "--impair does not apply to " + suite + ": it varies the link itself");
            reject(
                    hasServerOption && (isImpaired || workload.suite().plan().isOverLink()),
                    "server",
                    "--server " + server + " cannot be combined with an emulated link (" + suite
                            + "): the server must be a process behind the link");
            reject(
                    experiment.usesHosts() && !hasServer && !workload.has(SuiteTrait.PLACES_SERVERS),
                    "hosts",
                    suite + " cannot be combined with " + hosts + ": it runs on one host");
            reject(
                    experiment.usesHosts()
                            && !hasServer
                            && experiment.jmh().paramNames().contains("serverCpu"),
                    "jmh",
                    "-p serverCpu cannot be combined with " + hosts + " in " + suite
                            + ": its remote servers are not pinned");
            reject(
                    experiment.usesHosts() && workload.has(SuiteTrait.CONTROLS_LINK),
                    "hosts",
                    suite + " cannot be combined with " + hosts + ": it needs an emulated link");
            reject(workload.has(Params.VARIANT), "suites", suite + " has a parameter 'variant', which is reserved");
        }
        selectedParams().forEach((param, option) -> {
            final String hint = option.startsWith("-p") ? "; their parameters are " + settableParams() : "";
            reject(
                    workloads.stream().noneMatch(workload -> workload.has(param)),
                    key(option),
                    option + " does not apply to the selected suites (" + names(workloads.stream()) + ')' + hint);
        });
    }

    /** Checks that the rows contain every selected suite and value. */
    void checkEffects(final List<PlannedRow> rows, final Map<String, String> skipped) {
        final String reasons = skipped.entrySet().stream()
                .limit(3)
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining("; "));
        for (final PlannedVariant variant : experiment.variants()) {
            for (final String name : experiment.suites()) {
                final List<String> benchmarks = workloads.stream()
                        .filter(workload -> workload.name().equals(name))
                        .map(SelectedBenchmark::benchmark)
                        .toList();
                final boolean isPlanned = benchmarks.isEmpty()
                        || rows.stream()
                                .anyMatch(row ->
                                        row.variant().equals(variant.name()) && benchmarks.contains(row.benchmark()));
                reject(
                        !isPlanned,
                        "suites",
                        "suite " + name + " has nothing to measure"
                                + (variant.isNamed() ? " for variant " + variant.name() : "") + ": "
                                + (reasons.isEmpty() ? "it applies to none of the selected transports" : reasons)
                                + "; change --suites or the transports");
            }
        }
        for (final int size : experiment.sizesBytes()) {
            reject(
                    !contains(rows, Params.MESSAGE_BYTES, Integer.toString(size)),
                    "sizes",
                    "--sizes " + size + " fits no transport: " + reasons);
        }
        for (final String param : experiment.jmh().paramNames()) {
            for (final String value : experiment.jmh().param(param)) {
                reject(
                        !contains(rows, param, value),
                        "jmh",
                        "-p " + param + '=' + value
                                + " has no effect: it applies to TCP over an emulated link with an impairment, not to other"
                                + " transports, --hosts or --slurm");
            }
        }
        final List<String> subjects =
                rows.stream().map(PlannedRow::subject).distinct().toList();
        reject(
                experiment.server().isAddress() && subjects.size() > 1,
                "server",
                "--server " + experiment.server().text()
                        + " serves one transport with one build and JVM, but the run has " + subjects.size() + ": "
                        + String.join(", ", subjects.subList(0, Math.min(3, subjects.size())))
                        + "; select one with --transports");
    }

    /** Checks that a suite adds the same layers to the transport of every variant. */
    void checkScenarios(final List<PlannedRow> rows) {
        for (final SelectedBenchmark workload : workloads) {
            final Map<String, Set<String>> layersByVariant = new LinkedHashMap<>();
            for (final PlannedVariant variant : experiment.variants()) {
                final int length = canonical(variant.transport()).length();
                rows.stream()
                        .filter(row -> length > 0
                                && row.benchmark().equals(workload.benchmark())
                                && row.variant().equals(variant.name()))
                        .filter(row -> row.params().containsKey(Params.TRANSPORT))
                        .forEach(row -> layersByVariant
                                .computeIfAbsent(variant.name(), any -> new LinkedHashSet<>())
                                .add(row.transport().substring(length)));
            }
            reject(
                    Set.copyOf(layersByVariant.values()).size() > 1,
                    "suites",
                    "suite " + workload.name()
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

    /** Returns the baseline as the rows name it; empty if the user selected none. */
    String baseline(final List<PlannedRow> rows) {
        final String selected = experiment.baseline();
        if (selected.isEmpty()) {
            return "";
        }
        final Set<String> known = new LinkedHashSet<>();
        for (final SelectedBenchmark workload : workloads) {
            final String param =
                    experiment.hasVariants() ? Params.VARIANT : workload.suite().comparedParameter();
            final List<String> values = rows.stream()
                    .filter(row -> row.benchmark().equals(workload.benchmark()))
                    .flatMap(row -> Stream.ofNullable(row.params().get(param)))
                    .toList();
            known.addAll(values);
        }
        return known.stream()
                .filter(value -> value.equals(selected) || value.equals(canonical(selected)))
                .findFirst()
                .orElseThrow(() -> new ExperimentException(
                        "baseline",
                        "--baseline " + selected + " is not measured in this run"
                                + (known.isEmpty() ? "" : ": select one of " + String.join(", ", known))));
    }

    private static String canonical(final String spec) {
        try {
            return TransportSpec.parse(spec).text();
        } catch (final TransportException e) {
            return spec;
        }
    }

    /** Returns one line for each workload option that some suites do not have. */
    List<String> partialOptions() {
        final List<String> lines = new ArrayList<>();
        selectedParams().forEach((param, option) -> {
            final Predicate<SelectedBenchmark> applies = workload -> workload.has(param);
            final Set<String> affected = workloads.stream()
                    .filter(applies)
                    .map(SelectedBenchmark::name)
                    .collect(Collectors.toSet());
            if (!affected.containsAll(
                    workloads.stream().map(SelectedBenchmark::name).toList())) {
                lines.add(
                        option + " applies only to " + names(workloads.stream().filter(applies)));
            }
        });
        return lines;
    }

    /** Maps each parameter that the user selected to the option that did so. */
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

    private static String key(final String option) {
        return option.startsWith("--") ? option.substring(2) : "jmh";
    }

    private List<String> settableParams() {
        return workloads.stream()
                .flatMap(workload -> workload.params().keySet().stream())
                .filter(param -> !Params.OPTIONS.containsKey(param))
                .distinct()
                .sorted()
                .toList();
    }

    private static String names(final Stream<SelectedBenchmark> selected) {
        return selected.map(SelectedBenchmark::name).distinct().collect(Collectors.joining(", "));
    }

    private static boolean contains(final List<PlannedRow> rows, final String param, final String value) {
        return rows.stream().anyMatch(row -> value.equals(row.params().get(param)));
    }

    private static void reject(final boolean isInvalid, final String key, final String message) {
        if (isInvalid) {
            throw new ExperimentException(key, message);
        }
    }
}
