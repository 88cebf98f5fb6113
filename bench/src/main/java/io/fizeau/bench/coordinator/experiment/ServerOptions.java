package io.fizeau.bench.coordinator.experiment;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.BODY;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.CA_FILE;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.COMMAND;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.CONFIG;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.CONNECTIONS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.DIRECTORY;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.EXPECT_BODY;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.EXPECT_STATUS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HEADER;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HTTP2;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.METHOD;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.REQUEST_TIMEOUT;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.STREAMS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.URL;

import io.fizeau.core.process.ManagedProcess;
import io.fizeau.transports.http.HttpUrl;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the keys of an experiment or a variant say about a server that is not Fizeau's, and about the request to it. Immutable.
 *
 * @param options the values of the transport's options of the same names.
 * @param headers the request headers, as {@code NAME: VALUE}.
 */
public record ServerOptions(Map<String, String> options, List<String> headers) {
    /** No key. */
    public static final ServerOptions NONE = new ServerOptions(Map.of(), List.of());

    /** The keys that each become an option. */
    static final List<ExperimentKey<?>> OPTION_KEYS = List.of(
            METHOD,
            BODY,
            CONNECTIONS,
            HTTP2,
            STREAMS,
            EXPECT_STATUS,
            EXPECT_BODY,
            REQUEST_TIMEOUT,
            CA_FILE,
            COMMAND,
            CONFIG);

    static final List<ExperimentKey<?>> KEYS =
            Stream.concat(Stream.of(URL, HEADER), OPTION_KEYS.stream()).toList();

    /** Stores unmodifiable copies. */
    public ServerOptions {
        options = Collections.unmodifiableMap(new TreeMap<>(options));
        headers = List.copyOf(headers);
    }

    /** Reads the keys, which have at most one URL. Its credentials become a header. */
    static ServerOptions of(final Experiment keys) {
        URL.rejectIf(keys.get(URL).size() > 1, "takes one value here: give each variant its own url");
        final Map<String, String> options = new TreeMap<>();
        for (final ExperimentKey<?> key : OPTION_KEYS) {
            if (keys.has(key)) {
                final String value = key.equals(CONNECTIONS)
                        ? connections(keys)
                        : keys.get(key).toString();
                options.put(
                        key.name(),
                        List.of(BODY, CA_FILE, CONFIG).contains(key)
                                ? Path.of(value).toAbsolutePath().normalize().toString()
                                : value);
            }
        }
        if (keys.has(COMMAND) && keys.has(DIRECTORY)) {
            options.put(ManagedProcess.DIRECTORY.name(), keys.get(DIRECTORY));
        }
        final List<String> headers = new ArrayList<>(
                keys.get(HEADER).stream().map(RequestHeaders::normalize).toList());
        for (final String text : keys.get(URL)) {
            final HttpUrl url = ExperimentException.attributeTo(URL.name(), () -> HttpUrl.parse(text));
            options.put(URL.name(), url.toString());
            url.authorization().ifPresent(header -> {
                URL.rejectIf(
                        RequestHeaders.containsName(headers, header),
                        "cannot have credentials together with an Authorization header");
                headers.add(header);
            });
        }
        return new ServerOptions(options, headers);
    }

    private static String connections(final Experiment keys) {
        CONNECTIONS.rejectIf(keys.get(CONNECTIONS).size() > 1, "takes one value for a URL: give each variant its own");
        return keys.get(CONNECTIONS).getFirst();
    }

    /** Adds the shared options and headers whose names are not set here. */
    ServerOptions withDefaults(final ServerOptions shared) {
        final Map<String, String> all = new TreeMap<>(shared.options);
        all.putAll(options);
        return new ServerOptions(all, RequestHeaders.merge(shared.headers, headers));
    }
}
