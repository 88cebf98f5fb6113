package io.fizeau.bench.coordinator.plan;

import io.fizeau.results.suite.DefaultBaseline;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.SuiteTrait;
import java.util.List;
import java.util.Map;

/**
 * A benchmark that the user selected.
 *
 * @param suiteName the value of {@code --suites} that selected the benchmark.
 * @param benchmark the fully qualified name.
 * @param params the default values of each parameter.
 */
record SelectedBenchmark(String suiteName, String benchmark, Suite suite, Map<String, List<String>> params) {
    boolean has(final String param) {
        return params.containsKey(param);
    }

    boolean has(final SuiteTrait trait) {
        return suite.plan().has(trait);
    }

    List<String> defaults(final String param) {
        return params.getOrDefault(param, List.of());
    }

    /** Returns whether each transport is compared with itself without layers and security. */
    boolean measuresOverhead() {
        return suite.defaultBaseline() == DefaultBaseline.WITHOUT_LAYERS;
    }

    /** Returns whether each row with the parameter is compared with the same row without it. */
    boolean measuresEffectOf(final String param) {
        return suite.effectParameters().contains(param);
    }

    String methodName() {
        return benchmark.substring(benchmark.lastIndexOf('.') + 1);
    }
}
