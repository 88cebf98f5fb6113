package io.fizeau.results.cli;

import java.nio.file.Path;
import java.util.List;

/** The reference runs and the examples of an installation, which the manual names by their paths within it. Stateless. */
public final class BundledFiles {
    private static final List<Path> DIRECTORIES = List.of(Path.of("results", "reference"), Path.of("docs", "examples"));

    private BundledFiles() {}

    /** Returns a path that is to be read: that of the installation, if only the installation has it. */
    public static Path locate(final Path path) {
        return locate(path, Path.of(System.getProperty("fizeau.home", "")));
    }

    /** Returns where a default output goes: into the work directory, if it would lie among the located files of the installation. */
    static Path outsideInstallation(final Path file) {
        final Path home = Path.of(System.getProperty("fizeau.home", ""));
        return home.isAbsolute() && DIRECTORIES.stream().map(home::resolve).anyMatch(file::startsWith)
                ? Path.of(System.getProperty("fizeau.work", ""), String.valueOf(file.getFileName()))
                : file;
    }

    static Path locate(final Path path, final Path home) {
        final Path bundled = home.resolve(path.normalize());
        return DIRECTORIES.stream().anyMatch(path.normalize()::startsWith)
                        && !RunResolver.exists(path)
                        && RunResolver.exists(bundled)
                ? bundled
                : path;
    }
}
