package io.fizeau.results.run;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The labels of a run's transport specs in tables and charts. Immutable.
 *
 * <p>A label omits the options that describe the server. If the rest is long for any spec of a transport, all its labels
 * abbreviate their options, as in {@code aeron-udp(window=128k,cubic)}, or else omit them, as in {@code aeron-udp(...)}.
 * The specs of a grid then keep the values in which they differ, as in {@code aeron-udp(1408,spin,1m)}. Specs that would share a label
 * are numbered.
 */
public final class SpecLabels {
    private static final int MAX_SPEC_LENGTH = 26;
    private static final int MAX_LABEL_LENGTH = 30;
    private static final int MAX_GRID_LABEL_LENGTH = 44;
    private static final String OMITTED = "(...)";
    private static final Pattern OPTIONS = Pattern.compile("\\?([^+]*)");

    private final DeclaredServerOptions serverOptions;
    private final Map<String, String> labelsBySpec = new LinkedHashMap<>();
    private final Map<String, String> gridLegendsBySpec = new HashMap<>();

    /** Labels the specs that appear together, given in the order of the plan. */
    public SpecLabels(final DeclaredServerOptions serverOptions, final List<String> specs) {
        this.serverOptions = serverOptions;
        final Set<String> longTransports = specs.stream()
                .filter(spec -> serverOptions.client(spec).length() > MAX_SPEC_LENGTH)
                .map(spec -> TransportParameter.parse(spec).name())
                .collect(Collectors.toSet());
        for (final String spec : specs) {
            final String client = serverOptions.client(spec);
            labelsBySpec.put(
                    spec, longTransports.contains(TransportParameter.parse(spec).name()) ? abbreviate(client) : client);
        }
        specs.stream()
                .collect(Collectors.groupingBy(
                        spec -> SpecOptions.parse(serverOptions.client(spec)).shape()))
                .values()
                .forEach(this::labelGrid);
        final Map<String, Long> counts =
                labelsBySpec.values().stream().collect(Collectors.groupingBy(label -> label, Collectors.counting()));
        final Map<String, Integer> numbers = new HashMap<>();
        labelsBySpec.replaceAll((spec, label) ->
                counts.getOrDefault(label, 0L) > 1 ? label + " #" + numbers.merge(label, 1, Integer::sum) : label);
    }

    private void labelGrid(final List<String> specs) {
        final List<SpecOptions> grid = specs.stream()
                .map(serverOptions::client)
                .map(SpecOptions::parse)
                .toList();
        final SpecOptions first = grid.get(0);
        final List<String> names = first.values().keySet().stream()
                .filter(name -> grid.stream()
                                .map(each -> each.values().get(name))
                                .distinct()
                                .count()
                        > 1)
                .toList();
        if (names.isEmpty() || specs.stream().noneMatch(spec -> label(spec).contains(OMITTED))) {
            return;
        }
        final String stack = String.join("+", first.stack());
        final String shared = first.values().entrySet().stream()
                .filter(option -> !names.contains(option.getKey()))
                .map(option -> option.getKey() + '=' + option.getValue())
                .collect(Collectors.joining(", "));
        final List<String> labels = grid.stream()
                .map(each -> names.stream().map(each.values()::get).collect(Collectors.joining(",", stack + '(', ")")))
                .toList();
        if (labels.stream().allMatch(label -> label.length() <= MAX_GRID_LABEL_LENGTH)) {
            for (int i = 0; i < specs.size(); i++) {
                labelsBySpec.put(specs.get(i), labels.get(i));
                gridLegendsBySpec.put(
                        specs.get(i),
                        stack + OMITTED + " has the values of " + String.join(", ", names)
                                + (shared.isEmpty() ? "" : "; all have " + shared));
            }
        }
    }

    /** Returns the labels of a run. */
    public static SpecLabels of(final Manifest manifest) {
        return new SpecLabels(
                manifest.serverOptions(),
                manifest.transports().stream().map(ManifestTransport::spec).toList());
    }

    /** Returns the label of a spec. Any other text only loses its server options. */
    public String label(final String spec) {
        return labelsBySpec.getOrDefault(spec, serverOptions.client(spec));
    }

    /** Returns the client's spec if the label abbreviates it, and otherwise the label. */
    public String expanded(final String spec) {
        final String client = serverOptions.client(spec);
        return label(spec).startsWith(client) ? label(spec) : client;
    }

    /** Returns the meaning of each label that abbreviates the options of a client. */
    public List<String> legend() {
        return labelsBySpec.keySet().stream()
                .filter(spec -> !label(spec).equals(expanded(spec)))
                .map(spec -> gridLegendsBySpec.getOrDefault(spec, label(spec) + ": " + expanded(spec)))
                .distinct()
                .toList();
    }

    /** Returns the label and the server options of each spec that has any. */
    public List<String> servers() {
        return labelsBySpec.keySet().stream()
                .filter(spec -> !serverOptions.of(spec).isEmpty())
                .map(spec -> label(spec) + ": " + DeclaredServerOptions.describe(serverOptions.of(spec)))
                .toList();
    }

    private static String abbreviate(final String spec) {
        final String label = OPTIONS.matcher(spec)
                .replaceAll(options ->
                        Matcher.quoteReplacement(Stream.of(options.group(1).split("&", -1))
                                .map(SpecLabels::abbreviateOption)
                                .collect(Collectors.joining(",", "(", ")"))));
        return label.length() <= MAX_LABEL_LENGTH
                ? label
                : OPTIONS.matcher(spec).replaceAll(OMITTED);
    }

    /** A choice is clear from its value, and a flag from its name. Any other value keeps the first word of its name. */
    private static String abbreviateOption(final String option) {
        final String name = option.split("=", 2)[0];
        final String value = option.substring(option.indexOf('=') + 1);
        return switch (value) {
            case "true" -> name;
            case "false" -> '!' + name;
            default -> value.matches("[a-z-]+") ? value : name.split("[A-Z]", 2)[0] + '=' + value;
        };
    }
}
