package io.fizeau.results.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.generate.RunGenerator;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

class RunComparisonsTest {
    private static final CompareOptions DEFAULT_OPTIONS = options(false);

    @TempDir
    private Path temp;

    private static ComparisonSide side(final Path... locations) {
        final List<Run> runs = new ArrayList<>();
        for (final Path location : locations) {
            runs.add(RunReader.read(location));
        }
        return new ComparisonSide(String.valueOf(locations[0].getFileName()), runs);
    }

    private static RunGenerator small(final long seed) {
        return new RunGenerator(seed).rows(2).buckets(40).start(Instant.ofEpochSecond(1_800_000_000 + seed));
    }

    private static MetricComparison findComparison(final RunComparison comparison, final String metric) {
        return comparison.comparisons().stream()
                .filter(line -> line.metric().id().equals(metric))
                .findFirst()
                .orElseThrow();
    }

    private record CompareOptions(RunChecks comparison, boolean isForced) {}

    private static CompareOptions options(final boolean forced, final String... metrics) {
        return new CompareOptions(new RunChecks(List.of(metrics), 0, false, false), forced);
    }

    private static RunComparison compare(
            final ComparisonSide base, final ComparisonSide candidate, final CompareOptions options) {
        final List<Map.Entry<String, Run>> runs = new ArrayList<>();
        base.runs().forEach(run -> runs.add(Map.entry(base.label(), run)));
        candidate.runs().forEach(run -> runs.add(Map.entry(candidate.label(), run)));
        return MultiRunEvaluation.of(runs, "", options.comparison(), options.isForced())
                .sideComparisons()
                .get(0);
    }

    private static String refusal(final ComparisonSide base, final ComparisonSide candidate) {
        final RunComparison comparison = compare(base, candidate, DEFAULT_OPTIONS);
        assertThat(comparison.comparisons()).isEmpty();
        return String.join("\n", comparison.refusals());
    }

    /** Compares runs that alternate between the baseline and the candidate. */
    private static RunComparison compare(final List<Path> runs, final CompareOptions options) {
        return compare(side(runs.get(0), runs.get(2)), side(runs.get(1), runs.get(3)), options);
    }

    @Test
    void shouldReportARegressionAndTheBuildsThatDiffer() {
        final RunComparison comparison = compare(small(7).ratio(1.2).writeRuns(temp, 2), DEFAULT_OPTIONS);
        final MetricComparison p50 = findComparison(comparison, "p50");
        assertThat(p50.verdict()).isEqualTo(Verdict.WORSE);
        assertThat(p50.ratio().ratio()).isCloseTo(1.2, within(0.06));
        assertThat(findComparison(comparison, "client:alloc.norm").verdict()).isEqualTo(Verdict.EQUIVALENT);
        assertThat(comparison.differences())
                .extracting(ManifestDifference::field)
                .containsExactly("build.gitCommit");
    }

    @Test
    void shouldGiveNoVerdictIfARunWasInterrupted() throws IOException {
        final List<Path> runs = small(7).ratio(1.2).writeRuns(temp, 2);
        final File file = runs.get(3).resolve("manifest.json").toFile();
        final ObjectMapper json = new ObjectMapper();
        final ObjectNode manifest = (ObjectNode) json.readTree(file);
        manifest.put("complete", false).withObjectProperty("rounds").put("planned", 99);
        json.writeValue(file, manifest);

        final MetricComparison p50 = findComparison(compare(runs, DEFAULT_OPTIONS), "p50");

        assertThat(p50.ratio().ratio()).isCloseTo(1.2, within(0.06));
        assertThat(p50.outcomeText()).endsWith("(not tested yet)");
    }

    @Test
    void shouldReportBetterWhenSidesAreSwapped() {
        final List<Path> runs = small(7).ratio(1.2).writeRuns(temp, 2);
        final RunComparison comparison =
                compare(side(runs.get(1), runs.get(3)), side(runs.get(0), runs.get(2)), DEFAULT_OPTIONS);
        assertThat(findComparison(comparison, "p50").verdict()).isEqualTo(Verdict.BETTER);
    }

    @Test
    void shouldGiveNoVerdictWithOneRunPerSide() {
        final RunComparison comparison = compare(
                side(small(1).write(temp.resolve("a"))),
                side(small(2).ratio(2).write(temp.resolve("b"))),
                DEFAULT_OPTIONS);
        assertThat(comparison.design()).isEqualTo(ComparisonDesign.RUN_CONFOUNDED);
        final MetricComparison p50 = findComparison(comparison, "p50");
        assertThat(p50.verdict()).isEqualTo(Verdict.RUN_CONFOUNDED);
        assertThat(p50.ratio().ratio()).isCloseTo(2, within(0.1));
        assertThat(p50.ratio().low()).isNaN();
    }

