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
        return Map.of(
                "high-rate",
                () -> check("aeron-udp", "--sizes 256 --rates 10000 --impair delay=10ms -- -p pattern=gap"),
                "delayed-ack",
                () -> check(
                        "tcp-nio",
                        "--sizes 11258 --rates 165 --impair delay=5564us:rate=1gbit:queue=1m -- -p pattern=tail"));
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        check(number % 2 == 0 ? "aeron-udp" : "tcp-nio", drawOptions(random));
    }

    static String drawOptions(SplittableRandom random) {
        // The rate gives Aeron a window that holds the load.
        String link = "delay=" + Math.round(500 * logUniform(random, 5, 200)) + "us:rate=1gbit:queue=1m";
        int messageBytes = (int) logUniform(random, 32, 16_384);
        int rate = (int) logUniform(random, 50, Math.min(5_000, MAX_BYTES_PER_SECOND / messageBytes));
        return "--sizes %s --rates %s --impair %s -- -p pattern=%s"
                .formatted(messageBytes, rate, link, random.nextInt(3) == 0 ? "tail" : "gap");
    }

    private void check(String transport, String options) throws Exception {
        CommandResult result = fizeau("run --suites recovery --transports %s --pcap %s", transport, options);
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
