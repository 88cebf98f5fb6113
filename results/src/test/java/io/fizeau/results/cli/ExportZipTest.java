package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.HistogramLogFixture;
import io.fizeau.results.RunFolderBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code export --format zip}, and how the other commands handle packed runs. */
class ExportZipTest {
    private static final String BASE = "20260101T000000Z-base";
    private static final String CANDIDATE = "20260102T000000Z-mine";

    @TempDir
    private Path runs;

    @TempDir
    private Path scratch;

    private final StringWriter err = new StringWriter();

    @BeforeEach
    void writeRuns() throws IOException {
        run(BASE, "2026-01-01T00:00:00Z", 8_000);
        run(CANDIDATE, "2026-01-02T00:00:00Z", 9_000);
    }

    @Test
    void shouldProduceSameOutputAsForRunFolder() throws IOException {
        final String before = allOutputs();
        assertThat(before).contains("tcp-nio", "9.00 us", "histograms/001-service.hlog");

        pack(BASE);
        pack(CANDIDATE);

        assertThat(allOutputs()).isEqualTo(before);
    }

    @Test
    void shouldFindPackedRunsByNameLabelAndTime() throws IOException {
        final String newest = execute(0, "show", "--runs", runs.toString());
        pack(CANDIDATE);
        assertThat(execute(0, "show", "--runs", runs.toString())).isEqualTo(newest);
        assertThat(execute(0, "show", "--runs", runs.toString(), "mine")).isEqualTo(newest);
        assertThat(execute(0, "show", "--runs", runs.toString(), CANDIDATE)).isEqualTo(newest);
        assertThat(execute(0, "show", runs.resolve(CANDIDATE + ".zip").toString()))
                .isEqualTo(newest);
    }

    @Test
    void shouldWriteReportNextToPackedRun() throws IOException {
        pack(CANDIDATE);
        final Path page = runs.resolve(CANDIDATE + "-report.html");
        assertThat(execute(2, "show", "--html", "--runs", runs.toString())).contains(page.toString());
        assertThat(page).content().startsWith("<!DOCTYPE html>");
    }

    @Test
    void shouldCountRunOnceIfPackedAndUnpacked() throws IOException {
        final Path copy = scratch.resolve("copy.zip");
        execute(0, "export", "--format=zip", "--runs", runs.toString(), BASE, "--out", copy.toString());
        execute(2, "compare", runs.resolve(BASE).toString(), copy.toString());
        assertThat(err.toString()).contains("is the same run as");

        execute(0, "export", "--format=zip", "--runs", runs.toString(), BASE);
        err.getBuffer().setLength(0);
        final String tables = scratch.resolve("tables").toString();
        assertThat(execute(0, "export", "--runs", runs.toString(), "--format", "csv", "--out", tables))
                .contains("2 runs read");
        assertThat(execute(0, "export", runs.resolve(BASE).toString(), copy.toString(), "--out", tables + "2"))
                .contains("1 run read");
        assertThat(err.toString()).contains("copy.zip: skipped as a duplicate of " + BASE);
    }

    @Test
    void shouldExcludeDerivedFilesAndPackReproducibly() throws IOException {
        final Path first = scratch.resolve("a/run.zip");
        final Path second = scratch.resolve("b/run.zip");
        Files.createDirectories(first.getParent());
        Files.createDirectories(second.getParent());
        execute(0, "export", "--format=zip", runs.resolve(BASE).toString(), "--out", first.toString());
        Files.writeString(runs.resolve(BASE).resolve("jmh.log"), "console");
        Files.writeString(runs.resolve(BASE).resolve("report.html"), "page");
        execute(0, "export", "--format=zip", runs.resolve(BASE).toString(), "--out", second.toString());
        assertThat(second).hasSameBinaryContentAs(first);
    }

    @Test
    void shouldNotOverwriteFileOrPackSingleFile() throws IOException {
        final Path existing = Files.writeString(scratch.resolve("there.zip"), "mine");
        execute(2, "export", "--format=zip", runs.resolve(BASE).toString(), "--out", existing.toString());
        assertThat(err.toString()).contains("there.zip: already exists; remove it, or name another file with --out");
        assertThat(existing).hasContent("mine");

        execute(
                2,
                "export",
                "--format=zip",
                runs.resolve(BASE).toString(),
                "--out",
                scratch.resolve("run").toString());
        assertThat(err.toString()).contains("must end in .zip");

        execute(
                2,
                "export",
                "--format=zip",
                runs.resolve(BASE).resolve("jmh/000.json").toString());
        assertThat(err.toString()).contains("is a single file");
        assertThat(scratch.toFile().list()).containsExactly("there.zip");
    }