    @Test
    void shouldUseRunsAsSamples() {
        final RunComparison comparison = compare(
                side(
                        small(1).write(temp.resolve("a")),
                        small(2).ratio(1.02).write(temp.resolve("b")),
                        small(3).ratio(0.97).write(temp.resolve("c"))),
                side(
                        small(4).ratio(1.5).write(temp.resolve("d")),
                        small(5).ratio(1.53).write(temp.resolve("e"))),
                DEFAULT_OPTIONS);
        assertThat(comparison.design()).isEqualTo(ComparisonDesign.RUNS);
        final MetricComparison p50 = findComparison(comparison, "p50");
        assertThat(p50.ratio().baseCount()).isEqualTo(3);
        assertThat(p50.ratio().candidateCount()).isEqualTo(2);
        assertThat(p50.verdict()).isEqualTo(Verdict.WORSE);
    }

    @Test
    void shouldGiveNoVerdictBelowFourForks() {
        final List<Path> runs = small(7).forks(1).ratio(2).writeRuns(temp, 2);
        final MetricComparison p50 = findComparison(compare(runs, DEFAULT_OPTIONS), "p50");
        assertThat(p50.verdict()).isEqualTo(Verdict.TOO_FEW_ROUNDS);
    }

    @Test
    void shouldNotTreatInsignificantAsEquivalent() {
        final List<Path> runs = small(8).forks(6).spread(0.2).writeRuns(temp, 2);
        assertThat(findComparison(compare(runs, DEFAULT_OPTIONS), "p50").verdict())
                .isEqualTo(Verdict.INCONCLUSIVE);
    }

    private Path plainJmhFile(
            final String name, final String benchmark, final String mode, final String unit, final double score)
            throws IOException {
        final StringBuilder forks = new StringBuilder();
        for (int fork = 0; fork < 6; fork++) {
            forks.append(fork == 0 ? "" : ", ")
                    .append('[')
                    .append(score + fork / 1000.0)
                    .append(']');
        }
        return Files.writeString(
                temp.resolve(name),
                "[{\"benchmark\": \"org.example.Parser." + benchmark + "\", \"mode\": \"" + mode
                        + "\", \"threads\": 1, \"forks\": 6, \"jdkVersion\": \"21\", \"params\": {\"size\": \"10\"}, "
                        + "\"primaryMetric\": {\"score\": 1, \"scoreError\": 1, \"scoreUnit\": \"" + unit
                        + "\", \"rawData\": [" + forks + "]}, \"secondaryMetrics\": {}}]");
    }

    @Test
    void shouldCompareForeignJmhFilesAcrossUnits() throws IOException {
        final RunComparison comparison = compare(
                side(plainJmhFile("a.json", "parse", "avgt", "ns/op", 2000)),
                side(plainJmhFile("b.json", "parse", "avgt", "us/op", 3)),
                DEFAULT_OPTIONS);
        final MetricComparison time = findComparison(comparison, "time");
        assertThat(time.ratio().ratio()).isCloseTo(1.5, within(0.01));
        assertThat(time.verdict()).isEqualTo(Verdict.RUN_CONFOUNDED);
        assertThat(comparison.errors()).isEmpty();
    }

    @Test
    void shouldReportDifferentJmhModes() throws IOException {
        final RunComparison comparison = compare(
                side(plainJmhFile("a.json", "parse", "avgt", "ns/op", 2000)),
                side(plainJmhFile("b.json", "parse", "thrpt", "ops/s", 3)),
                DEFAULT_OPTIONS);
        assertThat(comparison.errors())
                .containsExactly(
                        "Parser.parse size=10: the baseline has time in ns, the candidate has throughput in 1/s: it was"
                                + " measured in another mode; not compared");
        assertThat(comparison.comparisons())
                .extracting(MetricComparison::verdict)
                .containsOnly(Verdict.MISSING, Verdict.NO_BASELINE);
    }

