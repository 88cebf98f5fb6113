package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.IMPAIR;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PAYLOAD;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.REPLAY;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SERVER;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SIZES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.URL;

import io.fizeau.bench.common.settings.SecretOptions;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.RequestOptions;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.transports.http.HttpClientOptions;
import io.fizeau.transports.http.HttpUrl;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the rows of one benchmark for a transport that sends a fixed request, and rejects what would have no effect on them. Immutable. */
record FixedRequestRows(SuiteRequest request, SelectedBenchmark benchmark) {

    private static final Duration BLOCK_OVERHEAD = Duration.ofMillis(1_300);

    /** The typical time in which a managed server starts and warms up. */
    private static final Duration SERVER_START = Duration.ofSeconds(2);

    /** Returns the planner of a transport's rows, if it sends a fixed request. All later steps ask {@link WorkloadLabel#isRequest}. */
    static Optional<FixedRequestRows> of(
            final SuiteRequest request, final SelectedBenchmark benchmark, final ConfiguredTransport transport) {
        return transport.hasFixedRequest() ? Optional.of(new FixedRequestRows(request, benchmark)) : Optional.empty();
    }

    /** Returns the estimated duration of a block. */
    static Duration blockTime(final PlannedRow row, final ForkTiming timing, final ConfiguredTransport transport) {
        return timing.measuredTime()
                .plus(timing.fixedWarmUp())
                .plus(WindowOffsets.of(row, timing).mean(row.rounds()))
                .plus(BLOCK_OVERHEAD)
                .plus(transport.managedProcess().isPresent() ? SERVER_START : Duration.ZERO);
    }

    /** Returns the parameters that all its rows have. */
    Map<String, String> params(final ConfiguredTransport transport) {
        check(transport);
        final Map<String, String> params = new HashMap<>(Params.UNUSED_BY_REQUESTS);
        params.put(WorkloadLabel.REQUEST, label());
        return params;
    }

    /** Returns whether a suite can have several requests in flight. */
    static boolean isConcurrent(final Suite suite) {
        return suite.equals(TransportSuites.ONE_WAY) || suite.descriptor().loop() == LoadModel.OPEN;
    }

    private void check(final ConfiguredTransport transport) {
        final String conflict = "cannot be combined with --url: ";
        SIZES.rejectIf(benchmark.selection(Params.MESSAGE_BYTES).isPresent(), conflict + "use --body");
        PAYLOAD.rejectIf(request.workload().samples().isPresent(), conflict + "use --body");
        REPLAY.rejectIf(request.workload().hasTrace(), conflict + "all requests are equal");
        SERVER.rejectIf(request.server().isExternal(), conflict + "the URL names the server");
        URL.rejectIf(
                request.usesHosts(), "cannot be combined with --hosts or --slurm: run Fizeau on the client's host");
        URL.rejectIf(
                benchmark.selection(Params.CONNECTIONS).isPresent(), "takes --connections instead of -p connections");
        URL.rejectIf(
                benchmark.selection(CommonOptions.SENDS.name()).isPresent(),
                "cannot be combined with -p sends: requests are not batched");
        URL.rejectIf(
                benchmark.settings().jmh().contains("-prof"),
                "cannot be combined with -prof: it would profile only Fizeau's client");
        if (transport.runningServer().isPresent()) {
            IMPAIR.rejectIf(
                    !request.impairments(benchmark).isEmpty()
                            || benchmark.linkUse().isRequired(),
                    "needs a server that Fizeau starts behind the emulated link: add --command");
            URL.rejectIf(
                    benchmark.selection("serverCpu").isPresent(),
                    "needs --command for -p serverCpu: a running server is not pinned");
        }
    }

    /** Describes what the requests of all compared rows share. */
    private String label() {
        final List<List<String>> descriptions =
                comparedOptions().map(this::describe).toList();
        final String label = descriptions.stream()
                .limit(1)
                .flatMap(List::stream)
                .filter(part -> !part.isEmpty() && descriptions.stream().allMatch(other -> other.contains(part)))
                .collect(Collectors.joining(", "));
        return label.isEmpty() ? "requests" : label.replaceFirst(", /", " /");
    }

    private Stream<Map<String, String>> comparedOptions() {
        final List<String> specs = request.variants().get(0).transport().isEmpty()
                ? benchmark.values(Params.TRANSPORT)
                : request.variants().stream().map(PlannedVariant::transport).toList();
        return specs.stream()
                .map(spec -> TransportSpec.parse(spec).transport().options())
                .filter(options -> options.containsKey(URL.name()));
    }

    private List<String> describe(final Map<String, String> options) {
        final Function<Option<?>, String> value = option -> options.getOrDefault(option.name(), "");
        final BiFunction<String, String, String> phrase = (prefix, text) -> text.isEmpty() ? "" : prefix + text;
        final HttpUrl url = HttpUrl.parse(value.apply(HttpClientOptions.URL));
        final String body = value.apply(HttpClientOptions.BODY);
        final boolean isConcurrent = isConcurrent(benchmark.suite());
        return List.of(
                url.isGrpc() ? "gRPC" : HttpClientOptions.method(value.apply(HttpClientOptions.METHOD), body),
                SecretOptions.maskQuery(url.target(), SecretOptions.PLACEHOLDER),
                phrase.apply("body ", String.valueOf(Path.of(body).getFileName())),
                phrase.apply("with ", value.apply(HttpClientOptions.HEADERS)),
                Boolean.parseBoolean(value.apply(HttpClientOptions.HTTP2)) ? "HTTP/2" : "",
                url.isSecure() ? "TLS" : "",
                isConcurrent ? phrase.apply("connections=", value.apply(RequestOptions.CONNECTIONS)) : "",
                isConcurrent ? phrase.apply("streams=", value.apply(RequestOptions.STREAMS)) : "");
    }
}
