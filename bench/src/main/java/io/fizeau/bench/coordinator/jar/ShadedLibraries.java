package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.common.settings.LibrarySwap;
import io.fizeau.bench.coordinator.experiment.ClassPath;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;

/**
 * Makes a replacement library behave as if it had been shaded like the one that it replaces. An uber-jar usually lacks the manifest
 * attribute {@code Multi-Release}, so the JVM ignores the classes for newer JDKs, which the library's own jar would use. Stateless.
 */
final class ShadedLibraries {
    private ShadedLibraries() {}

    /** Returns the libraries, or their copies in a directory without the versioned classes. */
    static List<Path> like(final List<Path> originals, final List<Path> libraries, final AgentWorkspace workspace)
            throws IOException {
        final List<Path> uberJars = new ArrayList<>();
        for (final Path original :
                originals.stream().filter(Files::isRegularFile).toList()) {
            try (JarFile jar = new JarFile(original.toFile())) {
                if (jar.getEntry(ClassPath.BENCHMARK_LIST) != null && !jar.isMultiRelease()) {
                    uberJars.add(original);
                }
            }
        }
        final List<Path> shaded = new LibrarySwap(libraries, originals).containedIn(uberJars);
        final List<Path> result = new ArrayList<>();
        for (final Path library : libraries) {
            try (JarFile jar = new JarFile(library.toFile())) {
                result.add(
                        shaded.contains(library) && jar.isMultiRelease()
                                ? copyBaseVersion(jar, workspace.newDirectory().resolve(library.getFileName()))
                                : library);
            }
        }
        return result;
    }

    private static Path copyBaseVersion(final JarFile jar, final Path copy) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(copy))) {
            for (final JarEntry entry : Collections.list(jar.entries())) {
                if (!entry.getName().startsWith("META-INF/versions/")) {
                    out.putNextEntry(new JarEntry(entry.getName()));
                    try (InputStream in = jar.getInputStream(entry)) {
                        in.transferTo(out);
                    }
                }
            }
        }
        return copy;
    }
}
