package io.fizeau.bench.suite;

import java.util.List;
import java.util.Map;

/**
 * Provides the suites of a study or a plug-in. Loaded by {@code ServiceLoader}, so it needs a no-argument constructor.
 *
 * <p>A resource next to the class may add defaults to the built-in preset of the same name, such as {@code quick.yaml}.
 * It has only the key {@code perSuite}.
 */
public interface SuiteProvider {

    /** Returns the suites in display order. */
    List<Suite> suites();

    /**
     * Returns what each suite measures, by label, in at most 85 characters. {@code java -jar benchmarks.jar -l} lists
     * only the suites that have a summary.
     */
    default Map<String, String> summaries() {
        return Map.of();
    }
}
