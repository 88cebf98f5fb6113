package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.common.host.OpenFiles;
import io.fizeau.bench.common.workload.SamplePayload;
import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.fork.counters.WireProtocol;
import io.fizeau.core.cluster.ConfiguredCluster;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.SpecPart;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.LinkConfig;
import io.fizeau.results.suite.LinkGrid;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.SuiteTrait;
import io.fizeau.transports.datagram.node.DatagramTransport;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.impair.Impairment;
import java.util.ArrayList;
import java.util.Collection;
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
import org.jspecify.annotations.Nullable;

/**
 * Creates the rows of one variant. Not thread-safe.
 *
 * @param registry the variant's transports and layers.
 * @param skipped the map to which the factory adds a transport's spec and the reason whenever it skips rows of that
 *     transport.
 */
record RowFactory(Experiment experiment, PlannedVariant variant, Transports registry, Map<String, String> skipped) {
    /** The noise floor (an in-process transport) is not compared with other transports, so two forks are enough. */
    private static final int NOISE_FLOOR_ROUNDS = 2;

    private static final int MAX_MULTI_THREADED_CONNECTIONS = 1_000;

    /** Returns whether a transport is one of Fizeau's built-in protocols over UDP. */
    static boolean isBuiltInArq(final ConfiguredTransport transport) {
        return WireProtocol.of(transport.transport()) == WireProtocol.DATAGRAMS;
    }

    /** Returns the rows of a benchmark that has no transport. */
    List<PlannedRow> rows(final SelectedBenchmark benchmark) {
        return rows(benchmark, linkParams(benchmark, null), benchmark::defaults, rounds(benchmark));
    }

    /**
     * Returns the rows for a transport that the user selected. If the transport has none of the suite's layers, each
     * layer is added in a separate row.
     */
    Map<PlannedRow, ConfiguredTransport> selectedRows(
            final SelectedBenchmark benchmark,
            final ConfiguredTransport transport,
            final Collection<ConfiguredTransport> selectedTransports) {
        if (!benchmark.has(Params.TRANSPORT)) {
            return Map.of();
        }
        final boolean isBaselineOfAnother = benchmark.measuresOverhead()
                && selectedTransports.stream()
                        .filter(other -> !needsLayers(benchmark, other))
                        .flatMap(other -> registry.baselineOf(other).stream())
                        .anyMatch(baseline -> baseline.spec().equals(transport.spec()));
        if (isBaselineOfAnother) {
            return Map.of();
        }
        if (!needsLayers(benchmark, transport)) {
            return rowsWithBaseline(benchmark, transport);
        }
        final Map<PlannedRow, ConfiguredTransport> rows = new LinkedHashMap<>();
        if (isMeasurable(benchmark, transport)) {
            for (final String layer : benchmark.suite().plan().layers()) {
                rows.putAll(rowsWithBaseline(
                        benchmark, registry.resolve(transport.spec().text() + '+' + layer)));
            }
        }
        return rows;
    }

    /** Returns the rows for a default transport; none if the suite does not measure it by default. */
    Map<PlannedRow, ConfiguredTransport> defaultRows(final SelectedBenchmark benchmark, final String spec) {
        final ConfiguredTransport transport;
        try {
            transport = registry.resolve(spec);
        } catch (final TransportException e) {
            skipped.put(spec, String.valueOf(e.getMessage()));
            return Map.of();
        }
        final boolean isNoiseFloor = !transport.guarantees().has(Guarantee.CROSSES_PROCESSES);
        final boolean isStopAndWait = transport.transport() instanceof DatagramTransport datagramTransport
                && transport.guarantees().has(Guarantee.RELIABLE)
                && !datagramTransport.isWindowed();
        final boolean isExcluded =
                (isNoiseFloor && !benchmark.has(SuiteTrait.NOISE_FLOOR) && !benchmark.has(SuiteTrait.OWN_DEFAULTS))
                        || (isStopAndWait && benchmark.has(SuiteTrait.PIPELINED));
        return isExcluded ? Map.of() : rowsWithBaseline(benchmark, transport);
    }

    /**
     * Returns whether the suite must add its layers to a transport. A plug-in layer counts as one of the suite's
     * layers, because the user probably wants to measure that layer instead.
     */
    private boolean needsLayers(final SelectedBenchmark benchmark, final ConfiguredTransport transport) {
        if (benchmark.has(SuiteTrait.CLUSTER)) {
            return ConfiguredCluster.of(transport).isEmpty();
        }
        final Set<String> suiteLayers = benchmark.defaults(Params.TRANSPORT).stream()
                .flatMap(spec -> TransportSpec.parse(spec).layers().stream())
                .map(SpecPart::name)
                .collect(Collectors.toSet());
        return !benchmark.suite().plan().layers().isEmpty()
                && transport.spec().layers().stream()
                        .map(SpecPart::name)
                        .noneMatch(name -> suiteLayers.contains(name)
                                || PluginLoader.isPlugin(
                                        Objects.requireNonNull(registry.layers().get(name))));
    }

