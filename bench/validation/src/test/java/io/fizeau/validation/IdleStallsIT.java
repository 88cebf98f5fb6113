package io.fizeau.validation;

import static io.fizeau.validation.KnownAnswerRun.metric;
import static io.fizeau.validation.KnownAnswerRun.percentileNs;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.common.stall.StallLog;
import io.fizeau.bench.common.stall.StallWindow;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.run.ForkResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the stalled fraction of an open loop with the stalled fraction of two plain spinning
 * threads on the same CPUs. A higher fraction in the open loop shows that the harness's background threads preempt the
 * measurement. Requires an idle host.
 */
@Tag("warm-up")
class IdleStallsIT extends KnownAnswers {
    private static final int PAIRS = 5;
    private static final Duration DURATION = Duration.ofSeconds(2);
    private static final Duration SPINNER_WARM_UP = Duration.ofSeconds(1);
    private static final double TOLERANCE_PERCENTAGE_POINTS = 1;
    private static final double PERCENT = 100;
    private static final String METRIC = "stalled fraction above that of two spinning threads";

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio", "aeron-udp", "aeron-ipc"})
    void shouldStallNoMoreThanTwoSpinningThreads(final String transport) throws Exception {
        verify(() -> measure(transport));
    }

    private List<KnownAnswerOutcome> measure(final String transport) throws Exception {
        final CpuPlacement placement = CpuPlacement.choose(CpuPlacement.AUTO, CpuPlacement.AUTO, CpuAffinity.allowed());
        assumeTrue(placement.server().isPresent(), "requires two cores");

        final double[] excessPercentagePoints = new double[PAIRS];
        final List<String> pairs = new ArrayList<>();
        for (int pair = 0; pair < PAIRS; pair++) {
            final ForkResult fork = runOnce(openLoop(transport, 10_000), "-r " + DURATION.toMillis() + "ms")
                    .onlyFork();
            final double spinnersPercent = PERCENT * stalledFractionOfSpinners(placement);
            assumeFalse(Double.isNaN(spinnersPercent), "this host has no scheduler statistics");
            final double forkPercent = PERCENT * metric(fork, StallMetrics.FRACTION);
            excessPercentagePoints[pair] = forkPercent - spinnersPercent;
            pairs.add(String.format(
                    Locale.ROOT,
                    "%.1f/%.1f %% (%s)",
                    forkPercent,
                    spinnersPercent,
                    NumberFormats.duration(percentileNs(fork, "response", 99))));
        }
        return List.of(evaluate(excessPercentagePoints, "fork/spinners (p99): " + String.join(", ", pairs)));
    }

    static KnownAnswerOutcome evaluate(final double[] excessPercentagePoints, final String note) {
        final double median =
                Arrays.stream(excessPercentagePoints).sorted().toArray()[excessPercentagePoints.length / 2];
        final KnownAnswerOutcome outcome =
                Expectation.within(0, TOLERANCE_PERCENTAGE_POINTS, "points").evaluate(METRIC, median, note);
        return median < -TOLERANCE_PERCENTAGE_POINTS
                ? outcome.withVerdict(KnownAnswerVerdict.HOST_TOO_NOISY, "the plain threads were stalled more")
                : outcome;
    }

    /** Returns the fraction of the time in which either of two pinned threads was stalled, or NaN if it is unknown. */
    private static double stalledFractionOfSpinners(final CpuPlacement placement) {
        final long startNs = System.nanoTime() + SPINNER_WARM_UP.toNanos();
        final long endNs = startNs + DURATION.toNanos();
        final CompletableFuture<Optional<StallLog>> client =
                spin(placement.client().orElseThrow(), endNs);
        final CompletableFuture<Optional<StallLog>> server =
                spin(placement.server().orElseThrow(), endNs);
        return client.thenCombine(
                        server,
                        (first, second) -> first.flatMap(
                                        clientLog -> second.map(serverLog -> StallLog.union(clientLog, serverLog)))
                                .map(log -> new StallWindow(log, startNs, endNs).stalledFraction())
                                .orElse(Double.NaN))
                .join();
    }

    private static CompletableFuture<Optional<StallLog>> spin(final int cpu, final long endNs) {
        return CompletableFuture.supplyAsync(
                () -> {
                    CpuAffinity.set(CpuSet.of(cpu));
                    try (StallDetector detector = StallDetector.open()) {
                        long nowNs;
                        do {
                            nowNs = System.nanoTime();
                            detector.heartbeat(nowNs);
                        } while (nowNs - endNs < 0);
                        return detector.drain();
                    }
                },
                task -> new Thread(task, "spinner-" + cpu).start());
    }
}
