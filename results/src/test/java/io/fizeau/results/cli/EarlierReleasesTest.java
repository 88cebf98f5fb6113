package io.fizeau.results.cli;

import static io.fizeau.results.StoredRuns.unpack;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.StoredRuns;
import io.fizeau.results.run.Intervention;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.store.StoreTable;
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
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Opens runs and stores that earlier releases wrote. The runs are parts of their reference runs. Each release's own {@code export} wrote its store. The expected values
 * are from the JMH files, and from that release's {@code query}.
 */
class EarlierReleasesTest {
    private static final Path STORED = StoredRuns.OF_EARLIER_RELEASES;
    private static final String FIRST_P50 = "select value from forks where run = '%s' and benchmark like 'Round%%'"
            + " and metric = 'p50' and transport = 'tcp-nio' order by fork limit 1";

    @TempDir
    Path temp;

    @ParameterizedTest
    @CsvSource({"1, 11903", "2, 21855", "3, 17519"})
    void shouldOpenARun(int version, String firstP50) {
        String run = STORED.resolve("manifest-" + version + ".zip").toString();
        String other = STORED.resolve("manifest-" + (version % 3 + 1) + ".zip").toString();

        assertThat(execute(0, "show", run, "--full"))
                .contains("tcp-nio", "aeron-udp", "p99")
                .doesNotContain("INVALID");
        assertThat(execute(0, "compare", run, other, "--force")).contains("tcp-nio");
        execute(0, "export", "--out", store(), "quick=" + run);
        assertThat(query(FIRST_P50.formatted("quick"))).containsExactly(firstP50);
        assertThat(query("select distinct suite || ' ' || valid from rows order by 1"))
                .containsExactly("roundtrip true", "throughput true");
        assertThat(query("select preset from runs")).containsExactly("quick");
    }

    @Test
    void shouldShowWhatTheFourthFormatShowed() {
        assertThat(execute(0, "show", STORED.resolve("manifest-4.zip").toString()))
                .containsPattern("aeron-ipc +spin +225 ns +351 ns +599 ns +cache coherence +24x faster \\(23-26\\)")
                .containsPattern("aeron-udp +121 ms +1 +766 B +1.9x faster \\(1.85-1.90\\)");
    }

    @Test
    void shouldShowTheTuningOfTheFifthFormat() {
        assertThat(execute(0, "show", STORED.resolve("manifest-5.zip").toString()))
                .contains("keep aeron-udp (with termLength=16777216)")
                .containsPattern("idle=sleep +spin +18x slower")
                .containsPattern("aeron-udp +9.09 us +23.4 us +20.3 us +system calls +baseline");
    }

    @Test
    void shouldMixTheStatesOfTheHostAsTheSeventhFormatDid() {
        assertThat(execute(0, "show", STORED.resolve("manifest-7.zip").toString()))
                .containsPattern("uds +6.24 us +8.82 us +14.2 us")
                .contains("184 ns and 573 ns");
    }

    @Test
    void shouldFindTheStagesOfARunThatStoredNoScenarios() {
        Run tuning = RunReader.read(STORED.resolve("manifest-5.zip"));
        Run overview = RunReader.read(STORED.resolve("manifest-6.zip"));

        assertThat(tuning.filter(tuning.inFirstRounds(0)).rows())
                .isNotEmpty()
                .containsExactlyElementsOf(tuning.rows().stream()
                        .filter(row -> TuningStage.SCREENING.includes(row.key().params()))
                        .toList());
        assertThat(overview.filter(overview.inFirstRounds(0)).rows())
                .map(row -> row.suite().orElseThrow().label())
                .containsOnly("roundtrip", "throughput");
    }

    @Test
    void shouldPrintNothingBeyondP99FromSlicesButExportIt() {
        String run = STORED.resolve("manifest-4.zip").toString();

        assertThat(execute(0, "show", run, "--full")).contains(" p99 ").doesNotContain("p99.9");
        execute(0, "export", "--out", store(), run);
        assertThat(query("select distinct uncertain from metrics where metric = 'p99.9' and benchmark like 'Round%'"))
                .containsExactly("true");
        assertThat(query("select description from charts where name = 'percentiles' and title like 'Round%'"))
                .isNotEmpty()
                .noneMatch(chart -> chart.contains("99.9,") || chart.contains("\"\"max\"\""));
    }

    @Test
    void shouldKeepTheChartOfATimeline() {
        execute(
                0,
                "export",
                "--out",
                store(),
                STORED.resolve("manifest-3-failover.zip").toString());

        assertThat(query("select name from charts")).contains("availability");
    }

