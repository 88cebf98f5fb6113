package io.fizeau.results.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.run.TransportEntry;
import io.fizeau.results.run.Variant;
import io.fizeau.results.suite.Suite;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Rows that belong on one chart: the same benchmark, size, rate and link.
 *
 * @param title what they have in common.
 * @param rows in the order in which they first ran.
 */
record RowGroup(String title, List<Row> rows) {
    private static final String BYTES = "messageBytes";
    private static final List<String> APART = List.of(BYTES, "rate", "impair");
    /** What a parameter says when nothing was set. */
    private static final Set<String> UNSET = Set.of("", "host", "auto", "none");

    /** Known benchmarks first, small messages and low rates first; transports in the order of the manifest. */
    static List<RowGroup> of(final Run run, final List<Row> rows) {
        final List<String> order =
                run.manifest().transports().stream().map(TransportEntry::spec).toList();
        final Map<String, List<Row>> groups = new LinkedHashMap<>();
        final Map<String, String> names =
                ShortNames.ofBenchmarks(rows.stream().map(Row::key).toList());
        rows.stream()
                .sorted(Comparator.comparingInt((Row row) -> rank(run, row.key()))
                        .thenComparingDouble(row -> row.key().number(BYTES))
                        .thenComparingDouble(row -> row.key().number("rate"))
                        .thenComparingDouble(row -> LinkCharts.loss(row) > 0 ? LinkCharts.loss(row) : 0)
                        .thenComparingInt(row -> order.indexOf(row.key().transport())))
                .forEach(row -> groups.computeIfAbsent(title(run, names, row.key()), title -> new ArrayList<>())
                        .add(row));
        return groups.entrySet().stream()
                .map(e -> new RowGroup(e.getKey(), e.getValue()))
                .toList();
    }

    /** The place of the suite; after all of them for a benchmark without one. */
    private static int rank(final Run run, final RowKey key) {
        return run.suite(key).map(suite -> run.suites().indexOf(suite)).orElse(Integer.MAX_VALUE);
    }

    private static String title(final Run run, final Map<String, String> names, final RowKey key) {
        final String name = run.suite(key)
                .map(Suite::title)
                .filter(title -> !title.isEmpty())
                .orElse(names.getOrDefault(key.benchmark(), ""));
        return Stream.concat(Stream.of(name), APART.stream().map(param -> value(key, param)))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String value(final RowKey key, final String name) {
        final String value = key.param(name);
        return UNSET.contains(value)
                ? ""
                : switch (name) {
                    case BYTES -> value + " B";
                    case "rate" -> value + "/s";
                    default -> value;
                };
    }

    /** The row as a legend has it: the transport, and in which parameters it differs from others of the group. */
    String name(final Row row) {
        final String spec = row.key().transport();
        return Stream.concat(
                        Stream.of(row.key().variant(), spec).filter(text -> !text.isEmpty()),
                        differing().stream()
                                .filter(name -> !UNSET.contains(row.key().param(name)))
                                .map(name -> name + '=' + row.key().param(name)))
                .collect(Collectors.collectingAndThen(
                        Collectors.joining(" "),
                        text -> text.isEmpty() ? row.key().simpleName() : text));
    }

    /** What a row's colour follows. */
    String colour(final Row row) {
        final String side = row.key().variant().isEmpty()
                ? row.key().transport()
                : row.key().variant();
        return Colours.of(side.isEmpty() ? name(row) : side);
    }

    private Set<String> differing() {
        final Set<String> names = new TreeSet<>();
        rows.forEach(row -> names.addAll(row.key().params().keySet()));
        names.removeAll(Set.of(Suite.TRANSPORT, Variant.PARAMETER));
        names.removeIf(name ->
                rows.stream().map(row -> row.key().param(name)).distinct().count() < 2);
        return names;
    }

    /** The colour of a transport, the same on every page. Its options and layers share it, with another dash. Stateless. */
    static final class Colours {
        /** For what a formula says: no transport's colour. */
        static final String THEORY = "#777777";

        private static final JsonNode FILE = file();
        /** For transports that the file does not name: Tol's muted scheme, without what is too near to a colour in there. */
        private static final JsonNode OTHERS = FILE.path("*");

        private Colours() {}

        private static JsonNode file() {
            try {
                return Json.MAPPER.readTree(PageTemplate.resource("colours.json"));
            } catch (final JsonProcessingException e) {
                throw new IllegalStateException("colours.json is no JSON", e);
            }
        }

        /** The colour of a spec string, or of whatever else has a name. The notebooks take theirs from the same file by the same rule. */
        static String of(final String spec) {
            final String name = spec.replaceFirst("[?+].*", "");
            if (FILE.path(name).isTextual()) {
                return FILE.path(name).asText();
            }
            final CRC32 sum = new CRC32();
            sum.update(name.getBytes(StandardCharsets.UTF_8));
            return OTHERS.get((int) (sum.getValue() % OTHERS.size())).asText();
        }
    }
}
