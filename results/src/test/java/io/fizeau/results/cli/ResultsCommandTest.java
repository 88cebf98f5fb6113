package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.RunFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ResultsCommandTest {
    @TempDir
    private Path temp;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private Path runs;

    @BeforeEach
    void setUp() throws Exception {
        runs = Path.of(Objects.requireNonNull(getClass().getResource("/runs")).toURI());
    }

    @Test
    void shouldShowTheNewestRunWhenNoneIsNamed() {
        assertThat(execute("show", "--full", "--runs", runs.toString())).isZero();
        assertThat(out.toString()).startsWith("fixture: LOOPBACK, preset quick, complete, 2 rounds (throughput: 1)\n");
        assertThat(out.toString()).contains("aeron-ipc: no time for it in the 200 s of the preset");
        assertThat(out.toString()).endsWith("run       " + runs.resolve("20260102T030405Z-fixture") + "\n");
    }

    @Test
    void shouldFindARunByItsName() {
        assertThat(execute("show", "20260102T030405Z-fixture", "--runs", runs.toString(), "--format", "csv"))
                .isZero();
        assertThat(out.toString()).startsWith("label,complete,suite,");
    }

    @Test
    void shouldTakeTheLatestByTheTimeInItsName() throws IOException {
        Files.createDirectory(temp.resolve("20250101T000000Z-old"));
        Files.createDirectory(temp.resolve("20260101T000000Z-new"));
        Files.createDirectory(temp.resolve("zzz"));
        assertThat(RunResolver.resolve(temp, "latest")).isEqualTo(temp.resolve("20260101T000000Z-new"));
    }

    @Test
    void shouldReportBadInputInOneLine() throws IOException {
        assertBadInput(
                "fizeau: " + temp.resolve("none") + ": no such run folder or file",
                "show",
                temp.resolve("none").toString());
        assertBadInput("fizeau: " + temp + ": holds no run", "show", "--runs", temp.toString());
        final Path truncated = Files.writeString(temp.resolve("half.json"), "[{");
        assertBadInput(
                "fizeau: " + truncated + ": is truncated: the JSON ends unexpectedly in line 1",
                "show",
                truncated.toString());
        assertBadInput("fizeau: Unknown option '--colour'. See 'fizeau show --help'.", "show", "--colour");
        assertBadInput(
                "fizeau: Invalid value for option '--format': expected one of [TEXT, CSV, JSON, MARKDOWN] (case-insensitive)"
                        + " but was 'xml'. See 'fizeau show --help'.",
                "show",
                "--format",
                "xml");
    }

    @Test
    void shouldExitWithThreeIfStrictAndRowIsInvalid() {
        final RunFolderBuilder builder = new RunFolderBuilder(temp).transport("tcp-nio", "spinning");
        final String folder = builder.closed(0, "tcp-nio", 8000).write().toString();
        assertThat(execute("show", folder, "--strict")).isZero();
        builder.tck(0, "FAILED", "shouldKeepOrder").write();
        assertThat(execute("show", folder)).isZero();
        assertThat(execute("show", folder, "--strict")).isEqualTo(3);
        assertThat(out.toString()).contains("shouldKeepOrder");
    }

    @Test
    void shouldRejectARunWithAnotherSchema() {
        final RunFolderBuilder builder = new RunFolderBuilder(temp).transport("tcp-nio", "spinning");
        builder.closed(0, "tcp-nio", 8000).manifest().put("schema", "fizeau.manifest/99");
        assertBadInput(
                "fizeau: " + temp.resolve("manifest.json")
                        + ": has schema \"fizeau.manifest/99\", but this version reads only the released ones up to \""
                        + Manifest.SCHEMA + "\": use a newer Fizeau",
                "show",
                builder.write().toString());
    }

    @ParameterizedTest
    @CsvSource({
        "show --out x, --out requires --html or --svg",
        "show --html --format csv, --format cannot be combined with --html",
        "show --svg --html, --html cannot be combined with --svg",
        "show --progress --full, --full cannot be combined with --progress",
        "compare a b --open, --open requires --html",
        "compare a b --html --format csv, --format cannot be combined with --html",
        "export --format csv --prune, --prune requires --format parquet",
        "export a b --format zip, --format zip takes one run"
    })
    void shouldRejectAnOptionThatWouldHaveNoEffect(final String arguments, final String message) {
        assertThat(execute(arguments.split(" ", -1))).isEqualTo(ExitStatus.BAD_INPUT);
        assertThat(err.toString()).contains(message).hasLineCount(1);
    }

    @Test
    void shouldShowTheProgressOfASubmittedRunBeforeItHasResults() throws IOException {
        submit(2);

        assertThat(execute("show", temp.toString())).isZero();

        assertThat(out.toString()).startsWith("parts     0 of 2 complete");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void shouldShowTheProgressAndTheResultsOfAnIncompleteSubmittedRun() throws IOException {
        submit(2);
        measurePart(0);

        assertThat(execute("show", temp.toString())).isZero();

        assertThat(out.toString()).startsWith("parts     1 of 2 complete").contains("tcp-nio");
    }

    @Test
    void shouldReportTheCompletionOfASubmittedRunInTheExitStatus() throws IOException {
        submit(2);
        measurePart(0);
        assertThat(execute("show", temp.toString(), "--progress")).isEqualTo(ExitStatus.FAILED);
        measurePart(1);
        assertThat(execute("show", temp.toString(), "--progress")).isZero();
        assertThat(out.toString()).endsWith("parts     2 of 2 complete\n").doesNotContain("tcp-nio");
    }

    @Test
    void shouldKeepTheExperimentFileInAPackedRun() throws IOException {
        final Path run = measurePart(0);
        Files.writeString(run.resolve("experiment.yaml"), "suites: [roundtrip]\n");
        final Path zip = temp.resolve("packed.zip");

        assertThat(execute("export", run.toString(), "--format", "zip", "--out", zip.toString()))
                .isZero();

        assertThat(RunFiles.open(zip).file("experiment.yaml").readAllBytes())
                .asString()
                .isEqualTo("suites: [roundtrip]\n");
    }

    private void submit(final int parts) throws IOException {
        Files.writeString(temp.resolve("job.json"), "{\"parts\": " + parts + ", \"jobs\": []}");
    }

    private Path measurePart(final int part) {
        return new RunFolderBuilder(temp.resolve("parts/" + part + "/run"))
                .transport("tcp-nio", "spinning")
                .closed(0, "tcp-nio", 8000)
                .write();
    }

    private void assertBadInput(final String line, final String... args) {
        err.getBuffer().setLength(0);
        assertThat(execute(args)).isEqualTo(2);
        assertThat(err.toString()).isEqualTo(line + System.lineSeparator());
        assertThat(out.toString()).isEmpty();
    }

    private int execute(final String... args) {
        final CommandLine commandLine = ResultsCommand.commandLine();
        commandLine.setOut(new PrintWriter(out));
        commandLine.setErr(new PrintWriter(err));
        return commandLine.execute(args);
    }
}
