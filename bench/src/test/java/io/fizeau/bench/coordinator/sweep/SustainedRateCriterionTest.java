package io.fizeau.bench.coordinator.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.results.slo.SloLimit;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SustainedRateCriterionTest {
    private static final Arrivals TEN_K = Arrivals.parse("constant", 10_000, 0);
    private static final SustainedRateCriterion NO_SLO = new SustainedRateCriterion(List.of(), true, true);

    @Test
    void shouldFailARateThatOnlyBuffersSustained() {
        StepEvaluation evaluation = NO_SLO.evaluate(
                new StepMetrics(10_000, steady(20_000), scheduleLag(500), 10_000, 10_000, 0, 0, 0, 0, 0.05, 0),
                TEN_K,
                1);
        assertThat(evaluation).isEqualTo(StepEvaluation.saturated("the backlog grew"));
    }

    @Test
    void shouldFailARateAtWhichAFullQueueDropsMessages() {
        StepMetrics metrics =
                new StepMetrics(10_000, steady(20_000), scheduleLag(500), 10_000, 10_000, 3_000, 0, 0, 0, 0, 0.3);
        assertThat(new SustainedRateCriterion(List.of(), false, false)
                        .evaluate(metrics, TEN_K, 1)
                        .isSaturated())
                .isTrue();
    }

    @Test
    void shouldPassWithoutViolations() {
        assertThat(NO_SLO.evaluate(metrics(10_000, 10_000, 0, steady(20_000), scheduleLag(500)), TEN_K, 1))
                .isEqualTo(new StepEvaluation(StepOutcome.PASS, ""));
    }

    @Test
    void shouldFailWhenMessagesWereNotAccepted() {
        StepEvaluation evaluation =
                NO_SLO.evaluate(metrics(10_000, 9_000, 0, steady(20_000), scheduleLag(500)), TEN_K, 1);

        assertThat(evaluation.outcome()).isEqualTo(StepOutcome.FAIL);
        assertThat(evaluation.reason()).isEqualTo("saturated: accepted 90 % of the scheduled load");
    }

    @Test
    void shouldFailWhenBacklogDrainsAfterMeasurement() {
        StepEvaluation evaluation = NO_SLO.evaluate(
                new StepMetrics(6_100, steady(20_000), scheduleLag(500), 10_000, 10_000, 0, 0, 0, 0, 0.3, 0), TEN_K, 1);

        assertThat(evaluation.reason()).isEqualTo("saturated: sent 61 % of the rate");
    }

    @Test
    void shouldPassAStepThatEndedInAPauseOnlyIfItIsLong() {
        StepMetrics metrics =
                new StepMetrics(9_000, steady(20_000), scheduleLag(500), 10_000, 10_000, 0, 0, 0, 0, 0, 0);

        assertThat(NO_SLO.evaluate(metrics, TEN_K, 1).outcome()).isEqualTo(StepOutcome.INCONCLUSIVE);
        assertThat(NO_SLO.evaluate(metrics, TEN_K, 4).outcome()).isEqualTo(StepOutcome.PASS);
    }

    @Test
    void shouldNotPassAShortStepWhoseBuffersAbsorbedALongPause() {
        StepMetrics metrics = metrics(10_000, 10_000, 0, tail(20_000, 300_000_000, 3_000, 1), scheduleLag(500));

        assertThat(NO_SLO.evaluate(metrics, TEN_K, 1).outcome()).isEqualTo(StepOutcome.INCONCLUSIVE);
        assertThat(withSlo("max=1ms").evaluate(metrics, TEN_K, 1).outcome()).isEqualTo(StepOutcome.FAIL);
    }

    @Test
    void shouldToleratePoissonVariance() {
        StepMetrics metrics =
                new StepMetrics(9_750, steady(20_000), scheduleLag(500), 9_750, 9_750, 0, 0, 0, 0, 0.005, 0);

        assertThat(NO_SLO.evaluate(metrics, Arrivals.parse("poisson", 10_000, 0), 1)
                        .outcome())
                .isEqualTo(StepOutcome.PASS);
        assertThat(NO_SLO.evaluate(metrics, TEN_K, 1).outcome()).isEqualTo(StepOutcome.FAIL);
    }

    @Test
    void shouldFailOnLossOnlyIfTransportIsReliable() {
        StepMetrics metrics = metrics(10_000, 10_000, 1, steady(20_000), scheduleLag(500));

        assertThat(NO_SLO.evaluate(metrics, TEN_K, 1).reason()).isEqualTo("1 message without a response");
        assertThat(new SustainedRateCriterion(List.of(), false, true)
                        .evaluate(metrics, TEN_K, 1)
                        .outcome())
                .isEqualTo(StepOutcome.PASS);
    }

    @Test
    void shouldAttributeSloViolationToScheduleLag() {
        assertThat(withSlo("p50=40us")
                        .evaluate(metrics(10_000, 10_000, 0, steady(50_000), scheduleLag(20_000)), TEN_K, 1)
                        .reason())
                .isEqualTo("load generator schedule lag: p99 20.0 us");
        // The schedule lag may be 10% of the response time, or 10 us.
        assertThat(withSlo("p50=400us")
                        .evaluate(metrics(10_000, 10_000, 0, steady(500_000), scheduleLag(20_000)), TEN_K, 1)
                        .reason())
                .startsWith("p50 500 us")
                .endsWith("limit p50=400us");
        assertThat(withSlo("p50=8us")
                        .evaluate(metrics(10_000, 10_000, 0, steady(9_000), scheduleLag(9_000)), TEN_K, 1)
                        .reason())
                .startsWith("p50 9.")
                .endsWith("limit p50=8us");
    }

    @Test
    void shouldPassDespiteScheduleLagIfSloIsMet() {
        assertThat(withSlo("p50=60us")
                        .evaluate(metrics(10_000, 10_000, 0, steady(50_000), scheduleLag(20_000)), TEN_K, 1)
                        .outcome())
                .isEqualTo(StepOutcome.PASS);
        assertThat(NO_SLO.evaluate(metrics(10_000, 10_000, 0, steady(50_000), scheduleLag(20_000)), TEN_K, 1)
                        .outcome())
                .isEqualTo(StepOutcome.PASS);
    }

    @Test
    void shouldFailWhenAPercentileIsOverItsLimit() {
        StepMetrics metrics = metrics(10_000, 10_000, 0, tail(20_000, 300_000, 200, 200), scheduleLag(500));

        assertThat(withSlo("p99=100us").evaluate(metrics, TEN_K, 1).reason())
                .startsWith("p99 30")
                .endsWith("limit p99=100us");
        assertThat(withSlo("p50=10us,p99=1ms").evaluate(metrics, TEN_K, 1).reason())
                .startsWith("p50 20.0 us");
        assertThat(withSlo("p50=50us").evaluate(metrics, TEN_K, 1).outcome()).isEqualTo(StepOutcome.PASS);
        assertThat(withSlo("max=100us").evaluate(metrics, TEN_K, 1).reason()).startsWith("max 3");
    }

    @Test
    void shouldBeInconclusiveWhenTailIsOneEpisode() {
        // 200 consecutive messages of 10,000 are slow, which is a single episode.
        StepMetrics metrics = metrics(10_000, 10_000, 0, tail(20_000, 300_000, 200, 1), scheduleLag(500));

        StepEvaluation evaluation = withSlo("p99=100us").evaluate(metrics, TEN_K, 1);

        assertThat(evaluation.outcome()).isEqualTo(StepOutcome.INCONCLUSIVE);
        assertThat(evaluation.reason()).startsWith("p99 is inconclusive");
        assertThat(withSlo("p99=1ms").evaluate(metrics, TEN_K, 1).outcome())
                .as("not even the maximum is over the limit")
                .isEqualTo(StepOutcome.PASS);
        assertThat(withSlo("p99=10us").evaluate(metrics, TEN_K, 1).reason())
                .as("the median is over the limit already")
                .startsWith("p50 ");
    }

    @ParameterizedTest
    @CsvSource({
        "0, p99=5ms, PASS",
        "1, p99=5ms, INCONCLUSIVE",
        "4, p99=5ms, FAIL",
        "4, p99=1s, PASS",
        "1, max=5ms, FAIL"
    })
    void shouldJudgeRarePausesOnTheMergedForksWithoutBlamingTheGenerator(int pauses, String slo, StepOutcome expected) {
        List<StepMetrics> forks = IntStream.range(0, 4)
                .mapToObj(fork -> tail(20_000, 400_000_000, fork < pauses ? 500 : 0, 1))
                .map(response -> metrics(10_000, 10_000, 0, response, scheduleLag(15_000)))
                .toList();

        StepEvaluation evaluation = withSlo(slo).checkLatency(forks);

        assertThat(evaluation.outcome()).isEqualTo(expected);
        assertThat(evaluation.isGeneratorLimited()).isFalse();
    }

    private static SustainedRateCriterion withSlo(String slo) {
        return new SustainedRateCriterion(SloLimit.parse(List.of(slo.split(","))), true, true);
    }

    private static StepMetrics metrics(
            double scheduled,
            double accepted,
            double lost,
            LatencyDistribution response,
            LatencyDistribution scheduleLag) {
        return new StepMetrics(accepted, response, scheduleLag, scheduled, accepted, lost, 0, 0, 0, 0, 0);
    }

    /** Returns a constant distribution without episodes, as the sending thread records it. */
    private static LatencyDistribution scheduleLag(long ns) {
        LatencyRecorder recorder = LatencyRecorder.withoutEpisodes();
        for (int i = 0; i < 10_000; i++) {
            recorder.record(ns);
        }
        return recorder.drain();
    }

    private static LatencyDistribution steady(long ns) {
        return tail(ns, ns, 0, 1);
    }

    /** Returns 10,000 values with the given number of slow ones, spread over the given number of episodes. */
    private static LatencyDistribution tail(long ns, long slowNs, int slow, int episodes) {
        LatencyRecorder recorder = LatencyRecorder.withEpisodes();
        int each = slow / episodes;
        for (int i = 0; i < 10_000; i++) {
            int position = i % (10_000 / episodes);
            recorder.record(position < each ? slowNs + i : ns);
        }
        return recorder.drain();
    }

    @Test
    void shouldNotConfirmATailWhoseIntervalExceedsTheLimit() {
        List<StepMetrics> forks = IntStream.of(0, 0, 0, 200)
                .mapToObj(slowCount -> tail(20_000, 400_000_000, slowCount, 20))
                .map(response -> metrics(10_000, 10_000, 0, response, scheduleLag(500)))
                .toList();

        StepEvaluation evaluation = withSlo("p99=5ms").checkLatency(forks);

        assertThat(evaluation.outcome()).isEqualTo(StepOutcome.INCONCLUSIVE);
        assertThat(evaluation.reason()).startsWith("p99 may be up to");
    }
}
