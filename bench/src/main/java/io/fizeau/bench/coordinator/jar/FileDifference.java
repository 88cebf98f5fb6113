package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.source.RevisionTree;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files outside the class paths in which the trees of the variants differ, whether they are tracked or built. It finds those
 * that a text names, and compares only these. Sources, build files and documentation never count. Not thread-safe.
 */
final class FileDifference {
    private static final Pattern NOT_READ_AT_RUN_TIME =
            Pattern.compile(".*\\.(java|kt|scala|c|cc|cpp|h|hpp|rs|gradle|kts|sbt|md|adoc|rst)"
                    + "|pom\\.(xml|properties)|gradle\\.properties|(mvn|gradle)w(\\..*)?|Makefile|CMakeLists\\.txt"
                    + "|(README|LICENSE|NOTICE|CHANGELOG|CHANGES|RELEASE-NOTES).*");

    private static final Pattern NATIVE_LIBRARY = Pattern.compile("lib(.+?)\\.(so|dylib|jnilib)(\\..*)?");

    /** The separators of JVM options, and the placeholders of a string concatenation. */
    private static final Pattern SEPARATOR = Pattern.compile("[\\s:=,;@\"'\\x01\\x02]+");

    /** The roots of the trees. The paths of the other fields are relative to them. */
    private final Set<Path> roots = new LinkedHashSet<>();

    private final Set<Path> classPath = new HashSet<>();
    private final NavigableSet<String> files = new TreeSet<>();
    private final Map<String, List<String>> filesByName = new HashMap<>();
    private final Map<String, Boolean> differs = new HashMap<>();
    private final Optional<RevisionTree> tree;
    private final Path workingDirectory;

    /** Lists the trees. If no variant has its own, all use the same files. */
    FileDifference(final List<JarVariant> variants) {
        tree = variants.stream().flatMap(variant -> variant.tree().stream()).findFirst();
        workingDirectory = tree.map(RevisionTree::workingDirectory).orElse(Path.of(""));
        if (tree.isEmpty()) {
            return;
        }
        for (final JarVariant variant : variants) {
            final Path root =
                    variant.tree().map(RevisionTree::root).orElse(tree.get().workingTree());
            roots.add(root);
            variant.classPath().stream()
                    .filter(entry -> entry.startsWith(root))
                    .forEach(entry -> classPath.add(root.relativize(entry)));
        }
        for (final Path root : roots) {
            list(root, root.toFile());
        }
        files.forEach(file -> names(Path.of(file))
                .forEach(name -> filesByName
                        .computeIfAbsent(name, any -> new ArrayList<>())
                        .add(file)));
    }

    private void list(final Path root, final File directory) {
        for (final File child : Objects.requireNonNullElse(directory.listFiles(), new File[0])) {
            final Path path = root.relativize(child.toPath());
            if (path.endsWith(".git")
                    || path.endsWith(LaunchSettings.CACHE)
                    || path.endsWith(LaunchSettings.RUNS)
                    || classPath.contains(path)) {
                continue;
            }
            if (Files.isDirectory(child.toPath(), LinkOption.NOFOLLOW_LINKS)) {
                list(root, child);
            } else if (!NOT_READ_AT_RUN_TIME.matcher(child.getName()).matches()) {
                files.add(path.toString());
            }
        }
    }

    /** Code may add the extension of a file in its working directory, as {@code System.loadLibrary} does for any. */
    private Stream<String> names(final Path file) {
        final String name = file.getFileName().toString();
        final Matcher library = NATIVE_LIBRARY.matcher(name);
        if (library.matches()) {
            return Stream.of(name, library.group(1));
        }
        return resolve(name).filter(file::equals).isPresent() && name.indexOf('.') > 0
                ? Stream.of(name, name.substring(0, name.lastIndexOf('.')))
                : Stream.of(name);
    }

