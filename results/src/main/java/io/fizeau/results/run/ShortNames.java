package io.fizeau.results.run;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Abbreviates qualified names and paths to their shortest unique suffix. Stateless. */
public final class ShortNames {
    private static final int CLASS_AND_METHOD = 2;

    private ShortNames() {}

    /** Maps each benchmark to its class and method, with as many package segments as make it unique. */
    public static Map<String, String> ofBenchmarks(final Collection<RowKey> rows) {
        return of(rows.stream().map(RowKey::benchmark).distinct().toList(), '.', CLASS_AND_METHOD);
    }

    /** Maps each path to its file name, with as many parent directories as make it unique. */
    public static Map<Path, String> ofFiles(final Collection<Path> files) {
        final Map<Path, String> namesByPath = new HashMap<>();
        files.forEach(
                file -> namesByPath.put(file, file.toAbsolutePath().normalize().toString()));
        final Map<String, String> names = of(Set.copyOf(namesByPath.values()), File.separatorChar, 1);
        namesByPath.replaceAll((file, name) -> names.getOrDefault(name, name));
        return namesByPath;
    }

    /** Maps each name to its shortest unique suffix of at least {@code minSegments} segments, or else to itself. */
    private static Map<String, String> of(final Collection<String> names, final char separator, final int minSegments) {
        final Map<String, String> shortNames = new HashMap<>();
        Collection<String> unresolved = names;
        for (int segmentCount = minSegments; !unresolved.isEmpty(); segmentCount++) {
            final Map<String, List<String>> bySuffix = new LinkedHashMap<>();
            for (final String name : unresolved) {
                bySuffix.computeIfAbsent(suffix(name, separator, segmentCount), key -> new ArrayList<>())
                        .add(name);
            }
            final List<String> ambiguous = new ArrayList<>();
            bySuffix.forEach((suffix, candidates) -> {
                for (final String name : candidates) {
                    if (candidates.size() == 1 || suffix.equals(name)) {
                        shortNames.put(name, suffix);
                    } else {
                        ambiguous.add(name);
                    }
                }
            });
            unresolved = ambiguous;
        }
        return shortNames;
    }

    private static String suffix(final String name, final char separator, final int segmentCount) {
        int separatorIndex = name.length();
        for (int i = 0; i < segmentCount && separatorIndex >= 0; i++) {
            separatorIndex = name.lastIndexOf(separator, separatorIndex - 1);
        }
        return name.substring(separatorIndex + 1);
    }

    /** Returns a path relative to the working directory if it lies within it, and otherwise as it is. */
    public static Path fromWorkingDirectory(final Path path) {
        final Path directory = Path.of("").toAbsolutePath();
        return path.startsWith(directory) && !path.equals(directory) ? directory.relativize(path) : path;
    }
}
