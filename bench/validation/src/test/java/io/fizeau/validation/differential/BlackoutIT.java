package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Compares the times after a blackout with those of the responses in the capture, as {@code tshark} reads it. */
@Tag("recovery-time")
class BlackoutIT extends DifferentialCases {
    private static final List<String> TRANSPORTS = List.of("tcp-nio", "aeron-udp", "netty", "arq-selective", "udp");

    /** Less than half of Aeron's default window per RTT. */
    private static final double MAX_BYTES_PER_SECOND = 250e3;

    /** A third of the default window of {@code arq-selective}. */
    private static final double MAX_DATAGRAMS_IN_FLIGHT = 40;

    @Override
    Map<String, Executable> fixedCases() {
        BlackoutCase slowDrain = new BlackoutCase(2_000, 30, 0, 10, 1_000);
        String options = "--impair delay=15ms:rate=10mbit:queue=37k -- -p blackout=2s -i 1 -r 12s";
        return Map.of(
                "slow-drain-tcp",
                () -> check("tcp-nio", slowDrain, options),
                "slow-drain-aeron",
                () -> check("aeron-udp", slowDrain, options),
                "shorter-than-rtt",
                () -> check(
                        "tcp-nio", new BlackoutCase(50, 200, 0, 0, 1_000), "--impair delay=100ms -- -p blackout=50ms"));
    }

    @Override
    int drawnCaseCount() {
        return 7;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        String transport = TRANSPORTS.get((number - 1) % TRANSPORTS.size());
        int blackoutMs = (int) logUniform(random, 50, 2_000);
        int rttMs = 2 * (int) Math.round(logUniform(random, 5, 100));
        int rate = (int) Math.min(
                logUniform(random, 300, 1_000),
                transport.equals("arq-selective") ? MAX_DATAGRAMS_IN_FLIGHT * 1e3 / rttMs : Double.MAX_VALUE);
        int messageBytes = (int) logUniform(random, 64, MAX_BYTES_PER_SECOND / rate);
        int mbit = random.nextBoolean() ? (int) logUniform(random, 6, 100) : 0;
        double jitterMs = random.nextInt(3) == 0 ? rttMs / 20.0 : 0;
        // The reference needs a steady stream before the blackout, so a loss is rarer than one per 30 RTTs.
        double lossPercent = random.nextInt(3) == 0 ? 100.0 / (60 * rate * rttMs / 1e3) : 0;
        String link = "delay=" + rttMs / 2 + "ms"
                + (jitterMs > 0 ? ":jitter=" + Math.round(jitterMs * 1e3) + "us" : "")
                + (lossPercent > 0 ? String.format(Locale.ROOT, ":loss=%.3f%%", lossPercent) : "")
                + (mbit > 0 ? ":rate=" + mbit + "mbit:queue=" + Math.max(32_000, mbit * 125 * rttMs) : "");
        check(
                transport,
                new BlackoutCase(blackoutMs, rttMs, jitterMs, mbit, rate),
                "--sizes %s --rates %s --impair %s -- -p blackout=%sms"
                        .formatted(messageBytes, rate, link, blackoutMs));
    }

    private void check(String transport, BlackoutCase settings, String options) throws Exception {
        CommandResult result = fizeau("run --suites blackout --transports %s --pcap %s", transport, options);
        double firstMs = result.value("blackout:first");
        double recoveryMs = result.value("blackout:recovered");
        CapturedBlackout capture = new CapturedBlackout(CapturedPacket.read(result.folder()), settings, transport);

        // The capture shows only to within a few messages which one was due when the blackout began.
        double slackMs = 2e3 / settings.ratePerSecond() + 2 * settings.jitterMs() + 2;
        double earliestMs = capture.firstDeliveryMs(-slackMs);
        double latestMs = capture.firstDeliveryMs(slackMs);
        double referenceMs = capture.recoveryMs();
        System.out.printf(
                Locale.ROOT, "  capture: first %.1f to %.1f ms, recovery %.1f ms%n", earliestMs, latestMs, referenceMs);
        assertThat(firstMs).isGreaterThanOrEqualTo(settings.rttMs() - 2 * settings.jitterMs());
        assertBetween(
                firstMs, earliestMs - toleranceMs(earliestMs, settings), latestMs + toleranceMs(latestMs, settings));
        assertBetween(
                recoveryMs,
                referenceMs - toleranceMs(referenceMs, settings),
                referenceMs + toleranceMs(referenceMs, settings));
    }

    private static double toleranceMs(double referenceMs, BlackoutCase settings) {
        return Math.max(0.15 * referenceMs, settings.rttMs());
    }
}
