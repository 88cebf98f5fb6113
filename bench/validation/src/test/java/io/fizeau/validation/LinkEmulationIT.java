package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.coordinator.doctor.LinkMeterLauncher;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LinkDirection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends plain socket traffic over an emulated link, in a separate JVM and network namespace. */
class LinkEmulationIT extends KnownAnswers {
    /** The drops among 20,000 datagrams at 1% loss and seed 42. */
    private static final int EXPECTED_DROPS = 212;

    private static final int FIRST_DROP_INDEX = 112;
    private static final int MILLION = 1_000_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String MS = "ms";
    private static final String MBIT = "Mbit/s";

    /**
     * The Gilbert model loses p / (p + r) of the packets, in bursts of mean length 1 / r (E. N. Gilbert, Bell System
     * Technical Journal 39, 1960).
     */
    @Test
    void shouldScheduleTheLossesOfTheModel() {
        assertThat(Impairment.parse("loss=1%:seed=42").lostIndices(LinkDirection.TO_SERVER, 20_000))
                .hasSize(EXPECTED_DROPS);

        final int[] lost =
                Impairment.parse("gilbert=0.0025/0.25:seed=42").lostIndices(LinkDirection.TO_SERVER, MILLION);
        final long burstCount = IntStream.range(0, lost.length)
                .filter(i -> i == 0 || lost[i] != lost[i - 1] + 1)
                .count();
        assertThat((double) lost.length / MILLION).isCloseTo(0.0025 / (0.0025 + 0.25), withinPercentage(8));
        assertThat((double) lost.length / burstCount).isCloseTo(4, within(0.25));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tun", "nft", "udp-proxy"})
    void shouldDropTheSameDatagramsWithEveryEmulator(final String link) {
        assertThat(measure(link, LinkEmulationMeter.DROPS))
                .containsEntry("missing", (double) EXPECTED_DROPS)
                .containsEntry("first", (double) FIRST_DROP_INDEX);
    }

    @Test
    void shouldAddTheDelayTwiceToARoundTrip() throws Exception {
        verify(() -> List.of(Expectation.withinPercent(20, 5, MS)
                .withSensitivity(StallSensitivity.ROBUST)
                .evaluate(
                        "increase of the median RTT",
                        measure("tun", LinkEmulationMeter.DELAY).get("added.ms"),
                        "")));
    }

    /** The meter sets the minimum RTO (RFC 6298) to 200 ms. */
    @Test
    void shouldDelayAResponseByOneRtoIfASegmentIsLost() throws Exception {
        verify(() -> {
            final Map<String, Double> values = measure("tun", LinkEmulationMeter.RTO);
            assertThat(values).containsEntry("slow", 1.0).containsEntry("retransmitted", 1.0);
            return List.of(new Expectation("200 to 230 ms", 200, 230, MS, "", StallSensitivity.LONG_LATENCY)
                    .evaluate("slowest response", values.get("slowest.ms"), ""));
        });
    }

    /** The limit of 50 Mbit/s applies to frames. Of 1514 bytes, 66 are headers for TCP with timestamps, and 42 for UDP. */
    @Test
    void shouldLimitTheRateOfFrames() throws Exception {
        verify(() -> {
            final Map<String, Double> values = measure("nft", LinkEmulationMeter.RATE);
            return List.of(
                    Expectation.withinPercent(47.8, 1, MBIT)
                            .withSensitivity(StallSensitivity.PROPORTIONAL)
                            .evaluate("TCP goodput", values.getOrDefault("tcp.mbit", Double.NaN), ""),
                    Expectation.withinPercent(48.6, 1, MBIT)
                            .withSensitivity(StallSensitivity.PROPORTIONAL)
                            .evaluate("UDP goodput", values.getOrDefault("udp.mbit", Double.NaN), ""));
        });
    }

    /** See M. Mathis et al., ACM CCR 27(3), 1997. */
    @Test
    void shouldReduceTheGoodputOfRenoWithTheSquareRootOfTheLoss() throws Exception {
        verify(() -> {
            final Map<String, Double> values = measure("tun", LinkEmulationMeter.RENO);
            return List.of(Expectation.within(-0.50, 0.06, "")
                    .withSensitivity(StallSensitivity.ROBUST)
                    .evaluate("slope of goodput over loss, log-log", slope(values), formatLossPoints(values)));
        });
    }

    /** Returns the least-squares slope of log goodput over log loss. */
    private static double slope(final Map<String, Double> values) {
        double n = 0;
        double sumX = 0;
        double sumY = 0;
        double sumXx = 0;
        double sumXy = 0;
        for (final Map.Entry<String, Double> point : values.entrySet()) {
            final double x =
                    Math.log(Double.parseDouble(point.getKey().substring(LinkEmulationMeter.LOSS_PREFIX.length())));
            final double y = Math.log(point.getValue());
            n++;
            sumX += x;
            sumY += y;
            sumXx += x * x;
            sumXy += x * y;
        }
        return (n * sumXy - sumX * sumY) / (n * sumXx - sumX * sumX);
    }

    /** Formats the goodput at each loss rate. */
    private static String formatLossPoints(final Map<String, Double> values) {
        return values.entrySet().stream()
                .filter(point -> point.getKey().startsWith(LinkEmulationMeter.LOSS_PREFIX))
                .map(point -> point.getKey().substring(LinkEmulationMeter.LOSS_PREFIX.length()) + " %: "
                        + Expectation.format(point.getValue(), MBIT))
                .collect(Collectors.joining(", "));
    }

    /** Runs a measurement, and returns its values by name in output order. */
    private static Map<String, Double> measure(final String link, final String measurementName) {
        final LinkKind kind = Links.named(link);
        final Availability availability = kind.availability();
        assumeTrue(availability.isAvailable(), availability::reason);
        final Map<String, Double> values = new LinkedHashMap<>();
        for (final String line : LinkMeterLauncher.run(kind, LinkEmulationMeter.class, measurementName, TIMEOUT)) {
            final String[] fields = line.split(" ", -1);
            if (fields.length == 2 && fields[1].matches("-?\\d+\\.\\d+")) {
                values.put(fields[0], Double.valueOf(fields[1]));
            }
        }
        return values;
    }
}
