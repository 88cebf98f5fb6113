package io.fizeau.bench.coordinator.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the search against simulated transports with a known saturation rate. */
class RateSearchTest {
    private static final long SEED = 20_260_101;
    private static final int TRIALS = 3_000;
    private static final double INITIAL_RATE = 1_000;
    private static final double MAX_RATE = 1e8;
    private static final double PRECISION = 0.05;
    private static final int REPEATS = 3;

    @Test
    void shouldDoubleUntilFailureThenBisect() {
        List<Double> measured = new ArrayList<>();
        RateBracket bracket = run(search(), rate -> outcomeAt(10_000, rate), measured);

        assertThat(measured.subList(0, 7))
                .containsExactly(1_000.0, 2_000.0, 4_000.0, 8_000.0, 16_000.0, 16_000.0, 16_000.0);
        assertThat(bracket.state()).isEqualTo(RateBracket.SearchState.FOUND);
        assertThat(bracket.sustainedPerSecond()).isLessThanOrEqualTo(10_000);
        assertThat(bracket.failedPerSecond()).isGreaterThan(10_000);
        assertThat(bracket.failedPerSecond() / bracket.sustainedPerSecond()).isLessThanOrEqualTo(1 + PRECISION);
        assertThat(measured.stream().filter(rate -> rate == bracket.sustainedPerSecond()))
                .hasSize(REPEATS);
        assertThat(measured.stream().filter(rate -> rate == bracket.failedPerSecond()))
                .hasSize(REPEATS);
    }

    @Test
    void shouldReportNoSustainedRateWhenInitialRateFails() {
        List<Double> measured = new ArrayList<>();
        RateBracket bracket = run(search(), rate -> StepOutcome.FAIL, measured);

        assertThat(bracket).isEqualTo(new RateBracket(0, INITIAL_RATE, RateBracket.SearchState.NONE_SUSTAINED));
        assertThat(measured).hasSize(REPEATS);
    }

    @Test
    void shouldDescendFromAnInitialRateBeyondTheCapacity() {
        RateSearch search = search();
        RateBracket bracket = run(
                search,
                rate -> {
                    if (rate > 20) {
                        search.onSaturated(rate);
                    }
                    return outcomeAt(20, rate);
                },
                new ArrayList<>());
        assertThat(bracket.state()).isEqualTo(RateBracket.SearchState.FOUND);
        assertThat(bracket.sustainedPerSecond()).isBetween(19.0, 20.0);
    }

    @Test
    void shouldCheckOnlyTheBoundsOfAWarmSearchInFreshForks() {
        RateSearch search = searchedWarm(10_000);
        assertThat(search.bracket().state()).isEqualTo(RateBracket.SearchState.UNFINISHED);
        assertThat(search.remainingSteps()).isEqualTo(1 + REPEATS);
        List<Double> fresh = new ArrayList<>();

        RateBracket bracket = run(search, rate -> outcomeAt(10_000, rate), fresh);

        double low = bracket.sustainedPerSecond();
        assertThat(bracket.state()).isEqualTo(RateBracket.SearchState.FOUND);
        assertThat(fresh).containsExactly(bracket.failedPerSecond(), low, low, low);
    }

    @ParameterizedTest
    @ValueSource(doubles = {5_000, 9_000, 11_000, 20_000})
    void shouldBracketTheCapacityOfFreshForksIfTheWarmOneHasAnother(double warmCapacity) {
        List<Double> fresh = new ArrayList<>();

        RateBracket bracket = run(searchedWarm(warmCapacity), rate -> outcomeAt(10_000, rate), fresh);

        assertThat(bracket.sustainedPerSecond()).isBetween(0.9 * Math.min(warmCapacity, 10_000), 10_000.0);
        assertThat(bracket.failedPerSecond()).isGreaterThan(10_000);
        assertThat(fresh)
                .filteredOn(rate -> rate == bracket.sustainedPerSecond())
                .hasSizeGreaterThanOrEqualTo(REPEATS);
    }

    private static RateSearch searchedWarm(double capacity) {
        RateSearch search = search();
        while (search.isSearching()) {
            double rate = search.nextRate().getAsDouble();
            search.onOutcome(rate, outcomeAt(capacity, rate), true);
        }
        return search;
    }

    @Test
    void shouldStopAtMaxRate() {
        List<Double> measured = new ArrayList<>();
        RateBracket bracket =
                run(new RateSearch(INITIAL_RATE, 5_000, PRECISION, REPEATS), rate -> StepOutcome.PASS, measured);

        assertThat(bracket.state()).isEqualTo(RateBracket.SearchState.NO_LIMIT);
        assertThat(bracket.sustainedPerSecond()).isEqualTo(4_000);
        assertThat(measured).containsExactly(1_000.0, 2_000.0, 4_000.0, 4_000.0, 4_000.0);
    }

