package io.fizeau.results.slo;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.table.SweepPoint;
import io.fizeau.results.table.SweepTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Gives the same recorded forks to {@code show --slo}, and one at a time to the judge as the steps of a sweep do. */
class SameJudgeTest {
    private static final List<SloLimit> LIMITS = SloLimit.parse(List.of("p99=100us"));

    private static final Map<SloVerdict, String> OUTCOMES =
            Map.of(SloVerdict.MEETS, "pass", SloVerdict.FAILS, "fail", SloVerdict.UNDECIDED, "inconclusive");

    private final SplittableRandom random = new SplittableRandom(119);

    @TempDir
    Path directory;

    @Test
    void shouldGiveTheSameVerdictAndReason() {
        Set<String> reasons = new TreeSet<>();
        for (int trial = 0; trial < 100; trial++) {
            String transport = random.nextBoolean() ? "udp" : "tcp-nio";
            RunFolderBuilder builder = new RunFolderBuilder(directory.resolve("run" + trial))
                    .transport("tcp-nio", "spin", "reliable", "ordered")
                    .transport("udp", "spin");
            int forkCount = random.nextInt(2, 6);
            int fault = random.nextInt(5);
            int faultyCount = fault < 2 ? random.nextInt(1, forkCount + 1) : forkCount;
            for (int round = 0; round < forkCount; round++) {
                addFork(builder, round, transport, round < faultyCount ? fault : -1);
                Run run = RunReader.read(builder.write());
                Row row = run.rows().get(0);
                SloCheck step =
                        SloCheck.provisional(run, row.withForks(row.forks().subList(round, round + 1)), LIMITS);
                builder.note("sweep", OUTCOMES.get(step.verdict())).note("sweepReason", step.reason());
            }
            RunEvaluation evaluation = RunEvaluation.of(RunReader.read(builder.write()));
            SloCheck check = SloCheck.of(
                    evaluation, evaluation.scenarios().get(0).members().get(0), LIMITS, List.of());
            ObjectNode params = builder.manifest()
                    .at("/forks/0/params")
                    .deepCopy()
                    .asObject()
                    .without("rate");
            builder.manifest()
                    .putObject("sweep")
                    .putArray("brackets")
                    .addObject()
                    .set("params", params);
            SweepPoint point = SweepTable.of(RunReader.read(builder.write()))
                    .curves()
                    .get(0)
                    .points()
                    .get(0);

            assertThat(
                            switch (point.outcome()) {
                                case PASS -> SloVerdict.MEETS;
                                case FAIL -> SloVerdict.FAILS;
                                case INCONSISTENT, INCONCLUSIVE -> SloVerdict.UNDECIDED;
                            })
                    .as("trial %d", trial)
                    .isEqualTo(check.verdict());
            assertThat(SloCheck.countReasons(point.reasons(), point.forkCount()))
                    .as("trial %d", trial)
                    .isEqualTo(check.reason());
            reasons.add(check.reason());
        }

        assertThat(reasons)
                .contains(
                        "",
                        "saturated in 4 of 4 forks",
                        "messages missing in 1 of 2 forks",
                        "p99 over 100 us in 4 of 4 forks");
    }

    private void addFork(RunFolderBuilder builder, int round, String transport, int fault) {
        long lost = fault == 0 ? 1 : 0;
        long responses = fault == 1 ? random.nextInt(2_000, 9_000) : 10_000 - lost;
        double p99Ns = (fault == 2 || fault == 3 ? 400_000 : 30_000) * random.nextDouble(0.95, 1.05);
        builder.openLoop(
                round, transport, "10000", 10_000, responses, lost, 15_000, p99Ns, fault == 3 ? 300_000 : 1_000);
    }
}
