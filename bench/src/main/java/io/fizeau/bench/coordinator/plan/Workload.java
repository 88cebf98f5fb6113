package io.fizeau.bench.coordinator.plan;

import io.fizeau.results.suite.Plan;
import io.fizeau.results.suite.Suite;
import java.util.List;
import java.util.Map;

/**
 * A selected benchmark.
 *
 * @param name the value of {@code --suites} that selected it.
 * @param benchmark its full name.
 * @param params maps each of its parameters to the default values.
 */
record Workload(String name, String benchmark, Suite suite, Map<String, List<String>> params) {
    boolean has(final String param) {
        return params.containsKey(param);
    }

    boolean has(final Plan.Trait trait) {
        return suite.plan().has(trait);
    }

    List<String> defaults(final String param) {
        return params.getOrDefault(param, List.of());
    }

    /** Returns whether each transport is compared with itself without layers and security. */
    boolean measuresOverhead() {
        return suite.defaultBaseline() == Suite.DefaultBaseline.WITHOUT_LAYERS;
    }

    String method() {
        return benchmark.substring(benchmark.lastIndexOf('.') + 1);
    }
}
