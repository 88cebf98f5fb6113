package io.fizeau.results.artifact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArtifactGeneratorTest {
    private static final String QUICK =
            "{\"name\": \"quick\", \"description\": \"a look\", \"short\": {\"minutes\": 2, \"command\": [\"run\", \"--rounds\", \"3\","
                    + " \"--\", \"-i\", \"1\"]}, \"full\": {\"minutes\": 90, \"command\": [\"run\"]}}";
    private static final String SIZES =
            "{\"name\": \"sizes\", \"description\": \"sizes\", \"short\": {\"minutes\": 3, \"command\": [\"run\"]},"
                    + " \"full\": {\"minutes\": 9, \"command\": [\"run\"]}}";
    private static final String PAIR = "{\"name\": \"pair\", \"description\": \"two variants\","
            + " \"short\": {\"minutes\": 1, \"command\": [\"run\"]}}";

    @TempDir
    private Path temp;

    private final StringWriter out = new StringWriter();
    private FakeWorkingTree tree;

    @BeforeEach
    void setUp() {
        tree = new FakeWorkingTree(temp.resolve("tree"));
    }

    @Test
    void shouldReplaceOldRunAndExcludeDerivedFiles() throws IOException {
        tree.plan(QUICK).reference("quick", 8_000, 9_000);
        tree.write("results/reference/quick/old.txt", "");
        final FakeCommandRunner runner = runner(command -> {
            final Path runFolder = out(command).resolve("20260101T000000Z-quick");
            FakeWorkingTree.closed(runFolder, 5_000, 6_000, 6_100);
            write(runFolder.resolve("jmh.log"));
            write(runFolder.resolve("histograms/000-service.hlog"));
            return new CommandExit(0, "");
        });

        assertThat(generate(runner)).isTrue();

        final Path reference = tree.root().resolve("results/reference/quick");
        assertThat(reference).doesNotExist();
        assertThat(tree.root().resolve("results/replaced")).isDirectoryRecursivelyContaining("glob:**/quick/old.txt");
        assertThat(out.toString()).contains("the unpacked folder was moved to ");
        assertThat(reference.resolveSibling("quick.zip")).isRegularFile();
        final Run run = RunReader.read(reference);
        assertThat(run.rows().get(0).forks()).hasSize(2);
        assertThat(run.files().contains("old.txt")).isFalse();
        assertThat(run.files().contains("jmh.log")).isFalse();
        assertThat(run.files().contains("histograms/000-service.hlog")).isTrue();
        assertThat(runner.commands.get(0))
                .isEqualTo("fizeau run --rounds 3 --redact --label quick --out results/target/artifact/quick -- -i 1");
    }

    @Test
    void shouldPrintEstimatedDurationFirst() throws IOException {
        tree.plan(QUICK + "," + SIZES);
        generate(runner(command -> new CommandExit(2, "")));
        assertThat(out.toString()).startsWith("artifact, profile short: 2 runs, about 5 min");
    }

    @Test
    void shouldKeepOldRunAndContinueAfterFailure() throws IOException {
        tree.plan(QUICK + "," + SIZES).reference("quick", 8_000, 9_000);
        final String old = tree.read("results/reference/quick/manifest.json");

        assertThat(generate(runner(command -> {
                    if (FakeCommandRunner.option(command, "--label").equals("quick")) {
                        return new CommandExit(CommandExit.TIMED_OUT, "");
                    }
                    FakeWorkingTree.closed(out(command).resolve("x-sizes"), 5_000, 6_000);
                    return new CommandExit(0, "");
                })))
                .isFalse();

        assertThat(tree.read("results/reference/quick/manifest.json")).isEqualTo(old);
        assertThat(tree.root().resolve("results/reference/sizes.zip")).exists();
        assertThat(out.toString())
                .contains("quick: FAILED, it timed out without output; the old one is kept")
                .contains("sizes: measured in ");
    }

    @Test
    void shouldRejectIncompleteRunAndFailedForks() throws IOException {
        tree.plan(QUICK + "," + SIZES);
        assertThat(generate(runner(command -> {
                    final String name = FakeCommandRunner.option(command, "--label");
                    final RunFolderBuilder run =
                            new RunFolderBuilder(out(command).resolve("x-" + name));
                    run.closed(0, "tcp-nio", 8_000);
                    if (name.equals("quick")) {
                        run.incomplete("interrupted").write();
                        return new CommandExit(0, "");
                    }
                    run.failed(1, RunFolderBuilder.CLOSED, "tcp-nio", "no answer")
                            .write();
                    return new CommandExit(1, "");
                })))
                .isFalse();
        assertThat(out.toString())
                .contains("quick: FAILED, the run is incomplete: interrupted")
                .contains("sizes: FAILED, 1 of 2 forks failed");
        assertThat(tree.root().resolve("results/reference/quick.zip")).doesNotExist();
    }

    @Test
    void shouldRejectRunThatContainsLocalPath() throws IOException {
        tree.plan(QUICK);
        generate(runner(command -> {
            final RunFolderBuilder run = new RunFolderBuilder(out(command).resolve("x-quick"));
            run.closed(0, "tcp-nio", 8_000).note("jar", tree.root() + "/bench/target/benchmarks.jar");
            run.write();
            return new CommandExit(0, "");
        }));
        assertThat(out.toString()).contains("quick: FAILED, manifest.json contains the local path " + tree.root());
    }

    @Test
    void shouldNotModifyTreeUntilLastRunCompletes() throws IOException {
        tree.plan(QUICK + "," + SIZES).reference("quick", 8_000, 9_000);
        final String old = tree.read("results/reference/quick/manifest.json");
        assertThat(generate(runner(command -> {
                    final String name = FakeCommandRunner.option(command, "--label");
                    assertThat(tree.read("results/reference/quick/manifest.json"))
                            .isEqualTo(old);
                    FakeWorkingTree.closed(out(command).resolve("x-" + name), 5_000, 6_000, 6_100);
                    return new CommandExit(0, "");
                })))
                .isTrue();
        assertThat(readPacked("quick", "manifest.json")).isNotEqualTo(old);
    }

    @Test
    void shouldGenerateOnlySelectedRunsAndRejectUnknownNames() throws IOException {
        tree.plan(QUICK + "," + SIZES);
        final FakeCommandRunner runner = runner(command -> new CommandExit(2, ""));
        new ArtifactGenerator(tree.root(), runner, new PrintWriter(out), () -> 0)
                .generate(ArtifactProfile.SHORT, List.of("sizes"), Double.NaN);
        assertThat(runner.commands.stream().filter(call -> call.startsWith("fizeau run")))
                .hasSize(1);
        assertThatThrownBy(() -> new ArtifactGenerator(tree.root(), runner, new PrintWriter(out), () -> 0)
                        .generate(ArtifactProfile.SHORT, List.of("siezs"), Double.NaN))
                .isInstanceOf(ResultsException.class)
                .hasMessageContaining("--only siezs")
                .hasMessageContaining("it has quick, sizes");
    }

    @Test
    void shouldReportMissingProfile() {
        tree.plan(PAIR);
        assertThatThrownBy(
                        () -> PlannedRun.read(tree.root().resolve("results/reference/plan.json"), ArtifactProfile.FULL))
                .hasMessageContaining("plan.json: run pair has no command for the profile full");
    }

    @Test
    void shouldRefreshTablesAndKeepThoseWhoseCommandFails() throws IOException {
        tree.plan("");
        final String page = """
                a
                <!-- fizeau: show results/reference/quick -->
                %s<!-- /fizeau -->
                b
                <!-- fizeau: show gone -->
                kept
                <!-- /fizeau -->
                c
                """;
        tree.write("README.md", page.formatted("```text\nold\n```\n"));
        tree.write("docs/page.md", "nothing of it here\n");

        assertThat(generate(runner(command -> command.contains("gone")
                        ? new CommandExit(2, "")
                        : new CommandExit(0, "costs $1 \\ and more\n\n"))))
                .isFalse();

        assertThat(tree.read("README.md")).isEqualTo(page.formatted("```text\ncosts $1 \\ and more\n```\n"));
        assertThat(out.toString())
                .contains("README.md: show gone: FAILED, it exited with status 2; the old table is kept");
    }

    @Test
    void shouldInsertOnlySelectedSection() throws IOException {
        tree.plan("");
        final String page = """
                <!-- fizeau: show quick | part %s -->
                %s<!-- /fizeau -->
                """;
        tree.write("README.md", page.formatted("2", "old\n"));
        tree.write("docs/transports/tcp.md", page.formatted("4", "kept\n"));

        assertThat(generate(runner(command -> new CommandExit(0, "head\n\ntable\n  row\n\nlegend\n"))))
                .isFalse();

        assertThat(tree.read("README.md")).isEqualTo(page.formatted("2", "```text\ntable\n  row\n```\n"));
        assertThat(tree.read("docs/transports/tcp.md")).isEqualTo(page.formatted("4", "kept\n"));
        assertThat(out.toString()).contains("it printed nothing to show; the old table is kept");
    }

    @Test
    void shouldRegenerateFiguresAndCurves() throws IOException {
        tree.plan("");
        final FakeCommandRunner runner = runner(command -> new CommandExit(0, ""));
        assertThat(generate(runner)).isTrue();
        assertThat(runner.commands)
                .anyMatch(call -> call.equals("run.sh --figures docs/figures"))
                .anyMatch(call -> call.startsWith("mvnw") && call.contains("-Dfizeau.curves=docs/reliability"));
    }

    private String readPacked(final String run, final String file) throws IOException {
        return new String(
                RunFiles.open(tree.root().resolve("results/reference/" + run + ".zip"))
                        .file(file)
                        .readAllBytes(),
                StandardCharsets.UTF_8);
    }

    private boolean generate(final CommandRunner runner) throws IOException {
        return new ArtifactGenerator(tree.root(), runner, new PrintWriter(out), () -> 0)
                .generate(ArtifactProfile.SHORT, List.of(), Double.NaN);
    }

    /** Returns a runner that passes run and table commands to the handler. Figure and curve commands succeed. */
    private static FakeCommandRunner runner(final Function<List<String>, CommandExit> handler) {
        return new FakeCommandRunner(command ->
                command.get(0).endsWith("notebooks/run.sh") || command.get(0).endsWith("mvnw")
                        ? new CommandExit(0, "")
                        : handler.apply(command));
    }

    private Path out(final List<String> command) {
        return tree.root().resolve(FakeCommandRunner.option(command, "--out"));
    }

    private void write(final Path file) {
        tree.write(tree.root().relativize(file).toString(), "x");
    }
}
