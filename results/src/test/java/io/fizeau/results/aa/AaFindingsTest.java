package io.fizeau.results.aa;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunResults;
import io.fizeau.results.SuiteRunBuilder;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Suites;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AaFindingsTest {
    @TempDir
    private Path temp;

    @Test
    void shouldFindAboutOneFalsePositiveInTwentyTests() {
        AaFindings findings =
                AaFindings.of(RunEvaluation.of(RunReader.read(run(20, 24, "")))).orElseThrow();

        assertThat(findings.falsePositives().trials()).isEqualTo(80);
        assertThat(0.05)
                .isBetween(
                        findings.falsePositives().low(),
                        findings.falsePositives().high());
        assertThat(findings.falsePositivesWithoutInterleaving().trials()).isEqualTo(40);
    }

    @Test
    void shouldPrintFindingsInSummary() {
        // With 1% of noise per fork, 24 rounds detect about 0.85%.
        assertThat(screen(run(1, 24, "")))
                .containsPattern("False-positive rate: \\d of 4 tests")
                .containsPattern("Detectable difference of a single test with 24 rounds: (0\\.[6-9]|1\\.[01]) %")
                .contains("6 rounds 10 rounds");
    }

    @Test
    void shouldGiveNoRateFromTooFewRounds() {
        assertThat(screen(run(1, 5, ""))).contains("A false-positive rate needs 6 valid rounds: use");
    }

    @Test
    void shouldPrintNothingIfTheVariantsDiffer() {
        assertThat(screen(run(1, 6, "HEAD~1"))).doesNotContainIgnoringCase("positive");
    }

    private static String screen(Path run) {
        return RunResults.read(run).summaryText().replaceAll("\\s+", " ");
    }

    private Path run(int sizes, int rounds, String against) {
        SuiteRunBuilder run = new SuiteRunBuilder(temp.resolve("run")).rounds(rounds);
        run.variant("a").put("against", against);
        run.variant("b");
        for (int size = 1; size <= sizes; size++) {
            for (String variant : List.of("a", "b")) {
                run.row(Suites.ROUND_TRIP, Map.of("variant", variant, "messageBytes", "" + 32 * size), 1);
            }
        }
        return run.write();
    }
}
