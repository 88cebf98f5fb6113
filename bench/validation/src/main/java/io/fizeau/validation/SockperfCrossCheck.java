package io.fizeau.validation;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SIZES;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.core.host.HostPlatform;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Compares the closed-loop p50 with sockperf's, at the same message size, CPU affinity and wait strategy. Uses the median ratio
 * of interleaved pairs, because core-to-core latency can change between runs. Stateless.
 */
final class SockperfCrossCheck extends SelfTest {
    private static final int PAIRS = 5;
    private static final int MESSAGE_BYTES = 32;
    private static final Duration DURATION = Duration.ofSeconds(2);
    private static final Duration PAIR_DURATION = Duration.ofSeconds(10);
    /**
     * The tolerance allows for the overhead of the JDK's socket layer, of framing, and of the {@code udp} transport's
     * checksum.
     */
    private static final double TOLERANCE_PERCENT = 25;

    private static final double NS_PER_US = 1e3;

    private final String program;
    private final SockperfProtocol protocol;
    private final String transport;

    SockperfCrossCheck(final String program, final SockperfProtocol protocol, final String transport) {
        super(
                "sockperf-" + protocol.name().toLowerCase(Locale.ROOT),
                "RTT of " + transport + " compared with sockperf",
                PAIR_DURATION.multipliedBy(PAIRS));
        this.program = program;
        this.protocol = protocol;
        this.transport = transport;
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        final String metric = "p50 RTT, " + transport + " / sockperf";
        final Optional<Path> executable = SystemCommand.find(program);
        if (executable.isEmpty()) {
            return List.of(
                    SelfTestOutcome.skipped(name(), metric, program + " is not installed (Debian package: sockperf)"));
        }
        final CpuPlacement placement = CpuPlacement.choose(CpuPlacement.AUTO, CpuPlacement.AUTO, CpuAffinity.allowed());
        if (placement.server().isEmpty() || !HostPlatform.isLinux()) {
            return List.of(SelfTestOutcome.skipped(name(), metric, "requires Linux and two cores"));
        }
        final Sockperf sockperf = new Sockperf(executable.get(), placement);
        final double[] fizeauUs = new double[PAIRS];
        final double[] sockperfUs = new double[PAIRS];
        for (int pair = 0; pair < PAIRS; pair++) {
            // Alternating the order cancels drift.
            final boolean isFizeauFirst = pair % 2 == 0;
            if (isFizeauFirst) {
                fizeauUs[pair] = medianRttUs(runner);
            }
            sockperfUs[pair] = sockperf.medianRttUs(protocol, MESSAGE_BYTES, DURATION);
            if (!isFizeauFirst) {
                fizeauUs[pair] = medianRttUs(runner);
            }
        }
        return List.of(evaluate(metric, fizeauUs, sockperfUs));
    }

    SelfTestOutcome evaluate(final String metric, final double[] fizeauUs, final double[] sockperfUs) {
        final double[] ratios = IntStream.range(0, fizeauUs.length)
                .mapToDouble(pair -> fizeauUs[pair] / sockperfUs[pair])
                .sorted()
                .toArray();
        final String pairs = IntStream.range(0, fizeauUs.length)
                .mapToObj(pair -> String.format(Locale.ROOT, "%.2f/%.2f", fizeauUs[pair], sockperfUs[pair]))
                .collect(Collectors.joining(", ", "pairs in us: ", ""));
        final double ratio = ratios[ratios.length / 2];
        final SelfTestOutcome outcome = Expectation.withinPercent(1, TOLERANCE_PERCENT, "")
                .withSensitivity(StallSensitivity.ROBUST)
                .evaluate(name(), metric, ratio, pairs);
        // sockperf's own runs show how much the host's speed changed, whatever the harness does.
        final DoubleSummaryStatistics sockperf = DoubleStream.of(sockperfUs).summaryStatistics();
        final double hostFactor = sockperf.getMax() / sockperf.getMin();
        final double tolerance = TOLERANCE_PERCENT / 100;
        return outcome.isFailed() && ratio * hostFactor >= 1 - tolerance && ratio / hostFactor <= 1 + tolerance
                ? outcome.withVerdict(
                        SelfTestVerdict.HOST_TOO_NOISY,
                        "sockperf's own p50 varied by a factor of " + Expectation.format(hostFactor, ""))
                : outcome;
    }

    private double medianRttUs(final SelfTestRunner runner) {
        final Experiment experiment =
                SelfTestExperiments.closedLoop(transport).with(SIZES, List.of(Integer.toString(MESSAGE_BYTES)));
        return runner.run(name(), experiment, DURATION, DURATION)
                        .fork()
                        .latency(IterationMetrics.SERVICE)
                        .percentileNs(50)
                / NS_PER_US;
    }
}
