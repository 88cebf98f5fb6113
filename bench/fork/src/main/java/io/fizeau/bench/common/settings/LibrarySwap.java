package io.fizeau.bench.common.settings;

import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Jars that precede a class path, and so replace its libraries. The JVM's class loading log shows which of them a process used.
 * Immutable.
 *
 * @param libraries the replacements; empty if nothing is replaced.
 * @param originals the class path entries that they precede.
 */
public record LibrarySwap(List<Path> libraries, List<Path> originals) {

    /** Replaces nothing. */
    public static final LibrarySwap NONE = new LibrarySwap(List.of(), List.of());

    /** The files that the build of an uber-jar drops or merges. */
    private static final Pattern METADATA =
            Pattern.compile("META-INF/(?!native/).*|.*module-info.class|LICENSE.*|NOTICE.*|THIRD-PARTY");

    /** Copies the lists. */
    public LibrarySwap {
        libraries = List.copyOf(libraries);
        originals = List.copyOf(originals);
    }

    /** Returns the JVM options with which each process logs its classes into a directory; none if nothing is replaced. */
    public List<String> jvmOptions(final Path directory) {
        return libraries.isEmpty() ? List.of() : List.of(ClassLoadLog.jvmOption(directory));
    }

    /** Returns the fork's note with the libraries that the logged processes used, and that differ from the originals. */
    public Map<Note, String> notes(final Path directory) throws IOException {
        if (libraries.isEmpty()) {
            return Map.of();
        }
        final Set<Path> sources = ClassLoadLog.read(directory).usedSources();
        final Map<String, Long> originalCrcs = crcs(originals);
        final StringJoiner usedLibraries = new StringJoiner(" ");
        final Map<Path, Map<String, Long>> crcsByLibrary = new LinkedHashMap<>();
        boolean hasAnyClasses = false;
        boolean hasAnyRun = false;
        for (final Path library : libraries) {
            final Map<String, Long> crcs = crcs(List.of(library));
            crcsByLibrary.put(library, crcs);
            hasAnyClasses |= hasClasses(crcs);
            hasAnyRun |= sources.contains(library.toRealPath());
        }
        for (final Map.Entry<Path, Map<String, Long>> library : crcsByLibrary.entrySet()) {
            final Map<String, Long> crcs = library.getValue();
            // No log shows resources, such as native code. They count if they replace files, and their classes ran.
            final boolean isUsed = hasClasses(crcs)
                    ? sources.contains(library.getKey().toRealPath())
                    : (hasAnyRun || !hasAnyClasses) && !Collections.disjoint(crcs.keySet(), originalCrcs.keySet());
            if (isUsed && !originalCrcs.entrySet().containsAll(crcs.entrySet())) {
                usedLibraries.add(String.valueOf(library.getKey().getFileName()));
            }
        }
        // Maven lists the artifact that the user named before its dependencies.
        final Path named = libraries.get(0);
        final boolean hasRun =
                hasClasses(crcs(List.of(named))) ? sources.contains(named.toRealPath()) : usedLibraries.length() > 0;
        return hasRun
                ? Map.of(Notes.LIBRARIES, usedLibraries.toString())
                : Map.of(Notes.LIBRARIES, usedLibraries.toString(), Notes.UNUSED_LIBRARY, "true");
    }

    private static boolean hasClasses(final Map<String, Long> crcs) {
        return crcs.keySet().stream().anyMatch(name -> name.endsWith(".class"));
    }

    /** Returns the libraries of which a class path has some version. */
    public List<Path> containedIn(final List<Path> classPath) throws IOException {
        final Set<String> files = crcs(classPath).keySet();
        final List<Path> contained = new ArrayList<>();
        for (final Path library : libraries) {
            if (!Collections.disjoint(files, crcs(List.of(library)).keySet())) {
                contained.add(library);
            }
        }
        return contained;
    }

    /** Returns the checksum of each file in the jars of a class path. */
    private static Map<String, Long> crcs(final List<Path> classPath) throws IOException {
        final Map<String, Long> crcs = new HashMap<>();
        for (final Path jar : classPath.stream().filter(Files::isRegularFile).toList()) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                for (final ZipEntry entry : Collections.list(zip.entries())) {
                    if (!entry.isDirectory()
                            && !METADATA.matcher(entry.getName()).matches()) {
                        crcs.putIfAbsent(entry.getName(), entry.getCrc());
                    }
                }
            }
        }
        return crcs;
    }
}
