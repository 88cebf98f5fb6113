package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.generate.RunGenerator;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class CompareCommandTest {
    @TempDir
    private Path temp;

    private StringWriter out = new StringWriter();
    private StringWriter err = new StringWriter();

    /** Runs a command. The runs alternate between the sides base and new. */
    private int execute(final String command, final List<Path> runs, final String... options) {
        out = new StringWriter();
        err = new StringWriter();
        final List<String> args = new ArrayList<>(List.of(command));
        for (int i = 0; i < runs.size(); i++) {
            args.add((i % 2 == 0 ? "base=" : "new=") + runs.get(i));
        }
        args.addAll(List.of(options));
        return ResultsCommand.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(args.toArray(String[]::new));
    }

    @Test
    void shouldNotGateOnTheSearchStepsOfASweep() {
        List<Path> runs = List.of(Path.of("src/test/runs/sweep.zip"), Path.of("src/test/runs/quick.zip"));

        assertThat(execute("compare", runs, "--fail-on-regression")).isEqualTo(2);
        assertThat(err.toString()).contains("does not apply to a sweep");
    }

    private List<Path> runs(final double ratio) {
        return runs(12, ratio);
    }

    private List<Path> runs(final int rows, final double ratio) {
        return new RunGenerator(7)
                .rows(rows)
                .forks(4)
                .spread(0.005)
                .buckets(20)
                .ratio(ratio)
                .writeRuns(temp.resolve(rows + "-" + ratio), 3);
    }

    private Path run(final String name, final long seed, final double ratio) {
        return new RunGenerator(seed)
                .rows(1)
                .buckets(20)
                .ratio(ratio)
                .start(Instant.ofEpochSecond(1_800_000_000 + seed))
                .write(temp.resolve(name));
    }

    @Test
    void shouldNotExitAsARegressionAfterAJvmError() {
        final List<Path> runs = runs(1);
        final PrintWriter failing = new PrintWriter(out) {
            @Override
            public void write(final String text, final int offset, final int length) {
                throw new StackOverflowError("injected");
            }
        };

        assertThat(ResultsCommand.commandLine()
                        .setOut(failing)
                        .setErr(new PrintWriter(err))
                        .execute("compare", runs.get(0).toString(), runs.get(1).toString()))
                .isEqualTo(ExitStatus.INTERNAL_ERROR);
    }

    @Test
    void shouldListTheWorstComparisonsFirst() {
        assertThat(execute("compare", runs(2))).isZero();
        final List<String> lines = out.toString().lines().toList();
        assertThat(lines).hasSizeLessThan(65).allMatch(line -> line.length() <= 100);
        assertThat(lines)
                .filteredOn(line -> line.matches(".* (p50|p99) .* (slower|worse) \\(.*"))
                .hasSize(14);
        assertThat(out.toString())
                .contains("3 and 3 runs")
                .contains("differs   build.gitCommit: 0123456789abcdef -> 89abcdef01234567")
                .contains("--all shows them");
        assertThat(execute("compare", runs(2), "--all")).isZero();
        assertThat(out.toString()).doesNotContain("--all shows them");
        assertThat(verdicts(out.toString()))
                .hasSize(3 * 12)
                .startsWith("slower")
                .endsWith("same");
    }

    private static List<String> verdicts(final String text) {
        return text.lines()
                .filter(line -> line.matches("  (p50|p99|client:alloc.norm) .*"))
                .map(line -> line.replaceFirst(".* ", ""))
                .toList();
    }

    @Test
    void shouldResolveLabelToNewestRun() {
        run("20260101T000000Z-before", 1, 1);
        run("20260102T000000Z-before", 2, 1);
        run("20260103T000000Z-before-that", 3, 1);
        run("20260101T000000Z-after", 4, 1);
        assertThat(execute(
                        "compare",
                        List.of(Path.of("before"), Path.of("after")),
                        "--runs",
                        temp.toString(),
                        "--format=json"))
                .isZero();
        assertThat(out.toString()).containsSubsequence("20260102T000000Z-before\"", "20260101T000000Z-after\"");
    }

    @Test
    void shouldFailOnARegressionOnlyWhenAsked() {
        final List<Path> worse = runs(1.3);
        assertThat(execute("compare", worse)).isZero();
        assertThat(execute("compare", worse, "--fail-on-regression")).isEqualTo(1);
        final List<Path> swapped =
                List.of(worse.get(1), worse.get(0), worse.get(3), worse.get(2), worse.get(5), worse.get(4));
        assertThat(execute("compare", swapped, "--fail-on-regression")).isZero();
        // A threshold larger than the regression.
        assertThat(execute("compare", worse, "--fail-on-regression", "--threshold", "100%"))
                .isZero();
    }

    @Test
    void shouldNotPassGateWithoutAnyVerdict() {
        final List<Path> runs = List.of(run("a", 1, 1), run("b", 2, 1));
        assertThat(execute("compare", runs)).isZero();
        assertThat(out.toString()).contains("allows no verdict");
        assertThat(execute("compare", runs, "--fail-on-regression")).isEqualTo(3);
        assertThat(err.toString()).startsWith("Regression gate: UNDECIDED. 0 worse, 1 undecided, 0 passed");
    }

    @Test
    void shouldNotPassGateWithMissingRow() {
        final List<Path> few = runs(1, 1);
        final List<Path> many = runs(2, 1);
        final List<Path> lost = List.of(many.get(0), few.get(1), many.get(2), few.get(3));
        assertThat(execute("compare", lost)).isZero();
        assertThat(out.toString()).contains("one side  only in base: aeron-udp");
        assertThat(execute("compare", lost, "--fail-on-regression", "--metric", "p50"))
                .isEqualTo(3);
        assertThat(err.toString()).contains("Undecided: aeron-udp: p50: only the baseline has a value.");
    }

    @Test
    void shouldNotPassGateIfOneComparisonHasNoVerdict() throws IOException {
        final List<Path> runs = runs(2, 1);
        // In the candidate, the second row has the allocation metric in only one fork per run.
        for (final Path candidate : List.of(runs.get(1), runs.get(3), runs.get(5))) {
            for (int fork = 3; fork < 8; fork += 2) {
                final Path file = candidate.resolve(String.format(Locale.ROOT, "jmh/%03d.json", fork));
                Files.writeString(file, Files.readString(file).replace("client:alloc.norm", "other:alloc.norm"));
            }
        }
        assertThat(execute("compare", runs, "--metric", "client:alloc.norm")).isZero();
        assertThat(execute("compare", runs, "--metric", "client:alloc.norm", "--fail-on-regression"))
                .isEqualTo(3);
        assertThat(err.toString())
                .contains("Undecided: aeron-udp: client allocation: a verdict needs 4 rounds.")
                .hasLineCount(2);
    }

    /** Writes two runs per side, each with six rounds of one row. The candidate's forks cycle through histograms. */
    private List<Path> runs(final String baseHistogram, final String... candidateHistograms) {
        final List<Path> runs = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            final RunFolderBuilder run =
                    new RunFolderBuilder(temp.resolve("run" + i)).transport("tcp-nio", "spinning", "reliable");
            run.manifest().put("label", "run" + i);
            for (int round = 0; round < 6; round++) {
                final String candidateHistogram = candidateHistograms[round % candidateHistograms.length];
                run.closed(round, "tcp-nio", "32", i % 2 == 0 ? baseHistogram : candidateHistogram);
            }
            runs.add(run.write());
        }
        return runs;
    }

    @Test
    void shouldFailAGateWhereHalfOfTheForksAreSlowAndHaveFewMessages() {
        final String fast = "[[20000, 1950], [59000, 50]]";
        final List<Path> runs = runs(fast, fast, "[[20000, 120], [1e8, 30]]");
        assertThat(execute("compare", runs, "--fail-on-regression")).isEqualTo(1);
        assertThat(out.toString()).containsPattern("p50 .*same").containsPattern("p99 +59.0 us +100 ms .*slower");
    }

    @Test
    void shouldFailAGateWhereTheCandidateHasTooFewMessagesForAPercentileOfTheBase() {
        final List<Path> runs = runs("[[20000, 1950], [59000, 50]]", "[[20000, 60], [59000, 3]]");
        assertThat(execute("compare", runs, "--fail-on-regression", "--metric=p50,p99"))
                .isEqualTo(3);
        assertThat(out.toString()).containsPattern("p99 +59.0 us +~59.0 us .*unclear");
        assertThat(err.toString())
                .contains("p99: ~59.0 us is uncertain: fewer than ten")
                .hasLineCount(2);
        assertThat(execute("compare", runs, "--fail-on-regression")).isZero();
        assertThat(err.toString()).contains("PASSED", "required only if --metric names them: p99");
    }

    /** Writes a six-fork result file in the format of JMH before 1.36. */
    private Path olderJmhFile(final String name, final String mode, final double ns, final String secondary)
            throws IOException {
        final StringBuilder forks = new StringBuilder();
        for (int fork = 0; fork < 6; fork++) {
            forks.append(fork == 0 ? "[" : ", [").append(ns + fork / 100.0).append(']');
        }
        return Files.writeString(
                temp.resolve(name),
                "[{\"benchmark\": \"p.B.one\", \"mode\": \"" + mode + "\", \"threads\": 1, \"forks\": 6,"
                        + " \"primaryMetric\": {\"score\": " + ns + ", \"scoreUnit\": \"ns/op\", \"rawData\": [" + forks
                        + "]}, \"secondaryMetrics\": {" + secondary + "}}]");
    }

    private int gate(final Path base, final Path moreBase, final Path candidate, final Path moreCandidate) {
        return execute("compare", List.of(base, candidate, moreBase, moreCandidate), "--fail-on-regression");
    }

    @Test
    void shouldFailAGateOnAllocationUnderTheLabelOfAnOlderJmh() throws IOException {
        final String bytes = "\"\u00b7gc.alloc.rate.norm\": {\"score\": %1$s, \"scoreUnit\": \"B/op\", \"rawData\":"
                + " [[%1$s], [%1$s], [%1$s], [%1$s], [%1$s], [%1$s]]}";
        assertThat(gate(
                        olderJmhFile("a", "avgt", 100, String.format(bytes, "48.01")),
                        olderJmhFile("b", "avgt", 100.1, String.format(bytes, "48.02")),
                        olderJmhFile("c", "avgt", 100.2, String.format(bytes, "96.01")),
                        olderJmhFile("d", "avgt", 100.3, String.format(bytes, "96.02"))))
                .isEqualTo(1);
        assertThat(out.toString()).containsPattern("gc.alloc.rate.norm +48.0 B +96.0 B +2.0x higher");
    }

    @Test
    void shouldExportAnAllocationBelowTheFloorAsMeasured() throws IOException {
        final String bytes = "\"gc.alloc.rate.norm\": {\"score\": 0.25, \"scoreUnit\": \"B/op\", \"rawData\":"
                + " [[0.25], [0.25], [0.25], [0.25], [0.25], [0.25]]}";
        execute(
                "compare",
                List.of(
                        olderJmhFile("a", "avgt", 100, bytes),
                        olderJmhFile("b", "avgt", 100.1, bytes),
                        olderJmhFile("c", "avgt", 100.2, bytes),
                        olderJmhFile("d", "avgt", 100.3, bytes)),
                "--metric",
                "gc.alloc.rate.norm",
                "--format",
                "csv");
        assertThat(out.toString()).contains("B/op,lower,0.25,0.25,0.25,0.25,0.25,0.25,");
    }

    @Test
    void shouldFailAGateOnSamplesWithoutAHistogramByTheirMean() throws IOException {
        assertThat(gate(
                        olderJmhFile("a", "sample", 100, ""),
                        olderJmhFile("b", "sample", 101, ""),
                        olderJmhFile("c", "sample", 300, ""),
                        olderJmhFile("d", "sample", 303, "")))
                .isEqualTo(1);
        assertThat(out.toString()).containsPattern("mean +101 ns +302 ns +3.0x slower");
    }

    @Test
    void shouldReportRowWithoutValuesAndFailGate() throws IOException {
        final List<Path> runs = runs(2, 1);
        for (final Path side : runs) {
            for (int fork = 1; fork < 20; fork += 2) {
                final Path file = side.resolve(String.format("jmh/%03d.json", fork));
                if (Files.exists(file)) {
                    final String text = Files.readString(file);
                    Files.writeString(
                            file,
                            text.substring(0, text.indexOf("\"primaryMetric\""))
                                    + "\"primaryMetric\": {\"score\": \"NaN\", \"scoreUnit\": \"ns/op\", \"rawData\":"
                                    + " [[\"NaN\"]]}, \"secondaryMetrics\": {}}]");
                }
            }
        }
        assertThat(execute("compare", runs, "--fail-on-regression")).isEqualTo(3);
        assertThat(err.toString()).contains("Undecided: aeron-udp: p50: the row is invalid.");
    }

    @Test
    void shouldCompareSeveralRunsAndReportUnreadableOne() throws IOException {
        final List<Path> first = List.of(run("a", 1, 1), run("b", 2, 2));
        final Path truncated = Files.writeString(temp.resolve("half.json"), "[{\"benchmark\": ");
        final String[] more = {"base=" + run("c", 3, 1.01), "new=" + run("d", 4, 2.02), "--metric", "p50"};
        assertThat(execute("compare", first, more)).isZero();
        assertThat(out.toString()).contains("2 and 2 runs as the samples");
        final List<String> withBroken = new ArrayList<>(List.of(more));
        withBroken.add("base=" + truncated);
        assertThat(execute("compare", first, withBroken.toArray(String[]::new))).isEqualTo(2);
        assertThat(err.toString())
                .isEqualTo("fizeau: " + truncated + ": is truncated: the JSON ends unexpectedly in line 1\n");
        assertThat(out.toString()).contains("2 and 2 runs as the samples");
    }

    @Test
    void shouldNameEachSideThatCannotBeRead() throws IOException {
        final Path empty = Files.createDirectory(temp.resolve("empty"));
        assertThat(execute("compare", List.of(empty, run("a", 1, 1)))).isEqualTo(2);
        assertThat(err.toString())
                .isEqualTo("fizeau: " + empty
                        + ": is not a run folder: it contains neither manifest.json nor jmh/*.json\n");
        final Path newer = run("newer", 2, 1);
        Files.writeString(newer.resolve("manifest.json"), "{\"schema\": \"fizeau.manifest/99\"}");
        assertThat(execute("compare", List.of(run("b", 3, 1), newer))).isEqualTo(2);
        assertThat(err.toString()).contains("has schema \"fizeau.manifest/99\"").hasLineCount(1);
    }

    @Test
    void shouldReportTruncatedForkFileAndCompareTheRest() throws IOException {
        final List<Path> runs = runs(1);
        final Path fork = runs.get(1).resolve("jmh/000.json");
        Files.writeString(fork, Files.readString(fork).substring(0, 500));
        assertThat(execute("compare", runs, "--format", "csv")).isEqualTo(2);
        assertThat(err.toString()).contains("jmh/000.json: is truncated").hasLineCount(1);
        assertThat(out.toString()).doesNotContain(",INVALID,").contains(",EQUIVALENT,");
    }

    @Test
    void shouldWriteTheColumnsThatNotebooksRead() {
        execute("compare", runs(2), "--format", "csv");
        final List<String> lines = out.toString().lines().toList();
        assertThat(lines.get(0))
                .contains(
                        ",metric,metric_label,lead,unit,better,value,min,max,baseline_value,",
                        ",ratio,ratio_low,ratio_high,",
                        ",verdict,");
        assertThat(lines)
                .filteredOn(line -> line.startsWith("between,"))
                .hasSize(3 * 12)
                .first()
                .asString()
                .startsWith(
                        "between,new,new 1; new 2; new 3,roundtrip,\"Round trip, 32 B\",tcp-nio,base,base 1; base 2; base 3,"
                                + "RoundTripBenchmark.closed,,tcp-nio,32,,,\"{\"\"clientCpu\"\":")
                .contains(",p50,p50,true,ns,lower,", ",WORSE,")
                .containsPattern(
                        ",3,3,RUNS,[\\d.]+ us,[\\d.]+ us,2.0x slower \\([\\d.-]+\\),,io.fizeau.bench.suite.RoundTripBenchmark.closed$");
    }

    @Test
    void shouldWriteNullForMissingValuesInJson() throws IOException {
        execute("compare", List.of(run("a", 1, 1), run("b", 2, 1)), "--format", "json");
        final JsonNode root = new ObjectMapper().readTree(out.toString());
        assertThat(root.path("schema").asString()).isEqualTo("fizeau.comparison/3");
        final JsonNode line = root.path("records").path(root.path("records").size() - 1);
        assertThat(line.path("verdict").asString()).isEqualTo("RUN_CONFOUNDED");
        assertThat(line.path("ratio").isNumber()).isTrue();
        assertThat(line.get("p").isNull()).isTrue();
    }

    @Test
    void shouldWriteMarkdownWithAllLines() {
        execute("compare", runs(2), "--format", "markdown", "--all");
        assertThat(out.toString().lines().filter(line -> line.matches("\\|   (p50|p99|client:alloc.norm) .*")))
                .hasSize(3 * 12);
    }

    @Test
    void shouldAcceptOnlyPositivePercentageAsThreshold() {
        final List<Path> runs = runs(1);
        assertThat(execute("compare", runs, "--threshold", "50%")).isZero();
        assertThat(execute("compare", runs, "--threshold", "much")).isEqualTo(2);
        assertThat(err.toString()).contains("much is not allowed").hasLineCount(1);
        assertThat(execute("compare", runs, "--threshold", "0%")).isEqualTo(2);
        assertThat(err.toString())
                .contains("0% is not allowed: it takes more than 0%")
                .hasLineCount(1);
    }
}
