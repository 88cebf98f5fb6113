package io.fizeau.results.compare;

import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowGroups;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the JVM of each row with that of its baseline. A difference names its rows unless all have it, as in
 * {@code jvm.options (recovery)}. The server appears only where it differs in another way than the client. What a side did
 * not record is no difference. Stateless.
 */
final class JvmDifferences {
    private static final List<Property> PROPERTIES = List.of(
            Property.of("javaVersion", JvmDescription::version),
            Property.of("vmName", JvmDescription::vmName),
            Property.of("collector", JvmDescription::collector),
            Property.of("maxHeap", JvmDescription::maxHeapText),
            new Property("options", (jvm, shared) -> Optional.of(String.join(" ", jvm.optionsNotIn(shared)))));

    private JvmDifferences() {}

    /** Returns the differences by property, and then by the name of their rows. Options that both sides have are omitted. */
    static List<ManifestDifference> of(final List<RowPairing> pairings) {
        final List<Row> rows = new ArrayList<>();
        final IdentityHashMap<Row, Sides> clients = new IdentityHashMap<>();
        final IdentityHashMap<Row, Sides> servers = new IdentityHashMap<>();
        for (final RowPairing pairing : pairings) {
            final Sides client = Sides.of(pairing, Row::jvm);
            if (!client.base().isEmpty() && !client.candidate().isEmpty()) {
                final Row row = pairing.candidate().get(0).row();
                rows.add(row);
                clients.put(row, client);
                // A server always has options, unless they were not recorded.
                servers.put(
                        row,
                        Sides.of(
                                pairing,
                                each -> each.serverJvm()
                                        .filter(jvm -> !jvm.options().isEmpty())));
            }
        }
        final List<ManifestDifference> differences = new ArrayList<>();
        for (final Property property : PROPERTIES) {
            final Function<Row, Optional<Change>> client =
                    row -> clients.getOrDefault(row, Sides.NONE).change(property);
            final Function<Row, Optional<Change>> server = row -> servers.getOrDefault(row, Sides.NONE)
                    .change(property)
                    .filter(change -> !Optional.of(change).equals(client.apply(row)));
            differences.addAll(grouped("jvm." + property.name(), rows, client));
            differences.addAll(grouped("server." + property.name(), rows, server));
        }
        return differences;
    }

    private static List<ManifestDifference> grouped(
            final String field, final List<Row> rows, final Function<Row, Optional<Change>> changeOfRow) {
        return RowGroups.byValue(rows, changeOfRow).entrySet().stream()
                .flatMap(group -> group.getKey().stream()
                        .map(change -> new ManifestDifference(
                                group.getValue().isEmpty() ? field : field + " (" + group.getValue() + ')',
                                change.base(),
                                change.candidate())))
                .sorted(Comparator.comparing(ManifestDifference::field))
                .toList();
    }

    /** A property of a JVM. Its function also gets what all compared JVMs share, and returns empty for an unknown value. */
    private record Property(String name, BiFunction<JvmDescription, JvmDescription, Optional<String>> value) {
        static Property of(final String name, final Function<JvmDescription, String> text) {
            return new Property(
                    name, (jvm, shared) -> Optional.of(text.apply(jvm)).filter(value -> !value.isEmpty()));
        }
    }

    private record Change(String base, String candidate) {}

    /** The JVMs of one row in the runs of each side. */
    private record Sides(List<JvmDescription> base, List<JvmDescription> candidate) {
        static final Sides NONE = new Sides(List.of(), List.of());

        static Sides of(final RowPairing pairing, final Function<Row, Optional<JvmDescription>> jvm) {
            return new Sides(jvms(pairing.baseline(), jvm), jvms(pairing.candidate(), jvm));
        }

        private static List<JvmDescription> jvms(
                final List<RunRow> rows, final Function<Row, Optional<JvmDescription>> jvm) {
            return rows.stream().flatMap(row -> jvm.apply(row.row()).stream()).toList();
        }

        Optional<Change> change(final Property property) {
            return Stream.concat(base.stream(), candidate.stream())
                    .reduce(JvmDescription::sharedWith)
                    .flatMap(shared -> text(base, property, shared)
                            .flatMap(from -> text(candidate, property, shared).map(to -> new Change(from, to))))
                    .filter(change -> !change.base().equals(change.candidate()));
        }

        private static Optional<String> text(
                final List<JvmDescription> side, final Property property, final JvmDescription shared) {
            final List<String> values = side.stream()
                    .flatMap(jvm -> property.value().apply(jvm, shared).stream())
                    .distinct()
                    .sorted()
                    .toList();
            return values.size() <= 1
                    ? values.stream().findFirst()
                    : Optional.of(values.stream()
                            .map(value -> value.isEmpty() ? "(none)" : value)
                            .collect(Collectors.joining(" | ")));
        }
    }
}
