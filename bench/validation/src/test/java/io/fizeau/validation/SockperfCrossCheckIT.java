package io.fizeau.validation;

import static io.fizeau.validation.KnownAnswerRun.percentileNs;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the closed-loop p50 with sockperf's, at the same message size, CPU affinity and wait strategy. Uses the median ratio
 * of interleaved pairs, because core-to-core latency can change between runs.
 */
class SockperfCrossCheckIT extends KnownAnswers {
    private static final int PAIRS = 5;
    private static final Duration DURATION = Duration.ofSeconds(2);
    /**
     * The tolerance allows for the overhead of the JDK's socket layer, of framing, and of the {@code udp} transport's
     * checksum.
     */
    private static final double TOLERANCE_PERCENT = 25;

    private static final double NS_PER_US = 1e3;

    @ParameterizedTest
    @CsvSource({"TCP, tcp-nio", "UDP, udp"})
    void shouldAgreeWithSockperf(final SockperfProtocol protocol, final String transport) throws Exception {
        final Optional<Path> executable = SystemCommand.find("sockperf");
        assumeTrue(executable.isPresent(), "sockperf is not installed");
        final CpuPlacement placement = CpuPlacement.choose(CpuPlacement.AUTO, CpuPlacement.AUTO, CpuAffinity.allowed());
        assumeTrue(placement.server().isPresent() && HostPlatform.isLinux(), "requires Linux and two cores");
        verify(() -> measure(new Sockperf(executable.orElseThrow(), placement), protocol, transport));
    }

    private List<KnownAnswerOutcome> measure(
            final Sockperf sockperf, final SockperfProtocol protocol, final String transport) throws Exception {
        final double[] fizeauUs = new double[PAIRS];
        final double[] sockperfUs = new double[PAIRS];
        for (int pair = 0; pair < PAIRS; pair++) {
            // Alternating the order cancels drift.
            final boolean isFizeauFirst = pair % 2 == 0;
            if (isFizeauFirst) {
                fizeauUs[pair] = medianRttUs(transport);
            }
            sockperfUs[pair] = sockperf.medianRttUs(protocol, MESSAGE_BYTES, DURATION);
            if (!isFizeauFirst) {
                fizeauUs[pair] = medianRttUs(transport);
            }
        }
        return List.of(evaluate("p50 RTT, " + transport + " / sockperf", fizeauUs, sockperfUs));
    }

    static KnownAnswerOutcome evaluate(final String metric, final double[] fizeauUs, final double[] sockperfUs) {
        final double[] ratios = IntStream.range(0, fizeauUs.length)
                .mapToDouble(pair -> fizeauUs[pair] / sockperfUs[pair])
                .sorted()
                .toArray();
        final String pairs = IntStream.range(0, fizeauUs.length)
                .mapToObj(pair -> String.format(Locale.ROOT, "%.2f/%.2f", fizeauUs[pair], sockperfUs[pair]))
                .collect(Collectors.joining(", ", "pairs in us: ", ""));
        final double ratio = ratios[ratios.length / 2];
        final KnownAnswerOutcome outcome = Expectation.withinPercent(1, TOLERANCE_PERCENT, "")
                .withSensitivity(StallSensitivity.ROBUST)
                .evaluate(metric, ratio, pairs);
        // sockperf's own runs show how much the host's speed changed, whatever the harness does.
        final DoubleSummaryStatistics sockperf = DoubleStream.of(sockperfUs).summaryStatistics();
        final double hostFactor = sockperf.getMax() / sockperf.getMin();
        final double tolerance = TOLERANCE_PERCENT / 100;
        return outcome.isFailed() && ratio * hostFactor >= 1 - tolerance && ratio / hostFactor <= 1 + tolerance
                ? outcome.withVerdict(
                        KnownAnswerVerdict.HOST_TOO_NOISY,
                        "sockperf's own p50 varied by a factor of " + Expectation.format(hostFactor, ""))
                : outcome;
    }

    private double medianRttUs(final String transport) throws Exception {
        return percentileNs(
                        runOnce(closedLoop(transport), times(DURATION, DURATION))
                                .onlyFork(),
                        "service",
                        50)
                / NS_PER_US;
    }
}
