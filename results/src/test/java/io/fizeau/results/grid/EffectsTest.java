package io.fizeau.results.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.stats.FactorialModel;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Planted effects in simulated grids, with noise of 5% in each value and 20% between rounds. */
class EffectsTest {
    private static final List<String> FACTORS = List.of("a", "b", "c");
    private static final List<String> LEVELS = List.of("0", "1", "2");
    private static final int GRIDS = 400;

    private static List<Effect> effects(
            Random random, int rounds, Predicate<List<String>> isMeasured, ToDoubleFunction<List<String>> truth) {
        List<List<String>> cells = LEVELS.stream()
                .flatMap(a -> LEVELS.stream().flatMap(b -> LEVELS.stream().map(c -> List.of(a, b, c))))
                .filter(isMeasured)
                .toList();
        List<FactorialModel.Observation> observations = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            double speed = Math.exp(0.2 * random.nextGaussian());
            for (List<String> cell : cells) {
                observations.add(new FactorialModel.Observation(
                        cell, round, speed * truth.applyAsDouble(cell) * Math.exp(0.05 * random.nextGaussian())));
            }
        }
        return new Effects(
                        Metrics.P50,
                        FACTORS,
                        cells,
                        FactorialModel.fit(observations).orElseThrow())
                .all();
    }

    private static double planted(String factor, String level) {
        return Map.of("a", List.of(1.0, 1.3, 1.0), "b", List.of(83.0, 1.0, 2.0), "c", List.of(1.0, 1.0, 1.0))
                .get(factor)
                .get(LEVELS.indexOf(level));
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void shouldFindEachPlantedEffectWithinItsInterval(int rounds, boolean lacksCells) {
        Random random = new Random(rounds);
        int missCount = 0;
        for (int i = 0; i < GRIDS; i++) {
            List<Effect> effects = effects(
                    random,
                    rounds,
                    cell -> !lacksCells || !cell.subList(0, 2).equals(List.of("2", "0")),
                    cell -> planted("a", cell.get(0)) * planted("b", cell.get(1)));
            assertThat(effects).map(Effect::factor).containsExactly("b", "a", "c");
            assertThat(effects.get(0).choices()).containsExactly("1");
            assertThat(effects.get(1).size().value()).isEqualTo("1");
            missCount +=
                    effects.stream().flatMap(effect -> effect.losses().stream()).allMatch(EffectsTest::covers) ? 0 : 1;
        }
        assertThat(missCount).isLessThanOrEqualTo(GRIDS * 3 / 100);
    }

    private static boolean covers(Contrast loss) {
        double truth = planted(loss.factor(), loss.value()) / planted(loss.factor(), loss.reference());
        return loss.ratio().low() <= truth && truth <= loss.ratio().high();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 6})
    void shouldRarelyNameAnEffectIfOneValueIsNoisier(int values) {
        Random random = new Random(3);
        int count = 0;
        for (int i = 0; i < 1000; i++) {
            List<FactorialModel.Observation> observations = new ArrayList<>();
            for (int fork = 0; fork < 3 * 2 * values; fork++) {
                double noise = (fork % values == 0 ? 0.15 : 0.01) * random.nextGaussian();
                observations.add(new FactorialModel.Observation(
                        List.of("" + fork % values, "" + fork / values % 2), fork / values / 2, Math.exp(noise)));
            }
            count += effectsOf(observations).all().stream()
                            .anyMatch(effect ->
                                    effect.matters() || effect.interaction().isPresent())
                    ? 1
                    : 0;
        }
        assertThat(count).isLessThanOrEqualTo(50);
    }

    @Test
    void shouldFindTheBestValueThroughMissingCells() {
        List<FactorialModel.Observation> observations = new ArrayList<>();
        for (String cell : List.of("x p 100", "z s 10", "y p 50", "y s 50", "w t 1")) {
            for (int round = 0; round < 4; round++) {
                List<String> fields = List.of(cell.split(" "));
                observations.add(
                        new FactorialModel.Observation(fields.subList(0, 2), round, Double.parseDouble(fields.get(2))));
            }
        }
        Effects effects = effectsOf(observations);

        assertThat(effects.all().get(0).best()).isEqualTo("z");
        assertThat(effects.uncompared(effects.all().get(0))).containsExactly("x", "w");
    }

    private static Effects effectsOf(List<FactorialModel.Observation> observations) {
        return new Effects(
                Metrics.P50,
                List.of("a", "b"),
                observations.stream()
                        .map(FactorialModel.Observation::cell)
                        .distinct()
                        .toList(),
                FactorialModel.fit(observations).orElseThrow());
    }

    @Test
    void shouldNameAnInteractionThatChangesTheChoice() {
        List<Effect> effects = effects(
                new Random(1),
                2,
                cell -> true,
                cell -> cell.get(0).equals("0") ? 1 : cell.get(1).equals("2") ? 0.6 : 2);

        assertThat(effects).extracting(Effect::factor).startsWith("b", "a");
        assertThat(effects.get(1).choices()).containsExactly("0");
        assertThat(effects.get(1).interaction()).hasValueSatisfying(gain -> {
            assertThat(gain.condition()).isEqualTo("b=2");
            assertThat(gain.ratio().ratio()).isCloseTo(0.6, withinPercentage(10));
        });
    }

    @Test
    void shouldNotNameAnInteractionThatOnlyScalesAnEffect() {
        List<Effect> effects = effects(
                new Random(1),
                2,
                cell -> true,
                cell -> cell.get(0).equals("0") ? 1 : cell.get(1).equals("2") ? 4 : 2);

        assertThat(effects.get(0).factor()).isEqualTo("a");
        assertThat(effects.get(0).interaction()).isEmpty();
    }

    /** A balanced two-way layout, calculated by hand: the residual mean square is 2, and each mean has four values. */
    @Test
    void shouldAgreeWithTheAnalysisOfVariance() {
        double[] logs = {1, 3, 4, 6, 5, 7, 12, 14};
        FactorialModel model = FactorialModel.fit(IntStream.range(0, logs.length)
                        .mapToObj(i -> new FactorialModel.Observation(
                                List.of("" + i / 4, "" + i / 2 % 2), 0, Math.exp(logs[i])))
                        .toList())
                .orElseThrow();

        RatioEstimate ratio = model.ratio(0, "0", "1", cell -> true);

        assertThat(Math.log(ratio.ratio())).isCloseTo(6, withinPercentage(1e-6));
        assertThat(ratio.standardError()).isCloseTo(Math.sqrt(2 * 2.0 / 4), withinPercentage(1e-6));
        assertThat(ratio.degreesOfFreedom()).isEqualTo(4);
        assertThat(FactorialModel.degreesOfFreedom(List.of(3, 3, 3), 1)).isEqualTo(8);
    }
}
