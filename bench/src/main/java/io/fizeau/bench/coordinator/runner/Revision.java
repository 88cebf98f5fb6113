package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.runfolder.GitCommand;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.file.ScratchDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Enumeration;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * A revision of this repository and its benchmarks jar. The jar is built from an export of the commit, which leaves the
 * working tree and git's files untouched, and is cached by commit. Used by one thread.
 *
 * @param name the user's name for the revision.
 * @param commit the commit hash.
 * @param home the root of the working tree.
 * @param directory the cache directory of its jar.
 */
public record Revision(String name, String commit, Path home, Path directory) {
    private static final String JAR_NAME = "benchmarks.jar";
    private static final String SOURCE_DIRECTORY_PREFIX = "source";
    private static final Duration MAX_BUILD_TIME = Duration.ofHours(1);
    private static final int PLAIN_PROGRESS_INTERVAL_S = 10;
    private static final int MAX_REASON_LENGTH = 180;

    /**
     * Resolves a revision.
     *
     * @param name a branch, tag or commit.
     * @param home the root of the working tree.
     * @param cache the directory of cached jars; created on first use.
     * @throws TransportException if the revision or the repository does not exist.
     */
    public static Revision find(final String name, final Path home, final Path cache) {
        if (!Files.exists(home.resolve(".git"))) {
            throw ExternalBuild.unusableBuildError(
                    name, "is neither a file nor a revision: " + home + " is not a git working tree");
        }
        try {
            final String commit =
                    GitCommand.run(home, "rev-parse", "--verify", "--quiet", "--end-of-options", name + "^{commit}");
            return new Revision(name, commit, home, cache.resolve(commit));
        } catch (final IOException e) {
            throw ExternalBuild.unusableBuildError(
                    name, "is neither an existing jar nor a revision of this repository (" + e.getMessage() + ')', e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    /**
     * Returns the build of this revision. If it is not cached, builds it first, which takes about a minute.
     *
     * @param terminal shows the progress.
     * @throws TransportException if the build fails. The message gives the reason and the log file.
     */
    public ExternalBuild build(final Terminal terminal) {
        final Path jar = directory.resolve(JAR_NAME);
        try {
            deleteStaleSources();
            if (!Files.isRegularFile(jar)) {
                Files.createDirectories(directory);
                try (TemporaryWorkspace source =
                        new TemporaryWorkspace(ScratchDirectory.create(directory, SOURCE_DIRECTORY_PREFIX))) {
                    export(source.root());
                    runMaven(source, terminal);
                    // Publishes only a complete jar. A concurrent build of the same commit produces an equivalent one.
                    Files.move(
                            source.root().resolve("bench/target").resolve(JAR_NAME),
                            jar,
                            StandardCopyOption.ATOMIC_MOVE,
                            StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } catch (final IOException e) {
            throw ExternalBuild.unusableBuildError(name, "cannot be built: " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
        return ExternalBuild.of(name, jar, commit, "false");
    }

    /**
     * Deletes the source directories that killed builds left behind. Recent directories are kept, because a running
     * build may be using them.
     */
    private void deleteStaleSources() throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        final Instant cutoff = Instant.now().minus(MAX_BUILD_TIME);
        try (DirectoryStream<Path> sources = Files.newDirectoryStream(directory, SOURCE_DIRECTORY_PREFIX + '*')) {
            for (final Path source : sources) {
                try {
                    if (Files.getLastModifiedTime(source).toInstant().isBefore(cutoff)) {
                        ScratchDirectory.delete(source);
                    }
                } catch (final IOException ignored) {
                    // Another process deleted it first, or another user owns it. Neither prevents the run.
                }
            }
        }
    }

    private void export(final Path source) throws IOException, InterruptedException {
        final Path archive = source.resolve("source.zip");
        GitCommand.run(home, "archive", "--format=zip", "-o", archive.toString(), commit);
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (final Enumeration<? extends ZipEntry> entries = zip.entries(); entries.hasMoreElements(); ) {
                final ZipEntry entry = entries.nextElement();
                final Path file = source.resolve(entry.getName()).normalize();
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    try (InputStream in = zip.getInputStream(entry)) {
                        Files.copy(in, file);
                    }
                }
            }
        }
        Files.delete(archive);
        if (!Files.exists(source.resolve("mvnw")) || !Files.exists(source.resolve("bench/pom.xml"))) {
            throw ExternalBuild.unusableBuildError(
                    name, "(" + shortCommit() + ") cannot be built: it has no mvnw or no bench/pom.xml");
        }
    }

    private void runMaven(final TemporaryWorkspace source, final Terminal terminal)
            throws IOException, InterruptedException {
        final Path javaHome = Path.of(System.getProperty("java.home"));
        if (!Files.exists(javaHome.resolve("bin/javac"))) {
            throw ExternalBuild.unusableBuildError(
                    name, "must be built, and the running Java has no compiler: set FIZEAU_JAVA to a JDK's java");
        }
        final Path log = directory.resolve("build.log");
        final ProcessBuilder maven = new ProcessBuilder(
                        "sh", "./mvnw", "-B", "-ntp", "-Dfast", "-pl", "bench", "-am", "package")
                .directory(source.root().toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        maven.environment().put("JAVA_HOME", javaHome.toString());
        terminal.out().println("Building " + name + " (" + shortCommit() + "), once; log: " + log);
        final Process process = source.start(maven);
        for (long seconds = 1; !process.waitFor(1, TimeUnit.SECONDS); seconds++) {
            terminal.showElapsed("building", seconds, PLAIN_PROGRESS_INTERVAL_S);
        }
        if (terminal.isInteractive()) {
            terminal.out().print("\r\033[K");
        }
        if (process.exitValue() != 0) {
            throw ExternalBuild.unusableBuildError(
                    name, "(" + shortCommit() + ") cannot be built: " + reason(log) + "; the full log is in " + log);
        }
    }

    private static String reason(final Path log) throws IOException {
        return Files.readAllLines(log, StandardCharsets.UTF_8).stream()
                .filter(line -> line.startsWith("[ERROR] ") && !line.contains("COMPILATION ERROR"))
                .findFirst()
                .map(line -> line.substring("[ERROR] ".length()))
                .map(line -> line.substring(0, Math.min(MAX_REASON_LENGTH, line.length())))
                .orElse("the build failed");
    }

    private String shortCommit() {
        return commit.substring(0, Math.min(10, commit.length()));
    }
}
