package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.experiment.ClassPath;
import io.fizeau.bench.coordinator.runfolder.GitCommand;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.file.ScratchDirectory;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A revision of a git repository, and the code that it builds. The build runs in a temporary clone, which leaves the working
 * tree and git's files untouched. The code is cached by commit. Used by one thread.
 *
 * @param name the user's name for the revision.
 * @param commit the commit hash.
 * @param root the root of the working tree.
 * @param code what the build creates. The paths within the working tree are relative to its root.
 * @param command the shell command that builds it from the root; empty to use the revision's Maven or Gradle build.
 * @param directory the cache directory of the code.
 */
public record Revision(String name, String commit, Path root, ClassPath code, String command, Path directory) {
    /** The file that lists the cached class path. It is written last. */
    private static final String INDEX = "classpath";

    /** A version with its qualifiers, such as {@code -4.0.0.RC1}, {@code -2.0-beta-3-SNAPSHOT} or {@code -1.2-5-g3f2a1c}. */
    private static final Pattern VERSION = Pattern.compile(
            "(?i)-\\d\\w*([-.+]([a-z]*\\d\\w*|snapshot|final|release|ga|alpha|beta|rc|ea|dev|build|dirty)\\b)*");

    /** A jar in the layout of a Maven repository. The group is its artifact ID. */
    private static final Pattern INSTALLED_SNAPSHOT = Pattern.compile(".*/([^/]+)/[^/]+-SNAPSHOT/[^/]+");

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
        return new Revision(
                name,
                commit,
                home,
                ClassPath.parse("bench/target/benchmarks.jar"),
                FIZEAU_BUILD,
                cache.resolve(commit));
    }

    /**
     * Resolves a revision of the repository in which the user has built a jar or a class path.
     *
     * @param command the shell command that builds it; empty to use Maven or Gradle.
     * @throws TransportException if the revision or the repository does not exist.
     */
    public static Revision ofJar(final String name, final ClassPath code, final String command, final Path cache) {
        final ClassPath realCode = code.map(Revision::realPath);
        final Path root = realCode.paths().stream()
                .flatMap(path -> Stream.iterate(path, Objects::nonNull, Path::getParent))
                .filter(path -> Files.exists(path.resolve(".git")))
                .findFirst()
                .orElseThrow(() -> ExternalBuild.unusableBuildError(
                        name, "is neither a file nor a revision: " + code + " is not in a git working tree"));
        final String commit = commit(name, root);
        final ClassPath relativeCode = realCode.map(path -> path.startsWith(root) ? root.relativize(path) : path);
        final String buildHash = Integer.toHexString(Objects.hash(relativeCode.toString(), command));
        return new Revision(name, commit, root, relativeCode, command, cache.resolve(commit + '-' + buildHash));
    }

    /** Also accepts a wildcard, which is no file. */
    private static Path realPath(final Path path) {
        try {
            return path.toFile().getCanonicalFile().toPath();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String commit(final String name, final Path root) {
        try {
            return GitCommand.run(root, "rev-parse", "--verify", "--quiet", "--end-of-options", name + "^{commit}");
        } catch (final IOException e) {
            throw ExternalBuild.unusableBuildError(
                    name,
                    "is neither an existing jar nor a revision of this repository (" + e.getMessage() + ')'
                            + (Files.exists(root.resolve(".git/shallow"))
                                    ? "; the checkout is shallow, so fetch it first"
                                    : ""),
                    e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    /** Returns whether {@link #buildClassPath} finds the code in the cache. */
    public boolean isBuilt() {
        return Files.isRegularFile(directory.resolve(INDEX));
    }

    /** Returns this revision of Fizeau, after {@link #buildClassPath}. */
    public ExternalBuild build(final Terminal terminal) {
        if (!isBuilt() && !Files.exists(Path.of(System.getProperty("java.home"), "bin/javac"))) {
            throw ExternalBuild.unusableBuildError(
                    name, "must be built, and the running Java has no compiler: set FIZEAU_JAVA to a JDK's java");
        }
        return ExternalBuild.of(name, buildClassPath(terminal).get(0), commit, "false");
    }

    /**
     * Returns the entries of the cached class path, and builds it first if necessary.
     *
     * @param terminal shows the progress.
     * @throws TransportException if the build fails. The message gives the reason and the log file.
     */
    public List<Path> buildClassPath(final Terminal terminal) {
        if (!isBuilt()) {
            buildInClone(terminal);
        }
        return TemporaryWorkspace.lines(directory.resolve(INDEX)).stream()
                .map(directory::resolve)
                .toList();
    }

    private void buildInClone(final Terminal terminal) {
        try (TemporaryWorkspace workspace = new TemporaryWorkspace(ScratchDirectory.create("fizeau-revision"))) {
            Files.createDirectories(directory);
            Files.deleteIfExists(log());
            terminal.out()
                    .println("Building " + name + " (" + shortCommit() + "); the code and the log are cached in "
                            + directory);
            final Path clone = workspace.root().toRealPath().resolve("source");
            run(
                    workspace,
                    terminal,
                    new ProcessBuilder(
                            "git", "clone", "-q", "--shared", "--no-checkout", root.toString(), clone.toString()));
            if (Files.exists(clone.resolve(".git/shallow"))) {
                // The clone of a shallow repository shares no objects, and has only those of its local branches.
                run(
                        workspace,
                        terminal,
                        new ProcessBuilder(
                                "git", "-C", clone.toString(), "fetch", "-q", "--depth=1", "origin", commit));
            }
            run(
                    workspace,
                    terminal,
                    new ProcessBuilder("git", "-C", clone.toString(), "checkout", "-q", "--detach", commit));
            final ProcessBuilder build = command.isEmpty() ? defaultBuild(clone) : shell(clone, command);
            Files.writeString(log(), "$ " + build.command().get(2) + '\n', StandardOpenOption.APPEND);
            build.environment().put("FIZEAU_JAVA_HOME", System.getProperty("java.home"));
            run(workspace, terminal, build);
            cache(clone);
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
        for (final Path segment : code.paths().stream()
                .filter(path -> !path.isAbsolute())
                .findFirst()
                .orElseThrow()) {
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

    /** Copies the entries that are in the clone. The others are libraries, which stay in the build tool's cache. */
    private void cache(final Path clone) throws IOException {
        final List<String> lines = new ArrayList<>();
        for (final Path entry : builtEntries(clone)) {
            if (!entry.startsWith(clone)) {
                requireLibrary(entry, clone);
                lines.add(entry.toString());
                continue;
            }
            final Path copies = directory.resolve("files");
            try (Stream<Path> files = Files.walk(entry)) {
                for (final Path file : files.filter(Files::isRegularFile).toList()) {
                    final Path copy = copies.resolve(clone.relativize(file));
                    Files.createDirectories(copy.resolveSibling(""));
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                }
            }
            lines.add(directory
                    .relativize(copies.resolve(clone.relativize(entry)))
                    .toString());
        }
        Files.move(
                Files.write(Files.createTempFile(directory, INDEX, ".tmp"), lines),
                directory.resolve(INDEX),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Rejects an entry outside the clone that is the project's own code, because both sides would share it. */
    private void requireLibrary(final Path entry, final Path clone) throws IOException {
        // A build tool may keep its cache in a hidden directory of the working tree.
        if (entry.startsWith(root) && !root.relativize(entry).toString().startsWith(".")) {
            throw new IOException("its class path has " + entry
                    + " of the working tree: let the build write the @FILE inside the repository");
        }
        final Matcher snapshot = INSTALLED_SNAPSHOT.matcher(entry.toString());
        if (snapshot.matches() && mavenModules(clone).contains(snapshot.group(1))) {
            throw new IOException("its class path has the installed " + entry.getFileName()
                    + " in place of its own module: build that module too, as with Maven's -am");
        }
    }

    private static List<String> mavenModules(final Path clone) throws IOException {
        try (Stream<Path> files = Files.walk(clone)) {
            return files.filter(file -> file.endsWith("pom.xml"))
                    .map(pom -> String.join("", TemporaryWorkspace.lines(pom)).replaceFirst("<parent>.*?</parent>", ""))
                    .map(pom -> pom.replaceFirst("^.*?<artifactId>(.*?)<.*", "$1"))
                    .toList();
        }
    }

    private List<Path> builtEntries(final Path clone) throws IOException {
        final Path here = realPath(Path.of(""));
        try {
            return code.map(path -> withAnyVersion(clone.resolve(path)))
                    .entries(here.startsWith(root) ? clone.resolve(root.relativize(here)) : here);
        } catch (final NoSuchFileException e) {
            throw new IOException(
                    "the build did not create " + String.valueOf(e.getFile()).replace(clone + File.separator, "")
                            + (command.equals(FIZEAU_BUILD) ? "" : ": give a --build-command that does")
                            + "; its log is in " + log(),
                    e);
        }
    }

    /** Returns the file, or else the only one whose name differs in the version. */
    private static Path withAnyVersion(final Path expected) {
        final List<Path> candidates = Stream.ofNullable(
                        expected.resolveSibling("").toFile().listFiles())
                .flatMap(Stream::of)
                .map(File::toPath)
                .filter(file -> withoutVersion(file).equals(withoutVersion(expected)))
                .toList();
        return candidates.size() == 1 ? candidates.get(0) : expected;
    }

    private static String withoutVersion(final Path file) {
        return VERSION.matcher(String.valueOf(file.getFileName())).replaceAll("");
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
            throw new IOException(
                    reason(workspace.root().toRealPath().resolve("source")) + hint + "; the full log is in " + log());
        }
    }

    /** Returns the first error of Maven or of the compiler, the cause that Gradle states, or else the last line. */
    private String reason(final Path clone) throws IOException {
        final List<String> lines = new String(Files.readAllBytes(log()), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
        final String reason = lines.stream()
                .filter(line -> (line.startsWith("[ERROR] ") && !line.contains("COMPILATION ERROR"))
                        || line.contains(": error: "))
                .findFirst()
                .or(() -> gradleCause(lines))
                .orElse(lines.isEmpty() ? "the build failed" : lines.get(lines.size() - 1))
                .replace("[ERROR] ", "")
                .replace(clone + File.separator, "");
        return reason.substring(0, Math.min(MAX_REASON_LENGTH, reason.length()));
    }

    /** Gradle prints a chain of causes under a heading, each after a ">". */
    private static Optional<String> gradleCause(final List<String> lines) {
        return lines.stream()
                .dropWhile(line -> !line.equals("* What went wrong:"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("* "))
                .map(String::strip)
                .reduce((cause, line) -> line.startsWith("> ") ? line.substring(2) : cause);
    }

    private Path log() {
        return directory.resolve("build.log");
    }

    private String shortCommit() {
        return commit.substring(0, Math.min(10, commit.length()));
    }
}
