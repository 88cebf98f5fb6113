package io.fizeau.results.run;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Creates and names the rows of a run that compares JMH jars. The names of a benchmark's own parameters get the prefix
 * {@code @}, so that none of them can be taken for one of Fizeau's. Immutable.
 */
public final class JarRows {
    /** The topology of such a run: the benchmarks have no client and server that Fizeau knows. */
    public static final String TOPOLOGY = "JAR";

    /** The parameter with JMH's short name of the benchmark mode. */
    public static final String MODE = "mode";

    /** The parameter with the number of benchmark threads. */
    public static final String THREADS = "threads";

    private static final String PARAM_PREFIX = "@";

    private final Map<String, Set<String>> benchmarksBySimpleName = new HashMap<>();
    private final Map<List<String>, Set<String>> valuesByBenchmarkAndParam = new HashMap<>();
    private final List<String> selectedParams;

    /** Creates the names for the planned rows of one run. */
    public JarRows(final Collection<RowKey> keys) {
        this(keys, List.of());
    }

    /** Creates the names for the results of a run, which also have the parameters that the user set. */
    public JarRows(final Run run) {
        this(
                run.rows().stream().map(Row::key).toList(),
                run.manifest().comparison().selectedParams());
    }

    private JarRows(final Collection<RowKey> keys, final List<String> selectedParams) {
        this.selectedParams = selectedParams;
        for (final RowKey key : keys) {
            benchmarksBySimpleName
                    .computeIfAbsent(key.simpleName(), any -> new HashSet<>())
                    .add(key.benchmark());
            key.params()
                    .forEach((param, value) -> valuesByBenchmarkAndParam
                            .computeIfAbsent(List.of(key.benchmark(), param), any -> new HashSet<>())
                            .add(value));
        }
    }

    /** Returns the key of a benchmark, without a variant. */
    public static RowKey key(
            final String benchmark, final String mode, final String threads, final Map<String, String> params) {
        final Map<String, String> rowParams = new HashMap<>(Map.of(MODE, mode, THREADS, threads));
        params.forEach((name, value) -> rowParams.put(paramName(name), value));
        return new RowKey(benchmark, rowParams);
    }

    /** Returns the name that a benchmark's own parameter has in a row. */
    public static String paramName(final String declaredName) {
        return PARAM_PREFIX + declaredName;
    }

    /** Returns the name of a row's parameter as the benchmark declares it. */
    public static String declaredName(final String param) {
        return param.startsWith(PARAM_PREFIX) ? param.substring(PARAM_PREFIX.length()) : param;
    }

    /**
     * Returns a short name with the selected parameters, but without the variant.
     * It has the package, other parameters and the mode only if they distinguish it.
     */
    public String name(final RowKey key) {
        final StringJoiner name = new StringJoiner(" ");
        name.add(
                benchmarksBySimpleName.getOrDefault(key.simpleName(), Set.of()).size() > 1
                        ? key.benchmark()
                        : key.simpleName());
        key.params().forEach((param, value) -> {
            if (param.startsWith(PARAM_PREFIX) && (varies(key, param) || selectedParams.contains(param))) {
                name.add(declaredName(param) + '=' + value);
            }
        });
        if (varies(key, MODE)) {
            name.add('(' + key.param(MODE) + ')');
        }
        if (!key.param(THREADS).equals("1")) {
            name.add('(' + key.param(THREADS) + " threads)");
        }
        return name.toString();
    }

    /** Returns whether a parameter has another value in the run's rows of the same benchmark. */
    private boolean varies(final RowKey key, final String param) {
        return valuesByBenchmarkAndParam.getOrDefault(List.of(key.benchmark(), param), Set.of()).stream()
                .anyMatch(value -> !value.equals(key.param(param)));
    }
}
