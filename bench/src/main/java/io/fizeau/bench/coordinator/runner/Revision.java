package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.settings.LaunchSettings.Terminal;
import io.fizeau.bench.coordinator.runfolder.BuildFacts.Git;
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
 * A revision of this repository, and the jar that it gives. It is built from an export of the commit, so that nothing of the working
 * tree or of git's own files is touched, once: the jar is kept by commit. Used by one thread.
 *
 * @param asked what a user calls it.
 * @param commit its hash.
 * @param home the root of the working tree.
 * @param directory where its jar is kept.
 */
public record Revision(String asked, String commit, Path home, Path directory) {
    private static final String JAR = "benchmarks.jar";
    private static final String SOURCE = "source";
    private static final Duration LONGEST_BUILD = Duration.ofHours(1);
    private static final int PLAIN_PERIOD_S = 10;
    private static final int REASON_LENGTH = 180;

    /**
     * Finds what a user means.
     *
     * @param asked a branch, a tag, a commit.
     * @param home the root of the working tree.
     * @param cache where jars of revisions are kept; made when the first is.
     * @throws TransportException if there is no such revision, or no repository.
     */
    public static Revision find(final String asked, final Path home, final Path cache) {
        if (!Files.exists(home.resolve(".git"))) {
            throw OtherBuild.refuse(asked, "is no file, and no revision either: " + home + " is no git working tree");
        }
        try {
            final String commit =
                    Git.ask(home, "rev-parse", "--verify", "--quiet", "--end-of-options", asked + "^{commit}");
            return new Revision(asked, commit, home, cache.resolve(commit));
        } catch (final IOException e) {
            throw OtherBuild.refuse(
                    asked,
                    "is neither a jar that is there nor a revision of this repository (git says: " + e.getMessage()
                            + ')',
                    e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    /**
     * Its jar, built if it is not there yet, which takes a minute or so and is shown.
     *
     * @param terminal where progress is shown.
     * @throws TransportException if it cannot be built; the message gives the reason and the log.
     */
    public OtherBuild build(final Terminal terminal) {
        final Path jar = directory.resolve(JAR);
        try {
            deleteForgotten();
            if (!Files.isRegularFile(jar)) {
                Files.createDirectories(directory);
                try (TemporaryTree source = new TemporaryTree(ScratchDirectory.create(directory, SOURCE))) {
                    export(source.root());
                    make(source, terminal);
                    // In its place only when it is whole; whoever builds the same at the same time makes the same.
                    Files.move(
                            source.root().resolve("bench/target").resolve(JAR),
                            jar,
                            StandardCopyOption.ATOMIC_MOVE,
                            StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } catch (final IOException e) {
            throw OtherBuild.refuse(asked, "cannot be built: " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
        return OtherBuild.of(asked, jar, commit, "false");
    }

    /** What a build left behind that was killed; a younger one may be another process's. */
    private void deleteForgotten() throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        final Instant recently = Instant.now().minus(LONGEST_BUILD);
        try (DirectoryStream<Path> sources = Files.newDirectoryStream(directory, SOURCE + '*')) {
            for (final Path source : sources) {
                try {
                    if (Files.getLastModifiedTime(source).toInstant().isBefore(recently)) {
                        ScratchDirectory.delete(source);
                    }
                } catch (final IOException ignored) {
                    // Another process was faster, or it is another user's: no reason not to measure.
                }
            }
        }
    }

    private void export(final Path source) throws IOException, InterruptedException {
        final Path archive = source.resolve("source.zip");
        Git.ask(home, "archive", "--format=zip", "-o", archive.toString(), commit);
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
            throw OtherBuild.refuse(
                    asked, "(" + shortCommit() + ") cannot be built: it has no mvnw or no bench/pom.xml");
        }
    }

    private void make(final TemporaryTree source, final Terminal terminal) throws IOException, InterruptedException {
        final Path javaHome = Path.of(System.getProperty("java.home"));
        if (!Files.exists(javaHome.resolve("bin/javac"))) {
            throw OtherBuild.refuse(
                    asked, "must be built, and the running Java has no compiler: set FIZEAU_JAVA to a JDK's java");
        }
        final Path log = directory.resolve("build.log");
        final ProcessBuilder maven = new ProcessBuilder(
                        "sh", "./mvnw", "-B", "-ntp", "-Dfast", "-pl", "bench", "-am", "package")
                .directory(source.root().toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        maven.environment().put("JAVA_HOME", javaHome.toString());
        terminal.out().println("Building " + asked + " (" + shortCommit() + "), once; log: " + log);
        final Process process = source.start(maven);
        for (long seconds = 1; !process.waitFor(1, TimeUnit.SECONDS); seconds++) {
            terminal.showSeconds("building", seconds, PLAIN_PERIOD_S);
        }
        if (terminal.isInteractive()) {
            terminal.out().print("\r\033[K");
        }
        if (process.exitValue() != 0) {
            throw OtherBuild.refuse(
                    asked, "(" + shortCommit() + ") cannot be built: " + reason(log) + "; all of it is in " + log);
        }
    }

    private static String reason(final Path log) throws IOException {
        return Files.readAllLines(log, StandardCharsets.UTF_8).stream()
                .filter(line -> line.startsWith("[ERROR] ") && !line.contains("COMPILATION ERROR"))
                .findFirst()
                .map(line -> line.substring("[ERROR] ".length()))
                .map(line -> line.substring(0, Math.min(REASON_LENGTH, line.length())))
                .orElse("the build failed");
    }

    private String shortCommit() {
        return commit.substring(0, Math.min(10, commit.length()));
    }
}
