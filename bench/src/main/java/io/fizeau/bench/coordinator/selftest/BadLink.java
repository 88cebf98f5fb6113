package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.coordinator.doctor.LinkProbe.LinkJvm;
import io.fizeau.bench.coordinator.selftest.Outcome.Expectation;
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
 * Plain traffic over a bad link, of which the answer is known. Each link that is there is asked in a network namespace of its own; one
 * that is not is skipped with the reason.
 */
final class BadLink extends SelfTest {
    /** Of 20 000 datagrams, at 1 % and seed 42. */
    static final int KNOWN_DROPS = 212;

    private static final int FIRST_DROP = 112;
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String MS = "ms";
    private static final String MBIT = "Mbit/s";

    private final List<String> links;
    private final String question;
    private final List<Answer> answers;

    /**
     * What must come out.
     *
     * @param number from the numbers that the link gave.
     */
    private record Answer(String what, Expectation expected, ToDoubleFunction<Map<String, Double>> number) {
        /** The number of this name. */
        Answer(final String what, final Expectation expected, final String name) {
            this(what, expected, seen -> seen.getOrDefault(name, Double.NaN));
        }
    }

    private BadLink(
            final String name,
            final String description,
            final int plannedSeconds,
            final List<String> links,
            final String question,
            final Answer... answers) {
        super(name, description, Duration.ofSeconds(plannedSeconds));
        this.links = links;
        this.question = question;
        this.answers = List.of(answers);
    }

    static List<SelfTest> all() {
        return List.of(
                // Independent loss takes the same packets on each link.
                new BadLink(
                        "link-drops",
                        "20 000 datagrams at 1 % and seed 42",
                        12,
                        List.of("tun", "nft", "udp-proxy"),
                        LinkQuestions.DROPS,
                        new Answer("missing", Expectation.within(KNOWN_DROPS, 0, "of 20000"), "missing"),
                        new Answer("the first one missing", Expectation.within(FIRST_DROP, 0, ""), "first")),
                // A delay each way is added to a round trip twice.
                new BadLink(
                        "link-delay",
                        "10 ms each way, TCP ping-pong",
                        4,
                        List.of("tun"),
                        LinkQuestions.DELAY,
                        new Answer("median round trip grows by", Expectation.withinPercent(20, 5, MS), "added.ms")),
                // One lost segment costs one retransmission time-out (RFC 6298), of which the floor is pinned.
                new BadLink(
                        "link-rto",
                        "one dropped segment of a TCP ping-pong, RTO floor 200 ms",
                        4,
                        List.of("tun"),
                        LinkQuestions.RTO,
                        new Answer("slow responses", Expectation.within(1, 0, ""), "slow"),
                        new Answer(
                                "the slow one", new Expectation("200 to 230 ms", 215, 200, 230, MS, ""), "slowest.ms"),
                        new Answer("RetransSegs grows by", Expectation.within(1, 0, ""), "retransmitted")),
                // 50 Mbit/s of frames, of which 66 bytes of 1514 are headers of TCP with time stamps, and 42 those of
                // UDP.
                new BadLink(
                        "link-rate",
                        "a token bucket of 50 Mbit/s at MTU 1500",
                        14,
                        List.of("nft"),
                        LinkQuestions.RATE,
                        new Answer("payload of TCP", Expectation.withinPercent(47.8, 1, MBIT), "tcp.mbit"),
                        new Answer("payload of UDP", Expectation.withinPercent(48.6, 1, MBIT), "udp.mbit")),
                // Reno's goodput falls with the square root of the loss (M. Mathis et al., ACM CCR 27(3), 1997).
                new BadLink(
                        "link-reno",
                        "reno over RTT 20 ms at 0.05 to 1 % loss",
                        90,
                        List.of("tun"),
                        LinkQuestions.RENO,
                        new Answer(
                                "slope of goodput over loss, log-log",
                                Expectation.within(-0.50, 0.06, ""),
                                BadLink::slope)));
    }

    @Override
    public List<Outcome> run(final SelfTestRunner runner) {
        final List<Outcome> outcomes = new ArrayList<>();
        for (final String link : links) {
            final LinkKind kind = Links.named(link);
            final Availability availability = runner.here(kind::availability);
            if (availability.isAvailable()) {
                final Map<String, Double> seen = runner.here(() -> ask(kind));
                final String note = text(seen);
                answers.forEach(answer -> outcomes.add(answer.expected.judge(
                        name(), link + ": " + answer.what, answer.number.applyAsDouble(seen), note)));
            } else {
                outcomes.add(Outcome.skipped(name(), link, availability.reason()));
            }
        }
        return outcomes;
    }

    /** Least squares through the logarithms. */
    private static double slope(final Map<String, Double> seen) {
        double n = 0;
        double sumX = 0;
        double sumY = 0;
        double sumXx = 0;
        double sumXy = 0;
        for (final Map.Entry<String, Double> point : seen.entrySet()) {
            final double x = Math.log(Double.parseDouble(point.getKey().substring(LinkQuestions.LOSS.length())));
            final double y = Math.log(point.getValue());
            n++;
            sumX += x;
            sumY += y;
            sumXx += x * x;
            sumXy += x * y;
        }
        return (n * sumXy - sumX * sumY) / (n * sumXx - sumX * sumX);
    }

    /** The points of goodput over loss; empty if the link was asked something else. */
    private static String text(final Map<String, Double> seen) {
        return seen.entrySet().stream()
                .filter(point -> point.getKey().startsWith(LinkQuestions.LOSS))
                .map(point -> point.getKey().substring(LinkQuestions.LOSS.length()) + " %: "
                        + Expectation.text(point.getValue(), MBIT))
                .collect(Collectors.joining(", "));
    }

    /**
     * Asks a link by a JVM of its own.
     *
     * @return name to number, in the order told.
     * @throws io.fizeau.core.error.TransportException with what the other JVM complains of.
     */
    private Map<String, Double> ask(final LinkKind kind) {
        final Map<String, Double> numbers = new LinkedHashMap<>();
        for (final String line : LinkJvm.run(kind, LinkQuestions.class, question, LIMIT)) {
            final String[] words = line.split(" ", -1);
            if (words.length == 2 && words[1].matches("-?\\d+\\.\\d+")) {
                numbers.put(words[0], Double.valueOf(words[1]));
            }
        }
        return numbers;
    }
}
