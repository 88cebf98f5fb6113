package io.fizeau.results.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of a row's transport spec, such as {@code aeron-udp?mtu=8192+crc32c}. Immutable.
 *
 * @param name the name of the transport; empty if the row has none.
 * @param options the options of the transport, without those of its layers.
 * @param topLayer the name of the outermost layer; empty if there is none.
 */
public record TransportParameter(String name, Map<String, String> options, String topLayer) {
    /** The options of a managed process, or of a running server. */
    private static final List<String> SERVER_OPTIONS =
            List.of("address", "command", "config", "directory", "ready", "startTimeout");

    /** The options of the HTTP client that describe the request. */
    private static final List<String> REQUEST_OPTIONS = List.of(
            "url",
            "method",
            "headers",
            "body",
            "expectStatus",
            "expectBody",
            "caFile",
            "http2",
            "connections",
            "streams",
            "requestTimeout");

    /** Parses a spec. It never fails, because the spec of a received run can be any text. */
    public static TransportParameter parse(final String spec) {
        final String[] parts = spec.split("\\+", -1);
        final String[] nameAndOptions = parts[0].split("[?&]", -1);
        final Map<String, String> options = new TreeMap<>();
        for (int i = 1; i < nameAndOptions.length; i++) {
            final String[] option = nameAndOptions[i].split("=", 2);
            options.put(option[0], option.length > 1 ? Variant.readable(option[1]) : "");
        }
        final String topLayer = parts.length > 1 ? parts[parts.length - 1].split("\\?", -1)[0] : "";
        return new TransportParameter(nameAndOptions[0], options, topLayer);
    }

    /** Returns the options of a spec that select the server and the request, and not the client. */
    public static Map<String, String> serverOptions(final String spec) {
        final TransportParameter transport = parse(spec);
        final Map<String, String> options = new LinkedHashMap<>();
        Stream.concat(
                        transport.name.equals("http") ? REQUEST_OPTIONS.stream() : Stream.empty(),
                        SERVER_OPTIONS.stream())
                .filter(transport.options::containsKey)
                .forEach(name -> options.put(name, transport.options.getOrDefault(name, "")));
        return options;
    }

    /** Returns a spec without its {@link #serverOptions}. Specs with the same client count as one transport. */
    public static String client(final String spec) {
        String client = spec;
        for (final String name : serverOptions(spec).keySet()) {
            client = client.replaceFirst("[?&]" + name + "=[^&+]*", "");
        }
        return client.replaceFirst("^([a-z0-9-]+)&", "$1?");
    }

    /** Returns the name of a row: its {@link #client}, with a number if the specs have several servers for that. */
    public static String nameAmong(final String spec, final List<String> specs) {
        final String client = client(spec);
        final List<String> namesakes =
                specs.stream().filter(other -> client(other).equals(client)).toList();
        return namesakes.size() > 1 && namesakes.contains(spec)
                ? client + " #" + (namesakes.indexOf(spec) + 1)
                : client;
    }

    /** Returns the name and the {@link #serverOptions} of each spec that has any. */
    public static List<String> servers(final List<String> specs) {
        return specs.stream()
                .filter(spec -> !serverOptions(spec).isEmpty())
                .map(spec -> nameAmong(spec, specs) + ": " + describe(serverOptions(spec)))
                .toList();
    }

    /** Returns options as a phrase, such as {@code url http://a/, connections 4}. */
    public static String describe(final Map<String, String> options) {
        return options.entrySet().stream()
                .map(option -> option.getKey() + ' ' + option.getValue())
                .collect(Collectors.joining(", "));
    }
}
