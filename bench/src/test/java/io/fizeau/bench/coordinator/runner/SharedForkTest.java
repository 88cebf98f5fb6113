package io.fizeau.bench.coordinator.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.engine.FakeForks;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.LossRecoveryBenchmark;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SharedForkTest {
    private final PlannedRow gap = row("gap");
    private final PlannedRow tail = row("tail");
    private final SharedFork fork = new SharedFork(List.of(gap, tail));
    private final ForkOutcome success = new FakeForks().run(gap, 0);

    @Test
    void shouldGiveARowTheFindingsOfTheForkAndOfItsOwnPart() {
        ForkFinding fault = ForkFinding.deliveryFault("corrupt");
        ForkFinding drift = new ForkFinding("DRIFT", ForkImpact.DISTORTION, "drifts", "drifts");

        assertThat(fork.split(success.withFindings(List.of(fault)), List.of(List.of(), List.of(drift))))
                .extractingByKeys(gap, tail)
                .extracting(ForkOutcome::findings)
                .containsExactly(List.of(fault), List.of(fault, drift));
    }

    @Test
    void shouldAttributeAFailureToTheLastPartThatBegan() {
        ForkOutcome failure = success.withResult(null, "crashed");

        assertThat(fork.split(failure, List.of())).containsOnlyKeys(gap);
        assertThat(fork.split(failure, List.of(List.of()))).containsOnlyKeys(gap);
        assertThat(fork.split(failure, List.of(List.of(), List.of()))).containsOnlyKeys(tail);
    }

    private static PlannedRow row(String pattern) {
        return new PlannedRow(
                LossRecoveryBenchmark.class.getName() + ".recover", Map.of("pattern", pattern), "tcp-nio", pattern, 1);
    }
}
