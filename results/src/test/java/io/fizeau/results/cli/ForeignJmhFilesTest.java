package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests JMH result files of other projects, including the formats of other tools and older JMH versions. */
class ForeignJmhFilesTest {
    private static final String FORKS = "\"rawData\": [[1.0], [1.1]]";

    @TempDir
    private Path temp;

    private StringWriter out = new StringWriter();
    private StringWriter err = new StringWriter();

    @ParameterizedTest
    @ValueSource(strings = {"text", "markdown", "csv", "json"})
    void shouldListRowsThatOnlyOneSideHas(final String format) throws IOException {
        final Path one = file("one.json", entry("p.B.one", "", FORKS));
        final Path two = file("two.json", entry("p.B.two", "", FORKS));
        assertThat(execute("compare", one, two, "--format", format)).isZero();
        assertThat(out.toString()).contains("B.one").contains("B.two");
        assertThat(execute("compare", one, two, "--fail-on-regression")).isEqualTo(3);
    }

    @Test
    void shouldReportRowsThatOnlyOneSideHas() throws IOException {
        final Path page = temp.resolve("page.html");
        assertThat(execute(
                        "compare",
                        "--html",
                        file("one.json", entry("p.B.one", "", FORKS)),
                        file("two.json", entry("p.B.two", "", FORKS)),
                        "--out",
                        page))
                .isZero();
        assertThat(page).content().contains("only in one.json: B.one").contains("only in two.json: B.two");
    }

    @Test
    void shouldShowTheMedianOfJmhWhereItsFileHasNoHistogram() throws IOException {
        final String means = "\"scorePercentiles\": {\"0.0\": 1, \"50.0\": 241.0, \"99.0\": 167680.0},"
                + " \"rawData\": [[61149.0, 242646.0], [69871.0, 88733.0]]";
        assertThat(execute("show", file("old.json", entry("p.B.one", "\"mode\": \"sample\",", means))))
                .isZero();
        assertThat(out.toString())
                .containsPattern("mean time +range of forks +p99 +JMH's median")
                .containsPattern("B\\.one +110 us .* 241 ns");
        final String without = "\"rawData\": [[61149.0, 242646.0], [69871.0, 88733.0]]";
        execute("show", file("older.json", entry("p.B.one", "\"mode\": \"sample\",", without)));
        assertThat(out.toString()).containsPattern("B\\.one +110 us +[\\d.-]+ +2\n");
    }

    @Test
    void shouldCompareTheModeThatBothSidesHave() throws IOException {
        final String throughput =
                entry("p.B.one", "\"mode\": \"thrpt\",", FORKS).replace("ns/op", "ops/s");
        final Path both = file("both.json", entry("p.B.one", "", FORKS), throughput);
        final Path one = file("one.json", entry("p.B.one", "", "\"rawData\": [[2.0], [2.2]]"));
        for (final List<Path> sides : List.of(List.of(both, one), List.of(one, both))) {
            assertThat(execute("compare", sides.get(0), sides.get(1))).isZero();
            assertThat(out.toString())
                    .containsPattern("jmh.mode=avgt +[\\d.]+ ns +[\\d.]+ ns \\(2.0x (slow|fast)er\\)\n")
                    .containsPattern("jmh.mode=thrpt +(- +[\\d.]+/s|[\\d.]+/s +-)\n");
        }
    }

    @Test
    void shouldShowShortestDistinguishingPackageSuffix() throws IOException {
        final Path file = file(
                "packages.json",
                entry("a.p.B.one", "", FORKS),
                entry("a.q.B.one", "", FORKS),
                entry("a.q.C.one", "", FORKS));
        execute("show", file);
        assertThat(out.toString()).contains("\np.B.one ").contains("\nq.B.one ").contains("\nC.one ");
        execute("compare", file, file("other.json", entry("a.p.B.one", "", FORKS), entry("a.q.B.one", "", FORKS)));
        assertThat(out.toString()).contains("\n  p.B.one ", "\n  q.B.one ");
        execute("show", file, "--format", "csv");
        assertThat(out.toString()).contains(",a.p.B.one", ",a.q.B.one");
        execute("compare", file, temp.resolve("other.json"), "--format", "csv");
        assertThat(out.toString()).contains(",a.p.B.one\r\n", ",a.q.B.one\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'jdkVersion': '8' | 'jdkVersion': '21' | jmh.jdk=8 | jmh.jdk=21",
                "'vmName': 'HotSpot' | 'vmName': 'OpenJ9' | jmh.vm=HotSpot | jmh.vm=OpenJ9",
                "'jvmArgs': ['-Da=1'] | 'jvmArgs': ['-Da=2'] | jmh.jvmArgs=-Da=1 | jmh.jvmArgs=-Da=2",
                "'jvmArgs': ['-Da=/1', '-XX:+UseZGC'] | 'jvmArgs': ['-XX:+UseG1GC'] | jmh.jvmArgs=-XX:+UseZGC | jmh.jvmArgs=-XX:+UseG1GC"
            })
    void shouldNotPoolForksOfDifferentJvms(final String example) throws IOException {
        final String[] parts = example.replace('\'', '"').split(" \\| ", -1);
        execute(
                "show",
                file("jvms.json", entry("p.B.one", parts[0] + ',', FORKS), entry("p.B.one", parts[1] + ',', FORKS)));
        assertThat(out.toString()).containsPattern("benchmark +" + parts[2].split("=", 2)[0] + ' ');
        assertThat(out.toString().replaceAll(" +", " "))
                .contains("\nB.one " + parts[2].split("=", 2)[1] + ' ', "\nB.one " + parts[3].split("=", 2)[1] + ' ');
    }

