package io.fizeau.bench.coordinator.experiment;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.AGAINST;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.COMMAND;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.CONFIG;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.CONNECTIONS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HEADER;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PCAP;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.RATES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.URL;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.WHY;

import io.fizeau.bench.common.settings.SecretOptions;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.settings.Option;
import io.fizeau.core.transport.Transport;
import io.fizeau.results.run.DeclaredServerOptions;
import io.fizeau.results.run.TransportParameter;
import io.fizeau.transports.http.HttpClientOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns {@link ServerOptions} into the specs of transports, so that the rest of the pipeline needs no other keys. Stateless. */
public final class ServerSpecs {
    /** The time that an open loop needs to build up its queues at a server. */
    public static final Duration MIN_OPEN_LOOP_BLOCK = Duration.ofSeconds(5);

    private static final String HEADERS = HttpClientOptions.HEADERS.name();

    private ServerSpecs() {}

    /**
     * Returns an equivalent experiment without those keys. Only {@link ExperimentKeys#HEADER} remains, with the distinct headers of all specs.
     *
     * @throws ExperimentException if a key has no effect, or a spec names a header whose value is missing.
     */
    public static Experiment expand(final Experiment requested) {
        final boolean hasUrl = requested.has(URL)
                || !httpOptions(requested).isEmpty()
                || requested.declaredVariants().stream()
                        .anyMatch(variant -> variant.server().options().containsKey(URL.name()));
        // Without a URL, the key sets a parameter of the suites.
        return hasUrl || !requested.has(CONNECTIONS)
                ? expandAll(requested)
                : expandAll(requested.without(CONNECTIONS)).with(CONNECTIONS, requested.get(CONNECTIONS));
    }

    private static Experiment expandAll(final Experiment requested) {
        final Experiment experiment = withVariantPerUrl(requested);
        final ServerOptions shared = ServerOptions.of(experiment);
        final List<PlannedVariant> variants = experiment.declaredVariants();
        final List<String> headers = Stream.concat(
                        shared.headers().stream(),
                        variants.stream().flatMap(variant -> variant.server().headers().stream()))
                .distinct()
                .toList();
        // The specs of a stored run already say which variant sends which header.
        final boolean isRepetition = !headerKeys(experiment).isEmpty();
        final BiFunction<String, ServerOptions, String> toSpec = (spec, server) -> spec(
                spec,
                server.options(),
                isRepetition
                        ? List.of()
                        : server.headers().stream()
                                .map(header -> RequestHeaders.key(header, headers))
                                .toList());

        Experiment expanded = experiment.without(ServerOptions.KEYS.toArray(ExperimentKey<?>[]::new));
        final List<String> transports = experiment.isDefault(TRANSPORTS) ? List.of("") : experiment.get(TRANSPORTS);
        if (variants.stream()
                .anyMatch(variant ->
                        !variant.transport().isEmpty() || !variant.server().equals(ServerOptions.NONE))) {
            ServerOptions.KEYS.forEach(key -> key.rejectIf(
                    experiment.has(key)
                            && variants.stream()
                                    .allMatch(variant ->
                                            variant.server().options().containsKey(key.name())),
                    "has no effect: every variant sets its own"));
            expanded = expanded.withVariants(variants.stream()
                    .map(variant -> variant.withTransport(
                            toSpec.apply(variant.transport(), variant.server().withDefaults(shared))))
                    .toList());
        } else if (!shared.equals(ServerOptions.NONE)) {
            expanded = expanded.with(
                    TRANSPORTS,
                    transports.stream().map(spec -> toSpec.apply(spec, shared)).toList());
        }
        checkHeaders(headerKeys(expanded), RequestHeaders.valuesByKey(headers).keySet());
        final List<String> urls = httpOptions(expanded).stream()
                .map(options -> options.getOrDefault(URL.name(), ""))
                .toList();
        for (final var key : List.of(URL, COMMAND)) {
            key.rejectIf(
                    httpOptions(expanded).stream()
                            .anyMatch(options -> SecretOptions.hasPlaceholder(options.getOrDefault(key.name(), ""))),
                    "has a value that the run did not store: replace its placeholder in the experiment file");
        }
        PCAP.rejectIf(
                experiment.get(PCAP)
                        && !(headers.isEmpty()
                                && urls.stream()
                                        .allMatch(url ->
                                                SecretOptions.maskQuery(url, "").equals(url))),
                "cannot be combined with --header or credentials: the capture would store their values");
        return withDefaultStepTime(withDefaultSuites(expanded.with(HEADER, headers)));
    }

    /** Returns the options of each spec of the HTTP client in an experiment. */
    public static List<Map<String, String>> httpOptions(final Experiment experiment) {
        return Stream.concat(
                        experiment.get(TRANSPORTS).stream(),
                        experiment.declaredVariants().stream().map(PlannedVariant::transport))
                .filter(spec -> spec.startsWith(HttpClientOptions.NAME + '?'))
                .map(spec -> TransportSpec.parse(spec).transport().options())
                .toList();
    }

