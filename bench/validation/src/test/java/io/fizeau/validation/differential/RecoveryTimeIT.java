package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Compares the recovery time with the time from a planted loss to its retransmission, as {@code tshark} reads them. */
@Tag("recovery-time")
class RecoveryTimeIT extends DifferentialCases {
    private static final double MAX_BYTES_PER_SECOND = 2.5e6;

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of("high-rate", () -> check("aeron-udp", "delay=10ms", 256, 10_000, "gap"));
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        // The rate gives Aeron a window that holds the load.
        String link = "delay=" + Math.round(500 * logUniform(random, 5, 200)) + "us:rate=1gbit:queue=1m";
        int messageBytes = (int) logUniform(random, 32, 16_384);
        int rate = (int) logUniform(random, 50, Math.min(5_000, MAX_BYTES_PER_SECOND / messageBytes));
        check(
                number % 2 == 0 ? "aeron-udp" : "tcp-nio",
                link,
                messageBytes,
                rate,
                random.nextInt(3) == 0 ? "tail" : "gap");
    }

    private void check(String transport, String link, int messageBytes, int rate, String pattern) throws Exception {
        CommandResult result = fizeau(
                "run --suites recovery --transports %s --sizes %s --rates %s --impair %s --pcap -- -p pattern=%s",
                transport, messageBytes, rate, link, pattern);
        double measuredMs = result.value("recovery:time") / 1e6;
        List<Double> timesMs = CapturedPacket.retransmissionTimesMs(CapturedPacket.read(result.folder()));
        // The first losses belong to the warm-up.
        List<Double> sortedMs = timesMs.stream()
                .skip(Math.max(0, timesMs.size() - (long) result.value("recovery:losses")))
                .sorted()
                .toList();
        assertThat(sortedMs).isNotEmpty();
        double medianMs = sortedMs.get(sortedMs.size() / 2);
        double toleranceMs = Math.max(0.5, 0.03 * medianMs);
        assertBetween(measuredMs, medianMs - toleranceMs, medianMs + toleranceMs);
        result.assertEstimate();
    }
}
