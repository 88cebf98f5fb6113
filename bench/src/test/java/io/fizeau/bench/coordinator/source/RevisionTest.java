package io.fizeau.bench.coordinator.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.experiment.ClassPath;
import io.fizeau.bench.coordinator.runfolder.GitCommand;
import io.fizeau.bench.coordinator.runner.FakeBuildJar;
import io.fizeau.core.error.TransportException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests revisions of a repository whose build is a one-line shell script. */
class RevisionTest {
    @TempDir
    Path directory;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Terminal terminal = new Terminal(new PrintStream(output, true, StandardCharsets.UTF_8), false, 80);
    private Path tree;
    private Path cache;

    @BeforeEach
    void createRepository() throws IOException, InterruptedException {
        tree = Files.createDirectory(directory.resolve("tree"));
        cache = directory.resolve("cache");
        new FakeBuildJar().write(directory.resolve("made.jar"));
        git("init", "-q");
        commit("empty", "README.md", "nothing to build");
        Files.createDirectory(tree.resolve("bench"));
        Files.writeString(tree.resolve("bench/pom.xml"), "");
        commit("broken", "mvnw", "echo '[INFO] hm'; echo '[ERROR] no such symbol'; exit 1\n");
        commit(
                "sound",
                "mvnw",
                "mkdir bench/target; cp '" + directory.resolve("made.jar") + "' bench/target/benchmarks.jar\n");
    }

    @Test
    void shouldBuildCommitOnceRegardlessOfWorkingTree() throws IOException, InterruptedException {
        Files.writeString(tree.resolve("mvnw"), "exit 9\n");
        Path cacheDirectory = cache.resolve(GitCommand.run(tree, "rev-parse", "HEAD"));

        ExternalBuild build = Revision.find("HEAD", tree, cache).build(terminal);

        assertThat(build.buildInfo().gitCommit()).isEqualTo(GitCommand.run(tree, "rev-parse", "HEAD"));
        assertThat(build.buildInfo().gitDirty()).isEqualTo("false");
        assertThat(build.jar())
                .isEqualTo(cache.resolve(build.buildInfo().gitCommit()).resolve("benchmarks.jar"));
        assertOnlyJarAndLog(cacheDirectory);
        assertThat(text()).contains("Building HEAD (");
        output.reset();

        assertThat(Revision.find("HEAD^{commit}", tree, cache).build(terminal)).satisfies(again -> {
            assertThat(again.buildInfo()).isEqualTo(build.buildInfo());
            assertThat(text()).isEmpty();
        });
        assertOnlyJarAndLog(cacheDirectory);
    }

    @Test
    @Timeout(120)
    void shouldCleanUpWhenProcessIsTerminated() throws IOException, InterruptedException {
        Path started = directory.resolve("started");
        commit("slow", "mvnw", "touch '" + started + "'; while :; do sleep 0.1; done\n");
        Process building = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        BuildMain.class.getName(),
                        tree.toString(),
                        cache.toString())
                .redirectOutput(directory.resolve("out.txt").toFile())
                .redirectError(directory.resolve("err.txt").toFile())
                .start();
        try {
            await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(started));
            List<ProcessHandle> maven = building.descendants().toList();
            building.destroy();
            building.waitFor();

