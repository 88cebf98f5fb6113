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

    /** Returns the source file of such a class on the revision's class path. */
    Optional<Path> findSource(final List<Path> classPath, final List<Path> candidateClassPath) throws IOException {
        if (filesByName.keySet().stream().noneMatch(name -> name.endsWith(CLASS_SUFFIX))) {
            return Optional.empty(); // this build leaves no evidence of what it compiled
        }
        final Map<String, Long> candidate = CodeHash.checksums(candidateClassPath);
        for (final Map.Entry<String, Long> entry : CodeHash.checksums(classPath).entrySet()) {
            final Optional<Path> source = source(entry.getKey());
            if (source.isPresent()
                    && isForeign(entry.getKey(), entry.getValue(), source.get(), candidate.get(entry.getKey()))) {
                return source;
            }
        }
        return Optional.empty();
    }

    private Optional<Path> source(final String classFile) {
        if (!classFile.endsWith(CLASS_SUFFIX) || !classFile.contains("/")) {
            return Optional.empty();
        }
        final String topLevelClass = classFile.replaceFirst("(\\$.*)?\\.class$", "");
        return SOURCE_SUFFIXES.stream()
                .flatMap(suffix -> files(topLevelClass + suffix).stream())
                .filter(file -> !tree.root().relativize(file).toString().contains("resources/"))
                .findFirst();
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
        final Path candidateSource = tree.workingTree().resolve(tree.root().relativize(source));
        return files(classFile.replaceFirst("\\$.*", CLASS_SUFFIX)).isEmpty()
                || (Objects.equals(candidateChecksum, checksum)
                        && Files.isRegularFile(candidateSource)
                        && Files.mismatch(source, candidateSource) >= 0);
    }

    private List<Path> files(final String suffix) {
        return filesByName.getOrDefault(suffix.substring(suffix.lastIndexOf('/') + 1), List.of()).stream()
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
