package io.fizeau.results.suite;

import java.util.List;

/** Provides the suites of a plug-in jar. Loaded by {@code ServiceLoader}, so it needs a no-argument constructor. */
public interface SuiteProvider {
    /** Returns the suites in display order. */
    List<Suite> suites();
}
