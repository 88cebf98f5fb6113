package io.fizeau.results.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One entry of a JMH JSON file: a benchmark with one set of parameters.
 *
 * @param benchmark the full name, {@code package.Class.method}.
 * @param mode JMH's short name of it: {@code thrpt}, {@code avgt}, {@code sample}, {@code ss}.
 * @param threads how many threads ran it.
 * @param jdkVersion of the forks.
 * @param params the values of its {@code @Param}s.
 * @param primary the metric of the mode.
 * @param secondary what profilers and counters added, by label.
 * @param conditions in what else two entries of one benchmark may differ, by the name that it has as a parameter of a row:
 *     {@code jmh.mode}, {@code jmh.jdk}, {@code jmh.vm} and {@code jmh.jvmArgs}, of which only the options of the JVM itself count.
 * @param iterationSettings the numbers and durations of the iterations, by JMH's field name, such as {@code warmupTime}.
 */
public record JmhResult(
        String benchmark,
        String mode,
        int threads,
        String jdkVersion,
        Map<String, String> params,
        Metric primary,
        Map<String, Metric> secondary,
        Map<String, String> conditions,
        Map<String, String> iterationSettings) {

    static final String MODE = "jmh.mode";
    static final String JDK = "jmh.jdk";
    static final String VM = "jmh.vm";
    static final String JVM_ARGS = "jmh.jvmArgs";
    private static final Set<String> CONDITIONS = Set.of(MODE, JDK, VM, JVM_ARGS);

    /** {@return the label as JMH 1.36 and newer write it} Older ones began those of profilers with a middle dot, or with a question mark. */
    static String label(final String written) {
        return written.startsWith("\u00b7") || written.startsWith("?") ? written.substring(1) : written;
    }

    /**
     * {@return whether a parameter of a row is one of the {@link #conditions()}}
     *
     * @param name of a parameter.
     */
    public static boolean isCondition(final String name) {
        return CONDITIONS.contains(name);
    }

    /**
     * {@return the metric, or empty if this result has none of that label}
     *
     * @param label for example {@code gc.alloc.rate.norm}.
     */
    public Optional<Metric> secondary(final String label) {
        return Optional.ofNullable(secondary.get(label));
    }

    /**
     * {@return which row it belongs to, where no manifest says so} Several threads are a parameter {@code jmh.threads}.
     *
     * @param differing names of {@link #conditions()} that are parameters too: where the benchmark was measured under several.
     */
    RowKey key(final Set<String> differing) {
        final Map<String, String> all = new HashMap<>(params);
        if (threads != 1) {
            all.put("jmh.threads", String.valueOf(threads));
        }
        differing.forEach(name -> all.put(name, conditions.getOrDefault(name, "")));
        return new RowKey(benchmark, all);
    }

    /**
     * One metric of a JMH result.
     *
     * @param score JMH's own aggregate over all forks, NaN where it wrote none.
     * @param scoreError half the width of JMH's 99.9 % interval, NaN where it wrote none. Not used for any verdict here.
     * @param median JMH's own over all forks, NaN where it wrote none: in SampleTime the median of the samples.
     * @param unit as JMH writes it, for example {@code ns/op}, {@code ops/s}, {@code B/op}.
     * @param forks what each fork measured.
     */
    public record Metric(double score, double scoreError, double median, String unit, List<ForkData> forks) {}
}
