package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.common.settings.LibrarySwap;
import io.fizeau.bench.coordinator.experiment.JdkLocator;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.source.RevisionTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One side of a comparison of JMH jars. Immutable.
 *
 * @param definition the name, the JDK and the JVM options, and the build as the user named it.
 * @param code the jars and directories with the benchmarks and JMH.
 * @param libraries the jars that precede them on the class path, and so replace their libraries.
 * @param tree the tree in which Fizeau built the code; empty if it did not.
 */
record JarVariant(PlannedVariant definition, List<Path> code, List<Path> libraries, Optional<RevisionTree> tree) {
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

    /** Returns the commit from which Fizeau built the code; empty if it did not. */
    String commit() {
        return tree.map(RevisionTree::commit).orElse("");
    }

    /** Returns the directory in which its forks run. */
    Path workingDirectory() {
        return tree.map(RevisionTree::workingDirectory).orElse(Path.of("").toAbsolutePath());
    }

    /** Returns a JVM option or a parameter whose absolute paths name this variant's own files. */
    String relocate(final String text) {
        return tree.map(own -> own.relocate(text)).orElse(text);
    }

    /** Returns what the user has set for its JVM. */
    List<Object> jvmSettings() {
        return List.of(executable(), definition.jvmArgs());
    }

    String executable() {
        return definition.java().isEmpty() ? JdkLocator.defaultExecutable() : definition.java();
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
