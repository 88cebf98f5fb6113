package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.common.settings.LibrarySwap;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.util.Utils;

/**
 * One side of a comparison of JMH jars. Immutable.
 *
 * @param definition the name, the JDK and the JVM options, and the build as the user named it.
 * @param jar the jar with the benchmarks and JMH.
 * @param libraries the jars that precede it on the class path, and so replace its libraries.
 * @param commit the commit from which Fizeau built the jar; empty if it did not.
 */
record JarVariant(PlannedVariant definition, Path jar, List<Path> libraries, String commit) {
    /** Copies the list. */
    JarVariant {
        libraries = List.copyOf(libraries);
    }

    /** Returns the variant's name. */
    String name() {
        return definition.name();
    }

    /** Returns the class path without the agent. */
    List<Path> classPath() {
        final List<Path> classPath = new ArrayList<>(libraries);
        classPath.add(jar);
        return classPath;
    }

    String executable() {
        return definition.java().isEmpty() ? Utils.getCurrentJvm() : definition.java();
    }

    LibrarySwap swap() {
        return new LibrarySwap(libraries, List.of(jar));
    }
}
