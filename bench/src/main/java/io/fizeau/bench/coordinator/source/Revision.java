package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.experiment.ClassPath;
import io.fizeau.bench.coordinator.experiment.JdkLocator;
import io.fizeau.bench.coordinator.runfolder.GitCommand;
import io.fizeau.bench.coordinator.runfolder.GitIgnore;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.ShellCommand;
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
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A revision of a git repository, and the code that it builds. The build runs in a clone, which leaves the working
 * tree, git's files and Maven's installed artifacts untouched. The built tree is cached by commit; of Fizeau, only its jar. Used by one thread.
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
    private static final String INDEX = "class-path";

    /** The file with the command that has built the tree. */
    private static final String COMMAND = "command";

    /** Of all places in a clone, no build looks for sources here. */
    private static final String AGGREGATOR = ".git/revision-pom.xml";

    /** A version with its qualifiers, such as {@code -4.0.0.RC1}, {@code -2.0-beta-3-SNAPSHOT} or {@code -1.2-5-g3f2a1c}. */
    private static final Pattern VERSION = Pattern.compile(
            "(?i)-\\d\\w*([-.+]([a-z]*\\d\\w*|snapshot|final|release|ga|alpha|beta|rc|ea|dev|build|dirty)\\b)*");

    /** A jar in the layout of a Maven repository. The group is its artifact ID. */
    private static final Pattern INSTALLED_SNAPSHOT = Pattern.compile(".*/([^/]+)/[^/]+-SNAPSHOT/[^/]+");

    /** A submodule in the output of {@code git ls-files --stage -z}. The groups are its commit and its path. */
    private static final Pattern SUBMODULE = Pattern.compile("(?<![^\\x00])160000 (\\w+) 0\t([^\\x00]+)");

    private static final String FIZEAU_BUILD =
            "JAVA_HOME=\"$FIZEAU_JAVA_HOME\" sh ./mvnw -B -ntp -Dfast -pl bench -am package";

    /**
     * Makes a build run the annotation processors on its class path, such as JMH's, which javac skips since JDK 23. A commit cannot be
     * edited, and older versions of Maven's compiler plug-in have no property for that. They read the variable through javac's main class.
     */
    private static final String RUN_PROCESSORS = """
            if "${JAVA_HOME:+$JAVA_HOME/bin/}javac" --release 23 -version >/dev/null 2>&1; then
                export JDK_JAVAC_OPTIONS="-proc:full $JDK_JAVAC_OPTIONS"
                export MAVEN_OPTS="-Dmaven.compiler.forceJavacCompilerUse=true $MAVEN_OPTS"
            fi
            """;

    /** Changes with the way in which a tree is checked out or built, so that no other is taken from the cache. */
    private static final int CHECKOUT_VERSION = 3;

    /** The exit status of {@code git rev-parse --verify --quiet} if the repository is usable. */
    private static final int NO_SUCH_REVISION = 1;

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
        final List<Path> roots =
                code.paths().stream().flatMap(path -> rootOf(path).stream()).toList();
        // A submodule is part of the revision of the repository that contains it.
        final Path root = roots.stream()
                .filter(inner -> roots.stream().noneMatch(outer -> !outer.equals(inner) && inner.startsWith(outer)))
                .max(Comparator.comparing(path -> realPath(Path.of("")).startsWith(path)))
                .orElseThrow(() -> ExternalBuild.unusableBuildError(
                        name, "is neither a file nor a revision: " + code + " is not in a git working tree"));
        final String commit = commit(name, root);
        final ClassPath relativeCode =
                code.map(path -> RevisionTree.within(root, path).orElseGet(() -> realPath(path)));
        // Another JDK's compiler gives other classes, which the user's may not even load.
        final String jdk = JdkLocator.defaultIdentity();
        final String buildHash = Integer.toHexString(Objects.hash(
                String.valueOf(root.getFileName()), relativeCode.toString(), command, jdk, CHECKOUT_VERSION));
        return new Revision(
                name, commit, root, relativeCode, command, realPath(cache).resolve(commit + '-' + buildHash));
    }

    /** Returns the working tree that has a file, or else a link to it. */
    private static Optional<Path> rootOf(final Path file) {
        return Stream.of(realPath(file), file.toAbsolutePath().normalize())
                .flatMap(path -> Stream.iterate(path, Objects::nonNull, Path::getParent))
                .filter(path -> Files.exists(path.resolve(".git")))
                .findFirst()
                .map(Revision::realPath);
    }

    /** Also accepts a wildcard, which is no file. */
    static Path realPath(final Path path) {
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
            if (!(e instanceof GitCommand.Failure failure) || failure.exitStatus() != NO_SUCH_REVISION) {
                throw ExternalBuild.unusableBuildError(
                        name, "is no existing jar, and cannot be looked up as a revision: " + e.getMessage(), e);
            }
            throw ExternalBuild.unusableBuildError(
                    name,
                    "is neither an existing jar nor a revision of this repository"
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
                    name, "must be built, and the running Java has no compiler: set JAVA_HOME to a JDK 25");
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

    /** Returns the built tree of a user's project, after {@link #buildClassPath}. */
    public RevisionTree tree() {
        return new RevisionTree(
                realPath(clonePath()),
                root,
                commit,
                String.join("\n", TemporaryWorkspace.lines(directory.resolve(COMMAND))));
    }

    /**
     * Returns the class path of a project in the built tree, with the tree's own jars in place of installed ones, which may be the
     * candidate's.
     *
     * @throws TransportException if an entry is still the project's own code from another build.
     */
    public List<Path> withOwnModules(final List<Path> entries) {
        try {
            final MavenProjects projects = new MavenProjects(realPath(clonePath()));
            final List<Path> ownEntries = new ArrayList<>(entries);
            projects.installedJars(MavenProjects.localRepository())
                    .forEach((built, installed) -> Collections.replaceAll(ownEntries, installed, built));
            for (final Path entry : ownEntries) {
                if (!entry.startsWith(directory)) {
                    requireLibrary(entry, projects);
                }
            }
            return ownEntries;
        } catch (final IOException e) {
            throw ExternalBuild.unusableBuildError(
                    name, '(' + shortCommit() + ") cannot be used: " + e.getMessage(), e);
        }
    }

    /** The clone has the name of the working tree, from which Gradle derives those of its jars. */
    private Path clonePath() {
        return directory.resolve("tree").resolve(Objects.toString(root.getFileName(), "root"));
    }

    /** The build runs where its forks will, because it may write absolute paths. */
    private void buildInClone(final Terminal terminal) {
        final Path scratch = clonePath().resolveSibling("");
        try {
            GitIgnore.createDirectories(directory);
            ScratchDirectory.recreate(scratch);
            Files.deleteIfExists(log());
            terminal.out()
                    .println("Building " + name + " (" + shortCommit() + "); the code and the log are cached in "
                            + directory);
            try (TemporaryWorkspace workspace = new TemporaryWorkspace(scratch)) {
                final Path clone = realPath(clonePath());
                checkOut(workspace, terminal, root, clone, commit);
                final MavenProjects projects = new MavenProjects(clone);
                final Optional<String> defaultCommand = prepareDefaultBuild(clone, projects);
                run(workspace, terminal, build(clone, command.isEmpty() ? defaultCommand : Optional.of(command)));
                writeIndex(command.equals(FIZEAU_BUILD) ? keepJar(clone) : keepTree(workspace, clone, projects));
            }
        } catch (final IOException e) {
            throw ExternalBuild.unusableBuildError(
                    name, '(' + shortCommit() + ") cannot be built: " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    /** Clones a commit, with those of its submodules that the repository has checked out. */
    private void checkOut(
            final TemporaryWorkspace workspace,
            final Terminal terminal,
            final Path repository,
            final Path clone,
            final String hash)
            throws IOException, InterruptedException {
        run(workspace, terminal, git(repository, "clone", "-q", "--shared", "--no-checkout", ".", clone.toString()));
        run(workspace, terminal, writeFiles(repository, clone, hash));
        if (Files.exists(clone.resolve(".git/shallow"))) {
            // The clone of a shallow repository shares no objects, and has only those of its local branches.
            run(workspace, terminal, git(clone, "fetch", "-q", "--depth=1", "origin", hash));
        }
        run(workspace, terminal, git(clone, "update-ref", "--no-deref", "HEAD", hash));
        for (final MatchResult submodule : SUBMODULE
                .matcher(GitCommand.run(clone, "ls-files", "--stage", "-z"))
                .results()
                .toList()) {
            final Path checkedOut = repository.resolve(submodule.group(2));
            if (Files.exists(checkedOut.resolve(".git"))) {
                requireCommit(checkedOut, submodule.group(1));
                checkOut(workspace, terminal, checkedOut, clone.resolve(submodule.group(2)), submodule.group(1));
            }
        }
    }

    private static void requireCommit(final Path submodule, final String hash)
            throws IOException, InterruptedException {
        try {
            GitCommand.run(submodule, "cat-file", "-e", hash + "^{commit}");
        } catch (final GitCommand.Failure e) {
            throw new IOException(
                    "a submodule lacks its commit (" + e.getMessage() + "): run git -C "
                            + ShellCommand.quoted(submodule.toString()) + " fetch origin " + hash,
                    e);
        }
    }

    /**
     * Lets the user's repository write the files and the index of its clone. Only that repository has the settings and the data of
     * its filters, such as Git LFS, and the remote from which they and a partial clone fetch what they lack.
     */
    private static ProcessBuilder writeFiles(final Path repository, final Path clone, final String hash)
            throws IOException, InterruptedException {
        final ProcessBuilder builder = git(
                clone,
                "--git-dir=" + GitCommand.run(repository, "rev-parse", "--absolute-git-dir"),
                "--work-tree=" + clone);
        for (final String setting : List.of(
                "core.sparseCheckout=false",
                "core.splitIndex=false",
                "core.fsmonitor=false",
                "core.hooksPath=" + clone.resolve(".git/hooks"))) {
            builder.command().addAll(List.of("-c", setting));
        }
        builder.command().addAll(List.of("read-tree", "--reset", "-u", "--no-recurse-submodules", hash));
        builder.environment().put("GIT_INDEX_FILE", clone.resolve(".git/index").toString());
        return builder;
    }

    private static ProcessBuilder git(final Path repository, final String... arguments) {
        final ProcessBuilder builder = new ProcessBuilder("git", "-C", repository.toString());
        builder.command().addAll(List.of(arguments));
        return GitCommand.withoutInheritedRepository(builder);
    }

    private ProcessBuilder build(final Path clone, final Optional<String> shellCommand) throws IOException {
        final String text = shellCommand.orElseThrow(
                () -> new IOException("it has no Maven or Gradle project: give the command with --build-command"));
        Files.writeString(log(), "$ " + text + '\n', StandardOpenOption.APPEND);
        Files.writeString(directory.resolve(COMMAND), text);
        final ProcessBuilder build = new ProcessBuilder(
                        "sh", "-c", text.equals(FIZEAU_BUILD) ? text : RUN_PROCESSORS + text)
                .directory(clone.toFile());
        build.environment().put("FIZEAU_JAVA_HOME", System.getProperty("java.home"));
        // The user's next build would otherwise use the revision's snapshots.
        build.environment().merge("MAVEN_OPTS", "-Dmaven.install.skip=true", (old, added) -> old + ' ' + added);
        return GitCommand.withoutInheritedRepository(build);
    }

    /** Returns the command that builds the outermost project above the jar from the root, and writes the files that it needs. */
    private Optional<String> prepareDefaultBuild(final Path clone, final MavenProjects projects) throws IOException {
        Path project = clone;
        for (final Path segment : firstOwnPath()) {
            if (containsAny(project, "pom.xml")) {
                return Optional.of(inDirectory(clone.relativize(project), prepareMaven(clone, project, projects)));
            }
            if (containsAny(project, "settings.gradle", "settings.gradle.kts", "build.gradle", "build.gradle.kts")) {
                return Optional.of(inDirectory(
                        clone.relativize(project),
                        (containsAny(project, "gradlew") ? "sh ./gradlew" : "gradle") + " --no-daemon jmhJar"));
            }
            project = project.resolve(segment);
        }
        return Optional.empty();
    }

    private String prepareMaven(final Path clone, final Path project, final MavenProjects projects) throws IOException {
        // Maven searches the parents for its configuration, and must not find that of the tree that contains the cache.
        Files.createDirectories(clone.resolve(".mvn"));
        final String maven = (containsAny(project, "mvnw") ? "sh ./mvnw" : "mvn") + " -B -DskipTests package";
        final List<Path> modules = projects.standaloneModules(project, clone.resolve(firstOwnPath()));
        if (modules.isEmpty()) {
            return maven;
        }
        MavenProjects.writeAggregator(clone.resolve(AGGREGATOR), modules);
        return maven + " -f " + project.relativize(clone.resolve(AGGREGATOR));
    }

    private Path firstOwnPath() {
        return code.paths().stream()
                .filter(path -> !path.isAbsolute())
                .findFirst()
                .orElseThrow();
    }

    private static String inDirectory(final Path directory, final String command) {
        return directory.toString().isEmpty()
                ? command
                : "(cd " + ShellCommand.quoted(directory.toString()) + " && " + command + ')';
    }

    private static boolean containsAny(final Path directory, final String... files) {
        return Stream.of(files).anyMatch(file -> Files.exists(directory.resolve(file)));
    }

    private List<Path> keepJar(final Path clone) throws IOException {
        return List.of(Files.move(
                builtEntries(clone).get(0),
                realPath(directory).resolve("benchmarks.jar"),
                StandardCopyOption.REPLACE_EXISTING));
    }

    private List<Path> keepTree(final TemporaryWorkspace workspace, final Path clone, final MavenProjects projects)
            throws IOException {
        // Git would neither ignore nor clean a repository within the user's.
        final Path trash = ScratchDirectory.create(workspace.root(), "git");
        Files.move(clone.resolve(".git"), trash.resolve(".git"));
        ScratchDirectory.delete(trash);
        // Code that searches the parents for its project's root must not reach the working tree.
        Files.createDirectory(clone.resolve(".git"));
        final List<Path> entries = builtEntries(clone);
        for (final Path entry : entries) {
            if (!entry.startsWith(directory)) {
                requireLibrary(entry, projects);
            }
        }
        requireOwnClasses(entries, clone, projects);
        workspace.keep();
        return entries;
    }

    private void writeIndex(final List<Path> entries) throws IOException {
        final Path here = realPath(directory);
        final List<String> lines = entries.stream()
                .map(entry -> (entry.startsWith(here) ? here.relativize(entry) : entry).toString())
                .toList();
        Files.move(
                Files.write(Files.createTempFile(directory, INDEX, ".tmp"), lines),
                directory.resolve(INDEX),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private void requireOwnClasses(final List<Path> entries, final Path clone, final MavenProjects projects)
            throws IOException {
        List<Path> candidate;
        try {
            candidate = code.map(root::resolve).entries(Path.of(""));
        } catch (final IOException e) {
            candidate = List.of(); // the caller reports it
        }
        final Optional<Path> source = new ForeignClasses(tree())
                .findSource(entries, candidate, projects.libraries(clone.resolve(firstOwnPath())))
                .or(() -> ForeignClasses.findReplacedJar(
                        entries, projects.installedJars(MavenProjects.localRepository())));
        if (source.isPresent()) {
            throw new IOException("its class path has " + clone.relativize(source.get())
                    + " from another build, such as an installed snapshot: "
                    + projects.projectOf(source.get())
                            .flatMap(library -> projects.projectOf(clone.resolve(firstOwnPath()))
                                    .map(jar -> mavenAdvice(clone.relativize(library), clone.relativize(jar))))
                            .orElse("give a --build-command that compiles that file, and uses its classes"));
        }
    }

    private static String mavenAdvice(final Path library, final Path benchmarks) {
        final String maven = "mvn -B -DskipTests -Dmaven.repo.local=\"$PWD/../repository\" -Dmaven.install.skip=false";
        return "build both with a repository of their own, by --build-command "
                + ShellCommand.quoted(maven + " -f " + library.resolve("pom.xml") + " install && " + maven + " -f "
                        + benchmarks.resolve("pom.xml") + " package");
    }

    /** Rejects an entry outside the clone that is the project's own code, because both sides would share it. */
    private void requireLibrary(final Path entry, final MavenProjects projects) throws IOException {
        // A build tool may keep its cache in a hidden directory of the working tree.
        if (entry.startsWith(root) && !root.relativize(entry).toString().startsWith(".")) {
            throw new IOException(
                    "its class path has " + entry
                            + " of the working tree: let the build create it, or copy it with 'cp -R' if it is third-party code");
        }
        final Matcher snapshot = INSTALLED_SNAPSHOT.matcher(entry.toString());
        if (snapshot.matches() && projects.hasArtifact(snapshot.group(1))) {
            throw new IOException("its class path has the installed " + entry.getFileName()
                    + " in place of its own module: build that module too, as with Maven's -am");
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
            throw new IOException(reason(realPath(clonePath())) + hint + "; the full log is in " + log());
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
                        || line.contains(": error: ")
                        || line.startsWith("error: "))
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