    /** Returns the server options that transports declare. */
    public static DeclaredServerOptions declaredBy(final Stream<Transport> transports) {
        return new DeclaredServerOptions(transports.collect(
                Collectors.toMap(Transport::name, ServerSpecs::optionNames, (first, other) -> first)));
    }

    /** Returns the spec of a transport without its server options. */
    public static String client(final ConfiguredTransport transport) {
        return declaredBy(Stream.of(transport.transport()))
                .client(transport.spec().text());
    }

    /** Returns the names of a transport's server options, in the order of their declaration. */
    public static List<String> optionNames(final Transport transport) {
        return transport.options().stream()
                .filter(Option::describesServer)
                .map(Option::name)
                .toList();
    }

    private static Experiment withVariantPerUrl(final Experiment experiment) {
        final List<String> urls = experiment.get(URL);
        if (urls.size() < 2 || !experiment.declaredVariants().isEmpty()) {
            return experiment;
        }
        for (final ExperimentKey<?> key : List.of(AGAINST, WHY, TRANSPORTS)) {
            key.rejectIf(!experiment.isDefault(key), "cannot be combined with several URLs");
        }
        final List<PlannedVariant> variants = new ArrayList<>();
        final List<String> names = ExperimentException.attributeTo(
                URL.name(), () -> UrlNames.of(urls, experiment.get(ExperimentKeys.REDACT)));
        for (final String url : urls) {
            variants.add(PlannedVariant.named(names.get(variants.size()))
                    .withServer(ServerOptions.of(Experiment.ofSuites().with(URL, List.of(url)))));
        }
        return experiment.without(URL).withVariants(variants);
    }

    private static String spec(final String base, final Map<String, String> options, final List<String> headerKeys) {
        if (options.isEmpty() && headerKeys.isEmpty()) {
            return base;
        }
        final String text = base.isEmpty() && options.containsKey(URL.name()) ? HttpClientOptions.NAME : base;
        final boolean isHttp = TransportParameter.parse(text).name().equals(HttpClientOptions.NAME);
        URL.rejectIf(!isHttp && options.containsKey(URL.name()), "cannot be combined with the transport " + text);
        HEADER.rejectIf(!isHttp && !headerKeys.isEmpty(), "has no effect without --url");
        CONNECTIONS.rejectIf(
                !isHttp && options.containsKey(CONNECTIONS.name()),
                "applies to a variant only if that has a URL: set it at the top level");
        for (final ExperimentKey<?> key : ServerOptions.OPTION_KEYS) {
            if (key.equals(COMMAND) || key.equals(CONFIG)) {
                key.rejectIf(
                        text.isEmpty() && options.containsKey(key.name()),
                        "needs a URL, or a transport that names the client");
            } else {
                key.rejectIf(!isHttp && options.containsKey(key.name()), "has no effect without --url");
            }
        }
        TransportSpec spec = TransportSpec.parse(text);
        for (final Map.Entry<String, String> option : options.entrySet()) {
            spec = spec.with(option.getKey(), option.getValue());
        }
        return (headerKeys.isEmpty() ? spec : spec.with(HEADERS, String.join(" ", headerKeys))).text();
    }

    private static Set<String> headerKeys(final Experiment experiment) {
        return httpOptions(experiment).stream()
                .flatMap(options -> HttpClientOptions.headerKeys(options.getOrDefault(HEADERS, "")).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static void checkHeaders(final Set<String> usedKeys, final Set<String> givenKeys) {
        final String missing = usedKeys.stream()
                .filter(key -> !givenKeys.contains(key))
                .map(key -> " --header '" + HttpClientOptions.headerName(key) + ": VALUE'")
                .collect(Collectors.joining());
        if (!missing.isEmpty()) {
            throw new ExperimentException(
                    HEADER.name(), "a run stores neither the values of headers nor a URL's credentials: add" + missing);
        }
        givenKeys.forEach(key -> HEADER.rejectIf(
                !usedKeys.contains(key),
                HttpClientOptions.headerName(key) + " has no effect: every request has its own headers"));
    }

    /** No rate suits every server, so an open loop runs only if it is given. It then is the only load. */
    private static Experiment withDefaultSuites(final Experiment experiment) {
        if (experiment.kind() != ExperimentKind.SUITES
                || !experiment.isDefault(SUITES)
                || httpOptions(experiment).isEmpty()) {
            return experiment;
        }
        return experiment.with(
                SUITES,
                experiment.isDefault(RATES)
                        ? List.of(TransportSuites.ROUND_TRIP.label(), TransportSuites.ONE_WAY.label())
                        : List.of(TransportSuites.OPEN_LOOP.label()));
    }

    private static Experiment withDefaultStepTime(final Experiment experiment) {
        return experiment.kind() != ExperimentKind.SWEEP
                        || experiment.has(ExperimentKeys.SWEEP_TIME)
                        || httpOptions(experiment).isEmpty()
                ? experiment
                : experiment.with(ExperimentKeys.SWEEP_TIME, MIN_OPEN_LOOP_BLOCK);
    }
}