    /**
     * Returns the rows of a transport. If the suite measures overhead, the rows of the transport without layers are
     * included as the baseline. Runs with variants need no such rows, because the variants are compared with each
     * other.
     */
    private Map<PlannedRow, ConfiguredTransport> rowsWithBaseline(
            final SelectedBenchmark benchmark, final ConfiguredTransport transport) {
        final Map<PlannedRow, ConfiguredTransport> transportRows = rows(benchmark, transport);
        if (transportRows.isEmpty() || !benchmark.measuresOverhead() || experiment.hasVariants()) {
            return transportRows;
        }
        final Optional<ConfiguredTransport> baseline = registry.baselineOf(transport);
        if (baseline.isEmpty()) {
            skip(
                    transport,
                    "suite " + benchmark.suiteName() + " measures the overhead of TLS or a layer, and it has neither");
            return Map.of();
        }
        final Map<PlannedRow, ConfiguredTransport> rows = rows(benchmark, baseline.get());
        rows.putAll(transportRows);
        return rows;
    }

    private Map<PlannedRow, ConfiguredTransport> rows(
            final SelectedBenchmark benchmark, final ConfiguredTransport transport) {
        final Map<PlannedRow, ConfiguredTransport> rows = new LinkedHashMap<>();
        if (!isMeasurable(benchmark, transport)) {
            return rows;
        }
        final boolean isNoiseFloor = usesDefaultTransports()
                && experiment.rounds() == 0
                && benchmark.has(SuiteTrait.NOISE_FLOOR)
                && !transport.guarantees().has(Guarantee.CROSSES_PROCESSES);
        final int rounds = isNoiseFloor ? NOISE_FLOOR_ROUNDS : rounds(benchmark);
        for (final Map<String, String> sizeParams : sizeParams(transport)) {
            final List<Map<String, String>> fixedParams = linkParams(benchmark, transport).stream()
                    .map(link -> merged(link, sizeParams))
                    .toList();
            rows(benchmark, fixedParams, param -> values(benchmark, transport, param), rounds)
                    .forEach(row -> rows.put(row, transport));
        }
        multiThreadedRows(benchmark, transport, rows.keySet()).forEach(row -> rows.put(row, transport));
        return rows;
    }

    /** Returns the parameters of each size distribution or trace, preceded by an empty map for the plain sizes. */
    private List<Map<String, String>> sizeParams(final ConfiguredTransport transport) {
        final List<Map<String, String>> params = new ArrayList<>();
        if (experiment.workload().sizes().isEmpty() || !experiment.sizesBytes().isEmpty()) {
            params.add(Map.of());
        }
        for (final PlannedSizes sizes : experiment.workload().sizes()) {
            if (fits(sizes, transport)) {
                params.add(Map.of(
                        Params.WORKLOAD,
                        sizes.param(),
                        Params.MESSAGE_BYTES,
                        Integer.toString(sizes.bounds().maxBytes())));
            }
        }
        return params;
    }

    /** Skips a default transport that cannot carry the largest message, and rejects one that the user selected. */
    private boolean fits(final PlannedSizes sizes, final ConfiguredTransport transport) {
        final int limitBytes = transport.guarantees().maxMessageBytes();
        if (sizes.bounds().maxBytes() <= limitBytes) {
            return true;
        }
        final String message = "a message of " + sizes.bounds().maxBytes() + " B";
        final String limit = " exceeds its max message size of " + limitBytes + " B";
        if (experiment.transports(variant).isEmpty()) {
            // The reason is stored with the run, so it names the line but not the file.
            return skip(transport, message + sizes.lineText() + limit);
        }
        throw new ExperimentException(
                sizes.key(),
                sizes.largestMessage() + ": " + transport.spec().text() + " cannot be measured: " + message + limit);
    }

