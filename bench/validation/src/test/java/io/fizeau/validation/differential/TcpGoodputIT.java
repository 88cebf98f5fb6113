package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.run.Notes;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Compares the goodput of the TCP transports with that of {@code iperf3} on the same link. */
@Tag("tcp-goodput")
class TcpGoodputIT extends DifferentialCases {
    private static final List<String> SPECS = List.of("tcp-nio", "tcp-blocking", "tls-nio", "netty");
    private static final DrawnLink LONG_LINK = new DrawnLink(100_000, 200_000, 8 << 20, 0);

    private static final int MAX_RECORD_BYTES = 16_384;

    /** A TLS 1.3 record has a header, a content type and a tag (RFC 8446, section 5.2), and the JDK pads it with 16 bytes. */
    private static final int RECORD_OVERHEAD_BYTES = 5 + 1 + 16 + 16;

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(
                "short-link", () -> check("tcp-nio", 1000, new DrawnLink(2_000, 20_000, 40_000, 0), ""),
                "long-link-32", () -> check("tcp-nio", 32, LONG_LINK, " -- -w 5s -r 4s"),
                "long-link-64", () -> check("tcp-nio", 64, LONG_LINK, " -- -w 5s -r 4s"),
                "congestion-control", this::checkCongestionControl);
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        String transport = SPECS.get(number % SPECS.size());
        DrawnLink link;
        int messageBytes;
        do {
            link = DrawnLink.draw(random, 200, 200, 0.5)
                    .withLoss(random.nextBoolean() ? 0 : logUniform(random, 0.02, 2));
            messageBytes = (int) logUniform(random, 32, 65_536);
        } while (!isWithinReach(transport, messageBytes, link));
        check(transport, messageBytes, link, "");
    }

    private void check(String transport, int messageBytes, DrawnLink link, String times) throws Exception {
        CommandResult result = fizeau(
                "run --suites throughput --transports %s --sizes %s --impair %s%s",
                transport, messageBytes, link, times);
        // A longer warm-up of the reference exposes one that Fizeau has made too short.
        int warmUpSeconds = result.seconds("warmupTime") * 2;
        // The intervals of iperf3 may end during the repair of a loss, which only a long measurement makes negligible.
        int seconds = times.isEmpty() ? result.seconds("measurementTime") : 25;
        double payloadFraction = messageBytes
                / (messageBytes + 4.0)
                * (transport.equals("tls-nio") ? tlsPayloadFraction(result, messageBytes + 4) : 1);
        assertNearOrWithinSpread(
                result.value("goodput"),
                run -> payloadFraction * Iperf3.goodput(link, run, 1, warmUpSeconds, seconds)[0],
                reference -> 0.05 * reference);
        result.assertEstimate();
    }

    /** Each batch is one write, and so has records of its own. */
    private static double tlsPayloadFraction(CommandResult result, int frameBytes) {
        int batchBytes = Integer.parseInt(result.row().forks().get(0).note(Notes.BATCH_BYTES.client()));
        double writeBytes = Math.max(1, batchBytes / frameBytes) * (double) frameBytes;
        return writeBytes / (writeBytes + Math.ceil(writeBytes / MAX_RECORD_BYTES) * RECORD_OVERHEAD_BYTES);
    }

    /** After an idle period, CUBIC's window holds only half of the message, which then takes two round trips. BBR takes 1.5. */
    private void checkCongestionControl() throws Exception {
        CommandResult result = fizeau(
                "run --suites openloop --transports tcp-nio --sizes 64KiB/32 --rates 2 --duration 5s --impair delay=25ms");
        assertBetween(result.value("p50") / 1e6, 100, 110);
        assertThat(result.text()).contains("congestion=cubic");
        result.assertEstimate();
    }
}
