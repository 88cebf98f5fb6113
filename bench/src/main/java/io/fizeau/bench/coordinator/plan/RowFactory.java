package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.common.host.OpenFiles;
import io.fizeau.bench.fork.counters.WireProtocol;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.SpecPart;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.results.suite.LinkConfig;
import io.fizeau.results.suite.LinkGrid;
import io.fizeau.results.suite.SuiteTrait;
import io.fizeau.transports.datagram.node.DatagramTransport;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.impair.Impairment;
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
 * @param skipped receives the reason whenever a transport's rows are skipped, by spec.
 */
record RowFactory(Experiment experiment, PlannedVariant variant, Transports registry, Map<String, String> skipped) {
    /** The noise floor is not compared, so two forks are enough. */
    private static final int NOISE_FLOOR_ROUNDS = 2;

    private static final int MAX_SHARED_CONNECTIONS = 1_000;

    /** Returns whether a transport is one of Fizeau's built-in protocols over UDP. */
    static boolean isBuiltInArq(final ConfiguredTransport transport) {
        return WireProtocol.of(transport.transport()) == WireProtocol.DATAGRAMS;
    }

    /** Returns the rows of a benchmark that has no transport. */
    List<PlannedRow> rows(final SelectedBenchmark workload) {
        return rows(workload, links(workload, null), workload::defaults, rounds(workload));
    }

    /** Returns the rows for a selected transport, with the suite's layers on top if it has none of them. */
    Map<PlannedRow, ConfiguredTransport> selectedRows(
            final SelectedBenchmark workload,
            final ConfiguredTransport transport,
            final Collection<ConfiguredTransport> selected) {
        if (!workload.has(Params.TRANSPORT)) {
            return Map.of();
        }
        final boolean isBaselineOfAnother = workload.measuresOverhead()
                && selected.stream()
                        .filter(other -> !needsLayers(workload, other))
                        .flatMap(other -> registry.baselineOf(other).stream())
                        .anyMatch(bare -> bare.spec().equals(transport.spec()));
        if (isBaselineOfAnother) {
            return Map.of();
        }
        if (!needsLayers(workload, transport)) {
            return withBaseline(workload, transport);
        }
        final Map<PlannedRow, ConfiguredTransport> rows = new LinkedHashMap<>();
        if (isMeasurable(workload, transport)) {
            for (final String layer : workload.suite().plan().layers()) {
                rows.putAll(
                        withBaseline(workload, registry.resolve(transport.spec().text() + '+' + layer)));
            }
        }
        return rows;
    }

    /** Returns the rows for a default transport; none if the suite does not measure it by default. */
    Map<PlannedRow, ConfiguredTransport> defaultRows(final SelectedBenchmark workload, final String spec) {
        final ConfiguredTransport transport;
        try {
            transport = registry.resolve(spec);
        } catch (final TransportException e) {
            skipped.put(spec, String.valueOf(e.getMessage()));
            return Map.of();
        }
        final boolean isNoiseFloor = !transport.guarantees().has(Guarantee.CROSSES_PROCESSES);
        final boolean isStopAndWait = transport.transport() instanceof DatagramTransport datagrams
                && transport.guarantees().has(Guarantee.RELIABLE)
                && !datagrams.isWindowed();
        final boolean isExcluded =
                (isNoiseFloor && !workload.has(SuiteTrait.NOISE_FLOOR) && !workload.has(SuiteTrait.OWN_DEFAULTS))
                        || (isStopAndWait && workload.has(SuiteTrait.PIPELINED));
        return isExcluded ? Map.of() : withBaseline(workload, transport);
    }

    /** A layer of a plug-in counts as one of the suite's, because the user is likely to test it there. */
    private boolean needsLayers(final SelectedBenchmark workload, final ConfiguredTransport transport) {
        final Set<String> suiteLayers = workload.defaults(Params.TRANSPORT).stream()
                .flatMap(spec -> TransportSpec.parse(spec).layers().stream())
                .map(SpecPart::name)
                .collect(Collectors.toSet());
        return !workload.suite().plan().layers().isEmpty()
                && transport.spec().layers().stream()
                        .map(SpecPart::name)
                        .noneMatch(name -> suiteLayers.contains(name)
                                || PluginLoader.isPlugin(
                                        Objects.requireNonNull(registry.layers().get(name))));
    }

