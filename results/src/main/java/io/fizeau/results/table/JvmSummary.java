package io.fizeau.results.table;

import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowGroups;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Variant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the JVM that all rows share, or else the GC activity of each variant, and what single rows change. Stateless. */
final class JvmSummary {
    private static final double NS_PER_MS = 1e6;

    /** The collectors whose MXBeans report concurrent cycles as well as pauses. Forks record the sum of both. */
    private static final Set<String> CONCURRENT_COLLECTORS = Set.of("ZGC", "Shenandoah");

    private JvmSummary() {}

    /** Returns whether the variants of a run use different JVMs or JVM options. */
    static boolean variantsDiffer(final Run run) {
        return run.manifest().comparison().variants().stream()
                        .map(variant -> List.of(
                                shared(variant.jvm(), rowsOf(run, variant.name())), variant.java(), variant.jvmArgs()))
                        .distinct()
                        .count()
                > 1;
    }

    /** Describes the JVM with what all rows share, without the harness's default options. */
    static String sharedText(final Run run) {
        return shared(run.manifest().jvm(), run.rows()).text();
    }

    /** Keeps what the manifest says about a JVM, unless a row contradicts it. Only the manifest knows the defaults. */
    private static JvmDescription shared(final Map<String, String> entry, final List<Row> rows) {
        final JvmDescription declared = JvmDescription.of(entry);
        final List<JvmDescription> jvms =
                rows.stream().flatMap(row -> row.jvm().stream()).toList();
        final List<String> options = new ArrayList<>(declared.options());
        // The manifest splits an option at its spaces.
        jvms.forEach(jvm -> options.retainAll(
                new HashSet<>(List.of(String.join(" ", jvm.options()).split(" ", -1)))));
        final boolean isCollectorShared = jvms.stream()
                .allMatch(jvm -> jvm.collector().isEmpty() || jvm.collector().equals(declared.collector()));
        return new JvmDescription(
                declared.version(),
                declared.vmName(),
                isCollectorShared ? declared.collector() : "",
                declared.maxHeapBytes(),
                options);
    }

    private static List<Row> rowsOf(final Run run, final String variant) {
        return run.rows().stream()
                .filter(row -> row.key().variant().equals(variant))
                .toList();
    }

    /** Returns the settings that only some rows of a variant have, with these rows. A server appears only if it has others. */
    static Stream<LabeledText> ownSettings(final Run run) {
        final Map<RowKey, String> texts = new HashMap<>();
        for (final List<Row> rows : run.rows().stream()
                .collect(Collectors.groupingBy(row -> row.key().variant()))
                .values()) {
            final Function<Row, String> client = ownSettings(rows, Row::jvm);
            final Function<Row, String> server = ownSettings(rows, Row::serverJvm);
            for (final Row row : rows) {
                final String clientText = client.apply(row);
                final String serverText = server.apply(row);
                texts.put(
                        row.key(),
                        Phrases.joinNonEmpty(
                                "; ",
                                clientText,
                                serverText.isEmpty() || serverText.equals(clientText) ? "" : "server " + serverText));
            }
        }
        // A row whose forks all failed has no JVM, and must not split the name of its suite.
        final List<Row> measured =
                run.rows().stream().filter(row -> row.jvm().isPresent()).toList();
        return LabeledText.of(
                "own jvm",
                RowGroups.byValue(measured, row -> texts.getOrDefault(row.key(), "")).entrySet().stream()
                        .filter(group -> !group.getKey().isEmpty())
                        .map(group -> group.getValue() + ": " + group.getKey())
                        .sorted()
                        .toList());
    }

    private static Function<Row, String> ownSettings(
            final List<Row> rows, final Function<Row, Optional<JvmDescription>> side) {
        final Optional<JvmDescription> shared =
                rows.stream().flatMap(row -> side.apply(row).stream()).reduce(JvmDescription::sharedWith);
        return row -> side.apply(row)
                .flatMap(jvm -> shared.map(all -> Phrases.joinNonEmpty(
                        ", ",
                        jvm.collector().equals(all.collector()) ? "" : jvm.collector(),
                        jvm.maxHeapBytes().equals(all.maxHeapBytes())
                                        || jvm.maxHeapBytes().isEmpty()
                                ? ""
                                : "heap " + jvm.maxHeapText(),
                        String.join(" ", jvm.optionsNotIn(all)))))
                .orElse("");
    }

    static List<LabeledText> of(final Run run) {
        final List<Variant> variants = run.manifest().comparison().variants();
        if (!variantsDiffer(run)) {
            return LabeledText.of("jvm", List.of(sharedText(run))).toList();
        }
        final List<String> lines = new ArrayList<>();
        for (final Variant variant : variants) {
            final List<ForkResult> forks = rowsOf(run, variant.name()).stream()
                    .flatMap(row -> row.successfulForks().stream())
                    .toList();
            final String text = Phrases.joinNonEmpty("; ", gcActivity(forks, "client"), gcActivity(forks, "server"));
            if (!text.isEmpty()) {
                lines.add(variant.name() + " (" + NumberFormats.pluralize(forks.size(), "fork") + "): " + text);
            }
        }
        if (!lines.isEmpty()) {
            final boolean isConcurrent = Stream.concat(
                            variants.stream().map(variant -> JvmDescription.of(variant.jvm())),
                            run.rows().stream().flatMap(row -> row.jvm().stream()))
                    .anyMatch(jvm -> CONCURRENT_COLLECTORS.contains(jvm.collector()));
            lines.add("Totals during measurement."
                    + (isConcurrent
                            ? " ZGC and Shenandoah count concurrent cycles as well as pauses; for pauses, compare safepoint time."
                            : ""));
        }
        return LabeledText.of("gc", lines).toList();
    }

    private static String gcActivity(final List<ForkResult> forks, final String side) {
        final String prefix = side + ':';
        if (!isRecorded(forks, prefix + "gc.count")) {
            return "";
        }
        final long count = Math.round(total(forks, prefix + "gc.count"));
        return side
                + ' '
                + NumberFormats.pluralize(count, "GC")
                + (count == 0 ? "" : " in " + duration(forks, prefix + "gc.time"))
                + (isRecorded(forks, prefix + "safepoint.time")
                        ? ", safepoints " + duration(forks, prefix + "safepoint.time")
                        : "");
    }

    private static boolean isRecorded(final List<ForkResult> forks, final String label) {
        return forks.stream().anyMatch(fork -> fork.secondary(label).isPresent());
    }

    private static String duration(final List<ForkResult> forks, final String label) {
        final double ms = total(forks, label);
        return ms == 0 ? "0 ms" : NumberFormats.duration(ms * NS_PER_MS);
    }

    private static double total(final List<ForkResult> forks, final String label) {
        return forks.stream()
                .mapToDouble(fork -> ForkMetrics.count(fork, label))
                .sum();
    }
}
