package io.fizeau.results.table;

import io.fizeau.results.document.Document;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Variant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reports the JVM that all rows share, or else the GC activity of each variant. Stateless. */
final class JvmSummary {
    private static final double NS_PER_MS = 1e6;

    /** The collectors whose MXBeans report concurrent cycles as well as pauses. Forks record the sum of both. */
    private static final Set<String> CONCURRENT_COLLECTORS = Set.of("ZGC", "Shenandoah");

    private JvmSummary() {}

    /** Returns whether the variants of a run use different JVMs or JVM options. */
    static boolean variantsDiffer(final Run run) {
        return run.manifest().comparison().variants().stream()
                        .map(variant -> List.of(JvmDescription.of(variant.jvm()), variant.java(), variant.jvmArgs()))
                        .distinct()
                        .count()
                > 1;
    }

    /** Describes the JVM with the options of all forks. A single suite may add others. */
    static String sharedText(final Run run) {
        final JvmDescription jvm = JvmDescription.of(run.manifest().jvm());
        final List<String> forkOptions = run.rows().stream()
                .flatMap(row -> row.successfulForks().stream())
                .map(fork -> fork.note("clientJvmArgs"))
                .filter(options -> !options.isEmpty())
                .toList();
        return new JvmDescription(
                        jvm.version(),
                        jvm.vmName(),
                        jvm.collector(),
                        jvm.maxHeapBytes(),
                        jvm.options().stream()
                                .filter(option -> forkOptions.stream().allMatch(options -> options.contains(option))
                                        || forkOptions.stream().noneMatch(options -> options.contains(option)))
                                .toList())
                .text();
    }

    static List<LabeledText> of(final Run run) {
        final List<Variant> variants = run.manifest().comparison().variants();
        final List<JvmDescription> jvms = variants.stream()
                .map(variant -> JvmDescription.of(variant.jvm()))
                .distinct()
                .toList();
        if (!variantsDiffer(run)) {
            return LabeledText.of("jvm", List.of(sharedText(run))).toList();
        }
        final List<String> lines = new ArrayList<>();
        for (final Variant variant : variants) {
            final List<ForkResult> forks = run.rows().stream()
                    .filter(row -> row.key().variant().equals(variant.name()))
                    .flatMap(row -> row.successfulForks().stream())
                    .toList();
            final String text = Document.joinNonEmpty("; ", gcActivity(forks, "client"), gcActivity(forks, "server"));
            if (!text.isEmpty()) {
                lines.add(variant.name() + " (" + NumberFormats.pluralize(forks.size(), "fork") + "): " + text);
            }
        }
        if (!lines.isEmpty()) {
            final boolean isConcurrent = jvms.stream().anyMatch(jvm -> CONCURRENT_COLLECTORS.contains(jvm.collector()));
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
