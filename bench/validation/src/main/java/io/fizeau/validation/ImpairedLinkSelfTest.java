package io.fizeau.validation;

import io.fizeau.bench.coordinator.doctor.LinkMeterLauncher;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.Links;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * A self-test that sends plain socket traffic over an impaired link, and compares the result with a known value. Each
 * available link emulator is tested in its own network namespace. Unavailable emulators are skipped.
 */
final class ImpairedLinkSelfTest extends SelfTest {
    /** The drops among 20,000 datagrams at 1% loss and seed 42. */
    static final int EXPECTED_DROPS = 212;

    private static final int FIRST_DROP_INDEX = 112;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String MS = "ms";
    private static final String MBIT = "Mbit/s";

    private final List<String> linkNames;
    private final String measurementName;
    private final List<LinkExpectation> expectations;

    /**
     * An expected result.
     *
     * @param extractor derives the measured value from the reported values.
     */
    private record LinkExpectation(
            String metric, Expectation expected, ToDoubleFunction<Map<String, Double>> extractor) {
        /** Uses the reported value with the given name. */
        LinkExpectation(final String metric, final Expectation expected, final String name) {
            this(metric, expected, values -> values.getOrDefault(name, Double.NaN));
        }
    }

    private ImpairedLinkSelfTest(
            final String name,
            final String description,
            final int plannedSeconds,
            final List<String> linkNames,
            final String measurementName,
            final LinkExpectation... expectations) {
        super(name, description, Duration.ofSeconds(plannedSeconds));
        this.linkNames = linkNames;
        this.measurementName = measurementName;
        this.expectations = List.of(expectations);
    }

    static List<SelfTest> all() {
        return List.of(
                // With the same seed, independent loss drops the same packets on every link emulator.
                new ImpairedLinkSelfTest(
                        "link-drops",
                        "20 000 datagrams at 1 % and seed 42",
                        12,
                        List.of("tun", "nft", "udp-proxy"),
                        LinkSelfTestMeter.DROPS,
                        new LinkExpectation("missing", Expectation.within(EXPECTED_DROPS, 0, "of 20000"), "missing"),
                        new LinkExpectation("first missing", Expectation.within(FIRST_DROP_INDEX, 0, ""), "first")),
                // A one-way delay in each direction is added to a round trip twice.
                new ImpairedLinkSelfTest(
                        "link-delay",
                        "10 ms each way, TCP ping-pong",
                        4,
                        List.of("tun"),
                        LinkSelfTestMeter.DELAY,
                        new LinkExpectation(
                                "increase of the median RTT",
                                Expectation.withinPercent(20, 5, MS).withSensitivity(StallSensitivity.ROBUST),
                                "added.ms")),
                // One lost segment delays the response by one RTO (RFC 6298). The test sets the minimum RTO to a fixed
                // value.
                new ImpairedLinkSelfTest(
                        "link-rto",
                        "one dropped segment of a TCP ping-pong, minimum RTO 200 ms",
                        4,
                        List.of("tun"),
                        LinkSelfTestMeter.RTO,
                        new LinkExpectation("slow responses", Expectation.within(1, 0, ""), "slow"),
                        new LinkExpectation(
                                "slowest response",
                                new Expectation("200 to 230 ms", 215, 200, 230, MS, "", StallSensitivity.LONG_LATENCY),
                                "slowest.ms"),
                        new LinkExpectation("increase of RetransSegs", Expectation.within(1, 0, ""), "retransmitted")),
                // The limit applies to frames. Of 1514 bytes, 66 are headers for TCP with timestamps, and 42 for UDP.
                new ImpairedLinkSelfTest(
                        "link-rate",
                        "a token bucket of 50 Mbit/s at MTU 1500",
                        14,
                        List.of("nft"),
                        LinkSelfTestMeter.RATE,
                        new LinkExpectation(
                                "TCP goodput",
                                Expectation.withinPercent(47.8, 1, MBIT).withSensitivity(StallSensitivity.PROPORTIONAL),
                                "tcp.mbit"),
                        new LinkExpectation(
                                "UDP goodput",
                                Expectation.withinPercent(48.6, 1, MBIT).withSensitivity(StallSensitivity.PROPORTIONAL),
                                "udp.mbit")),
                // Reno's goodput falls with the square root of the loss (M. Mathis et al., ACM CCR 27(3), 1997).
                new ImpairedLinkSelfTest(
                        "link-reno",
                        "reno over RTT 20 ms at 0.05 to 1 % loss",
                        90,
                        List.of("tun"),
                        LinkSelfTestMeter.RENO,
                        new LinkExpectation(
                                "slope of goodput over loss, log-log",
                                Expectation.within(-0.50, 0.06, "").withSensitivity(StallSensitivity.ROBUST),
                                ImpairedLinkSelfTest::slope)));
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        final List<SelfTestOutcome> outcomes = new ArrayList<>();
        for (final String link : linkNames) {
            final LinkKind kind = Links.named(link);
            final Availability availability = runner.runInProcess(kind::availability);
            if (availability.isAvailable()) {
                final Map<String, Double> values = runner.runInProcess(() -> runMeasurement(kind));
                final String note = formatLossPoints(values);
                expectations.forEach(expectation -> outcomes.add(expectation.expected.evaluate(
                        name(), link + ": " + expectation.metric, expectation.extractor.applyAsDouble(values), note)));
            } else {
                outcomes.add(SelfTestOutcome.skipped(name(), link, availability.reason()));
            }
        }
        return outcomes;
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
                    Math.log(Double.parseDouble(point.getKey().substring(LinkSelfTestMeter.LOSS_PREFIX.length())));
            final double y = Math.log(point.getValue());
            n++;
            sumX += x;
            sumY += y;
            sumXx += x * x;
            sumXy += x * y;
        }
        return (n * sumXy - sumX * sumY) / (n * sumXx - sumX * sumX);
    }

    /** Formats the goodput at each loss rate; empty for other measurements. */
    private static String formatLossPoints(final Map<String, Double> values) {
        return values.entrySet().stream()
                .filter(point -> point.getKey().startsWith(LinkSelfTestMeter.LOSS_PREFIX))
                .map(point -> point.getKey().substring(LinkSelfTestMeter.LOSS_PREFIX.length()) + " %: "
                        + Expectation.format(point.getValue(), MBIT))
                .collect(Collectors.joining(", "));
    }

    /**
     * Runs the measurement in a separate JVM, and returns its values by name in output order.
     *
     * @throws io.fizeau.core.error.TransportException with the error of that JVM.
     */
    private Map<String, Double> runMeasurement(final LinkKind kind) {
        final Map<String, Double> values = new LinkedHashMap<>();
        for (final String line : LinkMeterLauncher.run(kind, LinkSelfTestMeter.class, measurementName, TIMEOUT)) {
            final String[] fields = line.split(" ", -1);
            if (fields.length == 2 && fields[1].matches("-?\\d+\\.\\d+")) {
                values.put(fields[0], Double.valueOf(fields[1]));
            }
        }
        return values;
    }
}
