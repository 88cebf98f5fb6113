package io.fizeau.results.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.table.RunTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The shapes that JMH files of real projects have, from the file to the text. */
class JmhEffectsTest {
    private static final String SIZES = " size=10,1000,100000";

    @TempDir
    Path directory;

    private static double size(Map<String, String> setting) {
        return Double.parseDouble(setting.get("size"));
    }

    private static double sortNs(Map<String, String> setting) {
        double size = size(setting);
        return setting.get("impl").equals("insertion")
                ? size * size / 2 + 5
                : 4 * size * Math.log(size) / Math.log(2) + 20;
    }

    private static String numbers(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(String::valueOf).collect(Collectors.joining(","));
    }

    @Test
    void shouldPrintOneRatioIfItHoldsEverywhereWhateverAThirdValueDoes() throws IOException {
        String text = new JmhGrid(directory, 3)
                .add("Codec.encode", "codec=first,second,native size=1,4,16,64,256,1024", p -> switch (p.get("codec")) {
                    case "first" -> size(p);
                    case "second" -> 1.3 * size(p);
                    default -> 200 + 4 * size(p);
                })
                .show();

        assertThat(text)
                .containsPattern(
                        "codec=second first (29|30|31)% slower \\(2\\d-3\\d%\\) codec=native first 4\\.2x to 20\\dx slower")
                .doesNotContain("best", "assumed");
    }

    @ParameterizedTest
    @CsvSource({"1, avgt", "3, avgt", "3, thrpt"})
    void shouldSayWhereTheWinnerChanges(int forks, String mode) throws IOException {
        String text = new JmhGrid(directory, forks)
                .add("Sort.sort", mode, "impl=insertion,merge" + SIZES, JmhEffectsTest::sortNs)
                .show();

        assertThat(text)
                .containsPattern(
                        "impl=insertion merge 1[23]x to 7\\d\\dx slower from size=1000; 2\\.[78]x faster at size=10 2 values of size 10 ")
                .doesNotContain("best", "unclear");
        assertThat(text.contains("A row with one fork is assumed to vary by 5%"))
                .isEqualTo(forks == 1);
    }

    @Test
    void shouldFindAReversalInOneCorner() throws IOException {
        assertThat(new JmhGrid(directory, 1)
                        .add(
                                "Pool.submit",
                                "pool=a,b,c,d tasks=few,many permits=1,32,64,128,256 workers=1,16",
                                p -> p.get("workers").equals("1")
                                                || p.get("tasks").equals("many")
                                        ? 100
                                        : p.get("permits").equals("1") ? 160 : 50)
                        .show())
                .containsPattern("workers=1 16 (1.9x to )?2.0x( to 2.1x)? slower from permits=32 and with tasks=few;"
                        + " 1.6x faster at permits=1 and with tasks=few; otherwise unclear: ");
    }

    @Test
    void shouldNotDiluteAnEffectThatOnlyOneSettingHas() throws IOException {
        assertThat(new JmhGrid(directory, 3)
                        .add(
                                "Store.put",
                                "lock=none,fair,file buffer=on,off",
                                p -> Map.of("none", 10, "fair", 20_000, "file", 50_000)
                                                .get(p.get("lock"))
                                        + (p.get("buffer").equals("off") ? 20 : 0))
                        .show())
                .containsPattern("buffer=off on 3.0x slower with lock=none; otherwise ");
    }

    @Test
    void shouldShowThatTwoOptionsHelpOnlyTogether() throws IOException {
        assertThat(new JmhGrid(directory, 3)
                        .add(
                                "Io.write",
                                "direct=no,yes pooled=no,yes",
                                p -> Map.of("nono", 100, "yesno", 500, "noyes", 110, "yesyes", 80)
                                        .get(p.get("direct") + p.get("pooled")))
                        .show())
                .containsPattern("direct=yes no (4.9|5.0|5.1)x slower with pooled=no; 2\\d% faster with pooled=yes");
    }

    @Test
    void shouldSayWhereAValueHasNoResult() throws IOException {
        JmhGrid file = new JmhGrid(directory, 3)
                .add(
                        "Tree.walk",
                        "impl=recursive,loop" + SIZES,
                        p -> p.get("impl").equals("loop") ? 1.2 * size(p) : size(p) > 1000 ? Double.NaN : size(p));

        assertThat(file.show())
                .containsPattern("impl=recursive loop 1\\d% faster \\(\\S+\\); no result at size=100000");
        assertThat(JmhGrid.squeezed(file.table("recursive"), true))
                .containsPattern(
                        "impl=loop recursive \\d\\d% slower \\(\\S+\\); no result for recursive at size=100000");
        assertThat(EffectRecord.allOf(
                        ParameterGrid.allOf(file.table("").evaluation()).getFirst()))
                .filteredOn(record -> record.effect().factor().name().equals("impl"))
                .map(record -> record.condition() + ' ' + record.verdict())
                .containsExactly(" BETTER", "size=100000 MISSING");
    }

