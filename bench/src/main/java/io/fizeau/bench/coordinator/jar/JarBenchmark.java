package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.RowKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.options.Options;

/**
 * A benchmark of a JMH jar in one mode, with a value for each parameter. The command line overrides its annotations. Immutable.
 *
 * @param threads a number, or {@code max}.
 * @param dividesTimes whether its JMH applies the operations per invocation.
 */
record JarBenchmark(
        DeclaredBenchmark declaration,
        Mode mode,
        String threads,
        Map<String, String> params,
        List<String> declaredJvmArgs,
        boolean dividesTimes) {
    /** Returns a benchmark in each of its modes, with each combination of its parameters. */
    static List<JarBenchmark> expand(
            final JarCatalog catalog, final DeclaredBenchmark declaration, final Options options) {
        final BenchmarkListEntry entry = declaration.entry();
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
            for (final Map<String, String> params : combinations(declaration, options)) {
                benchmarks.add(new JarBenchmark(
                        declaration,
                        mode,
                        threadsText,
                        params,
                        declaredJvmArgs(entry, options),
                        catalog.dividesTimes(mode)));
            }
        }
        return benchmarks;
    }

    /** As in JMH, each of the three options replaces the annotation's attribute of the same name. */
    private static List<String> declaredJvmArgs(final BenchmarkListEntry entry, final Options options) {
        return Stream.of(
                        options.getJvmArgsPrepend().orAnother(entry.getJvmArgsPrepend()),
                        options.getJvmArgs().orAnother(entry.getJvmArgs()),
                        options.getJvmArgsAppend().orAnother(entry.getJvmArgsAppend()))
                .flatMap(values -> values.orElse(List.of()).stream())
                .filter(value -> !value.isEmpty())
                .toList();
    }

    private static List<Map<String, String>> combinations(final DeclaredBenchmark declaration, final Options options) {
        List<Map<String, String>> combinations = List.of(Map.of());
        for (final Map.Entry<String, List<String>> param : declaration.params().entrySet()) {
            final Collection<String> values =
                    options.getParameter(param.getKey()).orElse(param.getValue());
            if (values.isEmpty()) {
                throw TransportException.badRequest(declaration.name() + " has no value for its parameter "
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
        return JarRows.key(declaration.name(), mode.shortLabel(), threads, params);
    }

    /** Returns the JVM options of the annotations, overridden by those of a variant. */
    List<String> jvmArgs(final JarVariant variant) {
        return BenchmarkJvm.override(declaredJvmArgs, variant.definition().jvmArgs());
    }

    /** Returns the fork's executable: the variant's, or else that of the annotation. */
    String java(final JarVariant variant) {
        return variant.definition().java().isEmpty()
                ? entry().getJvm().orElse(variant.executable())
                : variant.executable();
    }

    int threadCount(final int cpuCount) {
        return threads.equals("max") ? cpuCount : Integer.parseInt(threads);
    }

    BenchmarkListEntry entry() {
        return declaration.entry();
    }

    int batchSize(final Options options) {
        return options.getMeasurementBatchSize()
                .orElse(entry().getMeasurementBatchSize().orElse(1));
    }

    int operationsPerInvocation(final Options options) {
        return dividesTimes
                ? options.getOperationsPerInvocation()
                        .orElse(entry().getOperationsPerInvocation().orElse(1))
                : 1;
    }

    /** Returns why this benchmark's score means something else than that of another with the same key; empty if it does not. */
    Optional<String> mismatch(final JarBenchmark other, final Options options) {
        if (!options.getThreadGroups().hasValue()
                && !Arrays.equals(entry().getThreadGroups(), other.entry().getThreadGroups())) {
            return Optional.of("the threads of its group's methods changed: set them with '-- -tg'");
        }
        if (dividesTimes != other.dividesTimes
                && operationsPerInvocation(options) != other.operationsPerInvocation(options)) {
            return Optional.of("only JMH 1.35 and later divide a single shot by its operations: add '-- -opi 1'");
        }
        // Operations per invocation alone describe a loop in the method. With a batch, they turn its time into that of
        // one call.
        final boolean isSameUnit = batchSize(options) == other.batchSize(options)
                || (long) batchSize(options) * other.operationsPerInvocation(options)
                        == (long) other.batchSize(options) * operationsPerInvocation(options);
        if (!isSameUnit) {
            return Optional.of("its batch size changed: set it with '-- -bs'");
        }
        final boolean isPairSplit = options.getMeasurementBatchSize().hasValue()
                && operationsPerInvocation(options) != other.operationsPerInvocation(options)
                && !entry().getMeasurementBatchSize().equals(other.entry().getMeasurementBatchSize());
        return isPairSplit
                ? Optional.of("its operations per invocation changed with its batch size: omit -bs, or add -opi")
                : Optional.empty();
    }
}
