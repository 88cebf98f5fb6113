package io.fizeau.bench.suite;

import java.util.List;

/** The installed suites without those of the tests. */
public final class BuiltInSuites {

    private BuiltInSuites() {}

    public static List<Suite> all() {
        return Suites.providers().stream()
                .filter(provider -> !(provider instanceof SpecBenchmark.Provider))
                .flatMap(provider -> provider.suites().stream())
                .toList();
    }
}
