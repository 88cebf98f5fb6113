package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.runfolder.GitCommand;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.file.ScratchDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A revision of a git repository, and the jar that it builds. The build runs in a temporary clone, which leaves the working
 * tree and git's files untouched. The jar is cached by commit. Used by one thread.
 *
 * @param name the user's name for the revision.
 * @param commit the commit hash.
 * @param root the root of the working tree.
 * @param jar the jar, relative to the root.
 * @param command the shell command that builds the jar from the root; empty to use the revision's Maven or Gradle build.
 * @param directory the cache directory of the jar.
 */
public record Revision(String name, String commit, Path root, Path jar, String command, Path directory) {
    private static final String JAR_NAME = "benchmarks.jar";
    private static final String FIZEAU_BUILD =
            "JAVA_HOME=\"$FIZEAU_JAVA_HOME\" sh ./mvnw -B -ntp -Dfast -pl bench -am package";
    private static final int PLAIN_PROGRESS_INTERVAL_S = 10;
    private static final int MAX_REASON_LENGTH = 180;

    /** The exit status of a POSIX shell for a missing program. */
    private static final int COMMAND_NOT_FOUND = 127;

    /**
     * Resolves a revision of Fizeau.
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
        final String commit = commit(name, home);
        return new Revision(name, commit, home, Path.of("bench/target", JAR_NAME), FIZEAU_BUILD, cache.resolve(commit));
    }

    /**
     * Resolves a revision of the repository in which the user has built a jar.
     *
     * @param command the shell command that builds the jar; empty to use Maven or Gradle.
     * @throws TransportException if the revision or the repository does not exist.
     */
    public static Revision ofJar(final String name, final Path jar, final String command, final Path cache)
            throws IOException {
        final Path realJar = jar.toRealPath();
        Path root = realJar.getParent();
        while (root != null && !Files.exists(root.resolve(".git"))) {
            root = root.getParent();
        }
        if (root == null) {
            throw ExternalBuild.unusableBuildError(
                    name, "is neither a file nor a revision: " + jar + " is not in a git working tree");
        }
        final String commit = commit(name, root);
        final Path relativeJar = root.relativize(realJar);
        final String buildHash = Integer.toHexString(Objects.hash(relativeJar.toString(), command));
        return new Revision(name, commit, root, relativeJar, command, cache.resolve(commit + '-' + buildHash));
    }