    private boolean isMeasurable(final SelectedBenchmark benchmark, final ConfiguredTransport transport) {
        final Guarantees guarantees = transport.guarantees();
        final boolean needsNetwork = experiment.usesHosts()
                || !impairments(benchmark).isEmpty()
                || benchmark.suite().plan().usesEmulatedLink();
        if (!guarantees.has(Guarantee.KEEPS_BOUNDARIES)) {
            return skip(transport, "it does not preserve message boundaries; it can only be checked and served");
        }
        if (!benchmark.has(SuiteTrait.CLUSTER)
                && ConfiguredCluster.of(transport).isPresent()) {
            return skip(
                    transport,
                    "a consensus protocol needs --suites consensus or failover, not " + benchmark.suiteName());
        }
        if (!experiment.isRemote() && !transport.availability().isAvailable()) {
            return skip(transport, transport.availability().reason());
        }
        if (needsNetwork && !guarantees.has(Guarantee.CROSSES_HOSTS)) {
            // The overview profile measures this transport in its other suites, so it is not reported as skipped.
            return !isShortened(benchmark) && skip(transport, "its messages never cross a network");
        }
        if (isShortened(benchmark) && !isSupportedByLink(transport)) {
            return skip(
                    transport,
                    "no loss recovery, because link " + experiment.link() + " cannot drop its packets;"
                            + " link tun can" + tunHint());
        }
        if (benchmark.has(SuiteTrait.NEEDS_RELIABLE) && !guarantees.has(Guarantee.RELIABLE)) {
            return skip(
                    transport, benchmark.suiteName() + " (" + benchmark.methodName() + ") needs guaranteed delivery");
        }
        if (benchmark.has(SuiteTrait.NEEDS_KERNEL_PROTOCOL)
                && (isBuiltInArq(transport) || WireProtocol.of(transport.transport()) == WireProtocol.AERON)) {
            return skip(
                    transport,
                    benchmark.suiteName() + " needs a TCP-based transport that can fill a link of several Gbit/s");
        }
        return !benchmark.has(SuiteTrait.NEEDS_DUPLEX)
                || guarantees.has(Guarantee.DUPLEX)
                || skip(
                        transport,
                        benchmark.suiteName() + " (" + benchmark.methodName() + ") needs a duplex transport");
    }

    private boolean isShortened(final SelectedBenchmark benchmark) {
        return experiment.profile().isShortened(benchmark.suite());
    }

    private boolean isSupportedByLink(final ConfiguredTransport transport) {
        return experiment.link().isEmpty()
                || Links.named(experiment.link())
                        .unsupportedReason(Impairment.NONE, transport.spec().text())
                        .isEmpty();
    }

    private static String tunHint() {
        final Availability tun = Links.named("tun").availability();
        return tun.isAvailable() ? ": use --link tun" : ", but " + tun.reason();
    }

    /** Returns the selected impairments that apply to a suite. */
    private List<String> impairments(final SelectedBenchmark benchmark) {
        return experiment.profile() == Profile.OVERVIEW && !isShortened(benchmark)
                ? List.of()
                : experiment.impairments();
    }

    /** Records why a transport is skipped, and returns false. */
    private boolean skip(final ConfiguredTransport transport, final String reason) {
        skipped.put(transport.spec().text(), reason);
        return false;
    }

    /** Returns whether the user selected neither transports nor variants. */
    private boolean usesDefaultTransports() {
        return experiment.transports().isEmpty() && !experiment.hasVariants();
    }

    private int rounds(final SelectedBenchmark benchmark) {
        if (experiment.rounds() > 0) {
            return experiment.rounds();
        }
        return usesDefaultTransports()
                ? experiment.profile().roundsWithDefaultTransports(benchmark.suite())
                : experiment.profile().rounds(benchmark.suite());
    }

    private List<PlannedRow> rows(
            final SelectedBenchmark benchmark,
            final List<Map<String, String>> linkParams,
            final Function<String, List<String>> defaults,
            final int rounds) {
        List<Map<String, String>> combinations = linkParams;
        for (final String param : benchmark.params().keySet()) {
            if (linkParams.stream().noneMatch(link -> link.containsKey(param))) {
                final List<String> values = selectedValues(benchmark, param).orElseGet(() -> defaults.apply(param));
                combinations = combinations.stream()
                        .flatMap(combination -> values.stream().map(value -> with(combination, param, value)))
                        .toList();
            }
        }
        return combinations.stream()
                .map(values -> row(benchmark, values, rounds))
                .toList();
    }