    @Test
    void shouldNotCallOneForkThatDiffersByTheAssumedNoiseAReversal() throws IOException {
        assertThat(new JmhGrid(directory, 1)
                        .add(
                                "Map.get",
                                "impl=a,b size=" + numbers(12),
                                p -> p.get("impl").equals("a") ? 100 : size(p) == 12 ? 88 : 120)
                        .show())
                .containsPattern("impl=b a \\d\\d% to \\d\\d% slower up to size=11; otherwise unclear: 1\\d% faster");
    }

    @Test
    void shouldLeadWithTheMethodsOrTheBaseline() throws IOException {
        JmhGrid file = new JmhGrid(directory, 3)
                .add("Json.fast", "depth=1,2" + SIZES, JmhEffectsTest::size)
                .add("Json.slow", "depth=1,2" + SIZES, p -> 2 * size(p))
                .add("Json.other", "depth=7 size=7", _ -> 1);

        assertThat(file.show())
                .containsPattern(
                        "Json vs effect on time per operation \\S+ CI\\) slow fast 2.0x slower \\(\\S+\\) 2 values of size 10 ");
        assertThat(JmhGrid.squeezed(file.table("depth=2"), true)).containsPattern("CI\\) depth=1 2 same .* slow fast");
    }

    @Test
    void shouldCompareClassesThatHaveTheSameMethods() throws IOException {
        assertThat(new JmhGrid(directory, 3)
                        .add("Heap.add", SIZES.strip(), JmhEffectsTest::size)
                        .add("Heap.poll", SIZES.strip(), p -> 10 * size(p))
                        .add("Sorted.add", SIZES.strip(), p -> 50 * size(p))
                        .add("Sorted.poll", SIZES.strip(), JmhEffectsTest::size)
                        .add("Unrelated.run", SIZES.strip(), JmhEffectsTest::size)
                        .show())
                .containsPattern(
                        "demo.\\* vs effect on time per operation Sorted Heap [^;]*x slower in add; [^;]*x faster in poll ")
                .doesNotContain("Unrelated Heap");
    }

    @Test
    void shouldTakeAClassAsTheBaseline() throws IOException {
        JmhGrid file = new JmhGrid(directory, 3)
                .add("Unrelated.run", "impl=a,b", _ -> 1)
                .add("Heap.add", SIZES.strip(), JmhEffectsTest::size)
                .add("Sorted.add", SIZES.strip(), p -> 50 * size(p));

        assertThat(JmhGrid.squeezed(file.table("Sorted"), true))
                .containsPattern("manifest demo.\\*.add vs [^|]* Heap Sorted (49|50|51)x faster .* Unrelated.run vs");
    }

    @Test
    void shouldNotHideAValueThatWinsSomewhereAmongManyOthers() throws IOException {
        JmhGrid file = new JmhGrid(directory, 3)
                .add("Draw.draw", "impl=" + numbers(60).replaceAll("\\d+", "i$0") + " size=1,2", p -> {
                    double time = Double.parseDouble(p.get("impl").substring(1));
                    return time == 60 && size(p) == 1 ? 0.25 : time == 60 ? 9_000 : time;
                });

        assertThat(file.show()).containsPattern("impl=i60 i1 [^;]*x slower at size=2; [^;]*x faster at size=1 ");
    }

    @Test
    void shouldCompareMethodsThatDifferOnlyInAConstantParameter() throws IOException {
        assertThat(new JmhGrid(directory, 3)
                        .add("Store.map", "compression=0" + SIZES, JmhEffectsTest::size)
                        .add("Store.sql", SIZES.strip(), p -> 3 * size(p))
                        .show())
                .containsPattern(" sql map 3.0x slower");
    }

    @Test
    void shouldShowAParameterThatDiffersOnlyBetweenClasses() throws IOException {
        assertThat(new JmhGrid(directory, 1)
                        .add("A.run", "size=10", JmhEffectsTest::size)
                        .add("B.run", "size=1000", JmhEffectsTest::size)
                        .show())
                .contains("A.run 10 ", "B.run 1000 ")
                .doesNotContain("slower");
    }

    @Test
    void shouldNotOrderVersionsAsDecimalsNorMistakeAParameterForATuning() throws IOException {
        assertThat(new JmhGrid(directory, 3)
                        .add(
                                "Lib.run",
                                "tuning=screening,confirmation version=1.8,1.9,1.10,1.11",
                                p -> p.get("tuning").equals("screening")
                                        ? 10
                                        : p.get("version").length() == 3 ? 5 : 30)
                        .show())
                .contains("slower with version=1.10 or 1.11", "faster with version=1.8 or 1.9");
    }

