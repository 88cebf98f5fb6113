package io.fizeau.results.cli;

import static io.fizeau.results.cli.RunCommands.execute;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.ThreadMXBean;
import io.fizeau.results.StoredSuites;
import io.fizeau.results.cli.RunCommands.CliOutcome;
import io.fizeau.results.run.RunFile;
import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Malformed and hostile runs against every command that reads a run. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ci")
class UntrustedRunsIT {
    private static final String PRIVATE = "a file of the reader";
    private static final String MARKUP = "</script><img src=x onerror=alert(1)>\033[31m\n=1+1";

    @TempDir
    private Path temp;

    @TempDir
    private Path out;

    private RunContent content;
    private Path good;
    private Path victim;

    @BeforeEach
    void writeGoodRun() throws IOException {
        content = RunContent.sample(Path.of("src/test/runs/kinds"), 1, 1);
        good = RunContent.sample(Path.of("src/test/runs/kinds"), 1, 0)
                .submitted()
                .folder(temp.resolve("good"));
        victim = Files.writeString(temp.resolve("victim.txt"), PRIVATE);
    }

    static List<String> commands() {
        return RunCommands.names();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldReportSymlinksAndWriteNothing(String command) throws IOException {
        Path run = content.submitted().folder(temp.resolve("run"));
        Files.createSymbolicLink(run.resolve("manifest.json.tmp"), victim);
        Files.createSymbolicLink(run.resolve("parts/1"), good.resolve("parts/0"));
        List<String> before = snapshot();

        CliOutcome outcome = invoke(command, run);

        assertThat(snapshot()).isEqualTo(before);
        assertThat(outcome.status()).isLessThan(2);
        assertThat(outcome.errors())
                .singleElement()
                .asString()
                .endsWith("ignored manifest.json.tmp, parts/1 (symlink)");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldReportIgnoredZipEntries(String command) throws IOException {
        Path run = content.submitted()
                .renamed(name -> "r/" + name)
                .with("../slipped.txt", "x")
                .with("r/../../x", "x")
                .with("__MACOSX/r/jmh/._000.json", "x")
                .zip(temp.resolve("run.zip"));

        CliOutcome outcome = invoke(command, run);

        assertThat(outcome.status()).isLessThan(2);
        assertThat(String.join("\n", outcome.errors()))
                .hasLineCount(2)
                .contains("._000.json (desktop metadata)", "../slipped.txt, r/../../x (outside the run)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "./", "/", "r/", "r\\", "../r/", "results/runs/r/", "jmh/r/", "größe/"})
    void shouldReadTheLayoutsOfCommonZipTools(String prefix) throws IOException {
        Path run = content.with("jmh/", "")
                .renamed(name -> prefix + (prefix.contains("\\") ? name.replace('/', '\\') : name))
                .zip(temp.resolve("RUN.ZIP"));

        assertThat(execute("show", run, "--format", "csv")).isEqualTo(execute("show", good, "--format", "csv"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"suite-null", "bomb", "jmh-bomb", "two-runs", "duplicate", "nesting"})
    void shouldPrintOneErrorLineAndKeepTheGoodRun(String fault) throws IOException {
        String expected = switch (fault) {
            case "suite-null" -> {
                content.withManifest(manifest -> manifest.putArray("suites").addNull());
                yield "must be an object";
            }
            case "bomb" -> {
                content.with(RunContent.MANIFEST, "[" + "{},".repeat(1_000_000) + "{}]");
                yield "MiB of memory";
            }
            case "jmh-bomb" -> {
                content.with(
                        content.names("jmh/").get(0),
                        "[{\"primaryMetric\":{\"rawData\":[" + "[],".repeat(1_000_000) + "[]]}}]");
                yield "MiB of memory";
            }
            case "two-runs" -> {
                content = content.renamed(name -> "a/" + name).with("b/manifest.json", "{}");
                yield "contains 2 runs";
            }
            case "duplicate" -> {
                content.with("a/b", "1").with("a\\b", "2");
                yield "duplicate entry";
            }
            default -> {
                content.with(RunContent.MANIFEST, "[".repeat(100_000));
                yield "exceeds a limit: JSON may have 64 levels";
            }
        };
        // The same name must not displace the good run.
        Path bad = content.zip(Files.createDirectory(temp.resolve("bad")).resolve("good.zip"));

        for (String command : commands()) {
            CliOutcome outcome = invoke(command, bad);
            assertThat(outcome.status()).as(command).isEqualTo(2);
            assertThat(outcome.errors()).as(command).singleElement().asString().contains("bad/good");
            if (command.equals("export")) {
                assertThat(outcome.errors().get(0)).contains(expected);
                assertThat(outcome.out()).as(command).isNotEmpty();
            }
        }
        assertThat(out.resolve("runs.csv")).content().hasLineCount(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "parquet"})
    void shouldExportNothingOfARunThatFailsHalfway(String format) throws IOException {
        // Histograms are read on demand, after the first records of the run have been written.
        Path bad = content.folder(temp.resolve("bad"));
        try (RandomAccessFile sparse = new RandomAccessFile(
                bad.resolve(content.names("histograms/").get(0).replaceAll("-.*", "-big.hlog"))
                        .toFile(),
                "rw")) {
            sparse.setLength(3L << 30);
        }
        Path odd = content.withManifest(
                        manifest -> manifest.put("label", "\ud800").put("startedAt", "+1000000000-01-01T00:00:00Z"))
                .folder(temp.resolve("odd"));

        CliOutcome outcome = execute("export", good, bad, odd, "--format", format, "--out", out)
                .assertNoCrash();

        assertThat(outcome.errors()).singleElement().asString().contains("big.hlog: is larger than 2 GiB");
        String rows = format.equals("csv")
                ? Files.readString(out.resolve("rows.csv"))
                : execute("query", "--store", out, "--format", "csv", "SELECT * FROM rows")
                        .out();
        // CSV files name runs by label, and a store by folder.
        List<String> names = format.equals("csv") ? List.of("kinds good", "?") : List.of("good", "odd");
        assertThat(rows.lines().skip(1).map(line -> line.split(",", 2)[0]))
                .containsExactlyInAnyOrder(names.get(0), names.get(0), names.get(1), names.get(1));
    }

    @Test
    void shouldExportASubmittedRunAgainWhenAPartChanges() throws IOException {
        execute("export", good, "--out", out);
        assertThat(execute("export", good, "--out", out).out()).contains("1 unchanged");
        content.folder(good.resolve("parts/0/r"));
        assertThat(execute("export", good, "--out", out).out()).contains("1 run read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../outside.json", "link.json", "parent/outside.json", "ABSOLUTE"})
    void shouldNotReadAForkOutsideTheRun(String name) throws IOException {
        Path outside = Files.write(
                temp.resolve("outside.json"),
                content.bytes(content.names("jmh/").get(0)));
        Path run = content.withManifest(manifest -> manifest.path("forks")
                        .forEach(fork -> ((ObjectNode) fork).put("file", name.replace("ABSOLUTE", outside.toString()))))
                .folder(temp.resolve("run"));
        Files.createSymbolicLink(run.resolve("link.json"), outside);
        Files.createSymbolicLink(run.resolve("parent"), temp);

        assertThat(RunReader.read(run).rows())
                .isNotEmpty()
                .allMatch(row -> row.successfulForks().isEmpty());
    }

    @Test
    void shouldNotOpenPipes() throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/mkfifo")), "needs mkfifo");
        String fork = content.names("jmh/").get(0);
        content.files().remove(fork);
        Path run = content.folder(temp.resolve("run"));
        assertThat(new ProcessBuilder("/usr/bin/mkfifo", fork, "report.html")
                        .directory(run.toFile())
                        .start()
                        .waitFor())
                .isZero();

        assertThat(execute("show", "--html", run).errors())
                .anyMatch(line -> line.endsWith("report.html (not a regular file)"));
        assertThat(run.resolve("report.html")).isRegularFile();
    }

    @Test
    void shouldNotWriteThroughSymlinks() throws IOException {
        Path run = content.folder(temp.resolve("run"));
        for (String name : List.of("report.html", "comparison.html", "rows.csv", "../sent-report.html")) {
            Files.createSymbolicLink(run.resolve(name), victim);
        }
        Files.createSymbolicLink(run.resolve("store"), out);
        Files.createSymbolicLink(temp.resolve("run.zip"), out.resolve("dangling"));

        assertThat(List.of(
                        execute("show", "--html", run, "--out", run.resolve("report.html")),
                        execute("export", run, "--format", "csv", "--out", run),
                        execute("export", run, "--out", run.resolve("store/new")),
                        execute("export", "--format=zip", run, "--out", run.resolve("store/new.zip")),
                        execute("export", "--format=zip", run)))
                .extracting(CliOutcome::status)
                .containsOnly(2);
        assertThat(List.of(
                        execute("show", "--html", run),
                        execute("compare", "--html", good, run),
                        execute("show", "--html", content.zip(temp.resolve("sent.zip")))))
                .extracting(CliOutcome::status)
                .containsOnly(0);

        assertThat(victim).hasContent(PRIVATE);
        assertThat(out).isEmptyDirectory();
        assertThat(run.resolve("report.html")).content().startsWith("<!DOCTYPE html>");
    }

    @Test
    void shouldNotPackTheTargetOfASymlink() throws IOException {
        Path run = content.folder(temp.resolve("run"));
        Files.createSymbolicLink(run.resolve("notes.txt"), victim);

        invoke("export --format=zip", run);

        assertThat(RunFiles.open(out.resolve("packed.zip")).list(""))
                .extracting(RunFile::name)
                .isEqualTo(content.names(""));
    }

    @Test
    void shouldNotAllocateWhatAHistogramDeclares() throws IOException {
        byte[] header = ByteBuffer.allocate(40)
                .putInt(0x1c849313)
                .putInt(1 << 29)
                .putInt(0)
                .putInt(3)
                .putLong(1)
                .putLong(1L << 62)
                .putDouble(1)
                .array();
        String log = content.names("histograms/").stream()
                .filter(name -> name.endsWith("-service.hlog"))
                .findFirst()
                .orElseThrow();
        Path run = content.with(log, RunContent.interval(header)).zip(temp.resolve("run.zip"));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long beforeBytes = threads.getCurrentThreadAllocatedBytes();

        CliOutcome outcome = invoke("export", run);

        assertThat(threads.getCurrentThreadAllocatedBytes() - beforeBytes).isLessThan(1 << 29);
        assertThat(outcome.errors()).singleElement().asString().endsWith(log + ": interval 1 cannot be read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"good", "no-legend", "no-values", "markup"})
    void shouldValidateAndEscapeSuitesOfTheManifest(String variant) throws IOException {
        content.files()
                .replaceAll((name, bytes) -> new String(bytes, UTF_8)
                        .replaceAll("suite\\.\\w+Benchmark", "suite.OwnBenchmark")
                        .getBytes(UTF_8));
        String text = variant.equals("markup") ? MARKUP : "own heading";
        ObjectNode suite = RunContent.JSON.valueToTree(StoredSuites.ALL.get(0));
        suite.put("label", "../../own")
                .put("benchmark", "OwnBenchmark")
                .put("title", text)
                .put("legend", text);
        ArrayNode values =
                suite.putArray("columns").addObject().put("heading", text).putArray("metrics");
        if (!variant.equals("no-values")) {
            values.addPOJO(Metrics.P50).addPOJO(Metric.descriptive(text, text));
        }
        if (variant.equals("no-legend")) {
            suite.remove("legend");
        }
        Path run = content.withManifest(manifest -> manifest.put("label", MARKUP)
                        .put("startedAt", "../../x'--")
                        .putArray("suites")
                        .add(suite))
                .zip(temp.resolve("run.zip"));

        for (String command : commands()) {
            invoke(command, run);
        }

        CliOutcome shown = execute("show", run, "--full").assertNoCrash();
        assertThat(shown.status()).isZero();
        assertThat(shown.errors())
                .hasSize(variant.startsWith("no-") ? 1 : 0)
                .allMatch(line -> line.contains("ignored suite"));
        assertThat(shown.out().contains("own heading")).isEqualTo(variant.equals("good"));
        assertThat(out.resolve("report.html")).content().doesNotContain("<img src=x");
    }

    private CliOutcome invoke(String command, Path run) throws IOException {
        return RunCommands.invoke(command, run, good, out).assertNoCrash();
    }

    private List<String> snapshot() throws IOException {
        try (Stream<Path> files = Files.walk(temp)) {
            return files.sorted()
                    .map(Path::toFile)
                    .map(file -> file + " " + file.length() + " " + file.lastModified())
                    .toList();
        }
    }
}