    @Test
    void shouldDistinguishJmhModesAndThreadCounts() throws IOException {
        final Path one = plainJmhFile("a.json", "parse", "avgt", "ns/op", 2000);
        final Path threads = plainJmhFile("b.json", "parse", "avgt", "ns/op", 3000);
        Files.writeString(threads, Files.readString(threads).replace("\"threads\": 1", "\"threads\": 8"));
        assertThat(refusal(side(one), side(threads))).contains("jmh.threads=(none) in a.json and 8 in b.json");
        final String average = Files.readString(one);
        final Path modes = Files.writeString(
                temp.resolve("modes.json"),
                average.substring(0, average.length() - 1) + ", "
                        + average.replace("avgt", "ss").substring(1));
        assertThat(RunReader.read(modes).rows())
                .extracting(row -> row.key() + ": " + row.forks().size())
                .containsExactly("Parser.parse jmh.mode=avgt size=10: 6", "Parser.parse jmh.mode=ss size=10: 6");
    }

    @Test
    void shouldReportRowsOfOnlyOneSide() throws IOException {
        final RunComparison comparison = compare(
                side(plainJmhFile("a.json", "parse", "avgt", "ns/op", 2000)),
                side(plainJmhFile("b.json", "print", "avgt", "ns/op", 3)),
                DEFAULT_OPTIONS);
        assertThat(comparison.comparisons())
                .extracting(line -> line.row() + ": " + line.verdict())
                .containsExactly("Parser.parse size=10: MISSING", "Parser.print size=10: NO_BASELINE");
    }

    @Test
    void shouldRejectSameRunAndItsCopy() throws IOException {
        final Path one = plainJmhFile("a.json", "parse", "avgt", "ns/op", 2000);
        final Path copy = Files.copy(one, temp.resolve("b.json"));
        for (final Path other : List.of(one, copy)) {
            assertThatThrownBy(() -> compare(side(one), side(other), DEFAULT_OPTIONS))
                    .isInstanceOf(ResultsException.class)
                    .hasMessageContaining("is the same run")
                    .hasMessageContaining("--against self");
        }
        final Path folder = small(1).write(temp.resolve("run"));
        final Path folderCopy = small(1).write(temp.resolve("copy"));
        assertThatThrownBy(() -> compare(side(folder), side(folderCopy), DEFAULT_OPTIONS))
                .isInstanceOf(ResultsException.class)
                .hasMessageContaining("is the same run");
    }

    @Test
    void shouldRejectFilesOfSameRunFolder() {
        final Path folder = small(1).write(temp.resolve("run"));
        final Path first = folder.resolve("jmh/000.json");
        final Path second = folder.resolve("jmh/001.json");
        for (final List<Path> given : List.of(List.of(folder, first), List.of(first, folder), List.of(first, second))) {
            assertThatThrownBy(() -> compare(side(given.get(0)), side(given.get(1)), DEFAULT_OPTIONS))
                    .isInstanceOf(ResultsException.class)
                    .hasMessageStartingWith(given.get(1) + ": is the same run as " + given.get(0));
        }
        final Path other = small(2).write(temp.resolve("other")).resolve("jmh/000.json");
        assertThat(compare(side(second), side(other), DEFAULT_OPTIONS).design())
                .isEqualTo(ComparisonDesign.RUN_CONFOUNDED);
    }

    @Test
    void shouldIgnoreUnrelatedManifestFile() throws IOException {
        Files.writeString(temp.resolve("manifest.json"), "{\"name\": \"some web page\"}");
        assertThat(compare(
                                side(plainJmhFile("a.json", "parse", "avgt", "ns/op", 2000)),
                                side(plainJmhFile("b.json", "parse", "avgt", "ns/op", 2001)),
                                DEFAULT_OPTIONS)
                        .comparisons())
                .hasSize(1);
    }

    @Test
    void shouldRejectCopyOfFolderWithoutManifest() throws IOException {
        final Path folder = small(1).write(temp.resolve("run"));
        final Path copy = small(1).write(temp.resolve("copy"));
        Files.delete(folder.resolve("manifest.json"));
        Files.delete(copy.resolve("manifest.json"));
        for (final Path other : List.of(copy, folder.resolve("jmh/001.json"), copy.resolve("jmh/001.json"))) {
            assertThatThrownBy(() -> compare(side(folder), side(other), DEFAULT_OPTIONS))
                    .isInstanceOf(ResultsException.class)
                    .hasMessageContaining("is the same run as");
        }
    }

    private Path transport(final String name, final String spec, final String topology) {
        final RunFolderBuilder builder = new RunFolderBuilder(temp.resolve(name)).transport(spec, "spinning");
        builder.manifest().put("topology", topology).put("startedAt", name);
        for (int round = 0; round < 6; round++) {
            builder.closed(round, spec, 1000 + round);
        }
        return builder.write();
    }