    @Test
    void shouldNameAValueThatSharesNoSetting() throws IOException {
        assertThat(new JmhGrid(directory, 3)
                        .add("Lib.run", "impl=a,b size=1,2", p -> p.get("impl").equals("a") ? 1 : 2)
                        .add("Lib.run", "impl=c size=3", _ -> 1)
                        .show())
                .contains("impl=c a no result up to size=2; no result for a at size=3");
    }

    @Test
    void shouldNotInventARatioToNoAllocation() throws IOException {
        JmhGrid file = new JmhGrid(directory, 3)
                .add("Lib.run", "impl=a,b", _ -> 1)
                .secondary("gc.alloc.rate.norm", "B/op", p -> p.contains("\"a\"") ? 0.0001 : 16);

        assertThat(JmhGrid.squeezed(file.table("", "gc.alloc.rate.norm"), true)).contains("impl=a b no ratio (0 B)");
    }

    @Test
    void shouldCompareEventsPerIteration() throws IOException {
        String row = """
                {"benchmark": "a.B.c", "mode": "thrpt", "params": {"impl": "%s"},
                 "primaryMetric": {"score": 1, "scoreUnit": "ops/s", "rawData": %2$s},
                 "secondaryMetrics": {"hits": {"score": %3$d, "scoreUnit": "#", "rawData": %2$s}}}""";
        Path file = Files.writeString(
                directory.resolve("events.json"),
                '['
                        + row.formatted("a", "[[9, 9], [9, 9]]", 36)
                        + ','
                        + row.formatted("b", "[[9, 9, 9], [9, 9, 9], [9, 9, 9]]", 81)
                        + ']');

        assertThat(JmhGrid.squeezed(
                        new RunTable(RunEvaluation.of(
                                RunReader.read(file), "", new RunChecks(List.of("hits=higher"), 0, false, false))),
                        true))
                .containsPattern("effect on hits .* same \\(within 3%\\)");
    }

    @Test
    void shouldGiveValuesWithoutAnEffectOneLine() throws IOException {
        assertThat(new JmhGrid(directory, 1)
                        .add("Same.run", "impl=a,b,c,d,e,f", _ -> 100)
                        .show())
                .containsPattern("5 values of impl \\w unclear: \\S+ to \\d% slower noise ");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void shouldAnswerOnOneScreenAndGiveEachRowOneLine(int classCount) throws IOException {
        JmhGrid file = new JmhGrid(directory, 1);
        String values = numbers(400 / classCount).replaceAll("\\d+", "aRatherLongNameOfAnImplementation$0");
        for (int i = 0; i < classCount; i++) {
            file.add(
                    "ALongNameOfABenchmarkClass" + i + ".andOfItsMethod" + i,
                    "impl=" + values + SIZES,
                    p -> size(p) * Integer.parseInt(p.get("impl").replaceAll("\\D", "")));
        }
        RunTable table = file.table("");

        List<String> lines = OutputFormat.TEXT.render(table, true).lines().toList();

        assertThat(lines.subList(0, 28))
                .anyMatch(line -> line.contains("values of impl"))
                .anyMatch(line -> line.contains("slower"))
                .anyMatch(line -> line.contains("not interleaved"));
        assertThat(lines)
                .hasSizeBetween(1_200, 1_240)
                .anyMatch(line -> line.matches("benchmark +impl +size +time per operation +forks"));
        assertThat(JmhGrid.squeezed(table, false))
                .contains("impl=aRatherLongNameOfAnImplementation" + 400 / classCount + ' ')
                .doesNotContain("values of");
    }

    @Test
    void shouldListCountersAndCompareTheSelectedOne() throws IOException {
        JmhGrid file = new JmhGrid(directory, 3)
                .add(
                        "Inbox.offer",
                        "thrpt",
                        "queue=lossy,strict",
                        p -> p.get("queue").equals("lossy") ? 5 : 100)
                .secondary("delivered", "ops/s", p -> p.contains("lossy") ? 2e6 : 1e7)
                .secondary("gc.alloc.rate", "MB/sec", _ -> 70);

        assertThat(file.show())
                .contains("queue=strict lossy 20x slower")
                .containsPattern("offer lossy \\d{3}M/s \\S+ 3 :delivered (1.9|2.0)\\dM/s")
                .doesNotContain("gc.alloc.rate");
        assertThat(JmhGrid.squeezed(file.table(""), false)).containsPattern(":gc.alloc.rate (69|70)\\.\\d MB/sec");
        assertThat(JmhGrid.squeezed(file.table("", "delivered=higher"), true))
                .containsPattern("effect on delivered .* queue=lossy strict (4.9|5.0|5.1)x lower");
        assertThatThrownBy(() -> file.table("", "delivred=higher")).hasMessageContaining("no row has it");
    }
}
