package io.fizeau.results.report;

import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.run.Variant;
import io.fizeau.results.suite.Suite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rows that share a chart: the same benchmark, message size, rate and impairment.
 *
 * @param title the shared properties.
 */
record RowGroup(String title, List<Row> rows) {
    private static final String MESSAGE_BYTES = "messageBytes";
    private static final List<String> GROUPING_PARAMS = List.of(MESSAGE_BYTES, "rate", "impair");
    private static final Pattern RANDOM_LOSS = Pattern.compile("(?:^|:)loss=([0-9.]+)%");
    /** Parameter values that mean "not set". */
    private static final Set<String> DEFAULT_VALUES = Set.of("", "host", "auto", "none");

    /** Groups rows, sorted by suite, message size, rate, loss, and the manifest's order of transports. */
    static List<RowGroup> of(final Run run, final List<Row> rows) {
        final List<String> order = run.manifest().transports().stream()
                .map(ManifestTransport::spec)
                .toList();
        final Map<String, List<Row>> groups = new LinkedHashMap<>();
        final Map<String, String> names =
                ShortNames.ofBenchmarks(rows.stream().map(Row::key).toList());
        rows.stream()
                .sorted(Comparator.comparingInt((Row row) -> rank(run, row.key()))
                        .thenComparingDouble(row -> row.key().number(MESSAGE_BYTES))
                        .thenComparingDouble(row -> row.key().number("rate"))
                        .thenComparingDouble(row -> lossPercent(row) > 0 ? lossPercent(row) : 0)
                        .thenComparingInt(row -> order.indexOf(row.key().transport())))
                .forEach(row -> groups.computeIfAbsent(title(run, names, row.key()), title -> new ArrayList<>())
                        .add(row));
        return groups.entrySet().stream()
                .map(e -> new RowGroup(e.getKey(), e.getValue()))
                .toList();
    }

    /** Returns the index of the suite; benchmarks without a suite sort last. */
    private static int rank(final Run run, final RowKey key) {
        return run.suite(key).map(suite -> run.suites().indexOf(suite)).orElse(Integer.MAX_VALUE);
    }

    private static String title(final Run run, final Map<String, String> names, final RowKey key) {
        final String name = run.suite(key)
                .map(Suite::title)
                .filter(title -> !title.isEmpty())
                .orElse(names.getOrDefault(key.benchmark(), ""));
        return Stream.concat(Stream.of(name), GROUPING_PARAMS.stream().map(param -> value(key, param)))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String value(final RowKey key, final String name) {
        final String value = key.param(name);
        return DEFAULT_VALUES.contains(value)
                ? ""
                : switch (name) {
                    case MESSAGE_BYTES -> value + " B";
                    case "rate" -> value + "/s";
                    default -> value;
                };
    }

    /** Returns the legend label of a row: variant, transport, and the parameters that vary within the group. */
    String name(final Row row) {
        final String spec = row.key().transport();
        return Stream.concat(
                        Stream.of(row.key().variant(), spec).filter(text -> !text.isEmpty()),
                        varyingParams().stream()
                                .filter(name ->
                                        !DEFAULT_VALUES.contains(row.key().param(name)))
                                .map(name -> name + '=' + row.key().param(name)))
                .collect(Collectors.collectingAndThen(
                        Collectors.joining(" "),
                        text -> text.isEmpty() ? row.key().simpleName() : text));
    }

    /** Returns the colour of the row's variant, or else of its transport. */
    String colour(final Row row) {
        final String side = row.key().variant().isEmpty()
                ? row.key().transport()
                : row.key().variant();
        return TransportColours.of(side.isEmpty() ? name(row) : side);
    }

    private Set<String> varyingParams() {
        final Set<String> names = new TreeSet<>();
        rows.forEach(row -> names.addAll(row.key().params().keySet()));
        names.removeAll(Set.of(Suite.TRANSPORT, Variant.PARAMETER));
        names.removeIf(name ->
                rows.stream().map(row -> row.key().param(name)).distinct().count() < 2);
        return names;
    }

    /** Returns the configured random loss rate in percent, or NaN if there is none. */
    static double lossPercent(final Row row) {
        final Matcher loss = RANDOM_LOSS.matcher(row.key().param("impair"));
        return loss.find() ? new RowKey("", Map.of("loss", loss.group(1))).number("loss") : Double.NaN;
    }
}
