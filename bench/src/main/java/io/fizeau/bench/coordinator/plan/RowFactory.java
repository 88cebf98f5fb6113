package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.common.host.OpenFiles;
import io.fizeau.bench.common.workload.SamplePayload;
import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.experiment.ServerLocation;
import io.fizeau.bench.coordinator.experiment.ServerSpecs;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.bench.fork.fixture.TrialTransport;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.Topology;
import io.fizeau.core.cluster.ConfiguredCluster;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.SpecPart;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.simple.SimpleTransportAdapter;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.GroupSupport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.results.run.DeclaredServerOptions;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.TransportParameter;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.transports.aeron.LogBufferSizing;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import io.fizeau.transports.multicast.MulticastOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates the rows of one variant. Not thread-safe.
 *
 * @param registry the variant's transports and layers.
 * @param skipped the map to which the factory adds a transport's spec and the reason whenever it skips rows of that
 *     transport.
 * @param benchmarks all benchmarks of the run.
 */
record RowFactory(
        SuiteRequest request,
        PlannedVariant variant,
        Transports registry,
        Map<String, String> skipped,
        List<SelectedBenchmark> benchmarks,
        OptionGrid grid) {

    /** Returns the key with which the user selected a benchmark's transports; empty if they are defaults. */
    Optional<String> transportKey(final SelectedBenchmark benchmark) {
        return variant.transport().isEmpty()
                ? benchmark.selection(Params.TRANSPORT).map(selection -> selection.key("transports"))
                : Optional.of(variant.key("transport"));
    }

    /**
     * Returns the transports of a benchmark by canonical spec, with the options of {@code -p}; none if it has no such parameter.
     *
     * @param key the key to which an error is attributed.
     */
    Map<String, ConfiguredTransport> transports(final SelectedBenchmark benchmark, final String key) {
        final Map<String, ConfiguredTransport> transports = new LinkedHashMap<>();
        if (!benchmark.has(Params.TRANSPORT)) {
            return transports;
        }
        for (final String spec :
                variant.transport().isEmpty() ? benchmark.values(Params.TRANSPORT) : List.of(variant.transport())) {
            for (final ConfiguredTransport transport : grid.expand(
                    benchmark, ExperimentException.attributeTo(key, () -> resolve(spec)), registry, skipped)) {
                if (transports.put(transport.spec().text(), transport) != null) {
                    throw new ExperimentException(key, "--transports names '" + spec + "' twice");
                }
            }
        }
        return transports;
    }

    /** Resolves a spec. That of a client-only transport gets the address of {@code --server}, where the TCK must test it. */
    private ConfiguredTransport resolve(final String spec) {
        final ConfiguredTransport transport = registry.resolve(spec);
        final ServerLocation server = request.server();
        if (transport.transport().options().contains(SimpleTransportAdapter.ADDRESS)) {
            if (transport.settings().isExplicit(SimpleTransportAdapter.ADDRESS)) {
                throw TransportException.badRequest(spec + ": name a running server with --server instead of address");
            }
            if (server.isExternal()) {
                return registry.resolve(transport.spec().with(SimpleTransportAdapter.ADDRESS.name(), server.text()));
            }
        }
        return transport;
    }

    /** Returns the rows of a benchmark that has no transport. */
    List<PlannedRow> rows(final SelectedBenchmark benchmark) {
        return crossProduct(benchmark, linkParams(benchmark), false, param -> values(benchmark, param));
    }

    /**
     * Returns the rows for one of a benchmark's transports. If the transport has none of the suite's layers, each layer
     * is added in a separate row.
     */
    Map<PlannedRow, ConfiguredTransport> rows(
            final SelectedBenchmark benchmark,
            final ConfiguredTransport transport,
            final Collection<ConfiguredTransport> allTransports) {
        final boolean isBaselineOfAnother = benchmark.measuresOverhead()
                && allTransports.stream()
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
            for (final String layer : benchmark.suite().layers()) {
                rows.putAll(rowsWithBaseline(
                        benchmark, registry.resolve(transport.spec().text() + '+' + layer)));
            }
        }
        return rows;
    }

    /**
     * Returns whether the suite must add its layers to a transport. A plug-in layer counts as one of the suite's
     * layers, because the user probably wants to measure that layer instead.
     */
    private boolean needsLayers(final SelectedBenchmark benchmark, final ConfiguredTransport transport) {
        if (benchmark.isCluster()) {
            return ConfiguredCluster.of(transport).isEmpty();
        }
        final Set<String> suiteLayers = benchmark.defaults(Params.TRANSPORT).stream()
                .flatMap(spec -> TransportSpec.parse(spec).layers().stream())
                .map(SpecPart::name)
                .collect(Collectors.toSet());
        return !benchmark.suite().layers().isEmpty()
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
        if (transportRows.isEmpty() || !benchmark.measuresOverhead() || request.hasVariants()) {
            return transportRows;
        }
        final Optional<ConfiguredTransport> baseline = registry.baselineOf(transport);
        if (baseline.isEmpty()) {
            final String reason = transport.guarantees().has(Guarantee.ENCRYPTED)
                    ? "it has no plaintext baseline: compare it with another transport in another suite"
                    : "it has neither: select a transport with TLS, such as tls-nio";
            skip(
                    transport,
                    "suite " + benchmark.suiteName() + " measures the overhead of TLS or a layer, and " + reason);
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
        final boolean isTcp = transport.transport().wireProtocol() == WireProtocol.TCP;
        for (final Map<String, String> sizeParams : sizeParams(benchmark, transport)) {
            final List<Map<String, String>> fixedParams = linkParams(benchmark).stream()
                    .map(link -> merged(link, sizeParams))
                    .toList();
            crossProduct(benchmark, fixedParams, isTcp, param -> values(benchmark, transport, param))
                    .forEach(row -> rows.put(row, transport));
        }
        // A preset's perLink adapts only its own transports to the host.
        if (request.isLinkDispensable(benchmark)
                && transportKey(benchmark).isPresent()
                && !new LinkRequirements(List.copyOf(rows.keySet()), false)
                        .isSatisfiable(request.link(), request.host().linkAvailability())) {
            skip(
                    transport,
                    benchmark.suiteName() + " needs a link emulator that can carry it (fizeau doctor lists the links)");
            rows.clear();
        }
        return rows;
    }

    /** Returns the parameters of each size distribution or trace, preceded by an empty map for the plain sizes. */
    private List<Map<String, String>> sizeParams(
            final SelectedBenchmark benchmark, final ConfiguredTransport transport) {
        final Optional<FixedRequestRows> requests = FixedRequestRows.of(request, benchmark, transport);
        if (requests.isPresent()) {
            return List.of(requests.get().params(transport));
        }
        final List<Map<String, String>> params = new ArrayList<>();
        if (!benchmark.workload().hasTrace()) {
            params.add(Map.of());
        }
        for (final PlannedSizes sizes : benchmark.workload().sizes()) {
            if (fits(benchmark, sizes, transport)) {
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
    private boolean fits(
            final SelectedBenchmark benchmark, final PlannedSizes sizes, final ConfiguredTransport transport) {
        final int limitBytes =
                maxMessageBytes(benchmark, transport, sizes.bounds().maxBytes());
        if (sizes.bounds().maxBytes() <= limitBytes) {
            return true;
        }
        final String message = "a message of " + sizes.bounds().maxBytes() + " B";
        final String limit = " exceeds its max message size of " + limitBytes + " B";
        if (transportKey(benchmark).isEmpty()) {
            // The reason is stored with the run, so it names the line but not the file.
            return skip(transport, message + sizes.lineText() + limit);
        }
        throw new ExperimentException(
                sizes.key(),
                sizes.largestMessage() + ": " + transport.spec().text() + " cannot be measured: " + message + limit);
    }

    private boolean isMeasurable(final SelectedBenchmark benchmark, final ConfiguredTransport transport) {
        final Guarantees guarantees = transport.guarantees();
        final boolean needsNetwork = request.usesHosts()
                || !request.impairments(benchmark).isEmpty()
                || benchmark.linkUse().isRequired();
        if (!guarantees.has(Guarantee.KEEPS_BOUNDARIES)) {
            return skip(transport, "it does not preserve message boundaries; it can only be checked and served");
        }
        if (!benchmark.isCluster() && ConfiguredCluster.of(transport).isPresent()) {
            return skip(
                    transport,
                    "a consensus protocol needs --suites "
                            + String.join(" or ", Suites.labels(suite -> suite.topology() == Topology.CLUSTER))
                            + ", not " + benchmark.suiteName());
        }
        if (transport.groupSupport().isSupported() && !benchmark.suite().usesGroupSend()) {
            return skip(
                    transport,
                    "a group send applies only to --suites " + String.join(", ", Suites.labels(Suite::usesGroupSend)));
        }
        if (transport.groupSupport() == GroupSupport.PRIVATE_NETWORK && !hasPrivateNetwork(transport)) {
            return false;
        }
        // The deployment asks another JVM about the transports that the user has selected.
        final boolean runsElsewhere = request.isRemote()
                || (variant.hasOtherJdk() && transportKey(benchmark).isPresent());
        if (!runsElsewhere && !transport.availability().isAvailable()) {
            return skip(transport, transport.availability().reason());
        }
        if (needsNetwork && !guarantees.has(Guarantee.CROSSES_HOSTS)) {
            return skip(transport, "its messages never cross a network");
        }
        final boolean sendsRequests =
                FixedRequestRows.of(request, benchmark, transport).isPresent();
        final Predicate<Suite> suitsClient =
                sendsRequests ? suite -> suite.requestDescriptor().isPresent() : Suite::needsOnlyEcho;
        if (!suitsClient.test(benchmark.suite()) && transport.isClientOnly()) {
            return skip(
                    transport, "it is client-only, which suits only " + String.join(", ", Suites.labels(suitsClient)));
        }
        if (transport.managedProcess().isPresent() && !benchmark.has(Params.SERVER)) {
            return skip(transport, benchmark.suiteName() + " starts its own servers, without a managed process");
        }
        final Optional<String> requirement = benchmark
                .suite()
                .unmetRequirement(transport)
                .or(() -> unmetOrder(benchmark, transport))
                .or(() -> dropsSingleMessages(benchmark)
                        ? benchmark.suite().unmetRequirementUnderLoss(transport).map(text -> text + " on a lossy link")
                        : Optional.empty());
        return sendsRequests
                || requirement.isEmpty()
                || skip(
                        transport,
                        benchmark.suiteName() + " (" + benchmark.methodName() + ") needs " + requirement.get());
    }

    /** A fork selects the ordered mode only for a server that it starts. */
    private Optional<String> unmetOrder(final SelectedBenchmark benchmark, final ConfiguredTransport transport) {
        if (!benchmark.suite().needsOrder()) {
            return Optional.empty();
        }
        return TrialTransport.unmetOrder(
                request.server().isExternal()
                        ? transport
                        : transport.inOrderedMode().orElse(transport));
    }

    /** Returns whether a link may drop a message although no other is in flight. */
    private boolean dropsSingleMessages(final SelectedBenchmark benchmark) {
        return linkParams(benchmark).stream()
                .map(link -> TrialImpairment.of(link, Impairment.NONE))
                .anyMatch(link -> link.hasRandomLoss()
                        || ImpairmentFeature.of(link.impairment()).contains(ImpairmentFeature.POLICER));
    }

    private boolean hasPrivateNetwork(final ConfiguredTransport transport) {
        if (request.usesHosts() || request.server().isExternal()) {
            return skip(
                    transport,
                    "multicast on a real network needs the options interface and groupAddress, as in &interface=eth1&groupAddress=239.1.2.3:40456");
        }
        final Availability namespace = request.host().namespaceAvailability().get();
        return namespace.isAvailable() || skip(transport, MulticastOptions.withoutNamespace(namespace));
    }

    /** Records why a transport is skipped, and returns false. */
    private boolean skip(final ConfiguredTransport transport, final String reason) {
        skipped.put(transport.spec().text(), reason);
        return false;
    }

    /** Combines each set of fixed parameters with all values of the benchmark's other parameters. */
    private List<PlannedRow> crossProduct(
            final SelectedBenchmark benchmark,
            final List<Map<String, String>> fixedParams,
            final boolean isTcp,
            final Function<String, List<String>> valuesOfParam) {
        List<Map<String, String>> combinations = fixedParams;
        for (final String param : benchmark.params().keySet()) {
            if (!LinkParameter.TCP_DEFAULTS.containsKey(param)
                    && fixedParams.stream().noneMatch(fixed -> fixed.containsKey(param))) {
                final List<String> values = valuesOfParam.apply(param);
                combinations = combinations.stream()
                        .flatMap(combination -> values.stream().map(value -> merged(combination, Map.of(param, value))))
                        .toList();
            }
        }
        for (final String param : LinkParameter.TCP_SETTINGS) {
            combinations = combinations.stream()
                    .flatMap(combination -> withTcpSetting(benchmark, combination, param, isTcp))
                    .toList();
        }
        return combinations.stream().map(values -> row(benchmark, values)).toList();
    }

    private List<String> values(final SelectedBenchmark benchmark, final String param) {
        final Optional<SamplePayload> samples = benchmark.workload().samples();
        final List<String> values = benchmark.values(param);
        return switch (param) {
            case Params.SERVER -> List.of(request.server().text());
            case Params.PAYLOAD -> samples.map(payload -> List.of(payload.id())).orElse(values);
            case Params.DATA -> samples.isPresent() ? List.of("samples") : values;
            case Params.MESSAGE_BYTES ->
                benchmark.settings().sizes().isEmpty() ? values : PlannedWorkload.singleSizes(values);
            // The values are compared with none. Variants are compared with each other instead.
            default ->
                benchmark.measuresEffectOf(param) && !request.hasVariants()
                        ? Stream.concat(Stream.of(SuiteDescriptor.NONE), values.stream())
                                .distinct()
                                .toList()
                        : values;
        };
    }

    /** Returns the values of a parameter that a transport can be measured with on this host. */
    private List<String> values(
            final SelectedBenchmark benchmark, final ConfiguredTransport transport, final String param) {

        final List<String> values = values(benchmark, param);
        return switch (param) {
            case Params.TRANSPORT -> List.of(transport.spec().text());
            case Params.MESSAGE_BYTES ->
                values.stream()
                        .filter(size -> carries(benchmark, transport, Integer.parseInt(size)))
                        .toList();
            // A count that the user selected is rejected later, instead of being skipped.
            case Params.CONNECTIONS ->
                request.isRemote() || benchmark.selection(param).isPresent()
                        ? values
                        : values.stream()
                                .filter(count -> canOpen(count, transport))
                                .toList();
            default -> values;
        };
    }

    private boolean carries(
            final SelectedBenchmark benchmark, final ConfiguredTransport transport, final int messageBytes) {
        final int maxBytes = maxMessageBytes(benchmark, transport, messageBytes);
        return messageBytes <= maxBytes
                || skip(transport, messageBytes + " B exceeds its max message size of " + maxBytes + " B");
    }

    /** A fork that starts one server lengthens Aeron's terms for a message. */
    private int maxMessageBytes(
            final SelectedBenchmark benchmark, final ConfiguredTransport transport, final int messageBytes) {
        return request.server().isExternal() || benchmark.suite().topology() != Topology.CLIENT_SERVER
                ? transport.guarantees().maxMessageBytes()
                : LogBufferSizing.ofThisHost(false).maxMessageBytes(transport, messageBytes);
    }

    private boolean canOpen(final String connectionCount, final ConfiguredTransport transport) {
        if (!connectionCount.matches("\\d{1,9}")) {
            throw new ExperimentException("preset", "connections=" + connectionCount + " is not a whole number");
        }
        return OpenFiles.limitError(
                        Long.parseLong(connectionCount), request.server().localEndpointsPerConnection())
                .map(reason -> skip(transport, reason))
                .orElse(true);
    }

    /** Returns the impairment of each scenario; one empty map for plain loopback. */
    private List<Map<String, String>> linkParams(final SelectedBenchmark benchmark) {
        final List<String> impairments = request.impairments(benchmark).isEmpty()
                ? benchmark.defaults(Params.IMPAIR)
                : request.impairments(benchmark);
        return impairments.isEmpty()
                ? List.of(Map.of())
                : impairments.stream()
                        .map(impairment -> Map.of(Params.IMPAIR, impairment))
                        .toList();
    }

    /** Adds each value of a TCP setting to a row of TCP over an emulated link, whether or not its benchmark declares it. */
    private Stream<Map<String, String>> withTcpSetting(
            final SelectedBenchmark benchmark,
            final Map<String, String> params,
            final String param,
            final boolean isTcp) {
        final boolean usesLink = !request.usesHosts()
                && (params.containsKey(Params.IMPAIR) || benchmark.suite().needsLink(params));
        if (!isTcp || !usesLink) {
            return Stream.of(
                    benchmark.has(param) ? merged(params, Map.of(param, TrialImpairment.HOST_DEFAULT)) : params);
        }
        final List<String> values = benchmark
                .settings()
                .params()
                .getOrDefault(
                        param,
                        Stream.ofNullable(LinkParameter.TCP_DEFAULTS.get(param)).toList());
        return values.isEmpty()
                ? Stream.of(params)
                : values.stream().map(value -> merged(params, Map.of(param, value)));
    }

    private PlannedRow row(final SelectedBenchmark benchmark, final Map<String, String> values) {
        final Map<String, String> params = new LinkedHashMap<>();
        Stream.concat(
                        benchmark.params().keySet().stream(),
                        Stream.of(
                                WorkloadLabel.REQUEST,
                                Params.IMPAIR,
                                Params.CONGESTION,
                                Params.RTO_MIN,
                                LinkParameter.SLOW_START_AFTER_IDLE))
                .forEach(name -> Optional.ofNullable(values.get(name)).ifPresent(value -> params.put(name, value)));
        // A row names only the workload parameters that are in use.
        params.remove(Params.WORKLOAD, Workload.NO_SIZES);
        params.remove(Params.PAYLOAD, Workload.RANDOM_PAYLOAD);
        if (request.workload().hasTrace()) {
            params.keySet().removeAll(List.of(Params.ARRIVALS, Params.SEED));
        }
        final boolean isRequest = WorkloadLabel.isRequest(params);
        final StringBuilder label = new StringBuilder(label(benchmark));
        final Map<String, String> shown = new LinkedHashMap<>(params);
        shown.keySet().removeIf(name -> isRequest && name.equals(CommonOptions.SENDS.name()));
        shown.forEach((name, value) -> label.append(
                name.equals(Params.MESSAGE_BYTES) ? ' ' + WorkloadLabel.of(params) : label(benchmark, name, value)));
        if (variant.isNamed()) {
            params.put(Params.VARIANT, variant.name());
        }
        return TransportRows.of(
                benchmark.benchmark(),
                params,
                label.toString(),
                benchmark.settings().rounds(),
                serverOptions(registry, params.getOrDefault(Params.TRANSPORT, "")));
    }

    /** Returns the server options that the transport of a spec declares; none if it is unknown. */
    static DeclaredServerOptions serverOptions(final Transports registry, final String spec) {
        return ServerSpecs.declaredBy(Stream.ofNullable(
                registry.transports().get(TransportParameter.parse(spec).name())));
    }

    /** Names a benchmark by its suite, and by its method only if that is needed to tell it from another. */
    private String label(final SelectedBenchmark benchmark) {
        if (Suites.of(benchmark.benchmark()).isEmpty()) {
            return benchmark.methodName();
        }
        final String suite = benchmark.suite().label();
        final boolean isAmbiguous = benchmarks.stream()
                .anyMatch(other -> other.suite().label().equals(suite)
                        && !other.benchmark().equals(benchmark.benchmark()));
        return isAmbiguous ? suite + " (" + benchmark.methodName() + ')' : suite;
    }

    /**
     * Returns the text that a parameter adds to the scenario label, or an empty string if the value need not be shown.
     */
    private String label(final SelectedBenchmark benchmark, final String name, final String value) {
        if (Params.LINK_PARAMS.contains(name)) {
            final boolean isDefault = List.of(TrialImpairment.HOST_DEFAULT, Impairment.NONE.text())
                            .contains(value)
                    || value.equals(LinkParameter.TCP_DEFAULTS.get(Params.RTO_MIN));
            return isDefault ? "" : ' ' + (name.equals(Params.IMPAIR) ? "" : name + '=') + value;
        }
        final List<String> defaults = benchmark.defaults(name);
        return switch (name) {
            case Params.TRANSPORT, Params.SERVER, Params.WORKLOAD, Params.PAYLOAD, WorkloadLabel.REQUEST -> "";
            case Params.RATE -> ' ' + value + (value.contains("/") ? "" : "/s");
            default -> defaults.equals(List.of(value)) ? "" : ' ' + name + '=' + value;
        };
    }

    private static Map<String, String> merged(final Map<String, String> params, final Map<String, String> more) {
        final Map<String, String> copy = new LinkedHashMap<>(params);
        copy.putAll(more);
        return copy;
    }
}