    @Test
    void shouldReadZipWithoutTopLevelDirectory() throws IOException {
        final Path file = scratch.resolve("bare.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (final String name : List.of("manifest.json", "jmh/000.json")) {
                zip.putNextEntry(new ZipEntry(name));
                Files.copy(runs.resolve(BASE).resolve(name), zip);
            }
        }
        assertThat(execute(0, "show", file.toString())).contains("8.00 us", "jmh/001.json: no such file");
    }

    @Test
    void shouldReportCorruptZipInOneLine() throws IOException {
        final Path intact = scratch.resolve("whole.zip");
        execute(0, "export", "--format=zip", runs.resolve(BASE).toString(), "--out", intact.toString());
        final byte[] bytes = Files.readAllBytes(intact);
        // The local header of the first file is 30 bytes and its name; its content follows.
        for (int at = 100; at < 110; at++) {
            bytes[at] ^= 0x10;
        }
        assertRejected("changed.zip", bytes, "is a corrupt or unsupported ZIP file");
        assertRejected("half.zip", Arrays.copyOf(bytes, bytes.length / 2), "is a corrupt or unsupported ZIP file");
        assertRejected("text.zip", "text".getBytes(StandardCharsets.UTF_8), "is a corrupt or unsupported ZIP file");
        assertRejected("run.jar", bytes, "is neither JSON nor a *.zip file");
        assertRejected("outside.zip", zip("../readme.txt", 1), "ignored ../readme.txt (outside the run)");
        assertRejected("bomb.zip", zip("bomb/manifest.json", 100 << 20), "more than 300 times its size");
        assertRejected("other.zip", zip("other/readme.txt", 1), "other: is not a run folder");
    }

    private void assertRejected(final String name, final byte[] content, final String expectedMessage)
            throws IOException {
        err.getBuffer().setLength(0);
        execute(2, "show", Files.write(scratch.resolve(name), content).toString());
        assertThat(err.toString())
                .contains(name.replace(".zip", ""), expectedMessage)
                .doesNotContain("Exception")
                .hasLineCount(1);
    }

    private static byte[] zip(final String name, final int length) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(new byte[length]);
        }
        return bytes.toByteArray();
    }

    /** Returns the output of every command for both runs, including the written reports and tables. */
    private String allOutputs() throws IOException {
        err.getBuffer().setLength(0);
        final String base = runs.resolve(BASE).toString();
        final String candidate = runs.resolve(CANDIDATE).toString();
        final Path page = scratch.resolve("page.html");
        final Path tables = scratch.resolve("tables");
        final StringBuilder outputs = new StringBuilder()
                .append(execute(0, "show", candidate))
                .append(execute(0, "compare", base, candidate))
                .append(execute(2, "show", "--html", candidate, "--out", page.toString()))
                .append(Files.readString(page))
                .append(execute(2, "compare", "--html", base, candidate, "--out", page.toString()))
                .append(Files.readString(page))
                .append(execute(0, "export", "--runs", runs.toString(), "--format", "csv", "--out", tables.toString()));
        for (final String table : List.of("runs", "rows", "forks", "percentiles")) {
            outputs.append(Files.readString(tables.resolve(table + ".csv")));
        }
        // Whether an export reports its progress depends on the clock.
        return outputs.append(err.toString().replaceAll("read \\d+ of \\d+ runs\\R", ""))
                .toString();
    }

    /** Writes a run with two closed-loop forks that have a histogram log. The second log is truncated. */
    private void run(final String name, final String startedAt, final double p50Ns) throws IOException {
        final RunFolderBuilder builder =
                new RunFolderBuilder(runs.resolve(name)).transport("tcp-nio", "spinning", "reliable");
        builder.manifest().put("startedAt", startedAt);
        builder.closed(0, "tcp-nio", p50Ns).closed(1, "tcp-nio", p50Ns);
        for (int round = 0; round < 3; round++) {
            builder.openLoop(round, "tcp-nio", "10k", 10_000, 10_000, 0, p50Ns, 2 * p50Ns);
        }
        final Path folder = builder.write();
        for (int fork = 0; fork < 2; fork++) {
            final Path log = HistogramLogFixture.write(
                    folder, fork, "service", RunFolderBuilder.CLOSED, new long[] {(long) p50Ns, (long) p50Ns + 100});
            if (fork == 1) {
                final byte[] intact = Files.readAllBytes(log);
                Files.write(log, Arrays.copyOf(intact, intact.length - 5));
            }
        }
    }

    /** Packs a run and removes its folder. */
    private void pack(final String name) throws IOException {
        final Path folder = runs.resolve(name);
        assertThat(execute(0, "export", "--format=zip", folder.toString()))
                .startsWith("packed    " + folder + ".zip (");
        Files.move(folder, scratch.resolve(name));
    }

    private String execute(final int status, final String... arguments) {
        final StringWriter out = new StringWriter();
        assertThat(ResultsCommand.commandLine()
                        .setOut(new PrintWriter(out))
                        .setErr(new PrintWriter(err))
                        .execute(arguments))
                .as("%s: %s", String.join(" ", arguments), err)
                .isEqualTo(status);
        return out.toString();
    }
}
