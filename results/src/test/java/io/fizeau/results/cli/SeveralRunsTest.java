package io.fizeau.results.cli;

import static io.fizeau.results.cli.RunCommands.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.StoredRuns;
import io.fizeau.results.cli.RunCommands.CliOutcome;
import io.fizeau.results.compare.MultiRunEvaluation;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.table.MultiRunTable;
import io.fizeau.results.table.RunTable;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests the runs side by side. {@link CompareCommandTest} has the verdicts between sides. */
class SeveralRunsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path temp;

    /** Returns a run in which tcp-nio takes a time, and udp a multiple of it. */
    private RunFolderBuilder builder(String name, double timeNs, double ratio, double noise) {
        RunFolderBuilder builder = new RunFolderBuilder(temp.resolve(name))
                .transport("tcp-nio", "spinning")
                .transport("udp", "spinning");
        builder.manifest().put("label", name.replace('/', '-'));
        for (int round = 0; round < 6; round++) {
            builder.closed(round, "tcp-nio", timeNs + round)
                    .closed(round, "udp", timeNs * ratio * Math.exp(round % 2 == 0 ? noise : -noise));
        }
        return builder;
    }

    private Path run(String name, double timeNs, double ratio) {
        return builder(name, timeNs, ratio, 0.001).write();
    }

    private static List<JsonNode> records(String kind, Object... arguments) throws IOException {
        String json = execute(Stream.concat(Stream.of("compare", "--format=json"), Stream.of(arguments))
                        .toArray())
                .out();
        return JSON.readTree(json)
                .path("records")
                .valueStream()
                .filter(record -> record.path("kind").asString().equals(kind))
                .toList();
    }

    @Test
    void shouldShowEachRunsOwnRatioAndCountTheVerdicts() {
        CliOutcome outcome = execute(
                "compare",
                run("a", 10_000, 2),
                run("b", 20_000, 2),
                builder("c", 30_000, 1.1, 0.5).write());

        assertThat(outcome.status()).isZero();
        assertThat(outcome.out())
                .containsPattern("tcp-nio +10.0 us .*20.0 us \\(2.0x slower\\) .*30.0 us \\(3.0x slower\\)")
                .containsPattern("2.0x slower .*2.0x slower .*10% slower\\?")
                .contains("slower in 2 runs, unclear in 1 run");
    }

    @Test
    void shouldCallALongerTimeAndALowerRateSlower() throws IOException {
        Path a = builder("a", 10_000, 2, 0).oneWay(0, "udp", "batched", 2e6).write();
        Path b = builder("b", 20_000, 1, 0).oneWay(0, "udp", "batched", 1e6).write();

        assertThat(execute("compare", a, b).out())
                .contains("20.0 us (2.0x slower)", "20.0 us (equal)", "1.00M/s (2.0x slower)");
        assertThat(records("between", a, b))
                .filteredOn(record -> record.path("lead").asBoolean())
                .extracting(record -> record.path("outcome").asString())
                .containsExactlyInAnyOrder(
                        "2.0x slower (not interleaved)", "equal (not interleaved)", "2.0x slower (not interleaved)");
    }

    @Test
    void shouldListAnotherCpuBeforeAllOtherDifferences() {
        Path[] runs = new Path[3];
        for (int i = 0; i < runs.length; i++) {
            RunFolderBuilder builder = builder("r" + i, 10_000 + i, 2, 0);
            for (String library : List.of("a", "b", "c", "d", "e")) {
                builder.manifest().withObjectProperty("build").put(library, "1." + i);
            }
            builder.manifest().withObjectProperty("host").put("cpuModel", i < 2 ? "Xeon" : "EPYC");
            runs[i] = builder.write();
        }

        assertThat(execute("compare", runs[0], runs[1], runs[2]).out()).containsPattern("differs +host.cpuModel, ");
        assertThat(execute("compare", runs[0], runs[2]).out())
                .containsPattern("differs +host.cpuModel: Xeon -> EPYC\n +build.a, ");
    }

    @Test
    void shouldLeadWithRunsThatContradictEachOther() {
        assertThat(execute("compare", run("a", 10_000, 2), run("b", 10_000, 0.5))
                        .out())
                .containsSubsequence(
                        "1 contradicted", "udp (Round trip, 32 B) is slower in 1 run, faster in 1 run.", "runs ");
    }

    /** Returns a copy of a packed run that has another label and CPU. */
    private Path copy(Path run) throws IOException {
        Path copy = Files.copy(run, temp.resolve("copy.zip"));
        try (FileSystem zip = FileSystems.newFileSystem(copy);
                Stream<Path> files =
                        Files.find(zip.getPath("/"), 2, (file, attributes) -> file.endsWith("manifest.json"))) {
            Path file = files.findFirst().orElseThrow();
            ObjectNode manifest = (ObjectNode) JSON.readTree(Files.readString(file));
            manifest.put("label", "copy").withObjectProperty("host").put("cpuModel", "AMD EPYC");
            Files.writeString(file, manifest.toString());
        }
        return copy;
    }

    @Test
    void shouldFitTwoDefaultRunsOnOneScreen() throws IOException {
        Path run = Path.of("reference/overview.zip");

        assertThat(execute("compare", "Intel Xeon Platinum=" + run, "AMD EPYC 7R13 48-Core=" + copy(run))
                        .out()
                        .lines())
                .anyMatch(line -> line.matches(".* 8.5x slower .* 8.5x slower +slower in 2 runs"))
                .hasSizeLessThanOrEqualTo(40)
                .allMatch(line -> line.length() <= 100);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 100})
    void shouldCountEveryRunOfADirectory(int count) throws IOException {
        IntStream.range(0, count).forEach(i -> run("runs/r" + i, 10_000 + 100 * i, 2 + i / 100.0));
        Path directory = temp.resolve("runs");

        String text = execute("compare", directory).out();

        assertThat(text).contains("slower in " + count + " runs\n");
        assertThat(text.lines()).hasSizeLessThan(20).allMatch(line -> line.length() <= 100);
        assertThat(text.contains("10.0 us to 19.9 us") && text.contains("2.0x to 3.0x slower"))
                .isEqualTo(count == 100);
        assertThat(execute("compare", directory, "--all").out().lines())
                .filteredOn(line -> line.matches(" +runs-r\\d+ .*95% CI .*slower \\(.*"))
                .hasSize(count);
    }

    @Test
    void shouldFormSidesFromNamesButNotSplitAnExistingPath() throws IOException {
        Path odd = run("size=32", 10_000, 2);
        run("new/a", 10_000, 2);
        run("new/b", 10_000, 2);

        assertThat(records("between", odd, "epyc=" + temp.resolve("new")))
                .isNotEmpty()
                .allSatisfy(record -> assertThat(Stream.of("side", "run", "baseline")
                                .map(name -> record.path(name).asString()))
                        .containsExactly("epyc", "epyc 1; epyc 2", "size:32"));
        assertThat(execute("compare", odd, "epyc=").errors())
                .singleElement()
                .asString()
                .contains("NAME=RUN");
        assertThat(execute("compare", odd).errors()).singleElement().asString().contains("at least two runs");
    }

    @Test
    void shouldNotCountVerdictsAgainstDifferentBaselinesTogether() {
        RunFolderBuilder other = new RunFolderBuilder(temp.resolve("b"));
        other.transport("uds", "spinning").transport("udp", "spinning").transport("tcp-nio", "spinning");
        for (int round = 0; round < 6; round++) {
            other.closed(round, "uds", 40_000 + round)
                    .closed(round, "udp", 20_000 - round)
                    .closed(round, "tcp-nio", 10_000 + round);
        }
        Path a = run("a", 10_000, 2);
        Path b = other.write();

        assertThat(execute("compare", a, b).out())
                .containsPattern("vs tcp-nio .*slower in 1 run\n +vs uds .*faster in 1 run\n")
                .contains("--baseline selects one")
                .doesNotContain("contradicted");
        assertThat(execute("compare", a, b, "--baseline=tcp-nio").out())
                .contains("slower in 2 runs")
                .doesNotContain("--baseline");
        assertThat(execute("compare", a, b, "--baseline=uds").out()).contains("The selected baseline is not in a.");
        assertThat(execute("compare", a, b, "--baseline=shm").status()).isEqualTo(ExitStatus.BAD_INPUT);
    }

    @Test
    void shouldGiveAnInvalidRowNeitherAValueNorARatio() {
        Path invalid =
                builder("b", 10_000, 3, 0).tck(1, "FAILED", "shouldKeepOrder").write();

        assertThat(execute("compare", run("a", 10_000, 2), invalid).out())
                .containsPattern("udp +20.0 us +2.0x slower +invalid +slower in 1 run, invalid in 1 run")
                .contains("udp (Round trip, 32 B) in b: conformance tests failed");
    }

    @Test
    void shouldKeepThePairedRatiosOfSidesWhoseValuesAreNotComparable() {
        RunFolderBuilder remote = builder("b", 90_000, 2, 0.001);
        remote.manifest().put("topology", "NETWORK");
        Path a = run("a", 10_000, 2);
        Path b = remote.write();

        CliOutcome outcome = execute("compare", a, b);

        assertThat(outcome.status()).isZero();
        assertThat(outcome.out())
                .contains("slower in 2 runs", "topology LOOPBACK in a")
                .doesNotContain("(9.0x slower)");
        assertThat(execute("compare", a, b, "--force").out()).contains("(9.0x slower)");
        assertThat(execute("compare", a, b, "--format=csv").errors()).hasSize(1);
        assertThat(execute("compare", a, b, "--fail-on-regression").status()).isEqualTo(ExitStatus.BAD_INPUT);
    }

    @Test
    void shouldCorrectForTheNumberOfSidesAndGateEachAgainstTheFirst() throws IOException {
        List<Object> arguments = new ArrayList<>(List.of("--metric=p50"));
        List<Double> errorRates = new ArrayList<>();
        for (String side : List.of("old", "same", "slow")) {
            for (int i = 0; i < 3; i++) {
                arguments.add(side + '=' + run(side + i, (side.equals("slow") ? 20_000 : 10_000) + i, 2));
            }
            records("between", arguments.toArray()).stream()
                    .limit(1)
                    .forEach(record ->
                            errorRates.add(1 - record.path("confidence").asDouble()));
        }
        arguments.addAll(0, List.of("compare", "--fail-on-regression"));

        CliOutcome outcome = execute(arguments.toArray());

        assertThat(errorRates.get(1)).isCloseTo(errorRates.get(0) / 2, within(1e-9));
        assertThat(outcome.status()).isEqualTo(ExitStatus.FAILED);
        assertThat(outcome.errors().subList(1, 3)).allMatch(line -> line.startsWith("Worse: slow: "));
    }

    /** Plain JMH files have no pairs, so any interval in an output would be one between the runs. */
    @ParameterizedTest
    @ValueSource(strings = {"a b", "a b c", "old=a old=b new=c"})
    void shouldGiveTheRatioOfSingleRunsNoIntervalInAnyOutput(String sides) throws IOException {
        List<Object> command = new ArrayList<>(List.of("compare"));
        for (String argument : sides.split(" ", -1)) {
            String name = argument.substring(argument.length() - 1);
            double factor = command.size() == sides.split(" ", -1).length ? 1.3 : 1 + command.size() * 1e-6;
            Path file = Files.writeString(
                    Files.createDirectory(temp.resolve(name)).resolve("jmh.json"),
                    "[{\"benchmark\": \"p.B.one\", \"mode\": \"avgt\", \"primaryMetric\": {\"score\": 1, \"scoreUnit\": \"ns/op\", \"rawData\": "
                            + Stream.of(90, 95, 100, 105, 110)
                                    .map(ns -> List.of(ns * factor))
                                    .toList() + "}}]");
            command.add(argument.substring(0, argument.length() - 1) + file);
        }
        Path page = temp.resolve("page.html");
        execute(with(command, "--html", "--out=" + page));
        String html = Files.readString(page);
        List<String> texts =
                new ArrayList<>(List.of(html.substring(html.indexOf("<section"), html.lastIndexOf("</section>"))));
        for (String format : List.of("--format=text", "--format=markdown")) {
            texts.add(execute(with(command, format)).out());
            texts.add(execute(with(command, format, "--all")).out());
        }

        assertThat(texts)
                .allSatisfy(text -> assertThat(text.replaceAll("\\s+", " "))
                        .contains("30% slower")
                        .containsOnlyOnce("no verdict")
                        .doesNotContain("CI", "MDE", "rank p", "confounded", "slower in")
                        .doesNotContainPattern("\\d\\.\\d+-\\d"));
        assertThat(html).contains("<svg").doesNotContain(" in the same run");
        List<String> statistics =
                List.of("ratio_low", "ratio_high", "confidence", "p", "detectable", "rank_p", "cliffs_delta");
        assertThat(records("between", command.subList(1, command.size()).toArray()))
                .isNotEmpty()
                .allMatch(record -> record.path("ratio").isNumber()
                        && statistics.stream().allMatch(name -> record.get(name).isNull()));
        List<String> csv = execute(with(command, "--format=csv")).out().lines().toList();
        List<String> header = List.of(csv.get(0).split(",", -1));
        List<String> last = List.of(csv.get(csv.size() - 1).split(",", -1));
        assertThat(last.get(header.indexOf("outcome"))).isEqualTo("30% slower (not interleaved)");
        assertThat(statistics).allMatch(name -> last.get(header.indexOf(name)).isEmpty());
    }

    private static Object[] with(List<Object> command, String... options) {
        return Stream.concat(command.stream(), Stream.of(options)).toArray();
    }

    static List<Path> storedRuns() throws IOException {
        return StoredRuns.all();
    }

    @ParameterizedTest
    @MethodSource("storedRuns")
    void shouldHaveTheValuesAndPairedRatiosOfShow(Path location) throws IOException {
        Run run = RunReader.read(location);
        MultiRunTable table = new MultiRunTable(MultiRunEvaluation.of(
                List.of(Map.entry("a", run), Map.entry("b", RunReader.read(copy(location)))),
                "",
                RunChecks.DEFAULT,
                false));
        List<JsonNode> records = JSON.readTree(OutputFormat.JSON.render(table, false))
                .path("records")
                .valueStream()
                .toList();

        assertThat(records)
                .filteredOn(record -> record.path("kind").asString().equals("between"))
                .isNotEmpty()
                .allMatch(record -> Stream.of("ratio_low", "p", "rank_p", "detectable")
                        .allMatch(name -> record.get(name).isNull()));
        List<JsonNode> own = records.stream()
                .filter(record -> record.path("run").asString().equals("a"))
                .toList();
        assertThat(own)
                .filteredOn(record -> record.path("lead").asBoolean()
                        && !record.path("benchmark").asString().isEmpty())
                .hasSameSizeAs(run.rows());
        if (run.manifest().sweep().isEmpty()) {
            assertThat(JSON.readTree(OutputFormat.JSON.render(RunTable.of(run), false))
                            .path("records")
                            .valueStream()
                            .map(SeveralRunsTest::result))
                    .containsAll(own.stream()
                            .filter(record -> record.path("value").isNumber())
                            .map(SeveralRunsTest::result)
                            .toList());
        } else {
            assertThat(own).allMatch(record -> record.path("ratio").isNull());
            assertThat(OutputFormat.TEXT.render(table, true)).contains("Sweep: max rate");
        }
    }

    private static List<String> result(JsonNode record) {
        return Stream.of("benchmark_full", "params", "metric", "value", "ratio", "ratio_low", "ratio_high")
                .map(name -> record.get(name).toString())
                .toList();
    }

    @Test
    void shouldFitTheDefaultRunOnOneScreen() {
        assertThat(execute("show", "reference/overview.zip").out().lines())
                .hasSizeLessThanOrEqualTo(28)
                .allMatch(line -> line.length() <= 100);
    }
}
