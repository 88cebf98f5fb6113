package io.fizeau.results.compare;

import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A baseline among the rows of one JMH file or jar: a method or class, with which the others of its class or package are compared, or the value of a
 * parameter, with which its other values are compared. Immutable.
 *
 * @param parameter the parameter's name, or a pseudo-parameter.
 * @param benchmarks the {@linkplain #sharedName names} of the benchmarks or classes that have this value and another one.
 */
public record JmhBaseline(String parameter, String value, Set<String> benchmarks) {
    /** The pseudo-parameter for the method. */
    public static final String METHOD = "jmh.method";

    /** The pseudo-parameter for the class. */
    public static final String CLASS = "jmh.class";

    /** Returns the possible baselines of a JMH file, or of a jar that is compared with no other; none for any other run. */
    static Map<String, JmhBaseline> byName(final Run run) {
        return byName(run.rows().stream()
                .filter(row -> run.listsScores() && row.suite().isEmpty())
                .map(Row::key)
                .toList());
    }

    /** Returns the possible baselines among some rows by their {@link #name}, and by their value if no other has it. */
    public static Map<String, JmhBaseline> byName(final Collection<RowKey> keys) {
        final Set<String> parameters = new TreeSet<>(Set.of(METHOD, CLASS));
        keys.forEach(key -> parameters.addAll(key.params().keySet()));

        final Map<String, JmhBaseline> byName = new LinkedHashMap<>();
        for (final String parameter : parameters) {
            final Map<String, Set<String>> benchmarksByValue = new LinkedHashMap<>();
            keys.stream()
                    .filter(key -> !value(key, parameter).isEmpty())
                    .collect(Collectors.groupingBy(
                            key -> sharedName(key, parameter),
                            LinkedHashMap::new,
                            Collectors.mapping(key -> value(key, parameter), Collectors.toCollection(TreeSet::new))))
                    .forEach((benchmark, values) -> values.stream()
                            .filter(any -> values.size() > 1)
                            .forEach(value -> benchmarksByValue
                                    .computeIfAbsent(value, any -> new TreeSet<>())
                                    .add(benchmark)));
            benchmarksByValue.forEach((value, benchmarks) -> {
                final JmhBaseline baseline = new JmhBaseline(parameter, value, benchmarks);
                byName.put(baseline.name(), baseline);
            });
        }
        byName.values().stream()
                .collect(Collectors.groupingBy(JmhBaseline::value))
                .forEach((value, baselines) -> {
                    if (baselines.size() == 1) {
                        byName.putIfAbsent(value, baselines.get(0));
                    }
                });
        return byName;
    }

    /** Returns a row's value of a parameter, its method, or its class without the package. */
    public static String value(final RowKey key, final String parameter) {
        return switch (parameter) {
            case METHOD -> RowKey.methodName(key.benchmark());
            case CLASS -> RowKey.className(key.simpleName());
            default -> key.param(parameter);
        };
    }

    /** Returns the qualified name that rows share if they differ in a parameter: their benchmark, less what differs. */
    static String sharedName(final RowKey key, final String parameter) {
        final String className = RowKey.className(key.benchmark());
        return switch (parameter) {
            case METHOD -> className;
            case CLASS -> RowKey.className(className) + ".*." + value(key, METHOD);
            default -> key.benchmark();
        };
    }

    /** Returns the name of the method or class, or {@code parameter=value}. */
    public String name() {
        return parameter.equals(METHOD) || parameter.equals(CLASS) ? value : parameterName() + '=' + value;
    }

    /** Returns the parameter's name as the benchmark declares it. */
    public String parameterName() {
        return JarRows.declaredName(parameter);
    }

    boolean appliesTo(final RowKey key) {
        return benchmarks.contains(sharedName(key, parameter))
                && !value(key, parameter).isEmpty();
    }

    /** Returns the title of a row's table. It has the package only if two tables would otherwise have one title. */
    String title(final RowKey key) {
        final String name = sharedName(key, parameter);
        final String simpleName =
                parameter.equals(METHOD) ? value(key, CLASS) : new RowKey(name, Map.of()).simpleName();
        return benchmarks.stream().anyMatch(other -> !other.equals(name) && other.endsWith('.' + simpleName))
                ? name
                : simpleName;
    }
}