    @Test
    void shouldPoolForksThatDifferInPathsOnly() throws IOException {
        execute(
                "show",
                file(
                        "properties.json",
                        entry("p.B.one", "\"jvmArgs\": [\"-Dfile=/tmp/1\"],", FORKS),
                        entry("p.B.one", "\"jvmArgs\": [\"-Dfile=/tmp/2\"],", FORKS)));
        assertThat(out.toString()).containsPattern("B\\.one .* 4\n");
    }

    @Test
    void shouldNameAnEntryWithoutRawData() throws IOException {
        final Path file = file("scores.json", entry("p.B.one", "", "\"scoreError\": 0.1"), entry("p.B.two", "", FORKS));
        assertThat(execute("show", file)).isZero();
        assertThat(out.toString())
                .contains("B.one: has a score of 1.0 ns/op but no rawData")
                .contains("B.two");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "markdown", "csv"})
    void shouldShowControlCharactersAsEscapes(final String format) throws IOException {
        final Path file = file(
                "lines.json",
                entry("p.B.one", "\"params\": {\"q\": \"select 1\\nfrom t\"},", FORKS),
                entry("p.B.one", "\"params\": {\"q\": \"\\u001b[31mred\\u0000\"},", FORKS));
        for (final List<Object> command :
                List.of(List.<Object>of("show", file), List.<Object>of("compare", file, other()))) {
            final Object[] arguments = new Object[command.size() + 2];
            command.toArray(arguments);
            arguments[command.size()] = "--format";
            arguments[command.size() + 1] = format;
            assertThat(execute(arguments)).isZero();
            assertThat(out.toString().replaceAll("[\r\n]", "").chars()).noneMatch(Character::isISOControl);
            if (!format.equals("csv")) {
                final String shown = format.equals("markdown")
                        ? out.toString().replaceAll("\\\\(\\p{Punct})", "$1")
                        : out.toString();
                assertThat(shown).contains("select 1\\nfrom t ").contains("\\x1b[31mred\\x00 ");
            }
        }
    }

    private Path other() throws IOException {
        return file("other.json", entry("p.B.one", "\"params\": {\"q\": \"select 1\\nfrom t\"},", FORKS));
    }

    @Test
    void shouldDistinguishFilesWithSameName() throws IOException {
        Files.createDirectories(temp.resolve("main"));
        Files.createDirectories(temp.resolve("fix"));
        final Path base = file("main/jmh-result.json", entry("p.B.one", "", FORKS));
        final Path candidate = file("fix/jmh-result.json", entry("p.B.one", "", "\"rawData\": [[2.0], [2.1]]"));
        execute("compare", base, candidate);
        assertThat(out.toString()).contains("Comparison of main/jmh-result.json, fix/jmh-result.json");
        execute("compare", base, candidate, "--format", "csv");
        assertThat(out.toString())
                .contains("\nbetween,fix/jmh-result.json,fix/jmh-result.json,,,B.one,main/jmh-result.json,");
    }

    @Test
    void shouldNotCompareAnAverageTimeWithASingleShot() throws IOException {
        final Path average = file("average.json", entry("p.B.one", "", FORKS));
        final Path single = file("single.json", entry("p.B.one", "\"mode\": \"ss\",", FORKS));
        execute("compare", average, single, "--format", "csv");
        assertThat(out.toString()).doesNotContain("RUN_CONFOUNDED");
        assertThat(err.toString()).contains("jmh.mode=", "not compared");
    }

    @Test
    void shouldPoolOnlyEntriesWhosePropertiesDifferInAPath() throws IOException {
        final String[] entries = Stream.of("-Dimpl=a", "-Dimpl=b", "-Dtmp=/a", "-Dtmp=/b")
                .map(option -> entry("p.B.one", "\"jvmArgs\": [\"" + option + "\"],", FORKS))
                .toArray(String[]::new);
        assertThat(RunReader.read(file("all.json", entries)).rows()).hasSize(3);
    }

    @Test
    void shouldReadSeveralDocumentsInOneFile() throws IOException {
        final Path file = Files.writeString(
                temp.resolve("both.json"),
                '[' + entry("p.B.one", "", FORKS) + "]\n[" + entry("p.B.two", "", FORKS) + "]\n");
        assertThat(execute("show", file)).isZero();
        assertThat(out.toString()).contains("B.one").contains("B.two");
        Files.writeString(file, "[" + entry("p.B.one", "", FORKS) + "]\n{}");
        assertThat(execute("show", file)).isEqualTo(2);
        assertThat(err.toString()).contains("unexpected content in line 2, after the JSON array");
    }

    private static String entry(final String benchmark, final String fields, final String data) {
        final String mode = fields.contains("\"mode\"") ? "" : "\"mode\": \"avgt\", ";
        return "{\"benchmark\": \"" + benchmark + "\", " + mode + fields
                + " \"primaryMetric\": {\"score\": 1.0, \"scoreUnit\": \"ns/op\", " + data + "}}";
    }

    private Path file(final String name, final String... entries) throws IOException {
        return Files.writeString(temp.resolve(name), '[' + String.join(",\n", entries) + ']');
    }

    private int execute(final Object... arguments) {
        out = new StringWriter();
        err = new StringWriter();
        return ResultsCommand.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(List.of(arguments).stream().map(String::valueOf).toArray(String[]::new));
    }
}