    /**
     * Returns the values of a parameter if they are the same for all transports, or empty if the caller must supply
     * defaults.
     */
    private Optional<List<String>> selectedValues(final SelectedBenchmark benchmark, final String param) {
        final List<String> values = switch (param) {
            case Params.SERVER -> List.of(experiment.server().text());
            case Params.RATE ->
                experiment.rates().isEmpty() && isShortened(benchmark)
                        ? List.of(Profile.OVERVIEW_RATE)
                        : experiment.rates();
            case Params.PAYLOAD ->
                experiment.workload().samples().stream().map(SamplePayload::id).toList();
            case Params.DATA ->
                experiment.workload().samples().isPresent()
                        ? List.of("samples")
                        : List.copyOf(experiment.jmh().param(param));
            case Params.MESSAGE_BYTES -> benchmark.has(Params.TRANSPORT) ? List.of() : sizes(benchmark);
            default -> withBaselineValue(benchmark, param, experiment.jmh().param(param));
        };
        return Optional.of(values).filter(selected -> !selected.isEmpty());
    }

    /** Adds {@code none} if the values are compared with it. Variants are compared with each other instead. */
    private List<String> withBaselineValue(
            final SelectedBenchmark benchmark, final String param, final Collection<String> values) {
        return benchmark.measuresEffectOf(param) && !experiment.hasVariants()
                ? Stream.concat(Stream.of(Suite.NONE), values.stream())
                        .distinct()
                        .toList()
                : List.copyOf(values);
    }

    private List<String> values(
            final SelectedBenchmark benchmark, final ConfiguredTransport transport, final String param) {
        final int maxBytes = transport.guarantees().maxMessageBytes();
        return switch (param) {
            case Params.TRANSPORT -> List.of(transport.spec().text());
            case Params.MESSAGE_BYTES ->
                sizes(benchmark).stream()
                        .filter(size -> Integer.parseInt(size) <= maxBytes
                                || skip(transport, size + " B exceeds its max message size of " + maxBytes + " B"))
                        .toList();
            case Params.SENDS ->
                benchmark.has(SuiteTrait.OWN_DEFAULTS)
                        ? benchmark.defaults(param)
                        : experiment.profile().sends();
            case Params.CONNECTIONS ->
                experiment.profile().connections(benchmark.defaults(param)).stream()
                        .filter(count -> experiment.isRemote()
                                || OpenFiles.limitError(
                                                Long.parseLong(count),
                                                experiment.server().localEndpointsPerConnection())
                                        .map(reason -> skip(transport, reason))
                                        .orElse(true))
                        .toList();
            default -> benchmark.defaults(param);
        };
    }

    private List<String> sizes(final SelectedBenchmark benchmark) {
        if (experiment.sizesBytes().isEmpty() && benchmark.has(SuiteTrait.OWN_DEFAULTS)) {
            return benchmark.defaults(Params.MESSAGE_BYTES);
        }
        return (experiment.sizesBytes().isEmpty() ? experiment.profile().sizesBytes() : experiment.sizesBytes())
                .stream().map(String::valueOf).toList();
    }

    /** Returns the link parameters of each scenario; one empty map for plain loopback. */
    private List<Map<String, String>> linkParams(
            final SelectedBenchmark benchmark, final @Nullable ConfiguredTransport transport) {
        if (transport == null || !benchmark.suite().plan().usesEmulatedLink()) {
            return impairments(benchmark).isEmpty()
                    ? List.of(Map.of())
                    : impairments(benchmark).stream()
                            .map(impairment -> Map.of(Params.IMPAIR, impairment))
                            .toList();
        }
        final boolean isTcp = WireProtocol.of(transport.transport()) == WireProtocol.TCP;
        final Set<Map<String, String>> linkParams = new LinkedHashSet<>();
        for (final LinkConfig linkConfig : linkConfigs(benchmark.suite().plan().grid(), transport)) {
            final boolean hasTcpSettings =
                    isTcp && !Impairment.parse(linkConfig.impairment()).isNone();
            for (final String congestion : jmhValues(Params.CONGESTION, linkConfig.congestion())) {
                for (final String rtoMin : jmhValues(Params.RTO_MIN, linkConfig.rtoMin())) {
                    linkParams.add(Map.of(
                            Params.IMPAIR, linkConfig.impairment(),
                            Params.CONGESTION, hasTcpSettings ? congestion : WireProtocol.HOST_DEFAULT,
                            Params.RTO_MIN, hasTcpSettings ? rtoMin : WireProtocol.HOST_DEFAULT));
                }
            }
        }
        return List.copyOf(linkParams);
    }

