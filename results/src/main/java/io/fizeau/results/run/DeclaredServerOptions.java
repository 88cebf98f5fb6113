package io.fizeau.results.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Divides specs into the client and its server, as their transports declare it. Immutable.
 *
 * @param namesByTransport the options that describe the server or the request, in display order, by transport name.
 */
public record DeclaredServerOptions(Map<String, List<String>> namesByTransport) {
    /** No transport has such options. */
    public static final DeclaredServerOptions NONE = new DeclaredServerOptions(Map.of());

    /** Copies the map. */
    public DeclaredServerOptions {
        namesByTransport = Map.copyOf(namesByTransport);
    }

    /** Returns a new map with the server options that a spec sets. */
    public Map<String, String> of(final String spec) {
        final TransportParameter transport = TransportParameter.parse(spec);
        final Map<String, String> options = new LinkedHashMap<>();
        namesByTransport.getOrDefault(transport.name(), List.of()).stream()
                .filter(transport.options()::containsKey)
                .forEach(name -> options.put(name, transport.options().getOrDefault(name, "")));
        return options;
    }

    /** Returns a spec without its server options. Specs with the same client count as one transport. */
    public String client(final String spec) {
        final Set<String> serverOptions = of(spec).keySet();
        if (serverOptions.isEmpty()) {
            return spec;
        }
        final String transport = spec.split("\\+", 2)[0];
        final String[] nameAndOptions = transport.split("[?&]", -1);
        final String clientOptions = Stream.of(nameAndOptions)
                .skip(1)
                .filter(option -> !serverOptions.contains(option.split("=", 2)[0]))
                .collect(Collectors.joining("&"));
        return nameAndOptions[0]
                + (clientOptions.isEmpty() ? "" : '?' + clientOptions)
                + spec.substring(transport.length());
    }

    /** Returns options as a phrase, such as {@code url http://a/, connections 4}. */
    public static String describe(final Map<String, String> options) {
        return options.entrySet().stream()
                .map(option -> option.getKey() + ' ' + option.getValue())
                .collect(Collectors.joining(", "));
    }
}
