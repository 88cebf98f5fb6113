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
 * A group of rows that share a chart because they have the same benchmark, message size, rate and impairment.
 *
 * @param title a description of the shared properties.
 */
record RowGroup(String title, List<Row> rows) {
    private static final String MESSAGE_BYTES = "messageBytes";
    private static final List<String> GROUPING_PARAMS = List.of(MESSAGE_BYTES, "rate", "impair");
    private static final Pattern RANDOM_LOSS = Pattern.compile("(?:^|:)loss=([0-9.]+)%");
    /** Parameter values that mean "not set". */
    private static final Set<String> DEFAULT_VALUES = Set.of("", "host", "auto", "none");

    /** Groups rows, sorted by suite, message size, rate, loss, and the manifest's order of transports. */
    static List<RowGroup> of(final Run run, final List<Row> rows) {
        final List<String> transportOrder = run.manifest().transports().stream()
                .map(ManifestTransport::spec)
                .toList();
        final Map<String, List<Row>> groups = new LinkedHashMap<>();
        final Map<String, String> benchmarkNames =
                ShortNames.ofBenchmarks(rows.stream().map(Row::key).toList());
        rows.stream()
                .sorted(Comparator.comparingInt((Row row) -> suiteIndex(run, row.key()))
                        .thenComparingDouble(row -> row.key().number(MESSAGE_BYTES))
                        .thenComparingDouble(row -> row.key().number("rate"))
                        .thenComparingDouble(row -> lossPercent(row) > 0 ? lossPercent(row) : 0)
                        .thenComparingInt(
                                row -> transportOrder.indexOf(row.key().transport())))
                .forEach(
                        row -> groups.computeIfAbsent(title(run, benchmarkNames, row.key()), title -> new ArrayList<>())
                                .add(row));
        return groups.entrySet().stream()
                .map(e -> new RowGroup(e.getKey(), e.getValue()))
                .toList();
    }

    /** Returns the index of the suite; benchmarks without a suite sort last. */
    private static int suiteIndex(final Run run, final RowKey key) {
        return run.suite(key).map(suite -> run.suites().indexOf(suite)).orElse(Integer.MAX_VALUE);
    }

    private static String title(final Run run, final Map<String, String> benchmarkNames, final RowKey key) {
        final String name = run.suite(key)
                .map(Suite::title)
                .filter(title -> !title.isEmpty())
                .orElse(benchmarkNames.getOrDefault(key.benchmark(), ""));
        return Stream.concat(Stream.of(name), GROUPING_PARAMS.stream().map(param -> paramLabel(key, param)))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String paramLabel(final RowKey key, final String name) {
        final String value = key.param(name);
        return DEFAULT_VALUES.contains(value)
                ? ""
                : switch (name) {
                    case MESSAGE_BYTES -> key.workloadLabel();
                    case "rate" -> value + "/s";
                    default -> value;
                };
    }

    /** Returns the legend label of a row: variant, transport, and the parameters that vary within the group. */
    String legendLabel(final Row row) {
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
        final String colourKey = row.key().variant().isEmpty()
                ? row.key().transport()
                : row.key().variant();
        return TransportColours.of(colourKey.isEmpty() ? legendLabel(row) : colourKey);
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