            assertThat(maven).isNotEmpty();
            // An orphaned process remains a zombie until it is reaped.
            await().atMost(Duration.ofSeconds(20))
                    .untilAsserted(() -> assertThat(maven).noneMatch(ProcessHandle::isAlive));
            try (Stream<Path> remaining = Files.list(cache.resolve(GitCommand.run(tree, "rev-parse", "HEAD")))) {
                assertThat(remaining.map(file -> file.getFileName().toString()))
                        .containsExactlyInAnyOrder("command", "build.log");
            }
        } finally {
            building.descendants().forEach(ProcessHandle::destroyForcibly);
            building.destroyForcibly();
        }
    }

    @Test
    void shouldReportWhyBuildFailed() throws IOException {
        assertThatThrownBy(() -> Revision.find("HEAD~1", tree, cache).build(terminal))
                .isInstanceOf(TransportException.class)
                .message()
                .startsWith("--against HEAD~1 (")
                .contains("cannot be built: no such symbol; the full log is in ", "build.log")
                .hasLineCount(1);
        assertThatThrownBy(() -> Revision.find("HEAD~2", tree, cache).build(terminal))
                .isInstanceOf(TransportException.class)
                .hasMessageContainingAll("cannot be built", "mvnw");
        try (Stream<Path> all = Files.walk(cache)) {
            assertThat(all).isNotEmpty().noneMatch(file -> file.endsWith("benchmarks.jar") || file.endsWith("mvnw"));
        }
    }

    @ParameterizedTest
    @CsvSource({"pom.xml, mvnw, ''", "build.gradle.kts, gradlew, ''", "README.md, build.sh, cd perf && sh build.sh"})
    void shouldBuildTheProjectOfAUsersJar(String project, String script, String command)
            throws IOException, InterruptedException {
        Path jar = Files.createDirectories(tree.resolve("perf/out")).resolve("perf-2.0-beta-1-SNAPSHOT-jmh.jar");
        commit("project", "perf/" + project, "");
        commit(
                "script",
                "perf/" + script,
                "mkdir out; cp '" + directory.resolve("made.jar")
                        + "' out/perf-1.9.0.RC1-jmh.jar; echo thin > out/perf-1.9.0.RC1.jar");
        Files.writeString(jar, "new");

        assertThat(Revision.ofJar("HEAD", ClassPath.parse(jar.toString()), command, cache)
                        .buildClassPath(terminal)
                        .get(0))
                .hasSameBinaryContentAs(directory.resolve("made.jar"));
        assertThat(jar).hasContent("new");
        assertThatThrownBy(() -> Revision.ofJar("HEAD~2", ClassPath.parse(jar.toString()), "", cache)
                        .buildClassPath(terminal))
                .hasMessageContaining("--build-command");
    }

    @Test
    void shouldCacheAUsersProjectForEachJdk() {
        ClassPath jar = ClassPath.parse(tree.resolve("perf.jar").toString());
        Path ofThisJdk = Revision.ofJar("HEAD", jar, "", cache).directory();

        System.setProperty(
                "fizeau.defaultJava", directory.resolve("jdk/bin/java").toString());
        try {
            assertThat(Revision.ofJar("HEAD", jar, "", cache).directory()).isNotEqualTo(ofThisJdk);
        } finally {
            System.clearProperty("fizeau.defaultJava");
        }
        assertThat(Revision.ofJar("HEAD", jar, "", cache).directory()).isEqualTo(ofThisJdk);
    }

    @Test
    void shouldBuildTheClassPathOfARevisionThatAShallowCheckoutHasFetched() throws IOException, InterruptedException {
        commit("old", "source", "old");
        git("branch", "trunk");
        commit("new", "source", "new");
        Path checkout = directory.resolve("checkout");
        git("clone", "-q", "--depth=1", tree.toUri().toString(), checkout.toString());
        GitCommand.run(checkout, "fetch", "-q", "--depth=1", "origin", "trunk:refs/remotes/origin/trunk");
        Path library = directory.resolve("made.jar").toRealPath();
        String command = "mkdir tests main; cp source tests; cp source main; echo \"$PWD/main:" + library + "\" > list";

        List<Path> entries = Revision.ofJar(
                        "origin/trunk", ClassPath.parse("tests:@list").map(checkout::resolve), command, cache)
                .buildClassPath(terminal);

        assertThat(entries).hasSize(3).endsWith(library);
        assertThat(entries.subList(0, 2))
                .allSatisfy(entry ->
                        assertThat(entry.resolve("source")).startsWith(cache).hasContent("old"));
    }

    @Test
    void shouldRejectAModuleThatBothSidesTakeFromMavensRepository() throws IOException, InterruptedException {
        commit(
                "module",
                "pom.xml",
                "<project><parent><artifactId>all</artifactId></parent>\n<artifactId>lib</artifactId></project>");
        Path installed = Files.copy(
                directory.resolve("made.jar"),
                Files.createDirectories(directory.resolve("lib/1-SNAPSHOT")).resolve("lib.jar"));

        assertThatThrownBy(() -> Revision.ofJar(
                                "HEAD",
                                ClassPath.parse("@list").map(tree::resolve),
                                "echo '" + installed + "' > list",
                                cache)
                        .buildClassPath(terminal))
                .hasMessageContaining("the installed lib.jar in place of its own module");
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "mkdir -p lib/out/l; echo own > lib/out/l/Lib.class, true",
        "mkdir -p lib/out/l; echo installed > lib/out/l/Lib.class, false"
    })
    void shouldRejectAClassThatTheBuildTookFromTheCandidate(String compile, boolean isRejected) throws Exception {
        Files.createDirectories(tree.resolve("lib/src/l"));
        commit("library", "lib/src/l/Lib.java", "old");
        Files.writeString(tree.resolve("lib/src/l/Lib.java"), "new");
        Path jar = tree.resolve("shaded.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("l/Lib.class"));
            out.write("installed\n".getBytes(StandardCharsets.UTF_8));
        }
        Revision revision = Revision.ofJar(
                "HEAD", ClassPath.parse(jar.toString()), "touch Bench.class; cp '" + jar + "' .; " + compile, cache);

        if (isRejected) {
            assertThatThrownBy(() -> revision.buildClassPath(terminal))
                    .hasMessageContainingAll("lib/src/l/Lib.java from another build", "--build-command");
            assertThat(revision.isBuilt()).isFalse();
        } else {
            assertThat(revision.buildClassPath(terminal)).hasSize(1);
        }
    }

    /** The wrapper stands in for Maven, and writes what it would build into the class path's directory. */
    @ParameterizedTest
    @CsvSource({"'', ../bench ../lib", "<module>bench</module><module>lib</module>, ''"})
    void shouldBuildAStandaloneProjectInOneReactorWithItsLibraryAndInstallNothing(String modules, String reactor)
            throws Exception {
        Files.createDirectories(tree.resolve("lib"));
        Files.writeString(tree.resolve("lib/pom.xml"), "<project><artifactId>lib</artifactId></project>");
        Files.writeString(
                tree.resolve("bench/pom.xml"),
                "<project><artifactId>b</artifactId><dependencies><dependency><artifactId>lib</artifactId></dependency></dependencies></project>");
        Files.writeString(
                tree.resolve("pom.xml"),
                "<project><artifactId>all</artifactId><packaging>pom</packaging><modules>" + modules
                        + "</modules></project>");
        commit(
                "standalone",
                "mvnw",
                "mkdir bench/out; echo \"$MAVEN_OPTS\" > bench/out/options; cat \"${5:-/dev/null}\" > bench/out/pom");

        Path out = Revision.ofJar("HEAD", ClassPath.parse("bench/out").map(tree::resolve), "", cache)
                .buildClassPath(terminal)
                .get(0);

        assertThat(Pattern.compile("\\.\\./\\w+")
                        .matcher(Files.readString(out.resolve("pom")))
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(reactor);
        assertThat(out.resolve("options")).content().contains("-Dmaven.install.skip=true");
    }

    @Test
    void shouldCheckOutTheRevisionsOwnCommitOfASubmodule() throws Exception {
        Path outer = tree;
        tree = Files.createDirectory(outer.resolve("corpus"));
        git("init", "-q");
        commit("old", "sample", "old");
        tree = outer;
        commit("submodule", "README.md", "");
        tree = outer.resolve("corpus");
        commit("new", "sample", "new");

        Revision revision = Revision.ofJar("HEAD", ClassPath.parse("out").map(outer::resolve), "mkdir out", cache);
        revision.buildClassPath(terminal);

        assertThat(revision.tree().root().resolve("corpus/sample")).hasContent("old");
    }

    @ParameterizedTest
    @CsvSource({"installed, true", "own, false", "merged, false"})
    void shouldFindAnInstalledJarInPlaceOfTheRevisionsOwn(String shaded, boolean isReplaced) throws Exception {
        Files.writeString(
                tree.resolve("pom.xml"),
                "<project><parent><groupId>a.b</groupId></parent><artifactId>lib</artifactId></project>");
        Path own = writeJar(tree.resolve("target/lib-1-SNAPSHOT.jar"), "own");
        writeJar(directory.resolve("repository/a/b/lib/1-SNAPSHOT/lib-1-SNAPSHOT.jar"), "installed");

        assertThat(ForeignClasses.findReplacedJar(
                        List.of(writeJar(tree.resolve("shaded.jar"), shaded)),
                        new MavenProjects(tree).installedJars(directory.resolve("repository"))))
                .isEqualTo(Optional.of(own).filter(any -> isReplaced));
    }

    private static Path writeJar(Path jar, String setting) throws IOException {
        Files.createDirectories(jar.getParent());
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("settings"));
            out.write(setting.getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }

    @Test
    void shouldBuildAnImportedPomInTheReactor() throws IOException {
        Files.writeString(
                Files.createDirectory(tree.resolve("bom")).resolve("pom.xml"),
                "<project><artifactId>bom</artifactId><packaging>pom</packaging></project>");
        Files.writeString(
                tree.resolve("bench/pom.xml"),
                "<project><dependencyManagement><dependencies><dependency><artifactId>bom</artifactId><scope>import</scope></dependency></dependencies></dependencyManagement></project>");

        assertThat(new MavenProjects(tree).standaloneModules(tree.resolve("bench"), tree.resolve("bench/a.jar")))
                .containsExactly(tree.resolve("bench"), tree.resolve("bom"));
    }

    @Test
    void shouldUseTheRevisionsOwnLinksAndRelocatePathsWithSpaces() throws Exception {
        Files.createDirectory(tree.resolve("my conf"));
        Files.createSymbolicLink(tree.resolve("current"), Path.of("my conf"));
        commit("old", "my conf/level", "old");
        Files.delete(tree.resolve("current"));
        Files.createSymbolicLink(tree.resolve("current"), Path.of("bench"));

        Revision revision = Revision.ofJar("HEAD", ClassPath.parse("current").map(tree::resolve), "true", cache);

        assertThat(revision.buildClassPath(terminal).get(0).resolve("level")).hasContent("old");
        String options = "-Da=%s/my conf/level -Db=%<s/current:/usr/lib -Dc=%s/missing";
        assertThat(revision.tree().relocate(options.formatted(tree, tree)))
                .isEqualTo(options.formatted(revision.tree().root(), tree));
    }

    @Test
    void shouldNotLetTheRevisionReachAFileThatOnlyTheWorkingTreeHas() throws Exception {
        Revision revision = Revision.ofJar("HEAD", ClassPath.parse("bench").map(tree::resolve), "true", cache);
        revision.buildClassPath(terminal);
        commit("new", "tracked", "");
        Path library = Files.createDirectory(tree.resolve("native"));
        RevisionTree own = revision.tree();

        assertThat(own.relocate(library.toString()))
                .isEqualTo(own.root().resolve("native").toString());
        assertThat(own.explain("no " + own.root().resolve("native"))).contains("untracked path native");
        assertThat(own.explain("no " + own.root().resolve("tracked"))).doesNotContain("ln -s");
        assertThat(own.root().resolve(".git")).isEmptyDirectory();
    }

    @Test
    void shouldCompareTheRepositoryThatContainsASubmoduleOrALink() throws Exception {
        GitCommand.run(Files.createDirectory(tree.resolve("dep")), "init", "-q");
        Files.createSymbolicLink(tree.resolve("out"), Files.createDirectory(directory.resolve("elsewhere")));

        for (String code : List.of("dep/classes:classes", "out/classes")) {
            assertThat(Revision.ofJar("HEAD", ClassPath.parse(code).map(tree::resolve), "true", cache)
                            .root())
                    .isEqualTo(tree.toRealPath());
        }
    }

    /** Like Git LFS or git-crypt, the filter is set up for one repository, and keeps its data there. */
    @Test
    void shouldCheckOutARevisionWithTheFiltersOfItsRepository() throws Exception {
        Files.writeString(tree.resolve(".git/content"), "the data");
        git("config", "filter.store.clean", "cat >/dev/null; echo pointer");
        git("config", "filter.store.smudge", "cat >/dev/null; cat \"$(git rev-parse --absolute-git-dir)/content\"");
        commit("attributes", ".gitattributes", "*.bin filter=store\n");
        commit("data", "input.bin", "the data");
        git("sparse-checkout", "set", "--no-cone", "/bench");
        byte[] index = Files.readAllBytes(tree.resolve(".git/index"));

        Revision revision =
                Revision.ofJar("HEAD", ClassPath.parse("bench").map(tree::resolve), "git rev-parse HEAD >head", cache);
        revision.buildClassPath(terminal);

        assertThat(revision.tree().root().resolve("input.bin")).hasContent("the data");
        assertThat(revision.tree().root().resolve("head")).hasContent(revision.commit());
        assertThat(tree.resolve(".git/index")).hasBinaryContent(index);
    }

    @Test
    void shouldNameTheCommitThatASubmoduleLacks() throws Exception {
        String missing = "1".repeat(40);
        GitCommand.run(Files.createDirectory(tree.resolve("dep")), "init", "-q");
        git("update-index", "--add", "--cacheinfo", "160000," + missing + ",dep");
        git(
                "-c",
                "user.name=t",
                "-c",
                "user.email=t@example.org",
                "-c",
                "commit.gpgsign=false",
                "commit",
                "-qm",
                "dep");

        assertThatThrownBy(() -> Revision.ofJar("HEAD", ClassPath.parse("bench").map(tree::resolve), "true", cache)
                        .buildClassPath(terminal))
                .hasMessageContaining("fetch origin " + missing);
    }

    @Test
    void shouldQuoteWhyGitCannotReadTheRepository() throws Exception {
        Files.writeString(tree.resolve(".git/config"), "[unfinished");

        assertThatThrownBy(() -> Revision.find("HEAD", tree, cache))
                .message()
                .contains(".git/config")
                .doesNotContain("neither")
                .hasLineCount(1);
    }

    @Test
    void shouldCheckOutAllFilesOfARevisionInAPartialClone() throws Exception {
        commit("old", "source", "old");
        commit("new", "source", "new");
        git("config", "uploadpack.allowFilter", "true");
        Path partial = directory.resolve("partial");
        git("clone", "-q", "--filter=blob:none", tree.toUri().toString(), partial.toString());

        Revision revision = Revision.ofJar("HEAD~1", ClassPath.parse("bench").map(partial::resolve), "true", cache);
        revision.buildClassPath(terminal);

        assertThat(revision.tree().root().resolve("source")).hasContent("old");
    }

    @ParameterizedTest
    @CsvSource({"old, new, true", "new, new, false", "old, old, false"})
    void shouldRejectARelocatedClassOfTheCandidate(String compiled, String shaded, boolean isRejected)
            throws Exception {
        String source = "lib/src/main/java/l/Lib.java";
        Files.createDirectories(tree.resolve(source).getParent());
        Files.writeString(tree.resolve("lib/pom.xml"), "<project><artifactId>lib</artifactId></project>");
        Files.writeString(
                tree.resolve("bench/pom.xml"),
                "<project><dependencies><dependency><artifactId>lib</artifactId></dependency></dependencies></project>");
        commit("library", source, "old");
        Files.writeString(tree.resolve(source), "new");
        String build = "mkdir -p lib/out/l bench/out/x; echo %s > lib/out/l/Lib.class; echo %s > bench/out/x/Lib.class";
        new ProcessBuilder("sh", "-c", build.formatted("new", "new"))
                .directory(tree.toFile())
                .start()
                .waitFor();
        Revision revision = Revision.ofJar(
                "HEAD", ClassPath.parse("bench/out").map(tree::resolve), build.formatted(compiled, shaded), cache);

        if (isRejected) {
            assertThatThrownBy(() -> revision.buildClassPath(terminal))
                    .hasMessageContainingAll(source + " from another build", "lib/pom.xml install");
        } else {
            assertThat(revision.buildClassPath(terminal)).hasSize(1);
        }
    }

    @Test
    void shouldNotCountTheResultsAsALocalChange() throws Exception {
        Revision revision = Revision.ofJar("HEAD", ClassPath.parse("bench").map(tree::resolve), "true", cache);
        revision.buildClassPath(terminal);
        Files.writeString(Files.createDirectory(tree.resolve("runs")).resolve("job.json"), "");

        assertThat(revision.tree().equalsWorkingTree(tree.resolve("runs"))).isTrue();
        assertThat(revision.tree().equalsWorkingTree(tree)).isFalse();
    }

    @Test
    void shouldQuoteTheCauseOfAFailedGradleBuild() {
        String command =
                "printf '%s\\n' '* What went wrong:' 'Execution failed.' '> Could not resolve all files.' '   > Could not find a:b:1.'"
                        + " '     Required by:' '* Try:' '> Run with --info.' 'BUILD FAILED in 1s'; exit 1";

        assertThatThrownBy(() -> Revision.ofJar("HEAD", ClassPath.parse("a.jar").map(tree::resolve), command, cache)
                        .buildClassPath(terminal))
                .hasMessageContaining("cannot be built: Could not find a:b:1.;");
    }

    @Test
    void shouldRejectUnknownRevision() {
        for (String name : new String[] {"nosuch", "--help", "HEAD:README.md", ""}) {
            assertThatThrownBy(() -> Revision.find(name, tree, cache))
                    .as(name)
                    .isInstanceOf(TransportException.class)
                    .message()
                    .contains("is neither an existing jar nor a revision of this repository")
                    .hasLineCount(1);
        }
        assertThatThrownBy(() -> Revision.find("HEAD", directory, cache))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("is not a git working tree");
    }

    private static void assertOnlyJarAndLog(Path cacheDirectory) throws IOException {
        try (Stream<Path> remaining = Files.list(cacheDirectory)) {
            assertThat(remaining.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder("class-path", "command", "benchmarks.jar", "build.log");
        }
    }

    private void commit(String message, String file, String content) throws IOException, InterruptedException {
        Files.writeString(tree.resolve(file), content);
        git("add", "-A");
        git(
                "-c",
                "user.name=t",
                "-c",
                "user.email=t@example.org",
                "-c",
                "commit.gpgsign=false",
                "commit",
                "-qm",
                message);
    }

    private void git(String... arguments) throws IOException, InterruptedException {
        GitCommand.run(tree, arguments);
    }

    private String text() {
        return output.toString(StandardCharsets.UTF_8);
    }

    /** A main class that builds a revision in a separate process. */
    static final class BuildMain {
        private BuildMain() {}

        public static void main(String[] arguments) {
            Revision.find("HEAD", Path.of(arguments[0]), Path.of(arguments[1]))
                    .build(new Terminal(System.out, false, 80));
        }
    }
}