    @Test
    void shouldRejectDifferentParameterUnlessForced() {
        final Path base = transport("a", "tcp-nio", "LOOPBACK");
        final Path candidate = transport("b", "aeron-udp", "LOOPBACK");
        assertThat(refusal(side(base), side(candidate)))
                .isEqualTo("RoundTripBenchmark.closed: a parameter differs in all rows: transport=tcp-nio in a"
                        + " and aeron-udp in b; not compared (--force compares them anyway)");
        final RunComparison forced = compare(side(base), side(candidate), options(true, "p50"));
        assertThat(forced.comparisons()).hasSize(1);
        assertThat(forced.comparisons().get(0).row().param("transport")).isEqualTo("aeron-udp");
        assertThat(forced.comparisons().get(0).notes())
                .containsExactly("forced: transport=tcp-nio in a and aeron-udp in b");
    }

    @Test
    void shouldRejectDifferentTopologyUnlessForced() {
        final Path base = transport("a", "tcp-nio", "LOOPBACK");
        final Path candidate = transport("b", "tcp-nio", "NETWORK");
        assertThat(refusal(side(base), side(candidate))).contains("topology LOOPBACK in a and NETWORK in b");
        assertThat(compare(side(base), side(candidate), options(true)).differences())
                .extracting(ManifestDifference::field)
                .containsExactly("topology");
    }

    @Test
    void shouldRejectDifferentMachineUnlessForced() throws IOException {
        final List<Path> base = List.of(small(1).write(temp.resolve("a")), small(2).write(temp.resolve("b")));
        final List<Path> candidate = List.of(small(3).write(temp.resolve("c")), small(4).write(temp.resolve("d")));
        for (final Path folder : candidate) {
            final Path manifest = folder.resolve("manifest.json");
            Files.writeString(manifest, Files.readString(manifest).replace("A Processor", "Another"));
        }
        final ComparisonSide one = side(base.get(0), base.get(1));
        final ComparisonSide other = side(candidate.get(0), candidate.get(1));
        assertThat(refusal(one, other))
                .isEqualTo("machine A Processor, 2 CPUs in a and Another, 2 CPUs in c: the machines may"
                        + " cause a difference in the values; --force compares them anyway");
        assertThat(findComparison(compare(one, other, options(true)), "p50")
                        .verdict()
                        .isTested())
                .isTrue();
        assertThat(compare(side(base.get(0)), side(candidate.get(0)), DEFAULT_OPTIONS)
                        .design())
                .isEqualTo(ComparisonDesign.RUN_CONFOUNDED);
    }

    @Test
    void shouldCompareTheUnitsOfAllRuns() throws IOException {
        final ComparisonSide base = side(
                plainJmhFile("a.json", "parse", "thrpt", "a/op", 2000),
                plainJmhFile("b.json", "parse", "thrpt", "b/op", 2000));
        final ComparisonSide candidate = side(
                plainJmhFile("c.json", "parse", "thrpt", "a/op", 2001),
                plainJmhFile("d.json", "parse", "thrpt", "a/op", 2002));
        assertThat(compare(base, candidate, DEFAULT_OPTIONS).errors())
                .containsExactly(
                        "Parser.parse size=10: score has the units a/op and b/op, which cannot be converted; not compared");
    }

    @Test
    void shouldReportUnknownMetric() {
        final List<Path> runs = small(7).writeRuns(temp, 2);
        final RunComparison comparison = compare(runs, options(false, "p50", "p77"));
        assertThat(comparison.errors()).hasSize(1);
        assertThat(comparison.errors().get(0)).startsWith("metric p77: no compared row has it; known metrics: p50, ");
        assertThat(comparison.comparisons())
                .extracting(line -> line.metric().id())
                .containsOnly("p50");
    }

    /** Writes a fork of one side. */
    private interface ForkWriter {
        void write(RunFolderBuilder builder, boolean isBase, int round);
    }

