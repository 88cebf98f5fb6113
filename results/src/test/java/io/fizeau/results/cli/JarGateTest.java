package io.fizeau.results.cli;

import static io.fizeau.results.cli.RunCommands.execute;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.run.HostFields;
import io.fizeau.results.run.JarRows;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gate on the quantities that JMH reports for a jar. */
class JarGateTest {
    private static final String STEADY = result("ops/us", 100);

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "groupMethods, 98, 9.8, throughput, 1",
        "groupMethods, 98, 89, throughput, 0",
        "auxCounters, 98, 0.48, throughput, 3",
        "auxCounters, 0, 5, throughput, 3",
        "auxCounters, 0, 5e-7, throughput, 3",
        "auxCounters, 0, 0, throughput, 0",
        "auxCounters, -30, -15000, throughput, 3",
        "auxCounters, 98, 93, throughput, 0",
        "auxCounters, 98, 0.48, time=higher, 1",
        "auxCounters, 98, 0, time=higher, 1",
        "auxCounters, 98, 0.48, time=lower, 0",
        "auxCounters, 98, 0.48, time=ignore, 0",
        "auxCounters, 98, 0.48, time, 2",
        "auxCounters, 98, 0.48, time=up, 2"
    })
    void shouldGateASecondaryResultEvenWithTheNameOfAMetric(
            String note, double base, double candidate, String metric, int status) {
        Path run = run(
                "thrpt",
                note,
                isBase -> STEADY,
                isBase -> "{\"time\": " + result("ops/us", isBase ? base : candidate) + '}');

        assertThat(execute("show", run, "--fail-on-regression", "--metric", metric)
                        .status())
                .isEqualTo(status);
    }

    @Test
    void shouldNotPassIfACounterHadNoTimePerOperation() {
        Path run = run(
                "avgt",
                "auxCounters",
                isBase -> result("ns/op", 1),
                isBase -> "{\"time\": " + result("ns/op", 7).replaceFirst("7.0", isBase ? "\"+INF\"" : "7") + '}');

        assertThat(execute("show", run, "--fail-on-regression").status()).isEqualTo(3);
    }

    @Test
    void shouldGateTheMeanOfTheSamples() {
        Path run = run(
                "sample",
                "none",
                isBase -> samples(isBase ? "[1000, 5000]" : "[1000, 4990], [1001000, 10]"),
                isBase -> "{}");

        assertThat(execute("show", run, "--fail-on-regression", "--metric=p50").errors())
                .anyMatch(line -> line.matches("Worse: .*mean time 3.00 us vs. 1.00 us.*"));
    }

    @Test
    void shouldNotTakeOneStepOfTheClockForADifference() {
        Path run = run(
                "sample",
                "none",
                isBase -> samples(isBase ? "[20, 5100], [30, 4900]" : "[20, 4900], [30, 5100]"),
                isBase -> "{}");

        assertThat(execute("show", run).out()).containsPattern("p50 .* unclear");
        assertThat(execute("show", run, "--fail-on-regression").status()).isZero();
    }

    @Test
    void shouldCallASlowdownWithinTheThresholdSlower() {
        Path run = run("avgt", "none", isBase -> result("ns/op", isBase ? 100 : 115), isBase -> "{}");

        assertThat(execute("show", run, "--fail-on-regression", "--threshold=20%"))
                .matches(result -> result.status() == 0 && result.out().contains("15% slower"));
    }

    @ParameterizedTest
    @CsvSource({"190, false", "210, true"})
    void shouldGiveTheRangeOfForksThatDifferMoreThanTwofold(double slowNs, boolean hasRange) {
        int[] round = {0};
        Path run = run(
                "avgt", "none", isBase -> result("ns/op", !isBase && round[0]++ == 0 ? slowNs : 100), isBase -> "{}");

        assertThat(execute("show", run).out().contains("(forks 100-")).isEqualTo(hasRange);
    }

    private Path run(String mode, String note, Function<Boolean, String> primary, Function<Boolean, String> secondary) {
        RunFolderBuilder run = new RunFolderBuilder(folder);
        run.manifest().put("topology", JarRows.TOPOLOGY).withObject("/host").put(HostFields.CLOCK_RESOLUTION, "10");
        for (String variant : List.of("base", "candidate")) {
            run.manifest().withArray("variants").addObject().put("name", variant);
            boolean isBase = variant.equals("base");
            for (int round = 0; round < Verdict.MIN_ROUNDS; round++) {
                run.fork(
                        round,
                        "x.B.b",
                        Map.of("variant", variant, "mode", mode, "threads", "1"),
                        mode,
                        primary.apply(isBase),
                        secondary.apply(isBase));
                run.note(note, "time");
            }
        }
        return run.write();
    }

    private static String result(String unit, double value) {
        return "{\"score\": " + value + ", \"scoreUnit\": \"" + unit + "\", \"rawData\": [[" + value + "]]}";
    }

    private static String samples(String buckets) {
        return "{\"score\": 1, \"scoreUnit\": \"ns/op\", \"rawDataHistogram\": [[[" + buckets + "]]]}";
    }
}
