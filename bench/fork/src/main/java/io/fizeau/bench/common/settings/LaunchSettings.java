package io.fizeau.bench.common.settings;

import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;

/**
 * The settings that the launcher passes as system properties. Each has a fallback for running without the launcher.
 * Immutable.
 *
 * @param home the root of the working tree, or the directory of a release.
 * @param workDirectory the parent of run folders and caches: the current directory, or the working tree that contains it.
 * @param terminal the destination of user-facing output.
 * @param commandLine the arguments of this process.
 */
public record LaunchSettings(Path home, Path workDirectory, Terminal terminal, List<String> commandLine) {
    /** The default parent of run folders, relative to the work directory. */
    public static final Path RUNS = Path.of("results", "runs");

    /** The cache, relative to the work directory. */
    public static final Path CACHE = Path.of(".fizeau");

    private static final int DEFAULT_COLUMNS = 120;

    /** Creates the settings of a working tree, which holds its own run folders and caches. */
    public LaunchSettings(final Path home, final Terminal terminal, final List<String> commandLine) {
        this(home, home, terminal, commandLine);
    }

    /** Returns the settings of this process, given its arguments. */
    public static LaunchSettings fromSystem(final String... arguments) {
        final String home = System.getProperty("fizeau.home");
        final Path root =
                (home == null ? homeOfJar() : Path.of(home)).toAbsolutePath().normalize();
        return new LaunchSettings(
                root,
                Path.of(System.getProperty("fizeau.work", root.toString())),
                new Terminal(
                        System.out,
                        Boolean.getBoolean("fizeau.terminal"),
                        Integer.getInteger("fizeau.columns", DEFAULT_COLUMNS)),
                List.of(arguments));
    }

    /** Returns the default parent directory of run folders. It may not exist yet. */
    public Path runsDirectory() {
        return workDirectory.resolve(RUNS);
    }

    /** Returns the cache directory. It may not exist yet. */
    public Path cacheDirectory() {
        return workDirectory.resolve(CACHE);
    }

    /** Returns the release or the working tree if the jar is in its lib or bench/target, and otherwise the current directory. */
    private static Path homeOfJar() {
        final Path jar = codeLocation(LaunchSettings.class);
        final Path release = jar.resolve("../..").normalize();
        if (Files.isDirectory(release.resolve("lib/plugins"))) {
            return release;
        }
        final Path tree = jar.resolve("../../..").normalize();
        return Files.exists(tree.resolve("bench/pom.xml")) ? tree : Path.of("");
    }

    /** Returns the jar or class directory that a class was loaded from, or an empty path if that is not a file. */
    public static Path codeLocation(final Class<?> type) {
        final CodeSource source = type.getProtectionDomain().getCodeSource();
        final URL location = source == null ? null : source.getLocation();
        try {
            return location != null && location.getProtocol().equals("file") ? Path.of(location.toURI()) : Path.of("");
        } catch (final URISyntaxException e) {
            throw new IllegalStateException("the code location of this program is not a valid path", e);
        }
    }
}