    /** Variants are compared with each other, so they need no rows without layers. */
    private Map<PlannedRow, ConfiguredTransport> withBaseline(
            final SelectedBenchmark workload, final ConfiguredTransport transport) {
        final Map<PlannedRow, ConfiguredTransport> transportRows = rows(workload, transport);
        if (transportRows.isEmpty() || !workload.measuresOverhead() || experiment.hasVariants()) {
            return transportRows;
        }
        final Optional<ConfiguredTransport> bare = registry.baselineOf(transport);
        if (bare.isEmpty()) {
            skip(
                    transport,
                    "suite " + workload.name() + " measures the overhead of TLS or a layer, and it has neither");
            return Map.of();
        }
        final Map<PlannedRow, ConfiguredTransport> rows = rows(workload, bare.get());
        rows.putAll(transportRows);
        return rows;
    }

    private Map<PlannedRow, ConfiguredTransport> rows(
            final SelectedBenchmark workload, final ConfiguredTransport transport) {
        final Map<PlannedRow, ConfiguredTransport> rows = new LinkedHashMap<>();
        if (!isMeasurable(workload, transport)) {
            return rows;
        }
        final boolean isNoiseFloor = isSurvey()
                && experiment.rounds() == 0
                && workload.has(SuiteTrait.NOISE_FLOOR)
                && !transport.guarantees().has(Guarantee.CROSSES_PROCESSES);
        final int rounds = isNoiseFloor ? NOISE_FLOOR_ROUNDS : rounds(workload);
        for (final PlannedRow row :
                rows(workload, links(workload, transport), param -> values(workload, transport, param), rounds)) {
            rows.put(row, transport);
        }
        sharedConnections(workload, transport, rows.keySet()).forEach(row -> rows.put(row, transport));
        return rows;
    }

    private boolean isMeasurable(final SelectedBenchmark workload, final ConfiguredTransport transport) {
        final Guarantees guarantees = transport.guarantees();
        final boolean needsNetwork = experiment.usesHosts()
                || !impairments(workload).isEmpty()
                || workload.suite().plan().isOverLink();
        if (!guarantees.has(Guarantee.KEEPS_BOUNDARIES)) {
            return skip(transport, "it does not preserve message boundaries; it can only be checked and served");
        }
        if (!experiment.isRemote() && !transport.availability().isAvailable()) {
            return skip(transport, transport.availability().reason());
        }
        if (needsNetwork && !guarantees.has(Guarantee.CROSSES_HOSTS)) {
            // The overview measures such a transport in its other suites; loss recovery does not apply to it.
            return !isShortened(workload) && skip(transport, "its messages never cross a network");
        }
        if (isShortened(workload) && !isSupportedByLink(transport)) {
            return skip(
                    transport,
                    "no loss recovery, because link " + experiment.link() + " cannot drop its packets;"
                            + " link tun can" + tunAdvice());
        }
        if (workload.has(SuiteTrait.NEEDS_RELIABLE) && !guarantees.has(Guarantee.RELIABLE)) {
            return skip(transport, workload.name() + " (" + workload.method() + ") needs guaranteed delivery");
        }
        if (workload.has(SuiteTrait.NEEDS_KERNEL_PROTOCOL)
                && (isBuiltInArq(transport) || WireProtocol.of(transport.transport()) == WireProtocol.AERON)) {
            return skip(
                    transport, workload.name() + " needs a TCP-based transport that can fill a link of several Gbit/s");
        }
        return !workload.has(SuiteTrait.NEEDS_DUPLEX)
                || guarantees.has(Guarantee.DUPLEX)
                || skip(transport, workload.name() + " (" + workload.method() + ") needs a duplex transport");
    }

    private boolean isShortened(final SelectedBenchmark workload) {
        return experiment.profile().isShortened(workload.suite());
    }

    private boolean isSupportedByLink(final ConfiguredTransport transport) {
        return experiment.link().isEmpty()
                || Links.named(experiment.link())
                        .unsupportedReason(Impairment.NONE, transport.spec().text())
                        .isEmpty();
    }

    private static String tunAdvice() {
        final Availability tun = Links.named("tun").availability();
        return tun.isAvailable() ? ": use --link tun" : ", but " + tun.reason();
    }

