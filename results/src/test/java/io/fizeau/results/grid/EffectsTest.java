package io.fizeau.results.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.run.RowKey;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The error rates and the intervals of effects, in simulated grids. */
class EffectsTest {
    private static final int GRIDS = 400;

    /** Returns the effects of a grid, given the logarithms of each row's forks. */
    private static List<Effect> effects(String parameters, boolean hasRounds, Function<List<String>, double[]> logs) {
        List<Map<String, String>> settings = JmhGrid.cross(parameters);
        List<Cell> cells = new ArrayList<>();
        for (Map<String, String> setting : settings) {
            List<String> levels = List.copyOf(setting.values());
            double[] own = logs.apply(levels);
            cells.add(new Cell(
                    new RowKey("", setting),
                    levels,
                    Arrays.stream(own).average().orElse(Double.NaN),
                    own.length == 0 ? Cell.NO_RESULT : "",
                    IntStream.range(0, own.length)
                            .mapToObj(round -> new Cell.Fork(round, own[round]))
                            .toList(),
                    0));
        }
        List<Factor> factors = settings.getFirst().keySet().stream()
                .map(name -> Factor.of(
                        name,
                        settings.stream().map(each -> each.get(name)).distinct().toList()))
                .toList();
        return new Effects(Metrics.P50, factors, cells, hasRounds, Map.of(), Optional.empty()).all();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a=x,y,z b=1,2,3 c=1,2,3 | 1 | 0.03 | 0.03
            a=x,y,z b=1,2,3 c=1,2,3 | 1 | 0.05 | 0.05
            a=x,y,z b=1,2,3 c=1,2,3 | 2 | 0.20 | 0.20
            a=x,y b=1,2             | 2 | 0.20 | 0.20
            a=x,y b=1,2             | 3 | 0.15 | 0.01
            a=x,y,z b=1,2           | 3 | 0.15 | 0.01
            a=x,y,z,u,v,w b=1,2     | 3 | 0.15 | 0.01
            a=x,y,z b=1,2,3,4,5,6   | 5 | 0.15 | 0.01
            a=x,y,z,u,v,w           | 3 | 0.15 | 0.01
            a=x,y                   | 2 | 0.20 | 0.20
            """)
    void shouldNameAnEffectInAtMostFivePercentOfTheGridsWithoutAny(
            String parameters, int forks, double noiseOfX, double noise) {
        Random random = new Random(3);

        assertRarelyNamesAnEffect(
                parameters,
                levels -> random.doubles(forks)
                        .map(_ -> (levels.contains("x") ? noiseOfX : noise) * random.nextGaussian())
                        .toArray());
    }

    @Test
    void shouldRarelyNameAnEffectIfForksAreBimodal() {
        Random random = new Random(4);

        assertRarelyNamesAnEffect(
                "a=x,y,z b=1,2,3,4",
                _ -> random.doubles(2)
                        .map(chance -> (chance < 0.3 ? 0.26 : 0) + 0.005 * random.nextGaussian())
                        .toArray());
    }

    private static void assertRarelyNamesAnEffect(String parameters, Function<List<String>, double[]> logs) {
        long count = IntStream.range(0, GRIDS)
                .filter(_ -> effects(parameters, false, logs).stream().anyMatch(Effect::matters))
                .count();

        assertThat(count).isLessThanOrEqualTo(GRIDS / 20);
    }

    @Test
    void shouldCoverEveryPlantedRatioAndCancelWhatARoundShares() {
        Random random = new Random(1);
        Map<String, Double> planted = Map.of("x", 1.0, "y", 1.3, "z", 2.0, "1", 1.0, "2", 83.0, "3", 2.0);
        int missCount = 0;
        for (int i = 0; i < GRIDS; i++) {
            double[] rounds = random.doubles(3).toArray();
            List<Effect> effects = effects(
                    "a=x,y,z b=1,2,3",
                    true,
                    levels -> Arrays.stream(rounds)
                            .map(round -> round
                                    + Math.log(planted.get(levels.get(0)) * planted.get(levels.get(1)))
                                    + 0.03 * random.nextGaussian())
                            .toArray());

            assertThat(effects).map(Effect::value).containsExactly("y", "z", "3", "2");
            assertThat(effects).allMatch(effect -> effect.differences(1).size() == 3);
            missCount += effects.stream()
                            .allMatch(effect -> effect.pairs().stream()
                                    .map(Contrast::ratio)
                                    .allMatch(ratio -> ratio.low() <= planted.get(effect.value())
                                            && planted.get(effect.value()) <= ratio.high()))
                    ? 0
                    : 1;
        }
        assertThat(missCount).isLessThanOrEqualTo(GRIDS * 3 / 100);
    }

    @Test
    void shouldAgreeWithThePairedTestForTwoInterleavedRows() {
        double[] base = {100, 130, 90, 120};
        double[] other = {112, 139, 101, 137};

        RatioEstimate ratio = effects(
                        "a=x,y",
                        true,
                        levels -> Arrays.stream(levels.contains("x") ? base : other)
                                .map(Math::log)
                                .toArray())
                .getFirst()
                .pairs()
                .getFirst()
                .ratio();

        RatioEstimate expected = RatioEstimate.paired(base, other).withConfidence(0.98);
        assertThat(ratio.low()).isCloseTo(expected.low(), withinPercentage(1e-6));
        assertThat(ratio.high()).isCloseTo(expected.high(), withinPercentage(1e-6));
    }

    @Test
    void shouldCompareEachValueWithOneThatSharesASetting() {
        Map<String, Double> times = Map.of("xp", 100.0, "zs", 10.0, "yp", 50.0, "ys", 50.0, "wt", 1.0, "vt", 2.0);

        assertThat(effects(
                        "a=x,y,z,v,w b=p,s,t",
                        false,
                        levels -> Optional.ofNullable(times.get(String.join("", levels))).stream()
                                .mapToDouble(Math::log)
                                .toArray()))
                .filteredOn(effect ->
                        effect.factor().name().equals("a") && !effect.pairs().isEmpty())
                .map(effect -> effect.value() + effect.reference())
                .containsExactlyInAnyOrder("xy", "zy", "vw");
    }
}
