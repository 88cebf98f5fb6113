package io.fizeau.bench.coordinator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.PlannedScenario;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.results.run.DeclaredServerOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundOrderTest {
    private static final int ROUNDS = 6;

    /** The order of a stored experiment must be repeatable with any later build. */
    @Test
    void shouldKeepTheOrderOfStoredExperiments() {
        assertThat(rows(plan(5, ROUNDS, ROUNDS, 1, List.of()), 0))
                .extracting(TransportRows::transport)
                .containsExactly("t2", "t3", "t4", "t0", "t1");
    }

    @Test
    void shouldShuffleEachRoundAndRunEachRowOnce() {
        Schedule plan = plan(8, ROUNDS, ROUNDS, 7, List.of());

        assertThat(IntStream.range(0, ROUNDS).mapToObj(round -> rows(plan, round)))
                .doesNotHaveDuplicates()
                .allSatisfy(order -> assertThat(order).containsExactlyInAnyOrderElementsOf(plan.rows()));
    }

    @ParameterizedTest
    @CsvSource({"6, 3", "6, 6", "10, 5", "7, 3", "1, 1", "20, 1"})
    void shouldRunARowInItsNumberOfRoundsStartingWithTheFirst(int rounds, int rowRounds) {
        Schedule plan = plan(1, rowRounds, rounds, 1, List.of());

        assertThat(IntStream.range(0, rounds)
                        .filter(round -> !plan.executionOrder(round).isEmpty()))
                .hasSize(rowRounds)
                .hasSize(plan.forkCount())
                .contains(0);
    }

    @ParameterizedTest
    @CsvSource({"a b", "a b c"})
    void shouldRunTheVariantsOfAScenarioBackToBackAndRotateThem(String names) {
        List<String> variants = List.of(names.split(" "));
        int count = variants.size();
        Set<String> firstOfRun = new HashSet<>();
        for (int seed = 0; seed < 30; seed++) {
            Schedule plan = plan(4, ROUNDS, ROUNDS, seed, variants);
            Map<String, List<String>> firstByScenario = new HashMap<>();
            for (int round = 0; round < count; round++) {
                List<PlannedRow> order = rows(plan, round);
                for (int start = 0; start < order.size(); start += count) {
                    List<PlannedRow> block = order.subList(start, start + count);
                    assertThat(block)
                            .extracting(TransportRows::transport)
                            .containsOnly(TransportRows.transport(block.get(0)));
                    firstByScenario
                            .computeIfAbsent(TransportRows.transport(block.get(0)), any -> new ArrayList<>())
                            .add(block.get(0).variant());
                }
            }
            assertThat(firstByScenario.values())
                    .as("seed " + seed)
                    .hasSize(4)
                    .allSatisfy(first -> assertThat(first).containsExactlyInAnyOrderElementsOf(variants));
            firstOfRun.add(rows(plan, 0).get(0).variant());
        }
        assertThat(firstOfRun).containsExactlyInAnyOrderElementsOf(variants);
    }

    private static Schedule plan(int scenarios, int rowRounds, int rounds, long seed, List<String> names) {
        List<PlannedVariant> variants = names.isEmpty()
                ? List.of(PlannedVariant.DEFAULT)
                : names.stream().map(PlannedVariant::named).toList();
        List<PlannedRow> rows = variants.stream()
                .flatMap(variant -> IntStream.range(0, scenarios)
                        .mapToObj(i -> TransportRows.of(
                                "a.B.c",
                                Map.of("transport", "t" + i, "variant", variant.name()),
                                "c",
                                rowRounds,
                                DeclaredServerOptions.NONE)))
                .toList();
        return Schedule.of(
                        TransportRows.scenarios(rows, variants).stream()
                                .map(members -> PlannedScenario.alone(members, ""))
                                .toList(),
                        seed,
                        Map.of())
                .withRounds(rounds);
    }

    private static List<PlannedRow> rows(Schedule plan, int round) {
        return plan.executionOrder(round).stream().flatMap(List::stream).toList();
    }
}