    /** Returns the selected impairments that apply to a suite. */
    private List<String> impairments(final SelectedBenchmark workload) {
        return experiment.profile() == Profile.OVERVIEW && !isShortened(workload)
                ? List.of()
                : experiment.impairments();
    }

    /** Records the reason, and returns false. */
    private boolean skip(final ConfiguredTransport transport, final String reason) {
        skipped.put(transport.spec().text(), reason);
        return false;
    }

    /** Returns whether the user selected neither transports nor variants. */
    private boolean isSurvey() {
        return experiment.transports().isEmpty() && !experiment.hasVariants();
    }

    private int rounds(final SelectedBenchmark workload) {
        if (experiment.rounds() > 0) {
            return experiment.rounds();
        }
        return isSurvey()
                ? experiment.profile().surveyRounds(workload.suite())
                : experiment.profile().rounds(workload.suite());
    }

    private List<PlannedRow> rows(
            final SelectedBenchmark workload,
            final List<Map<String, String>> links,
            final Function<String, List<String>> defaults,
            final int rounds) {
        List<Map<String, String>> combinations = links;
        for (final String param : workload.params().keySet()) {
            if (links.stream().noneMatch(link -> link.containsKey(param))) {
                final List<String> values = selectedValues(workload, param).orElseGet(() -> defaults.apply(param));
                combinations = combinations.stream()
                        .flatMap(combination -> values.stream().map(value -> with(combination, param, value)))
                        .toList();
            }
        }
        return combinations.stream()
                .map(values -> row(workload, values, rounds))
                .toList();
    }

    /** Returns the values that do not depend on the transport. */
    private Optional<List<String>> selectedValues(final SelectedBenchmark workload, final String param) {
        final List<String> values = switch (param) {
            case Params.SERVER -> List.of(experiment.server().text());
            case Params.RATE ->
                experiment.rates().isEmpty() && isShortened(workload)
                        ? List.of(Profile.OVERVIEW_RATE)
                        : experiment.rates();
            case Params.MESSAGE_BYTES -> workload.has(Params.TRANSPORT) ? List.of() : sizes(workload);
            default -> List.copyOf(experiment.jmh().param(param));
        };
        return Optional.of(values).filter(selected -> !selected.isEmpty());
    }

    private List<String> values(
            final SelectedBenchmark workload, final ConfiguredTransport transport, final String param) {
        final int maxBytes = transport.guarantees().maxMessageBytes();
        return switch (param) {
            case Params.TRANSPORT -> List.of(transport.spec().text());
            case Params.MESSAGE_BYTES ->
                sizes(workload).stream()
                        .filter(size -> Integer.parseInt(size) <= maxBytes
                                || skip(transport, size + " B exceeds its max message size of " + maxBytes + " B"))
                        .toList();
            case Params.SENDS ->
                workload.has(SuiteTrait.OWN_DEFAULTS)
                        ? workload.defaults(param)
                        : experiment.profile().sends();
            case Params.CONNECTIONS ->
                experiment.profile().connections(workload.defaults(param)).stream()
                        .filter(count -> experiment.isRemote()
                                || OpenFiles.limitError(
                                                Long.parseLong(count),
                                                experiment.server().localEndpointsPerConnection())
                                        .map(reason -> skip(transport, reason))
                                        .orElse(true))
                        .toList();
            default -> workload.defaults(param);
        };
    }

    private List<String> sizes(final SelectedBenchmark workload) {
        if (experiment.sizesBytes().isEmpty() && workload.has(SuiteTrait.OWN_DEFAULTS)) {
            return workload.defaults(Params.MESSAGE_BYTES);
        }
        return (experiment.sizesBytes().isEmpty() ? experiment.profile().sizesBytes() : experiment.sizesBytes())
                .stream().map(String::valueOf).toList();
    }