    private static String commit(final String name, final Path root) {
        try {
            return GitCommand.run(root, "rev-parse", "--verify", "--quiet", "--end-of-options", name + "^{commit}");
        } catch (final IOException e) {
            throw ExternalBuild.unusableBuildError(
                    name, "is neither an existing jar nor a revision of this repository (" + e.getMessage() + ')', e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    /** Returns whether {@link #buildJar} finds the jar in the cache. */
    public boolean isBuilt() {
        return Files.isRegularFile(directory.resolve(JAR_NAME));
    }

    /** Returns this revision of Fizeau, after {@link #buildJar}. */
    public ExternalBuild build(final Terminal terminal) {
        if (!isBuilt() && !Files.exists(Path.of(System.getProperty("java.home"), "bin/javac"))) {
            throw ExternalBuild.unusableBuildError(
                    name, "must be built, and the running Java has no compiler: set FIZEAU_JAVA to a JDK's java");
        }
        return ExternalBuild.of(name, buildJar(terminal), commit, "false");
    }

    /**
     * Returns the cached jar, and builds it first if necessary.
     *
     * @param terminal shows the progress.
     * @throws TransportException if the build fails. The message gives the reason and the log file.
     */
    public Path buildJar(final Terminal terminal) {
        if (isBuilt()) {
            return directory.resolve(JAR_NAME);
        }
        try (TemporaryWorkspace workspace = new TemporaryWorkspace(ScratchDirectory.create("fizeau-revision"))) {
            Files.createDirectories(directory);
            Files.deleteIfExists(log());
            terminal.out()
                    .println("Building " + name + " (" + shortCommit() + "); the jar and the log are cached in "
                            + directory);
            final Path clone = workspace.root().resolve("source");
            run(
                    workspace,
                    terminal,
                    new ProcessBuilder(
                            "git", "clone", "-q", "--shared", "--no-checkout", root.toString(), clone.toString()));
            run(
                    workspace,
                    terminal,
                    new ProcessBuilder("git", "-C", clone.toString(), "checkout", "-q", "--detach", commit));
            final ProcessBuilder build = command.isEmpty() ? defaultBuild(clone) : shell(clone, command);
            Files.writeString(log(), "$ " + build.command().get(2) + '\n', StandardOpenOption.APPEND);
            build.environment().put("FIZEAU_JAVA_HOME", System.getProperty("java.home"));
            run(workspace, terminal, build);
            // Publishes only a complete jar. A concurrent build of the same commit produces an equivalent one.
            final Path copy = Files.createTempFile(directory, JAR_NAME, ".tmp");
            Files.copy(builtJar(clone), copy, StandardCopyOption.REPLACE_EXISTING);
            return Files.move(copy, directory.resolve(JAR_NAME), StandardCopyOption.ATOMIC_MOVE);
        } catch (final IOException e) {
            throw ExternalBuild.unusableBuildError(
                    name, '(' + shortCommit() + ") cannot be built: " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    /** Returns the build of the outermost project above the jar. */
    private ProcessBuilder defaultBuild(final Path clone) throws IOException {
        Path project = clone;
        for (final Path segment : jar) {
            if (containsAny(project, "pom.xml")) {
                return shell(project, (containsAny(project, "mvnw") ? "sh ./mvnw" : "mvn") + " -B -DskipTests package");
            }
            if (containsAny(project, "settings.gradle", "settings.gradle.kts", "build.gradle", "build.gradle.kts")) {
                return shell(
                        project, (containsAny(project, "gradlew") ? "sh ./gradlew" : "gradle") + " --no-daemon jmhJar");
            }
            project = project.resolve(segment);
        }
        throw new IOException("it has no Maven or Gradle project: give the command with --build-command");
    }

    private static boolean containsAny(final Path directory, final String... files) {
        return Stream.of(files).anyMatch(file -> Files.exists(directory.resolve(file)));
    }

    private static ProcessBuilder shell(final Path directory, final String command) {
        return new ProcessBuilder("sh", "-c", command).directory(directory.toFile());
    }

    /** Returns the jar, whose name may have another version number. */
    private Path builtJar(final Path clone) throws IOException {
        final Path expected = clone.resolve(jar);
        if (Files.isRegularFile(expected)) {
            return expected;
        }
        final List<File> candidates = Stream.ofNullable(
                        expected.toFile().getParentFile().listFiles())
                .flatMap(Stream::of)
                .filter(file -> withoutVersion(file.toPath()).equals(withoutVersion(jar)))
                .toList();
        if (candidates.size() != 1) {
            throw new IOException("the build did not create " + jar + "; its log is in " + log());
        }
        return candidates.get(0).toPath();
    }

    private static String withoutVersion(final Path file) {
        return String.valueOf(file.getFileName()).replaceAll("-\\d+(\\.\\d+)*(-SNAPSHOT)?", "");
    }

    private void run(final TemporaryWorkspace workspace, final Terminal terminal, final ProcessBuilder builder)
            throws IOException, InterruptedException {
        final Process process = workspace.start(
                builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile())));
        for (long seconds = 1; !process.waitFor(1, TimeUnit.SECONDS); seconds++) {
            terminal.showElapsed("building", seconds, PLAIN_PROGRESS_INTERVAL_S);
        }
        if (terminal.isInteractive()) {
            terminal.out().print("\r\033[K");
        }
        if (process.exitValue() != 0) {
            final String hint = process.exitValue() == COMMAND_NOT_FOUND && command.isEmpty()
                    ? "; install it, or use --build-command"
                    : "";
            throw new IOException(reason(workspace.root().resolve("source")) + hint + "; the full log is in " + log());
        }
    }

    /** Returns the first error of Maven or of the compiler, or else the last line. */
    private String reason(final Path clone) throws IOException {
        final List<String> lines = new String(Files.readAllBytes(log()), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
        final String reason = lines.stream()
                .filter(line -> (line.startsWith("[ERROR] ") && !line.contains("COMPILATION ERROR"))
                        || line.contains(": error: "))
                .findFirst()
                .orElse(lines.isEmpty() ? "the build failed" : lines.get(lines.size() - 1))
                .replace("[ERROR] ", "")
                .replace(clone + File.separator, "");
        return reason.substring(0, Math.min(MAX_REASON_LENGTH, reason.length()));
    }

    private Path log() {
        return directory.resolve("build.log");
    }

    private String shortCommit() {
        return commit.substring(0, Math.min(10, commit.length()));
    }
}