    /** Returns the builders of two runs per side, alternating between the baseline and the candidate. */
    private List<RunFolderBuilder> builders() {
        final List<RunFolderBuilder> builders = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            final RunFolderBuilder builder = new RunFolderBuilder(temp.resolve("run" + i));
            builder.manifest().put("label", "run" + i);
            builders.add(builder.transport("tcp-nio", "spinning"));
        }
        return builders;
    }

    /** Writes two runs per side, each with six rounds. */
    private List<Path> runs(final ForkWriter fork) {
        final List<Path> runs = new ArrayList<>();
        for (final RunFolderBuilder builder : builders()) {
            for (int round = 0; round < 6; round++) {
                fork.write(builder, runs.size() % 2 == 0, round);
            }
            runs.add(builder.write());
        }
        return runs;
    }

    private List<Path> runs(final String primaryOfBase, final String primaryOfCandidate, final String mode) {
        return runs((builder, isBase, round) -> builder.fork(
                round,
                RunFolderBuilder.ONE_WAY,
                Map.of("transport", "tcp-nio"),
                mode,
                String.format(Locale.ROOT, isBase ? primaryOfBase : primaryOfCandidate, 1 + round / 1000.0)));
    }

    @Test
    void shouldTreatHigherRateAsBetter() {
        final List<Path> runs = runs(
                "{\"score\": 1, \"scoreUnit\": \"ops/s\", \"rawData\": [[%f]]}",
                "{\"score\": 1, \"scoreUnit\": \"ops/ms\", \"rawData\": [[%f]]}", "thrpt");
        final MetricComparison rate = findComparison(compare(runs, DEFAULT_OPTIONS), "throughput");
        assertThat(rate.verdict()).isEqualTo(Verdict.BETTER);
        assertThat(rate.ratio().ratio()).isCloseTo(1000, within(1e-6));
        assertThat(rate.logRegression()).isNegative();
    }

    @Test
    void shouldExcludeInvalidRowFromVerdictsAndFamily() {
        final List<Path> runs = new ArrayList<>();
        for (final RunFolderBuilder builder : builders()) {
            builder.transport("aeron-udp", "spinning")
                    .tck(1, runs.size() % 2 == 0 ? "PASSED" : "FAILED", "shouldKeepOrder");
            for (int round = 0; round < 6; round++) {
                builder.closed(round, "tcp-nio", 1000 + round).closed(round, "aeron-udp", 1000 + round * 7);
            }
            runs.add(builder.write());
        }
        final RunComparison comparison = compare(runs, options(false, "p50"));
        final Map<String, MetricComparison> lines = comparison.comparisons().stream()
                .collect(Collectors.toMap(line -> line.row().param("transport"), line -> line));
        assertThat(lines.get("aeron-udp").verdict()).isEqualTo(Verdict.INVALID);
        assertThat(lines.get("aeron-udp").notes())
                .containsExactly(
                        "candidate, excluded: run1: conformance tests failed: shouldKeepOrder",
                        "candidate, excluded: run3: conformance tests failed: shouldKeepOrder");
        assertThat(lines.get("tcp-nio").verdict()).isEqualTo(Verdict.EQUIVALENT);
        assertThat(lines.get("tcp-nio").alpha()).isEqualTo(0.05);
    }

    @Test
    void shouldIgnoreBackgroundAllocationButDetectPerMessageAllocation() {
        final List<Path> runs = runs((builder, isBase, round) -> builder.overLink(
                round,
                "RoundTripBenchmark.closed",
                Map.of("transport", "tcp-nio"),
                Map.of(
                        "background",
                        1.0,
                        "client:alloc.norm",
                        isBase ? 0.0 : 24.0 + round,
                        "server:alloc.norm",
                        isBase ? 0.002 : 0.02)));
        for (final Path folder : runs) {
            changeUnitsToBytes(folder);
        }
        final RunComparison comparison = compare(runs, options(false, "client:alloc.norm", "server:alloc.norm"));
        assertThat(findComparison(comparison, "client:alloc.norm").verdict()).isEqualTo(Verdict.WORSE);
        assertThat(findComparison(comparison, "server:alloc.norm").verdict()).isEqualTo(Verdict.EQUIVALENT);
    }

    private static void changeUnitsToBytes(final Path folder) {
        try (var files = Files.list(folder.resolve("jmh"))) {
            for (final Path file : files.toList()) {
                Files.writeString(
                        file, Files.readString(file).replace("\"scoreUnit\": \"ns\"", "\"scoreUnit\": \"B/op\""));
            }
        } catch (final IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void shouldReportNoRatioIfBaselineIsZero() {
        final List<Path> runs = runs((builder, isBase, round) -> builder.overLink(
                round,
                "RoundTripBenchmark.closed",
                Map.of("transport", "tcp-nio"),
                Map.of("client:cpu.norm", isBase ? 0.0 : 5.0 + round)));
        final MetricComparison cost =
                findComparison(compare(runs, options(false, "client:cpu.norm")), "client:cpu.norm");
        assertThat(cost.verdict()).isEqualTo(Verdict.NO_RATIO);
        assertThat(cost.reportedRatio()).isNaN();
    }
}
