package io.fizeau.bench.coordinator.source;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a class of a revision that its build took from elsewhere, although the revision has its source. That is usually the
 * candidate's installed snapshot, so that both sides would run the same code. It works with any build tool. Immutable.
 */
final class ForeignClasses {
    private static final String CLASS_SUFFIX = ".class";
    private static final List<String> SOURCE_SUFFIXES = List.of(".java", ".kt", ".scala", ".groovy");

    private final RevisionTree tree;
    private final Map<String, List<Path>> filesByName;

    /** Lists the files of a built tree. */
    ForeignClasses(final RevisionTree tree) throws IOException {
        this.tree = tree;
        try (Stream<Path> files = Files.walk(tree.root())) {
            filesByName = files.filter(Files::isRegularFile)
                    .collect(Collectors.groupingBy(file -> file.getFileName().toString()));
        }
    }

    /**
     * Returns the source file of such a class on the revision's class path.
     *
     * @param libraries the directories of the libraries that the class path should contain, perhaps in other packages.
     */
    Optional<Path> findSource(
            final List<Path> classPath, final List<Path> candidateClassPath, final List<Path> libraries)
            throws IOException {
        if (filesByName.keySet().stream().noneMatch(name -> name.endsWith(CLASS_SUFFIX))) {
            return Optional.empty(); // this build leaves no evidence of what it compiled
        }
        final Map<String, Long> candidate = CodeHash.checksums(candidateClassPath);
        final Map<String, Long> used = CodeHash.checksums(classPath);
        for (final Map.Entry<String, Long> entry : used.entrySet()) {
            final Optional<Path> source = source(entry.getKey());
            if (source.isPresent()
                    && isForeign(entry.getKey(), entry.getValue(), source.get(), candidate.get(entry.getKey()))) {
                return source;
            }
        }
        return findRelocated(used, candidate, libraries);
    }

    /** Returns a changed source of a library, if both class paths have the same relocated copy of one of its changed classes. */
    private Optional<Path> findRelocated(
            final Map<String, Long> used, final Map<String, Long> candidate, final List<Path> libraries)
            throws IOException {
        final Map<String, List<String>> classesByName = used.keySet().stream()
                .filter(file -> file.endsWith(CLASS_SUFFIX) && !file.startsWith("org/openjdk/jmh/"))
                .collect(Collectors.groupingBy(ForeignClasses::fileName));
        for (final Map.Entry<String, List<String>> name : classesByName.entrySet()) {
            if (name.getValue().stream()
                    .allMatch(file -> source(file).isEmpty() && Objects.equals(used.get(file), candidate.get(file)))) {
                for (final Path library : libraries) {
                    final Optional<Path> source = changedSource(library, name.getKey());
                    if (source.isPresent()) {
                        return source;
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** A change of comments leaves the compiled class as it is. */
    private Optional<Path> changedSource(final Path library, final String className) throws IOException {
        final Optional<Path> source = sources(className)
                .filter(file -> file.startsWith(library.resolve("src/main")))
                .findFirst();
        final Optional<Path> compiled = files(className).stream()
                .filter(file -> file.startsWith(library))
                .findFirst();
        return source.isPresent() && differs(source.get()) && (compiled.isEmpty() || differs(compiled.get()))
                ? source
                : Optional.empty();
    }

    /** Returns whether the working tree has a file of the revision with another content. */
    private boolean differs(final Path file) throws IOException {
        final Path counterpart = tree.workingTree().resolve(tree.root().relativize(file));
        return Files.isRegularFile(counterpart) && Files.mismatch(file, counterpart) >= 0;
    }

    private Optional<Path> source(final String classFile) {
        return classFile.endsWith(CLASS_SUFFIX) && classFile.contains("/")
                ? sources(classFile).findFirst()
                : Optional.empty();
    }

    private Stream<Path> sources(final String classFile) {
        final String topLevelClass = classFile.replaceFirst("(\\$.*)?\\.class$", "");
        return SOURCE_SUFFIXES.stream()
                .flatMap(suffix -> files(topLevelClass + suffix).stream())
                .filter(file -> !tree.root().relativize(file).toString().contains("resources/"));
    }

    /** Relocation rewrites a class, so other bytes than the compiler's count only if the candidate has them from another source. */
    private boolean isForeign(
            final String classFile, final long checksum, final Path source, final @Nullable Long candidateChecksum)
            throws IOException {
        for (final Path compiled : files(classFile)) {
            if (CodeHash.checksum(compiled) == checksum) {
                return false;
            }
        }
        // An unchanged file outside any source directory may be a copy of a dependency's source.
        return files(classFile.replaceFirst("\\$.*", CLASS_SUFFIX)).isEmpty()
                ? differs(source) || tree.root().relativize(source).toString().contains("src/")
                : Objects.equals(candidateChecksum, checksum) && differs(source);
    }

    private static String fileName(final String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private List<Path> files(final String suffix) {
        return filesByName.getOrDefault(fileName(suffix), List.of()).stream()
                .filter(file -> file.endsWith(suffix))
                .toList();
    }

    /**
     * Returns a jar of the revision in whose place the class path has the installed one, judging by a file in which the two differ.
     *
     * @param installedJars maps each jar that the revision has built to the jar with its coordinates in Maven's local repository.
     */
    static Optional<Path> findReplacedJar(final List<Path> classPath, final Map<Path, Path> installedJars) {
        final Map<String, Long> used = installedJars.isEmpty() ? Map.of() : CodeHash.checksums(classPath);
        return installedJars.entrySet().stream()
                .filter(jars -> {
                    final Map<String, Long> own = CodeHash.checksums(List.of(jars.getKey()));
                    return CodeHash.checksums(List.of(jars.getValue())).entrySet().stream()
                            .filter(file -> !file.getKey().matches("META-INF/(maven/.*|[^/]*)"))
                            .anyMatch(file -> file.getValue().equals(used.get(file.getKey()))
                                    && !file.getValue().equals(own.get(file.getKey())));
                })
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
