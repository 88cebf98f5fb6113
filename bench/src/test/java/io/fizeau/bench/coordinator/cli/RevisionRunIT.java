package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.runfolder.GitCommand;
import io.fizeau.results.cli.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A revision runs in its own built tree. The build copies prepared jars, and a settings file into {@code target}. */
class RevisionRunIT {
    private static final String BENCHMARKS = """
            static void spin(long ms) { for (long t = System.nanoTime(); System.nanoTime() - t < ms * 1_000_000; ) {} }
            static long read(String file) throws Exception { return Long.parseLong(java.nio.file.Files.readString(java.nio.file.Path.of(file))); }
            @State(Scope.Thread) public static class Tracked { long ms; @Setup public void setUp() throws Exception { ms = read("conf/work"); } }
            @State(Scope.Thread) public static class Built { long ms; @Setup public void setUp() throws Exception { ms = read(System.getProperty("dir") + "/" + new String("co") + "py"); } }
            @State(Scope.Thread) public static class Data { long ms; @Setup public void setUp() throws Exception { ms = read("data/sample"); } }
            @Benchmark public void tracked(Tracked work) { spin(work.ms); }
            @Benchmark @Fork(jvmArgsAppend = "-Ddir=target/built") public void built(Built work) { spin(work.ms); }
            @Benchmark public void absolute(Built work) { spin(work.ms); }
            @Benchmark public void data(Data work) { spin(work.ms); }
            @interface Input { String value(); }
            @Input("conf/work") public static class Annotated {}
            @Benchmark public Object annotated() { return new Annotated(); }
            @Benchmark @Fork(jvmArgsAppend = "-Ddir=my link") public void linked() {}
            @Benchmark public Object innocent() { return java.util.List.of("target", "src", "README.md", "pom.xml"); }
            """;

    @TempDir
    static Path jars;

    @TempDir
    Path directory;

    private Path repository;
    private String build;

    @BeforeAll
    static void compile() throws IOException {
        JmhJar.write(jars.resolve("bench.jar"), BENCHMARKS);
    }

    @BeforeEach
    void commitBaseline() throws Exception {
        repository = Files.createDirectory(directory.resolve("project"));
        build = "mkdir -p target/built && cp conf/work target/built/copy && cp " + jars.resolve("bench.jar")
                + " target";
        GitCommand.run(repository, "init", "-q");
        write(".gitignore", "target\ndata\n");
        write("data/sample", "1");
        commit("1");
    }

    @Test
    void shouldPassEqualTreesUnmeasuredUnlessThereAreLocalChanges() throws Exception {
        assertThat(run(ExitStatus.OK, "HEAD")).contains("Nothing was measured", "identical code");
        write("conf/work", "2");
        assertThat(run(ExitStatus.OK, "HEAD", "--dry-run")).contains("4 rounds").doesNotContain("A/A");
        assertThat(repository.resolve(".git/HEAD")).content().startsWith("ref:");
    }

    @Test
    @Tag("ci")
    void shouldSelectTheBenchmarksThatNameADifferingFile() throws Exception {
        Files.createSymbolicLink(repository.resolve("my link"), Path.of("conf"));
        commit("1");
        commit("10");

        assertThat(run(
                        ExitStatus.OK,
                        "HEAD~1",
                        "--affected",
                        "--dry-run",
                        "--",
                        "tracked|built|innocent|annotated|linked"))
                .contains(
                        "Affected: Demo.annotated: demo.Demo$Annotated may read conf/work",
                        "Affected: Demo.linked: a JVM option may refer to conf/work",
                        "Affected: Demo.built: a JVM option may refer to target/built/copy, which differs",
                        "Affected: Demo.tracked: demo.Demo$Tracked may read conf/work, which differs",
                        "Not measured: Demo.innocent");
    }

    @Tag("release")
    @ParameterizedTest
    @ValueSource(strings = {"tracked", "built", "absolute"})
    void shouldFailIfTheWorkIsInAFileOutsideTheJar(String benchmark) throws Exception {
        commit("10");
        String option = benchmark.equals("absolute") ? "-Ddir=" + repository.resolve("target/built") : "-Dother";

        assertThat(run(ExitStatus.FAILED, "HEAD~1", "--jvm-args=" + option, "--", benchmark))
                .contains("REGRESSED. 1 worse")
                .doesNotContain("forks failed");
        assertThat(GitCommand.run(repository, "status", "--porcelain")).isEmpty();
    }

    @Test
    @Tag("release")
    void shouldGiveTheCommandThatSharesUntrackedData() throws Exception {
        commit("1");

        Matcher advice = Pattern.compile("lacks the untracked path data: .* --build-command '(.*)'")
                .matcher(run(ExitStatus.INVALID, "HEAD~1", "--", "data"));

        assertThat(advice.find()).isTrue();
        build = advice.group(1);
        assertThat(run(ExitStatus.OK, "HEAD~1", "--threshold=100%", "--", "data"))
                .contains("PASSED");
    }

    /** Each commit also changes a source, a build file and documentation. */
    private void commit(String work) throws Exception {
        write("conf/work", work);
        for (String file : List.of("README.md", "pom.xml", "src/Lib.java", "src/site/changes.xml")) {
            write(
                    file,
                    (Files.exists(repository.resolve(file)) ? Files.readString(repository.resolve(file)) : "") + 'x');
        }
        GitCommand.run(repository, "add", "-A");
        GitCommand.run(
                repository,
                "-c",
                "user.name=t",
                "-c",
                "user.email=t@example.org",
                "-c",
                "commit.gpgsign=false",
                "commit",
                "-qm",
                work);
        assertThat(new ProcessBuilder("sh", "-c", build)
                        .directory(repository.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    private void write(String file, String content) throws IOException {
        Files.createDirectories(repository.resolve(file).getParent());
        Files.writeString(repository.resolve(file), content);
    }

    /** Runs the gate in the repository, which gets the cache and the run folders, as with a release. */
    private String run(int status, String revision, String... arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of(
                "run", "target/bench.jar", "--against", revision, "--build-command", build, "--fail-on-regression"));
        words.addAll(List.of(arguments));
        if (words.contains("--")) {
            words.addAll(List.of("-wi", "1", "-w", "100ms", "-i", "1", "-r", "150ms"));
        }
        Function<List<String>, ProcessBuilder> inRepository = command -> {
            ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command)).directory(repository.toFile());
            builder.command().add(1, "-Dfizeau.work=" + repository);
            // As in a git hook.
            builder.environment().put("GIT_DIR", repository.resolve(".git").toString());
            return builder;
        };
        try (FizeauProcess fizeau = FizeauProcess.start(directory, inRepository, words.toArray(String[]::new))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(status);
            return fizeau.out();
        }
    }
}
