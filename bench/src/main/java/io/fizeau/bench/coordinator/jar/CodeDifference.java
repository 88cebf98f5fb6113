package io.fizeau.bench.coordinator.jar;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The classes in which the variants of a jar differ, if they differ in nothing else. Immutable. */
final class CodeDifference {
    private static final Pattern COMPILER_HINT = Pattern.compile("\\w+,([^*.]+)\\..*");

    /** Every fork loads this class, so a log without it is incomplete. */
    private static final String LOADED_BY_EVERY_FORK = "org.openjdk.jmh.runner.BenchmarkHandler";

    private static final String LOADED_TO_START_A_PROCESS = "java.lang.ProcessImpl";

    private final ClassPathContent first;
    private final Set<String> changedClasses;

    private CodeDifference(final ClassPathContent first, final Set<String> changedClasses) {
        this.first = first;
        this.changedClasses = Set.copyOf(changedClasses);
    }

    /**
     * Reads the class paths. Returns nothing if every benchmark must be measured: because a setting or a resource differs, or
     * because two variants have the very same class path, which is an A/A test.
     */
    static Optional<CodeDifference> of(final List<JarVariant> variants) throws IOException {
        final long settingCount = variants.stream()
                .map(variant ->
                        List.of(variant.executable(), variant.definition().jvmArgs()))
                .distinct()
                .count();
        if (settingCount > 1
                || variants.stream().map(JarVariant::classPath).distinct().count() < variants.size()) {
            return Optional.empty();
        }
        final ClassPathContent first = new ClassPathContent(variants.get(0).classPath());
        final Set<String> changedClasses = new HashSet<>();
        for (final JarVariant variant : variants.subList(1, variants.size())) {
            final ClassPathContent other = new ClassPathContent(variant.classPath());
            if (!first.resources.equals(other.resources) || !addHintedClasses(first, other, changedClasses)) {
                return Optional.empty();
            }
            Stream.concat(first.classes.keySet().stream(), other.classes.keySet().stream())
                    .filter(name -> !Objects.equals(first.classes.get(name), other.classes.get(name)))
                    .forEach(changedClasses::add);
            if (!first.mavenMetadata.equals(other.mavenMetadata)) {
                changedClasses.addAll(first.mavenMetadataReaders);
            }
        }
        return Optional.of(new CodeDifference(first, changedClasses));
    }

    /** Adds the class of each compile command that only one side has. Returns false if such a command names no single class. */
    private static boolean addHintedClasses(
            final ClassPathContent first, final ClassPathContent other, final Set<String> classes) {
        final List<String> hints = Stream.concat(first.compilerHints.stream(), other.compilerHints.stream())
                .filter(hint -> !first.compilerHints.contains(hint) || !other.compilerHints.contains(hint))
                .toList();
        for (final String hint : hints) {
            final Matcher command = COMPILER_HINT.matcher(hint);
            if (!command.matches()) {
                return false;
            }
            classes.add(command.group(1).replace('/', '.'));
        }
        return true;
    }

    /** Returns the number of classes that were changed, added or removed, or that read changed metadata. */
    int classCount() {
        return changedClasses.size();
    }

    /** Returns whether a benchmark's project, which shares the first two parts of its package name, can find files beside its jar. */
    boolean mayReadOtherFiles(final String benchmark) {
        final String[] parts = benchmark.split("[.]", -1);
        final String prefix = String.join(".", Arrays.copyOf(parts, Math.max(0, Math.min(2, parts.length - 2)))) + '.';
        return first.classPathReaders.stream().anyMatch(name -> name.startsWith(prefix));
    }

    /**
     * Returns whether a fork may have met a changed class: by loading it, by reading it as a file, or in another process.
     *
     * @param params the values of its benchmark's parameters.
     */
    boolean mayAffect(final Set<String> loadedClasses, final Collection<String> params) {
        final boolean namesClassFile = first.hasResourceThatNamesClassFile
                || !Collections.disjoint(loadedClasses, first.classFileNamers)
                || params.stream().anyMatch(ClassPathContent::namesClassFile);
        return !loadedClasses.contains(LOADED_BY_EVERY_FORK)
                || loadedClasses.contains(LOADED_TO_START_A_PROCESS)
                || !Collections.disjoint(loadedClasses, changedClasses)
                || !Collections.disjoint(loadedClasses, first.classPathReaders)
                || (namesClassFile && !Collections.disjoint(loadedClasses, first.resourceReaders));
    }
}