    @Test
    void shouldReadTrialsAsInterventions() throws IOException {
        Path run = unpack("manifest-3.zip", temp).resolve("quick");
        Files.writeString(
                run.resolve("why.json"),
                "{\"schema\": \"fizeau.trials/1\", \"trials\": [{\"remedy\": \"mtu=8k\", \"outcome\": \"GAIN\"}]}");

        assertThat(RunReader.read(run).interventions())
                .extracting(Intervention::remedy)
                .containsExactly("mtu=8k");
    }

    @ParameterizedTest
    @CsvSource({
        "1, 11903, 314, 437, 5",
        "5, 21794.360652394604, 344, 276, 4",
        "8, 15119, 216, 92, 4",
        "9, 17519, 636, 0, 4",
        "10, 17519, 644, 0, 4",
        "12, 17519, 652, 0, 4",
        "14, 17519, 652, 0, 4",
        "15, 17519, 652, 0, 4"
    })
    void shouldQueryAndUpgradeAStore(int version, String firstP50, int forkValues, int forkPercentiles, String rows)
            throws IOException {
        unpack("store-" + version + ".zip", Path.of(store()));
        String catalog = Files.readString(Path.of(store(), "store.json"));

        assertThat(query(FIRST_P50.formatted("quick"))).containsExactly(firstP50);
        assertThat(query("select count(*) from forks where metric not like 'stallCorrected:%'"))
                .containsExactly("" + (forkValues + forkPercentiles));
        assertThat(query("select count(*) from rows")).containsExactly(rows);
        assertThat(
                        query(
                                "select distinct better from metrics where metric = 'throughput' and benchmark like 'Through%'"))
                .containsExactly("higher");
        assertThat(query("select distinct wait_strategy from rows where transport = 'aeron-udp'"))
                .containsExactly("spin");
        assertThat(query("select count(*) from forks where metric like '%:retransmits'"))
                .containsExactly("0");
        assertThat(query("select distinct host_state from metrics")).containsExactly("mixed");
        assertThat(query("select side from runs where run = 'quick'")).containsExactly("quick");
        assertThat(Path.of(store(), "store.json")).hasContent(catalog);
        List<List<String>> before = records();

        execute(0, "export", "--out", store(), "new=" + STORED.resolve("manifest-3-failover.zip"));

        assertThat(Path.of(store(), "store.json")).content().contains(StoreTable.SCHEMA);
        assertThat(records()).isEqualTo(before);
    }

    /** Its release printed a scaled 229 ns. The ratio is that of the common rounds. */
    @Test
    void shouldShowWhatARowWithFewerRoundsHasMeasured() {
        assertThat(execute(
                        0,
                        "show",
                        STORED.resolve("manifest-3-unequal-rounds.zip").toString()))
                .containsPattern("aeron-ipc +spin +202 ns .* 37x faster \\(23-59\\)")
                .doesNotContain("*");
    }

    /** The store has the same run. */
    @Test
    void shouldReplaceAScaledValueByWhatWasMeasured() throws IOException {
        unpack("store-11.zip", Path.of(store()));
        String p50 =
                " where run = 'overview' and benchmark like 'Round%' and transport = 'aeron-ipc' and metric = 'p50'";

        assertThat(query(
                        "select round(value), within_run_low < value and value < within_run_high, text is null from metrics"
                                + p50))
                .containsExactly("202,true,true");
        assertThat(query("select round(geomean(value)) from forks" + p50)).containsExactly("202");
        assertThat(query("select count(*), count(value), count(text) from metrics"))
                .containsExactly("995,993,942");
        String values =
                "select row, metric, value::FLOAT from metrics where run = 'overview' and metric similar to '.*(cpu|slice|p50|throughput).*' order by all";
        List<String> migrated = query(values);
        List<List<String>> before = records();

        execute(0, "export", "--out", store(), "new=" + STORED.resolve("manifest-3-failover.zip"));

        assertThat(records()).isEqualTo(before);
        String fresh = temp.resolve("fresh").toString();
        execute(
                0,
                "export",
                "--out",
                fresh,
                STORED.resolve("manifest-3-unequal-rounds.zip").toString());
        assertThat(execute(0, "query", "--store", fresh, "--format", "csv", values.replace("run = 'overview' and", ""))
                        .lines()
                        .skip(1))
                .containsExactlyElementsOf(migrated);
    }

    @Test
    void shouldKeepAnEstimateUnderANameOfItsOwn() throws IOException {
        unpack("store-1.zip", Path.of(store()));

        assertThat(query(FIRST_P50.formatted("quick").replace("'p50'", "'stallCorrected:p50'")))
                .containsExactly("11895");
    }

