package io.fizeau.bench.coordinator.experiment;

import io.fizeau.core.host.UserFiles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/**
 * The code of a JMH project, as its user names it: one jar, or a class path. Immutable.
 *
 * @param elements jars, directories of classes, {@code DIR/*} for all jars of a directory, and {@code @FILE} for a file that contains a class path.
 */
public record ClassPath(List<String> elements) {
    /** The resource in which JMH's annotation processor lists the benchmarks. */
    public static final String BENCHMARK_LIST = "META-INF/BenchmarkList";

    private static final String FILE_MARK = "@";
    private static final String WILDCARD = "*";

    /** Copies the list. */
    public ClassPath {
        elements = List.copyOf(elements);
    }

    /** Splits a text at path separators and line breaks. */
    public static ClassPath parse(final String text) {
        return new ClassPath(Stream.of(text.split(File.pathSeparator + "|\\R", -1))
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .toList());
    }

    /** Returns whether this names code, and not a git revision or Maven coordinates. A branch may have the name of a directory. */
    public boolean namesCode() {
        return elements.stream()
                .anyMatch(element -> element.endsWith(".jar")
                        || element.endsWith(WILDCARD)
                        || Files.isRegularFile(
                                element.startsWith(FILE_MARK) ? path(element) : Path.of(element, BENCHMARK_LIST)));
    }

    /** Returns a copy in which a function has replaced the path of each element. */
    public ClassPath map(final UnaryOperator<Path> function) {
        return new ClassPath(elements.stream()
                .map(element -> (element.startsWith(FILE_MARK) ? FILE_MARK : "") + function.apply(path(element)))
                .toList());
    }

    /** Returns a copy with absolute paths. */
    public ClassPath toAbsolute() {
        return map(Path::toAbsolutePath);
    }

    /** Returns the path of each element. */
    public List<Path> paths() {
        return elements.stream().map(ClassPath::path).toList();
    }

    /**
     * Returns the jars and directories in the order in which a JVM searches them, with those that manifests name.
     *
     * @param workingDirectory what the relative paths in a file refer to.
     * @throws NoSuchFileException if an element does not exist. Files and manifests may name missing entries, as build tools do.
     */
    public List<Path> entries(final Path workingDirectory) throws IOException {
        final Set<Path> entries = new LinkedHashSet<>();
        for (final String element : elements) {
            final Path path = path(element);
            if (element.startsWith(FILE_MARK)) {
                for (final Path listed : parse(new String(UserFiles.read(path), StandardCharsets.UTF_8))
                        .paths()) {
                    add(workingDirectory.resolve(listed), entries);
                }
            } else if (path.endsWith(WILDCARD) || Files.exists(path)) {
                add(path, entries);
            } else {
                throw new NoSuchFileException(element);
            }
        }
        return List.copyOf(entries);
    }

    private static void add(final Path path, final Set<Path> entries) throws IOException {
        if (path.endsWith(WILDCARD)) {
            try (Stream<Path> files = Files.list(path.resolveSibling(""))) {
                for (final Path jar : files.filter(file -> file.toString().endsWith(".jar"))
                        .sorted()
                        .toList()) {
                    add(jar, entries);
                }
            }
        } else if (Files.isDirectory(path)) {
            entries.add(path.toRealPath());
        } else if (Files.exists(path) && isArchive(path) && entries.add(path.toRealPath())) {
            for (final String url : manifestClassPath(path).split("\\s+", -1)) {
                if (!url.isEmpty()) {
                    add(
                            path.toRealPath()
                                    .resolveSibling(URLDecoder.decode(
                                            url.replaceFirst("^file:", "").replace("+", "%2B"),
                                            StandardCharsets.UTF_8)),
                            entries);
                }
            }
        }
    }

    /** A JVM loads from an archive of any name. Build tools also list other files, such as POMs. */
    private static boolean isArchive(final Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return file.toString().matches(".*\\.(jar|zip)") || (in.read() == 'P' && in.read() == 'K');
        }
    }

    private static String manifestClassPath(final Path file) throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            return Optional.ofNullable(jar.getManifest())
                    .map(manifest -> manifest.getMainAttributes().getValue("Class-Path"))
                    .orElse("");
        } catch (final ZipException e) {
            throw new IOException(file + " is not a jar: " + e.getMessage(), e);
        }
    }

    private static Path path(final String element) {
        return Path.of(element.startsWith(FILE_MARK) ? element.substring(1) : element);
    }

    @Override
    public String toString() {
        return String.join(File.pathSeparator, elements);
    }
}
