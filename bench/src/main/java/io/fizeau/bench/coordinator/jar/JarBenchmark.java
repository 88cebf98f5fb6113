package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.RowKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * A benchmark of a JMH jar in one mode, with a value for each parameter. The command line overrides its annotations. Immutable.
 *
 * @param entry its annotations.
 * @param threads a number, or {@code max}.
 */
record JarBenchmark(BenchmarkListEntry entry, Mode mode, String threads, Map<String, String> params) {
    /** The iterations of a benchmark without annotations. JMH's own defaults would take 100 s per fork. */
    private static final Duration DEFAULT_TIME = Duration.ofMillis(500);

    private static final int DEFAULT_WARM_UP_COUNT = 4;
    private static final int DEFAULT_MEASUREMENT_COUNT = 3;

    /** Returns the entry in each of its modes, with each combination of its parameters. */
    static List<JarBenchmark> expand(final BenchmarkListEntry entry, final Options options) {
        final Collection<Mode> declaredModes =
                options.getBenchModes().isEmpty() ? List.of(entry.getMode()) : options.getBenchModes();
        final Set<Mode> modes = declaredModes.contains(Mode.All)
                ? EnumSet.complementOf(EnumSet.of(Mode.All))
                : EnumSet.copyOf(declaredModes);
        final int groupSize = IntStream.of(options.getThreadGroups().orElse(entry.getThreadGroups()))
                .sum();
        final int threads = options.getThreads().orElse(entry.getThreads().orElse(1));
        // JMH rounds the threads up to whole groups.
        final String threadsText =
                threads < 0 ? "max" : Integer.toString((threads + groupSize - 1) / groupSize * groupSize);
        final List<JarBenchmark> benchmarks = new ArrayList<>();
        for (final Mode mode : modes) {
            for (final Map<String, String> params : combinations(entry, options)) {
                benchmarks.add(new JarBenchmark(entry, mode, threadsText, params));
            }
        }
        return benchmarks;
    }

    private static List<Map<String, String>> combinations(final BenchmarkListEntry entry, final Options options) {
        List<Map<String, String>> combinations = List.of(Map.of());
        for (final Map.Entry<String, String[]> param :
                new TreeMap<>(entry.getParams().orElse(Map.of())).entrySet()) {
            final Collection<String> values =
                    options.getParameter(param.getKey()).orElse(List.of(param.getValue()));
            if (values.isEmpty()) {
                throw TransportException.badRequest(entry.getUsername() + " has no value for its parameter "
                        + param.getKey() + ": add '-- -p " + param.getKey() + "=VALUE'");
            }
            final List<Map<String, String>> extended = new ArrayList<>();
            for (final Map<String, String> combination : combinations) {
                for (final String value : values) {
                    final Map<String, String> params = new TreeMap<>(combination);
                    params.put(param.getKey(), value);
                    extended.add(params);
                }
            }
            combinations = extended;
        }
        return combinations;
    }

    /** Returns what the variants must have in common to be compared. */
    RowKey key() {
        return JarRows.key(entry.getUsername(), mode.shortLabel(), threads, params);
    }

    Iterations warmUp(final Options options) {
        final int defaultCount =
                mode == Mode.SingleShotTime ? Defaults.WARMUP_ITERATIONS_SINGLESHOT : DEFAULT_WARM_UP_COUNT;
        return new Iterations(
                options.getWarmupIterations().orElse(entry.getWarmupIterations().orElse(defaultCount)),
                duration(options.getWarmupTime().orAnother(entry.getWarmupTime()))
                        .orElse(DEFAULT_TIME),
                options.getWarmupBatchSize().orElse(entry.getWarmupBatchSize().orElse(1)));
    }

    Iterations measurement(final Options options) {
        final int defaultCount =
                mode == Mode.SingleShotTime ? Defaults.MEASUREMENT_ITERATIONS_SINGLESHOT : DEFAULT_MEASUREMENT_COUNT;
        return new Iterations(
                options.getMeasurementIterations()
                        .orElse(entry.getMeasurementIterations().orElse(defaultCount)),
                duration(options.getMeasurementTime().orAnother(entry.getMeasurementTime()))
                        .orElse(DEFAULT_TIME),
                options.getMeasurementBatchSize()
                        .orElse(entry.getMeasurementBatchSize().orElse(1)));
    }

    Optional<Duration> timeout(final Options options) {
        return duration(options.getTimeout().orAnother(entry.getTimeout()));
    }

    /** Returns the JVM options of the annotations, overridden by those of a variant. */
    List<String> jvmArgs(final JarVariant variant) {
        final List<String> declared = new ArrayList<>(entry.getJvmArgsPrepend().orElse(List.of()));
        declared.addAll(entry.getJvmArgs().orElse(List.of()));
        declared.addAll(entry.getJvmArgsAppend().orElse(List.of()));
        return BenchmarkJvm.override(declared, variant.definition().jvmArgs());
    }

    /** Returns the fork's executable: the variant's, or else that of the annotation. */
    String java(final JarVariant variant) {
        return variant.definition().java().isEmpty()
                ? entry.getJvm().orElse(variant.executable())
                : variant.executable();
    }

    private static Optional<Duration> duration(final org.openjdk.jmh.util.Optional<TimeValue> value) {
        return value.hasValue()
                ? Optional.of(Duration.ofNanos(value.get().convertTo(TimeUnit.NANOSECONDS)))
                : Optional.empty();
    }
}