    @Test
    void shouldKeepTheBracketsOfTheFirstStore() throws IOException {
        unpack("store-1.zip", Path.of(store()));

        assertThat(query("select sustained_per_s, state from brackets where transport = 'tcp-nio'"))
                .containsExactly("76110,INCONSISTENT");
        assertThat(query("select distinct params['sends'] from rows where benchmark like 'Through%'"))
                .doesNotContain("gathered");
    }

    @Test
    void shouldReplaceAMigratedRunByItsFolder() throws IOException {
        unpack("store-1.zip", Path.of(store()));

        execute(0, "export", "--out", store(), "renamed=" + STORED.resolve("manifest-1.zip"));

        assertThat(query("select run from runs order by 1")).containsExactly("quick", "sweep");
        assertThat(query("select distinct run from histograms")).containsExactly("quick");
    }

    @Test
    void shouldUpgradeAStoreWhoseRunsAreGone() throws IOException {
        unpack("store-5.zip", Path.of(store()));

        execute(0, "export", "--out", store(), "--runs", temp.resolve("gone").toString());

        assertThat(Path.of(store(), "store.json")).content().contains(StoreTable.SCHEMA);
        assertThat(query("select count(*) from rows")).containsExactly("4");
        assertThat(execute(2, "show", store())).contains("is a store", "query --store");
    }

    @Test
    void shouldKeepBothSidesOfAPairThatStartedTogether() throws IOException {
        for (String side : List.of("base", "candidate")) {
            Path manifest = unpack("manifest-1.zip", temp).resolve("quick/manifest.json");
            Files.writeString(manifest, Files.readString(manifest).replaceFirst("(\"label\"\\s*:\\s*\")", "$1" + side));
            execute(0, "export", "--out", store(), temp.resolve("quick").toString());
            Files.move(temp.resolve("quick"), temp.resolve(side));
        }

        assertThat(query("select run from runs order by 1")).containsExactly("quick", "quick 2");
    }

    @Test
    void shouldKeepTheCopyOfARunThatHasItsHistograms() throws IOException {
        Path run = unpack("manifest-3.zip", temp).resolve("quick");
        String uncertain = "select distinct uncertain from metrics where metric = 'p99' and benchmark like 'Round%'";
        Path aside = Files.move(run.resolve("histograms"), temp.resolve("aside"));
        execute(0, "export", "--out", store(), run.toString());
        assertThat(query(uncertain)).containsExactly("true");

        Files.move(aside, run.resolve("histograms"));
        execute(0, "export", "--out", store(), run.toString());
        assertThat(query(uncertain)).contains("false");
        List<List<String>> complete = records();

        Files.move(run.resolve("histograms"), aside);
        assertThat(execute(0, "export", "--out", store(), run.toString())).contains("incomplete copy of quick");
        assertThat(records()).isEqualTo(complete);
    }

    @Test
    void shouldLeaveAStoreUnchangedIfItsUpgradeFails() throws IOException {
        unpack("store-9.zip", Path.of(store()));
        try (Stream<Path> files = Files.walk(Path.of(store(), "brackets"))) {
            Path file = files.filter(Files::isRegularFile).findFirst().orElseThrow();
            Path aside = Files.move(file, temp.resolve("aside"));
            execute(
                    2,
                    "export",
                    "--out",
                    store(),
                    STORED.resolve("manifest-3-failover.zip").toString());
            Files.move(aside, file);
        }

        assertThat(query(FIRST_P50.formatted("quick"))).containsExactly("17519");
    }

    @Test
    void shouldRefuseANewerStore() throws IOException {
        Files.writeString(
                Files.createDirectory(Path.of(store())).resolve("store.json"), "{\"schema\": \"fizeau.store/99\"}");

        assertThat(execute(2, "query", "--store", store(), "from runs")).contains("use a newer Fizeau");
    }

    private List<List<String>> records() {
        return Stream.of(StoreTable.values())
                .map(table -> query("from " + table.label() + " where run <> 'new' order by all"))
                .toList();
    }

    private String store() {
        return temp.resolve("store").toString();
    }

    private List<String> query(String sql) {
        return execute(0, "query", "--store", store(), "--format", "csv", sql)
                .lines()
                .skip(1)
                .toList();
    }

    private static String execute(int status, String... arguments) {
        StringWriter out = new StringWriter();
        PrintWriter writer = new PrintWriter(out);
        assertThat(ResultsCommand.commandLine().setOut(writer).setErr(writer).execute(arguments))
                .as("%s", out)
                .isEqualTo(status);
        return out.toString();
    }
}