    /** Returns a differing file that some of these JVM options name, or that is in a directory that they name. */
    Optional<String> namedByOptions(final Collection<String> options) {
        return find(options, directory -> true);
    }

    /** The same for string literals. A word such as "target" or "src" names no directory here, because so many classes have it. */
    Optional<String> namedBy(final Collection<String> texts) {
        return find(
                texts,
                directory -> !directory.toString().isEmpty()
                        && !directory.equals(resolve("").orElseThrow())
                        && !directory.endsWith("src")
                        && classPath.stream().noneMatch(entry -> entry.startsWith(directory)));
    }

    private Optional<String> find(final Collection<String> texts, final Predicate<Path> mayNameDirectory) {
        return texts.stream()
                .filter(any -> !files.isEmpty())
                .flatMap(text -> Stream.concat(
                        Stream.of(text, text.substring(text.indexOf('=') + 1)).distinct(),
                        SEPARATOR.splitAsStream(text)))
                .filter(word -> !word.isEmpty())
                .flatMap(word -> Stream.of(
                                filesOnPath(word),
                                filesByName.getOrDefault(word.substring(word.lastIndexOf('/') + 1), List.of()).stream(),
                                directories(word).filter(mayNameDirectory).flatMap(this::filesIn))
                        .flatMap(stream -> stream))
                .filter(file -> differs.computeIfAbsent(file, this::differs))
                .findFirst();
    }

    /** Returns the file itself, and the symbolic links that lead to it. */
    private Stream<String> filesOnPath(final String word) {
        return withTarget(word)
                .flatMap(path -> Stream.iterate(path, Objects::nonNull, Path::getParent))
                .map(Path::toString)
                .filter(files::contains);
    }

    /** A word may follow the working directory in a concatenation, and may end with the start of a file's name. */
    private Stream<Path> directories(final String word) {
        final String relative = word.replaceFirst("^/", "");
        return Stream.of(word, relative, relative.substring(0, relative.lastIndexOf('/') + 1))
                .filter(path -> !path.isEmpty())
                .flatMap(this::withTarget);
    }

    /** Returns the path that a word names, and the one to which its symbolic links lead. */
    private Stream<Path> withTarget(final String word) {
        final Path root = tree.orElseThrow().root();
        return resolve(word).stream().flatMap(path -> {
            try {
                final Path target = root.resolve(path).toRealPath();
                return target.startsWith(root)
                        ? Stream.of(path, root.relativize(target)).distinct()
                        : Stream.of(path);
            } catch (final IOException e) {
                return Stream.of(path); // the revision lacks it
            }
        });
    }

    private Optional<Path> resolve(final String word) {
        try {
            final RevisionTree own = tree.orElseThrow();
            final Path path = workingDirectory
                    .resolve(word.startsWith("/") ? own.relocate(word) : word)
                    .normalize();
            return Optional.of(path).filter(any -> path.startsWith(own.root())).map(own.root()::relativize);
        } catch (final InvalidPathException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    private Stream<String> filesIn(final Path directory) {
        final String prefix = directory.toString().isEmpty() ? "" : directory + "/";
        return files.subSet(prefix, prefix + Character.MAX_VALUE).stream();
    }

    private boolean differs(final String file) {
        final Path first = roots.iterator().next().resolve(file);
        return roots.stream().anyMatch(root -> !isSame(first, root.resolve(file)));
    }

    /** An archive has timestamps, so its entries decide. */
    private static boolean isSame(final Path file, final Path other) {
        try {
            if (Files.isDirectory(file)) {
                return Files.isSameFile(file, other)
                        || Files.readSymbolicLink(file).equals(Files.readSymbolicLink(other));
            }
            return Files.mismatch(file, other) < 0
                    || (file.toString().endsWith(".jar")
                            && new ClassPathContent(List.of(file))
                                    .fingerprint()
                                    .equals(new ClassPathContent(List.of(other)).fingerprint()));
        } catch (final IOException e) {
            return false; // only one tree has it
        }
    }
}