    @Test
    void shouldContinueRampUpAfterTransientFailureOrInconclusiveStep() {
        List<Double> measured = new ArrayList<>();
        RateBracket bracket = run(
                search(),
                rate -> rate == 1_000
                        ? StepOutcome.INCONCLUSIVE
                        : rate == 2_000
                                        && measured.stream()
                                                        .filter(each -> each == 2_000)
                                                        .count()
                                                == 1
                                ? StepOutcome.FAIL
                                : outcomeAt(10_000, rate),
                measured);

        assertThat(bracket.state()).isEqualTo(RateBracket.SearchState.FOUND);
        assertThat(bracket.sustainedPerSecond()).isBetween(9_000.0, 10_000.0);
    }

    @Test
    void shouldWidenTheBracketToWhereRepeatsAgree() {
        List<Double> measured = new ArrayList<>();
        // Between 9,000 and 12,000, outcomes alternate.
        RateBracket bracket = run(
                search(),
                rate -> rate < 9_000 || (rate < 12_000 && measured.size() % 2 == 0)
                        ? StepOutcome.PASS
                        : StepOutcome.FAIL,
                measured);

        assertThat(bracket.state()).isEqualTo(RateBracket.SearchState.INCONSISTENT);
        assertThat(bracket.sustainedPerSecond()).isBetween(8_500.0, 9_000.0);
        assertThat(bracket.failedPerSecond()).isBetween(12_000.0, 12_700.0);
    }

    @Test
    void shouldReportUnfinishedDuringSearch() {
        RateSearch search = search();
        search.onOutcome(search.nextRate().orElseThrow(), StepOutcome.PASS);

        assertThat(search.bracket())
                .isEqualTo(new RateBracket(INITIAL_RATE, Double.NaN, RateBracket.SearchState.UNFINISHED));
        assertThat(search.remainingSteps()).isPositive();
    }

    /**
     * A fork's saturation rate is log-normally distributed around the true one, and a fraction of the forks fails
     * spuriously, as with host noise.
     */
    @ParameterizedTest
    @CsvSource({"0, 0", "0.01, 0", "0.03, 0", "0.05, 0", "0.10, 0", "0.03, 0.05", "0, 0.10"})
    void shouldBracketTrueRateInNinetyPercentOfNoisySearches(double spread, double spuriousFailureRate) {
        Random random = new Random(SEED);
        int covered = 0;
        int steps = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            double saturationRate = INITIAL_RATE * Math.exp(Math.log(4) + random.nextDouble() * Math.log(500));
            List<Double> measured = new ArrayList<>();
            RateBracket bracket = run(
                    search(),
                    rate -> random.nextDouble() < spuriousFailureRate
                            ? StepOutcome.FAIL
                            : outcomeAt(saturationRate * Math.exp(spread * random.nextGaussian()), rate),
                    measured);
            covered += bracket.sustainedPerSecond() <= saturationRate && saturationRate <= bracket.failedPerSecond()
                    ? 1
                    : 0;
            steps += measured.size();
        }

        assertThat((double) covered / TRIALS).as("seed %d", SEED).isGreaterThanOrEqualTo(0.90);
        assertThat((double) steps / TRIALS).isLessThan(32);
    }

    @ParameterizedTest
    @CsvSource({"100000, 1", "96000, 2", "30000, 11", "0, 6"})
    void shouldConfirmOnlyARateThatLongForksSustain(double limit, int maxConfirmations) {
        RateSearch search = search();
        run(search, rate -> outcomeAt(100_000, rate), new ArrayList<>());
        RateConfirmation confirmation = new RateConfirmation(search, PRECISION, false);
        for (int i = 0; i < maxConfirmations; i++) {
            confirmation.nextRate().ifPresent(rate -> confirmation.onOutcome(outcomeAt(limit, rate)));
        }

        RateBracket bracket = confirmation.bracket();
        assertThat(bracket.state())
                .isEqualTo(limit > 0 ? RateBracket.SearchState.FOUND : RateBracket.SearchState.NONE_SUSTAINED);
        assertThat(limit).isBetween(bracket.sustainedPerSecond(), bracket.failedPerSecond());
    }

    @Test
    void shouldLetAConfirmationDecideIfAllStepsWereInconclusive() {
        RateSearch search = search();
        run(search, rate -> rate < 10_000 ? StepOutcome.INCONCLUSIVE : StepOutcome.FAIL, new ArrayList<>());
        RateConfirmation confirmation = new RateConfirmation(search, PRECISION, false);

        confirmation.onOutcome(StepOutcome.FAIL);

        assertThat(confirmation.bracket())
                .isEqualTo(new RateBracket(0, INITIAL_RATE, RateBracket.SearchState.NONE_SUSTAINED));
    }

    private static RateSearch search() {
        return new RateSearch(INITIAL_RATE, MAX_RATE, PRECISION, REPEATS);
    }

    private static StepOutcome outcomeAt(double saturationRate, double rate) {
        return rate <= saturationRate ? StepOutcome.PASS : StepOutcome.FAIL;
    }

    private static RateBracket run(RateSearch search, DoubleFunction<StepOutcome> transport, List<Double> measured) {
        while (search.nextRate().isPresent()) {
            double rate = search.nextRate().getAsDouble();
            measured.add(rate);
            search.onOutcome(rate, transport.apply(rate));
            assertThat(measured).hasSizeLessThanOrEqualTo(RateSearch.MAX_STEPS);
        }
        return search.bracket();
    }
}
