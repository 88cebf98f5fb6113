package io.fizeau.results.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.validity.Validity;
import java.nio.file.Path;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterruptedRunTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "false, 5, 2.0x slower (not tested yet)",
        "true, 1, 2.0x slower (not tested yet)",
        "true, 3, 2.0x slower (not tested yet)",
        "true, 5, 2.0x slower (slower after 4 rounds)",
        "true, 8, 2.0x slower (slower after 6 rounds)"
    })
    void shouldShowTheRatioWithoutAnUnscheduledTest(boolean isSequential, int rounds, String outcome) {
        MetricComparison p50 = p50(interrupted(isSequential, rounds, round -> 2));

        assertThat(p50.outcomeText()).isEqualTo(outcome);
        assertThat(p50.intervalText()).isEmpty();
    }

    @Test
    void shouldShowTheIntervalRightAfterAScheduledTest() {
        assertThat(p50(interrupted(true, 4, round -> 2)).outcomeText()).matches("2.0x slower [(][0-9.]+-[0-9.]+[)]");
    }

    @Test
    void shouldWithholdAVerdictThatOnlyALaterRoundGives() {
        RunFolderBuilder run = interrupted(true, 5, round -> round == 4 ? 1.2 : round % 2 == 0 ? 1.12 : 1.28);

        assertThat(RunEvaluation.interim(RunReader.read(run.write()))
                        .comparisons()
                        .get(0)
                        .verdict())
                .isEqualTo(Verdict.WORSE);
        assertThat(p50(run).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }

    @Test
    void shouldNotPassTheGate() {
        RunFolderBuilder run = interrupted(true, 4, round -> 0.5);

        assertThat(p50(run).gateOutcome()).isEqualTo(GateOutcome.PASSED);
        assertThat(RunEvaluation.of(RunReader.read(run.write())).gate().outcome())
                .isEqualTo(GateOutcome.UNDECIDED);
    }

    @Test
    void shouldKeepOnlyTheFailuresOfTheUnfinishedRound() {
        Path path = interrupted(false, 4, round -> 2)
                .closed(4, "a", 1)
                .failed(4, RunFolderBuilder.CLOSED, "b", "crashed")
                .rounds(9, 4)
                .write();
        Run run = RunReader.read(path);

        assertThat(run.rows()).map(row -> row.forks().size()).containsExactly(4, 5);
        assertThat(run.rows()).allMatch(row -> Validity.of(run, row).isValid());
    }

    @Test
    void shouldParseEachForkOnce() {
        RunFolderBuilder run = interrupted(false, 1, round -> 2);
        RunReader reader = new RunReader(run.write());
        ForkResult first = reader.readAllForks().rows().get(0).forks().get(0);
        run.closed(1, "a", 10_000).rounds(9, 1).write();

        assertThat(reader.readAllForks().rows().get(0).forks())
                .hasSize(2)
                .first()
                .isSameAs(first);
    }

    private RunFolderBuilder interrupted(boolean isSequential, int rounds, IntToDoubleFunction ratio) {
        RunFolderBuilder run =
                new RunFolderBuilder(folder).transport("a", "spinning").transport("b", "spinning");
        for (int round = 0; round < rounds; round++) {
            run.closed(round, "a", 10_000 + round).closed(round, "b", (int) (10_000 * ratio.applyAsDouble(round)));
        }
        if (isSequential) {
            run.manifest().putObject("stopping").put("precision", 0);
        }
        return run.incomplete("interrupted").rounds(9, rounds);
    }

    private static MetricComparison p50(RunFolderBuilder run) {
        return RunEvaluation.of(RunReader.read(run.write())).comparisons().get(0);
    }
}
