package io.fizeau.bench.suite;

import io.fizeau.core.error.TransportException;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** The benchmarks that JMH's generator listed on the class path. Immutable. */
public final class BenchmarkCatalog {
    private static final Set<String> LABELS = Set.copyOf(Suites.labels(any -> true));
    private static final BenchmarkCatalog INSTALLED = readInstalled();

    private final Map<String, Map<String, List<String>>> paramsByBenchmark;

    /**
     * Creates a catalog.
     *
     * @param paramsByBenchmark the parameters and their default values, by fully qualified benchmark name.
     */
    public BenchmarkCatalog(final Map<String, Map<String, List<String>>> paramsByBenchmark) {
        this.paramsByBenchmark = Collections.unmodifiableMap(new LinkedHashMap<>(paramsByBenchmark));
    }

    /** Returns the catalog of the benchmarks on the class path. */
    public static BenchmarkCatalog installed() {
        return INSTALLED;
    }

    private static BenchmarkCatalog readInstalled() {
        final Map<String, Map<String, List<String>>> paramsByBenchmark = new LinkedHashMap<>();
        BenchmarkEntries.installed().forEach((name, entry) -> paramsByBenchmark.put(name, params(entry)));
        return new BenchmarkCatalog(paramsByBenchmark);
    }

    /**
     * Returns the fully qualified names of the benchmarks of a suite. The list is never empty.
     *
     * @param suite the name of a {@link Suite}, or {@code Class} or {@code Class.method}.
     * @throws TransportException if no benchmark matches. The message lists the known suites.
     */
    public List<String> find(final String suite) {
        final List<String> benchmarks = paramsByBenchmark.keySet().stream()
                .filter(name -> selects(suite, name))
                .toList();
        if (benchmarks.isEmpty()) {
            throw TransportException.badRequest("--suites '" + suite + "' is not known: the known ones are "
                    + String.join(", ", Suites.labels(any -> true))
                    + ", and Class or Class.method of any benchmark in the jar");
        }
        return benchmarks;
    }

    /** Returns whether any benchmark has the parameter. */
    public boolean hasParam(final String name) {
        return paramsByBenchmark.values().stream().anyMatch(params -> params.containsKey(name));
    }

    /** Returns whether a suite label, {@code Class} or {@code Class.method} selects a benchmark. */
    public static boolean selects(final String suite, final String benchmark) {
        if (LABELS.contains(suite)) {
            return Suites.of(benchmark)
                    .filter(owner -> owner.label().equals(suite))
                    .isPresent();
        }
        return SuiteDescriptor.matchesName(benchmark, suite);
    }

    /**
     * Returns the default values of each parameter of a benchmark, in JMH's alphabetical order.
     *
     * @param benchmark the fully qualified name.
     */
    public Map<String, List<String>> params(final String benchmark) {
        return paramsByBenchmark.getOrDefault(benchmark, Map.of());
    }

    private static Map<String, List<String>> params(final BenchmarkListEntry entry) {
        final Map<String, List<String>> params = new LinkedHashMap<>();
        entry.getParams().orElse(Map.of()).forEach((name, values) -> params.put(name, List.of(values)));
        return params;
    }
}
