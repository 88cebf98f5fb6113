package io.fizeau.bench.coordinator.jar;

import java.util.HashSet;
import java.util.Set;

/**
 * What one side's brief run of a benchmark has shown. Immutable.
 *
 * @param loadedClasses the binary names of the classes that were loaded while it ran.
 * @param inheritedClasses those that earlier benchmarks in its JVM have loaded. It may have used them too.
 * @param failure why it did not finish; empty if it did.
 */
record BriefRun(Set<String> loadedClasses, Set<String> inheritedClasses, String failure) {
    /** Returns the run as if it had used all inherited classes. */
    BriefRun withInherited() {
        final Set<String> classes = new HashSet<>(loadedClasses);
        classes.addAll(inheritedClasses);
        return new BriefRun(classes, Set.of(), failure);
    }
}