    private List<LinkConfig> linkConfigs(final LinkGrid grid, final ConfiguredTransport transport) {
        final boolean isThorough = experiment.profile() == Profile.THOROUGH;
        if (experiment.usesHosts()) {
            return List.of(LinkConfig.of(Impairment.NONE.text()));
        }
        if (experiment.impairments().isEmpty()) {
            if (isBuiltInArq(transport) && experiment.transports(variant).isEmpty()) {
                return grid.minimal();
            }
            return isThorough ? grid.thorough() : grid.standard();
        }
        final List<String> congestionControls =
                grid.thorough().stream().map(LinkConfig::congestion).distinct().toList();
        return experiment.impairments().stream()
                .flatMap(text -> grid.addsLossless() && experiment.profile() != Profile.OVERVIEW
                        ? Stream.of(Impairment.parse(text).withoutLoss().text(), text)
                        : Stream.of(text))
                .map(LinkConfig::of)
                .flatMap(linkConfig -> isThorough
                        ? congestionControls.stream().map(linkConfig::withCongestion)
                        : Stream.of(linkConfig))
                .toList();
    }

    private Collection<String> jmhValues(final String param, final String defaultValue) {
        final Collection<String> selected = experiment.jmh().param(param);
        return selected.isEmpty() ? List.of(defaultValue) : selected;
    }

    /**
     * Returns additional rows with two client threads, at the highest eligible connection count. The list is empty if
     * the user set the thread count or the connection count.
     */
    private List<PlannedRow> multiThreadedRows(
            final SelectedBenchmark benchmark, final ConfiguredTransport transport, final Collection<PlannedRow> rows) {
        final List<String> selectedParams = experiment.jmh().paramNames();
        if (!benchmark.has(Params.CLIENT_THREADS)
                || selectedParams.contains(Params.CLIENT_THREADS)
                || selectedParams.contains(Params.CONNECTIONS)
                || transport.guarantees().has(Guarantee.POLLED_PER_CONNECTION)
                || transport.guarantees().has(Guarantee.THREAD_CONFINED)) {
            return List.of();
        }
        final int maxConnections = rows.stream()
                .mapToInt(PlannedRow::connections)
                .filter(count -> count > 1 && count <= MAX_MULTI_THREADED_CONNECTIONS)
                .max()
                .orElse(-1);
        return rows.stream()
                .filter(row -> row.connections() == maxConnections)
                .map(row -> row(benchmark, with(row.params(), Params.CLIENT_THREADS, "2"), row.rounds()))
                .toList();
    }

    private PlannedRow row(final SelectedBenchmark benchmark, final Map<String, String> values, final int rounds) {
        final Map<String, String> params = new LinkedHashMap<>();
        Stream.concat(benchmark.params().keySet().stream(), Stream.of(Params.IMPAIR))
                .forEach(name -> Optional.ofNullable(values.get(name)).ifPresent(value -> params.put(name, value)));
        // Without these defaults, a row has the same identity as in runs of builds without workloads.
        params.remove(Params.WORKLOAD, Workload.NO_SIZES);
        params.remove(Params.PAYLOAD, Workload.RANDOM_PAYLOAD);
        if (experiment.workload().hasTrace()) {
            params.keySet().removeAll(List.of(Params.ARRIVALS, Params.SEED));
        }
        final StringBuilder label = new StringBuilder(benchmark.methodName());
        params.forEach((name, value) -> label.append(
                name.equals(Params.MESSAGE_BYTES) ? ' ' + WorkloadLabel.of(params) : label(benchmark, name, value)));
        if (variant.isNamed()) {
            params.put(Params.VARIANT, variant.name());
        }
        return new PlannedRow(benchmark.benchmark(), params, label.toString(), rounds);
    }

    /**
     * Returns the text that a parameter adds to the scenario label, or an empty string if the value need not be shown.
     */
    private String label(final SelectedBenchmark benchmark, final String name, final String value) {
        if (Params.LINK_PARAMS.contains(name)) {
            final boolean isDefault = List.of(
                            WireProtocol.HOST_DEFAULT, Impairment.NONE.text(), LinkConfig.LINUX_RTO_MIN)
                    .contains(value);
            return isDefault ? "" : ' ' + value;
        }
        final List<String> defaults = benchmark.defaults(name);
        return switch (name) {
            case Params.TRANSPORT, Params.SERVER, Params.WORKLOAD, Params.PAYLOAD -> "";
            case Params.RATE -> ' ' + value + "/s";
            default -> defaults.equals(List.of(value)) ? "" : ' ' + name + '=' + value;
        };
    }

    private static Map<String, String> merged(final Map<String, String> params, final Map<String, String> more) {
        final Map<String, String> copy = new LinkedHashMap<>(params);
        copy.putAll(more);
        return copy;
    }

    private static Map<String, String> with(final Map<String, String> params, final String name, final String value) {
        final Map<String, String> copy = new LinkedHashMap<>(params);
        copy.put(name, value);
        return copy;
    }
}
