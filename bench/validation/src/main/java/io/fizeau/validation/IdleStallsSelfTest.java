package io.fizeau.validation;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.common.stall.StallLog;
import io.fizeau.bench.common.stall.StallWindow;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.StallMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A self-test that compares the stalled fraction of an open loop with the stalled fraction of two plain spinning
 * threads on the same CPUs. A higher fraction in the open loop shows that the harness's background threads preempt the
 * measurement. Requires an idle host. Stateless.
 */
final class IdleStallsSelfTest extends SelfTest {
    /** The prefix of the self-test's name. The transport's name is appended to it. */
    static final String NAME_PREFIX = "idle-stalls";

    private static final int PAIRS = 5;
    private static final Duration DURATION = Duration.ofSeconds(2);
    private static final Duration SPINNER_WARM_UP = Duration.ofSeconds(1);
    private static final Duration PAIR_DURATION = Duration.ofSeconds(18);
    private static final double TOLERANCE_PERCENTAGE_POINTS = 1;
    private static final double PERCENT = 100;
    private static final String METRIC = "stalled fraction above that of two spinning threads";

    private final String transport;

    IdleStallsSelfTest(final String transport) {
        super(
                NAME_PREFIX + '/' + transport,
                "stalls at 10k msg/s compared with two spinning threads",
                PAIR_DURATION.multipliedBy(PAIRS));
        this.transport = transport;
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        final CpuPlacement placement = CpuPlacement.choose(CpuPlacement.AUTO, CpuPlacement.AUTO, CpuAffinity.allowed());
        if (placement.server().isEmpty()) {
            return List.of(SelfTestOutcome.skipped(name(), METRIC, "requires two cores"));
        }
        final Experiment experiment = SelfTestExperiments.openLoop(10_000).with(TRANSPORTS, List.of(transport));

        final double[] excessPercentagePoints = new double[PAIRS];
        final List<String> pairs = new ArrayList<>();
        for (int pair = 0; pair < PAIRS; pair++) {
            final SelfTestForkResult fork = runner.run(
                            NAME_PREFIX + '-' + transport, experiment, "-r", DURATION.toMillis() + "ms")
                    .fork();
            final double forkPercent = PERCENT * fork.stalledFraction();
            final double spinnersPercent = PERCENT * runner.runInProcess(() -> stalledFractionOfSpinners(placement));
            if (!fork.result().getSecondaryResults().containsKey(StallMetrics.FRACTION)
                    || Double.isNaN(spinnersPercent)) {
                return List.of(SelfTestOutcome.skipped(name(), METRIC, "stalls are not detected for this setup"));
            }
            excessPercentagePoints[pair] = forkPercent - spinnersPercent;
            pairs.add(String.format(
                    Locale.ROOT, "%.1f/%.1f %% (%s)", forkPercent, spinnersPercent, NumberFormats.duration((double)
                            fork.latency(IterationMetrics.RESPONSE).percentileNs(99))));
        }
        return List.of(evaluate(excessPercentagePoints, "fork/spinners (p99): " + String.join(", ", pairs)));
    }

    SelfTestOutcome evaluate(final double[] excessPercentagePoints, final String note) {
        final double median =
                Arrays.stream(excessPercentagePoints).sorted().toArray()[excessPercentagePoints.length / 2];
        final SelfTestOutcome outcome =
                Expectation.within(0, TOLERANCE_PERCENTAGE_POINTS, "points").evaluate(name(), METRIC, median, note);
        return median < -TOLERANCE_PERCENTAGE_POINTS
                ? outcome.withVerdict(SelfTestVerdict.HOST_TOO_NOISY, "the plain threads were stalled more")
                : outcome;
    }

    /** Returns the fraction of the time in which either of two pinned threads was stalled, or NaN if it is unknown. */
    static double stalledFractionOfSpinners(final CpuPlacement placement) {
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
