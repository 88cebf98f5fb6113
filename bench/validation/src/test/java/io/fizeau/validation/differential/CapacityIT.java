package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Compares the result of a sweep with the capacity 1/S of a server that has the constant service time S. */
@Tag("capacity")
class CapacityIT extends DifferentialCases {
    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(
                "buffers",
                () -> assertBetween(maxRate("tcp-nio", "14k", "40%", 100), 0.8 * 10_000 / 1.4, 10_000),
                "nagle",
                this::checkNagle,
                "saturated-rows",
                this::checkSaturatedRows);
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        String transport = number % 2 == 0 ? "aeron-udp" : "tcp-nio";
        long serviceUs = Math.round(logUniform(random, 100, 5_000));
        double capacity = 1e6 / serviceUs;
        double rate = maxRate(transport, "" + Math.round(capacity * logUniform(random, 0.1, 20)), "5%", serviceUs);
        // The server's part of a round trip is about half of it.
        double ownCostUs = rate >= 0.8 * capacity
                ? 0
                : fizeau("run --suites roundtrip --transports %s", transport).value("p50") / 2e3;
        assertBetween(rate, 0.8 * 1e6 / (serviceUs + ownCostUs), 1.03 * capacity);
    }

    private double maxRate(String transport, String from, String precision, long serviceUs) throws Exception {
        CommandResult result = fizeau(
                "sweep --transports %s --from %s --precision %s -- -p service=constant:%sus",
                transport, from, precision, serviceUs);
        assertThat(result.text()).doesNotContain("lost");
        return result.table().at("/curves/0/brackets/0/sustainedPerSecond").asDouble();
    }

    /** Nagle's algorithm delays all but the first messages equally, which is no backlog. */
    private void checkNagle() throws Exception {
        CommandResult result =
                fizeau("sweep --transports tcp-nio?noDelay=false --impair delay=10ms --from 250 --precision 50%%");
        assertThat(result.table().at("/curves/0/brackets/0/sustainedPerSecond").asDouble())
                .as(result.text())
                .isGreaterThanOrEqualTo(1_000);
    }

    /** The backlog fits into the buffers, overflows them, or is too long to drain. */
    private void checkSaturatedRows() throws Exception {
        for (String load : List.of(
                "tcp-nio --rates 1050",
                "udp?receiveBuffer=4k --rates 1500",
                "aeron-udp --rates 5k",
                "tcp-nio --rates 50k")) {
            CommandResult result =
                    fizeau("run --suites openloop --transports %s -- -w 1s -r 1s -p service=constant:1ms", load);
            assertThat(result.finding("SATURATED")).as(result.text()).isPresent();
        }
    }
}
