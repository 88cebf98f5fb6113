package io.fizeau.validation.differential;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/**
 * Checks that one of two CUBIC flows gets half, over both start orders. Pairs of {@code iperf3} runs, which count the first flow once and
 * the second once, show how far chance can move that. The flows' queueing delay is compared with the capture.
 */
@Tag("share")
class FlowShareIT extends DifferentialCases {
    private static final String CLIENT = "10.88.0.1";
    private static final double TOLERANCE_POINTS = 4;

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(
                "long-link",
                () -> check("tcp-nio", 8192, new DrawnLink(50_000, 50_000, 625 << 10, 0)),
                "start-order",
                () -> check("tcp-blocking", 265, new DrawnLink(46_359, 32_249, 362_831, 0)));
    }

    @Override
    int drawnCaseCount() {
        return 6;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        if (number % 3 == 0) {
            checkQueueingDelay(
                    DrawnLink.draw(random, 60, 10, 0.5)); // slow enough for the capture to hold the measurement
            return;
        }
        String transport = number % 2 == 0 ? "tcp-blocking" : "tcp-nio";
        DrawnLink link;
        int messageBytes;
        do {
            link = DrawnLink.draw(random, 100, 50, 0.5);
            messageBytes = (int) logUniform(random, 32, 65_536);
        } while (!isWithinReach(transport, messageBytes, link));
        check(transport, messageBytes, link);
    }

    private void check(String transport, int messageBytes, DrawnLink link) throws Exception {
        CommandResult result =
                compete("--rounds 2 --transports %s --sizes %s --impair %s", transport, messageBytes, link);
        int warmUpSeconds = result.seconds("warmupTime");
        int seconds = result.seconds("measurementTime");
        double share = 100 * result.value("competing:share");
        if (Math.abs(share - 50) <= TOLERANCE_POINTS) {
            assertBetween(share, 50 - TOLERANCE_POINTS, 50 + TOLERANCE_POINTS);
        } else {
            assertNearOrWithinSpread(
                    share,
                    run -> IntStream.range(0, 2)
                            .mapToDouble(flow -> {
                                double[] mbit = Iperf3.goodput(link, 2 * run + flow, 2, warmUpSeconds, seconds);
                                return 100 * mbit[flow] / (mbit[0] + mbit[1]);
                            })
                            .average()
                            .orElseThrow(),
                    reference -> TOLERANCE_POINTS);
        }
        result.assertEstimate();
    }

    /** A packet is captured as it enters the link. So the time until its ACK is the queueing delay plus one propagation delay. */
    private void checkQueueingDelay(DrawnLink link) throws Exception {
        CommandResult result = compete("--rounds 1 --transports tcp-nio --pcap --impair %s", link);
        List<CapturedPacket> packets = CapturedPacket.read(result.folder());
        double startMs = packets.get(packets.size() - 1).timeMs() - 1e3 * result.seconds("measurementTime");
        double expectedMs = packets.stream()
                        .filter(packet -> packet.timeMs() >= startMs
                                && packet.destination().equals(CLIENT))
                        .mapToDouble(CapturedPacket::ackRttMs)
                        .filter(Double::isFinite)
                        .average()
                        .orElseThrow()
                - link.delayUs() / 1e3;
        assertBetween(result.value("competing:queueingDelay") / 1e6, 0.9 * expectedMs, 1.1 * expectedMs);
    }

    /** Runs the suite. A row whose shares did not converge has no value, so its case is refused. */
    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not a dependency
    private CommandResult compete(String options, Object... arguments) throws Exception {
        CommandResult result = CommandResult.of(home, "run --suites competing " + options.formatted(arguments));
        result.finding("SHARE_NOT_CONVERGED").ifPresent(CommandResult::refuse);
        return result;
    }
}
