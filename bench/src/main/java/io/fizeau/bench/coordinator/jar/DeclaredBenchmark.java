package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.BenchmarkListMain;
import io.fizeau.bench.agent.ForkFile;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/**
 * A benchmark in one of its declared modes, as its own JMH describes it. Immutable.
 *
 * @param entry its annotations, without the parameters.
 * @param params the declared values of each parameter, sorted by name.
 * @param counters the names of its auxiliary counters.
 * @param unslicedReason why its code rules out time slices; empty if it does not.
 */
record DeclaredBenchmark(
        BenchmarkListEntry entry, Map<String, List<String>> params, List<String> counters, String unslicedReason) {
    /** Reads one of the entries in the result of {@link BenchmarkListMain}. */
    static DeclaredBenchmark of(final String line, final Properties list) {
        final BenchmarkListEntry entry = new BenchmarkListEntry(line);
        final String prefix = entry.getUsername() + BenchmarkListMain.PARAMS;
        final Map<String, List<String>> params = new TreeMap<>();
        ForkFile.list(list, prefix).forEach(name -> params.put(name, ForkFile.list(list, prefix + name + '.')));
        return new DeclaredBenchmark(
                entry,
                params,
                ForkFile.list(list, entry.getUsername() + BenchmarkListMain.COUNTERS),
                list.getProperty(entry.getUsername() + BenchmarkListMain.UNSLICEABLE, ""));
    }

    String name() {
        return entry.getUsername();
    }

    /** Returns the methods of its group; none unless it has several. */
    List<String> methods() {
        return List.copyOf(entry.getThreadGroupLabels().orElse(List.of()));
    }
}
