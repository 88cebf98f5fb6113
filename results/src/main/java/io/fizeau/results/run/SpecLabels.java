package io.fizeau.results.run;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The labels of transport specs in tables and charts. Immutable.
 *
 * <p>A label omits the options that describe the server. If the rest is long for any spec of a transport, all its
 * labels keep only the values of the options, as in {@code aeron-udp(multicast,max)}, or else only {@code aeron-udp(...)}.
 * Specs that would share a label are numbered.
 *
 * @param specs the specs that appear together, without duplicates.
 */
public record SpecLabels(DeclaredServerOptions serverOptions, List<String> specs) {
    private static final int MAX_LENGTH = 26;
    private static final Pattern OPTIONS = Pattern.compile("\\?([^+]*)");

    /** Returns the labels of a run. */
    public static SpecLabels of(final Manifest manifest) {
        return new SpecLabels(
                manifest.serverOptions(),
                manifest.transports().stream().map(ManifestTransport::spec).toList());
    }

    /** Returns the label of a spec. Any other text only loses its server options. */
    public String label(final String spec) {
        if (!specs.contains(spec)) {
            return serverOptions.client(spec);
        }
        final String label = abbreviate(spec);
        final List<String> namesakes =
                specs.stream().filter(other -> abbreviate(other).equals(label)).toList();
        return namesakes.size() > 1 ? label + " #" + (namesakes.indexOf(spec) + 1) : label;
    }

    /** Returns the meaning of each label that abbreviates the options of a client. */
    public List<String> legend() {
        return specs.stream()
                .filter(spec -> !abbreviate(spec).equals(serverOptions.client(spec)))
                .map(spec -> label(spec) + ": " + serverOptions.client(spec))
                .toList();
    }

    /** Returns the label and the server options of each spec that has any. */
    public List<String> servers() {
        return specs.stream()
                .filter(spec -> !serverOptions.of(spec).isEmpty())
                .map(spec -> label(spec) + ": " + DeclaredServerOptions.describe(serverOptions.of(spec)))
                .toList();
    }

    private String abbreviate(final String spec) {
        final String client = serverOptions.client(spec);
        final String name = TransportParameter.parse(spec).name();
        if (specs.stream()
                .filter(other -> other.length() > MAX_LENGTH
                        && TransportParameter.parse(other).name().equals(name))
                .allMatch(other -> serverOptions.client(other).length() <= MAX_LENGTH)) {
            return client;
        }
        final String values = OPTIONS.matcher(client)
                .replaceAll(options ->
                        Matcher.quoteReplacement(Stream.of(options.group(1).split("&", -1))
                                .map(SpecLabels::value)
                                .collect(Collectors.joining(",", "(", ")"))));
        return values.length() <= MAX_LENGTH ? values : OPTIONS.matcher(client).replaceAll("(...)");
    }

    /** A flag's value means nothing without its name. */
    private static String value(final String option) {
        final int separator = option.indexOf('=');
        if (option.endsWith("=true")) {
            return option.substring(0, separator);
        }
        return option.endsWith("=false") ? '!' + option.substring(0, separator) : option.substring(separator + 1);
    }
}
