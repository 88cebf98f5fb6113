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
 * @param code the jars and directories with the benchmarks and JMH.
 * @param libraries the jars that precede them on the class path, and so replace their libraries.
 * @param commit the commit from which Fizeau built the code; empty if it did not.
 */
record JarVariant(PlannedVariant definition, List<Path> code, List<Path> libraries, String commit) {
    /** Copies the lists. */
    JarVariant {
        code = List.copyOf(code);
        libraries = List.copyOf(libraries);
    }

    /** Returns the variant's name. */
    String name() {
        return definition.name();
    }

    /** Returns the class path without the agent. */
    List<Path> classPath() {
        final List<Path> classPath = new ArrayList<>(libraries);
        classPath.addAll(code);
        return classPath;
    }

    String executable() {
        return definition.java().isEmpty() ? Utils.getCurrentJvm() : definition.java();
    }

    LibrarySwap swap() {
        return new LibrarySwap(libraries, code);
    }

    /** Returns the user's options that set JMH's system properties. JMH's runner reads some of them, and its forks the others. */
    List<String> jmhProperties() {
        return definition.jvmArgs().stream()
                .filter(option -> option.startsWith("-Djmh."))
                .toList();
    }
}
