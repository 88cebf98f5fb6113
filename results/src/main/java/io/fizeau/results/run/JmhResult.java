package io.fizeau.results.run;

import io.fizeau.results.migration.RunMigration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One entry of a JMH JSON file: a benchmark with one set of parameters.
 *
 * @param benchmark the fully qualified name, {@code package.Class.method}.
 * @param mode {@code thrpt}, {@code avgt}, {@code sample} or {@code ss}.
 * @param threads the number of benchmark threads.
 * @param jdkVersion the JDK of the forks.
 * @param jvmArgs the JVM options of the forks, in command line order.
 * @param params the {@code @Param} values.
 * @param primary the primary result.
 * @param secondary the results of profilers and counters, by label.
 * @param conditions other properties in which entries of one benchmark may differ, by row parameter name:
 *     {@code jmh.mode}, {@code jmh.jdk}, {@code jmh.vm} and {@code jmh.jvmArgs} (-X options, and properties without a path).
 * @param iterationSettings the counts and durations of the iterations, by JMH's field name, such as {@code warmupTime}.
 * @param reports one for each fork if {@code benchmarks.jar} wrote the file, otherwise none.
 */
public record JmhResult(
        String benchmark,
        String mode,
        int threads,
        String jdkVersion,
        List<String> jvmArgs,
        Map<String, String> params,
        JmhMetric primary,
        Map<String, JmhMetric> secondary,
        Map<String, String> conditions,
        Map<String, String> iterationSettings,
        List<ReportedFork> reports) {

    /** The row parameter with the thread count of a file without a manifest; absent for one thread. */
    public static final String THREADS = "jmh.threads";

    /** The row parameter with the mode, where rows differ in it. */
    public static final String MODE = "jmh.mode";

    /** The iteration setting with the number of invocations that one operation of the score comprises. */
    public static final String BATCH_SIZE = "measurementBatchSize";

    static final String JDK = "jmh.jdk";
    static final String VM = "jmh.vm";
    static final String JVM_ARGS = "jmh.jvmArgs";
    private static final Set<String> CONDITIONS = Set.of(MODE, JDK, VM, JVM_ARGS);

    /** Strips the middle dot or question mark with which JMH prefixed profiler labels before 1.36. */
    static String normalizeLabel(final String rawLabel) {
        return rawLabel.startsWith("\u00b7") || rawLabel.startsWith("?") ? rawLabel.substring(1) : rawLabel;
    }

    /** Returns whether a row parameter is one of the {@link #conditions()}. */
    public static boolean isCondition(final String name) {
        return CONDITIONS.contains(name);
    }

    /** Returns the secondary result with a label such as {@code gc.alloc.rate.norm}, if present. */
    public Optional<JmhMetric> secondary(final String label) {
        return Optional.ofNullable(secondary.get(label));
    }

    /**
     * Derives the row key for a run without a manifest. A thread count other than 1 becomes the parameter
     * {@code jmh.threads}.
     *
     * @param varyingConditions the {@link #conditions()} to add as parameters, because they vary between entries of the
     *     benchmark.
     */
    RowKey key(final Set<String> varyingConditions) {
        final Map<String, String> allParams = new HashMap<>(params);
        if (threads != 1) {
            allParams.put(THREADS, String.valueOf(threads));
        }
        varyingConditions.forEach(name -> allParams.put(name, conditions.getOrDefault(name, "")));
        return new RowKey(benchmark, allParams);
    }

    /** Returns a copy with today's names. */
    JmhResult migrated(final RunMigration migration) {
        final Map<String, JmhMetric> relabelled = new HashMap<>();
        secondary.forEach((label, metric) -> relabelled.put(migration.label(label), metric));
        return new JmhResult(
                migration.benchmark(benchmark),
                mode,
                threads,
                jdkVersion,
                jvmArgs,
                params,
                primary,
                relabelled,
                conditions,
                iterationSettings,
                reports);
    }
}
