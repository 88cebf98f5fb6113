package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.metric.WarmUpRules;
import io.fizeau.results.run.ForkResult;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the round-trip p50 after the quick preset's warm-up with the p50 of the same fork 30 s
 * later. The expected value is the range over ten iterations, because the host's speed changes within a fork.
 */
@Tag("warm-up")
class WarmUpLengthIT extends KnownAnswers {
    private static final int LONG_WARM_UP_SECONDS = 30;
    private static final int BASELINE_SECONDS = 10;
    private static final double TOLERANCE_PERCENT = 10;
    private static final double NS_PER_US = 1e3;
    private static final String METRIC = "p50 RTT";

    static Stream<String> transports() {
        final Transports registry = Transports.installed();
        return registry.transports().entrySet().stream()
                .filter(entry -> entry.getValue().getClass().getName().startsWith("io.fizeau.transports."))
                .map(Map.Entry::getKey)
                .filter(name -> registry.resolve(name).guarantees().has(Guarantee.CROSSES_PROCESSES));
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldBeWarmOrReportThatItIsNot(final String transport) throws Exception {
        final Availability availability =
                Transports.installed().resolve(transport).availability();
        assumeTrue(availability.isAvailable(), availability::reason);
        verify(() -> measure(transport));
    }

    private List<KnownAnswerOutcome> measure(final String transport) throws Exception {
        final int iterationCount = LONG_WARM_UP_SECONDS + BASELINE_SECONDS;
        final ForkResult fork = runOnce(closedLoop(transport), "-i " + iterationCount + " -r 1s")
                .onlyFork();
        final double[] p50Us = fork.secondary("service:p50").orElseThrow().iterations().stream()
                .mapToDouble(ns -> ns / NS_PER_US)
                .toArray();
        assertThat(p50Us).hasSize(iterationCount);
        return List.of(evaluate(
                p50Us[0],
                WarmUpRules.isUnsettled(
                        firstIteration(fork, WarmUpMetrics.TIMED_OUT),
                        firstIteration(fork, WarmUpMetrics.JIT),
                        firstIteration(fork, WarmUpMetrics.SPEED_UP)),
                Arrays.copyOfRange(p50Us, LONG_WARM_UP_SECONDS, iterationCount)));
    }

    static KnownAnswerOutcome evaluate(final double quickUs, final boolean isUnsettled, final double[] warmUs) {
        final double[] sortedUs = Arrays.stream(warmUs).sorted().toArray();
        final String ratio = Expectation.format(quickUs / sortedUs[sortedUs.length / 2], "") + " times the warm median";
        final KnownAnswerOutcome outcome = Expectation.betweenWithinPercent(
                        sortedUs[0], sortedUs[sortedUs.length - 1], TOLERANCE_PERCENT, "us")
                .evaluate(METRIC, quickUs, isUnsettled ? ratio + ", marked as unsettled" : ratio);
        // The harness is wrong only if the early p50 is too high and it did not report that.
        return outcome.isFailed() && (isUnsettled || quickUs < sortedUs[0])
                ? outcome.withVerdict(
                        KnownAnswerVerdict.OK, isUnsettled ? "reported by the harness" : "faster, so not cold")
                : outcome;
    }

    private static double firstIteration(final ForkResult fork, final String label) {
        return fork.secondary(label).map(data -> data.iterations().get(0)).orElse(Double.NaN);
    }
}