    /** Returns the link parameters of each scenario; one empty map for plain loopback. */
    private List<Map<String, String>> links(
            final SelectedBenchmark workload, final @Nullable ConfiguredTransport transport) {
        if (transport == null || !workload.suite().plan().isOverLink()) {
            return impairments(workload).isEmpty()
                    ? List.of(Map.of())
                    : impairments(workload).stream()
                            .map(impairment -> Map.of(Params.IMPAIR, impairment))
                            .toList();
        }
        final boolean isTcp = WireProtocol.of(transport.transport()) == WireProtocol.TCP;
        final Set<Map<String, String>> links = new LinkedHashSet<>();
        for (final LinkConfig cell : cells(workload.suite().plan().grid(), transport)) {
            final boolean pinsTcp =
                    isTcp && !Impairment.parse(cell.impairment()).isNone();
            for (final String congestion : jmhValues(Params.CONGESTION, cell.congestion())) {
                for (final String rtoMin : jmhValues(Params.RTO_MIN, cell.rtoMin())) {
                    links.add(Map.of(
                            Params.IMPAIR, cell.impairment(),
                            Params.CONGESTION, pinsTcp ? congestion : WireProtocol.HOST,
                            Params.RTO_MIN, pinsTcp ? rtoMin : WireProtocol.HOST));
                }
            }
        }
        return List.copyOf(links);
    }

    private List<LinkConfig> cells(final LinkGrid grid, final ConfiguredTransport transport) {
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
        final List<String> congestions =
                grid.thorough().stream().map(LinkConfig::congestion).distinct().toList();
        return experiment.impairments().stream()
                .flatMap(text -> grid.addsLossless() && experiment.profile() != Profile.OVERVIEW
                        ? Stream.of(Impairment.parse(text).withoutLoss().text(), text)
                        : Stream.of(text))
                .map(LinkConfig::of)
                .flatMap(cell -> isThorough ? congestions.stream().map(cell::withCongestion) : Stream.of(cell))
                .toList();
    }

    private Collection<String> jmhValues(final String param, final String defaultValue) {
        final Collection<String> selected = experiment.jmh().param(param);
        return selected.isEmpty() ? List.of(defaultValue) : selected;
    }

    /** Returns one more row in which two client threads share the most connections, unless the user selects either count. */
    private List<PlannedRow> sharedConnections(
            final SelectedBenchmark workload, final ConfiguredTransport transport, final Collection<PlannedRow> rows) {
        final List<String> selected = experiment.jmh().paramNames();
        if (!workload.has(Params.CLIENT_THREADS)
                || selected.contains(Params.CLIENT_THREADS)
                || selected.contains(Params.CONNECTIONS)
                || transport.guarantees().has(Guarantee.POLLED_PER_CONNECTION)) {
            return List.of();
        }
        final int max = rows.stream()
                .mapToInt(PlannedRow::connections)
                .filter(count -> count > 1 && count <= MAX_SHARED_CONNECTIONS)
                .max()
                .orElse(-1);
        return rows.stream()
                .filter(row -> row.connections() == max)
                .map(row -> row(workload, with(row.params(), Params.CLIENT_THREADS, "2"), row.rounds()))
                .toList();
    }

    private PlannedRow row(final SelectedBenchmark workload, final Map<String, String> values, final int rounds) {
        final Map<String, String> params = new LinkedHashMap<>();
        Stream.concat(workload.params().keySet().stream(), Stream.of(Params.IMPAIR))
                .forEach(name -> Optional.ofNullable(values.get(name)).ifPresent(value -> params.put(name, value)));
        final StringBuilder label = new StringBuilder(workload.method());
        params.forEach((name, value) -> label.append(label(workload, name, value)));
        if (variant.isNamed()) {
            params.put(Params.VARIANT, variant.name());
        }
        return new PlannedRow(workload.benchmark(), params, label.toString(), rounds);
    }

    /** Returns how a row's name shows a parameter; empty if all rows have its default. */
    private String label(final SelectedBenchmark workload, final String name, final String value) {
        if (Params.LINK_PARAMS.contains(name)) {
            final boolean isDefault = List.of(WireProtocol.HOST, Impairment.NONE.text(), LinkConfig.LINUX_RTO_MIN)
                    .contains(value);
            return isDefault ? "" : ' ' + value;
        }
        final List<String> defaults = workload.defaults(name);
        return switch (name) {
            case Params.TRANSPORT, Params.SERVER -> "";
            case Params.MESSAGE_BYTES -> ' ' + value + " B";
            case Params.RATE -> ' ' + value + "/s";
            default -> defaults.equals(List.of(value)) ? "" : ' ' + name + '=' + value;
        };
    }

    private static Map<String, String> with(final Map<String, String> params, final String name, final String value) {
        final Map<String, String> copy = new LinkedHashMap<>(params);
        copy.put(name, value);
        return copy;
    }
}
