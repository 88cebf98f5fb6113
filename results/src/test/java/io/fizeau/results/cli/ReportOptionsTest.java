package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.HistogramLogFixture;
import io.fizeau.results.RunFolderBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ReportOptionsTest {
    @TempDir
    private Path temp = Path.of("");

    private StringWriter out = new StringWriter();
    private StringWriter err = new StringWriter();

    @BeforeEach
    void setUp() {
        out = new StringWriter();
        err = new StringWriter();
    }

    @Test
    void shouldWriteReportOfLatestRunIntoItsFolder() {
        run("20260101T000000Z-old", "2026-01-01T00:00:00Z");
        final Path run = run("20260102T000000Z-new", "2026-01-02T00:00:00Z");

        assertThat(execute("show", "--html", "--runs", temp.toString())).isZero();

        assertThat(out.toString()).isEqualTo(run.resolve("report.html") + "\n");
        assertThat(err.toString()).isEmpty();
        assertThat(run.resolve("report.html")).content().startsWith("<!DOCTYPE html>");
    }

    @Test
    void shouldWriteToTheNamedFile() {
        final Path run = run("20260101T000000Z-old", "2026-01-01T00:00:00Z");
        final Path file = temp.resolve("page.html");

        assertThat(execute("show", "--html", run.toString(), "--out", file.toString()))
                .isZero();

        assertThat(out.toString()).isEqualTo(file + "\n");
        assertThat(file).exists();
        assertThat(run.resolve("report.html")).doesNotExist();
    }

    @Test
    void shouldWriteOnlyChartWithSvgOption() {
        final Path run = run("20260101T000000Z-old", "2026-01-01T00:00:00Z");

        assertThat(execute("show", run.toString(), "--svg")).isZero();

        assertThat(run.resolve("summary.svg"))
                .content()
                .startsWith("<svg ")
                .contains("p50 (lower is better)", "tcp-nio");
        assertThat(run.resolve("report.html")).doesNotExist();
    }

    @Test
    void shouldFollowSymlinkGivenAsOutput() throws IOException {
        final Path run = run("20260101T000000Z-old", "2026-01-01T00:00:00Z");
        final Path file = Files.writeString(temp.resolve("page.html"), "old");
        final Path link = Files.createSymbolicLink(temp.resolve("link.html"), file);

        assertThat(execute("show", "--html", run.toString(), "--out", link.toString()))
                .isZero();

        assertThat(link).isSymbolicLink();
        assertThat(file).content().startsWith("<!DOCTYPE html>");
    }

    @Test
    void shouldWriteTheComparisonIntoTheFolderOfTheCandidate() {
        run("20260101T000000Z-old", "2026-01-01T00:00:00Z");
        final Path run = run("20260102T000000Z-new", "2026-01-02T00:00:00Z");

        assertThat(execute(
                        "compare", "--html", "20260101T000000Z-old", "20260102T000000Z-new", "--runs", temp.toString()))
                .isZero();

        assertThat(run.resolve("comparison.html")).content().contains("allows no verdict");
    }

    @Test
    void shouldWriteReportAndReportTruncatedLog() throws IOException {
        final Path run = run("20260101T000000Z-old", "2026-01-01T00:00:00Z");
        final Path log = HistogramLogFixture.write(run, 0, "service", RunFolderBuilder.CLOSED, new long[] {1, 2, 3});
        final byte[] whole = Files.readAllBytes(log);
        Files.write(log, Arrays.copyOf(whole, whole.length - 5));

        assertThat(execute("show", "--html", run.toString())).isEqualTo(2);

        assertThat(err.toString())
                .isEqualTo("fizeau: histograms/000-service.hlog: is truncated: its last line is incomplete\n");
        assertThat(run.resolve("report.html")).exists();
    }

    @Test
    void shouldReportBadInputInOneLine() throws IOException {
        final Path truncated = Files.writeString(temp.resolve("half.json"), "[{");
        assertBadInput(truncated + ": is truncated: the JSON ends unexpectedly in line 1", truncated.toString());
        final Path empty = Files.createDirectory(temp.resolve("empty"));
        assertBadInput(
                empty + ": is not a run folder: it contains neither manifest.json nor jmh/*.json", empty.toString());
        final Path none = new RunFolderBuilder(temp.resolve("none")).write();
        assertBadInput(none.resolve("manifest.json") + ": lists no forks: nothing was measured", none.toString());
        final Path run = run("20260101T000000Z-old", "2026-01-01T00:00:00Z");
        final Path nowhere = temp.resolve("no/such/folder.html");
        assertBadInput(
                nowhere + ": cannot be written (NoSuchFileException); --out names another file",
                run.toString(),
                "--out",
                nowhere.toString());
    }

    private void assertBadInput(final String line, final String... arguments) {
        setUp();
        final String[] all = new String[arguments.length + 2];
        all[0] = "show";
        all[1] = "--html";
        System.arraycopy(arguments, 0, all, 2, arguments.length);
        assertThat(execute(all)).isEqualTo(2);
        assertThat(err.toString()).isEqualTo("fizeau: " + line + "\n");
        assertThat(out.toString()).isEmpty();
    }

    private Path run(final String name, final String startedAt) {
        final RunFolderBuilder builder = new RunFolderBuilder(temp.resolve(name)).transport("tcp-nio", "spinning");
        builder.manifest().put("startedAt", startedAt);
        return builder.closed(0, "tcp-nio", startedAt.hashCode() % 100 + 8_000).write();
    }

    private int execute(final String... arguments) {
        final CommandLine commandLine = ResultsCommand.commandLine();
        commandLine.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
        return commandLine.execute(arguments);
    }
}
