package io.fizeau.results.diagnosis;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.CoreToCoreSample;
import io.fizeau.results.metric.LinkLoad;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.Saturation;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All that a diagnosis knows about a row. Immutable.
 *
 * @param tail the compared metric, if that is a percentile above the median.
 * @param counters the medians over the forks.
 */
record Evidence(Load load, TailLatency tail, Map<Counter, Double> counters) {
    /** A socket buffer holds at least this many small messages. */
    private static final double BUFFERED_MESSAGES = 100;

    /** The packets of a small message and its response, with acknowledgements. */
    private static final double MAX_PACKETS_OF_SMALL_MESSAGE = 8;

    /** Allows for the error of the probe. */
    private static final double MAX_LINK_UTILIZATION = 1.15;

    private static final double MIN_LATENCY_IN_RTTS = 0.4;

    static Evidence of(final Row row, final SuiteDescriptor suite, final Metric compared) {
        final Map<Counter, Double> counters = new EnumMap<>(Counter.class);
        for (final Counter counter : Counter.values()) {
            counters.put(
                    counter, RowMetrics.value(row, counter.metric()).forks().median());
        }
        // Where the system does not tell the two kinds of switches apart, most are wake-ups.
        counters.compute(
                Counter.WAKE_UPS,
                (counter, value) -> value == null || value.isNaN() ? counters.get(Counter.CONTEXT_SWITCHES) : value);
        // The rules only ask whether anything was retransmitted, which answered NAKs show too.
        counters.compute(
                Counter.RETRANSMISSIONS,
                (counter, value) -> value == null || value.isNaN() ? counters.get(Counter.ANSWERED_NAKS) : value);
        if (counters.getOrDefault(Counter.ADDED_DELAY, Double.NaN) > 0) {
            counters.put(Counter.LARGE_MESSAGE_LATENCY, RowMetrics.largeMessageLatencyNs(row));
        }
        final Load load = load(row, suite);
        counters.put(
                Counter.CORE_TO_CORE,
                load == Load.SATURATING
                        ? CoreToCoreSample.fractionOfInterval(CoreToCoreSample.of(row, Metrics.THROUGHPUT))
                        : CoreToCoreSample.fractionOfLatency(CoreToCoreSample.of(row, Metrics.P50)));
        return new Evidence(load, TailLatency.of(row, compared), counters);
    }

    private static Load load(final Row row, final SuiteDescriptor suite) {
        if (suite.loop() == LoadModel.OPEN) {
            return 2 * row.forks().stream().filter(Saturation::isSaturated).count()
                            >= row.forks().size()
                    ? Load.SATURATING
                    : Load.SUSTAINED;
        }
        return suite.messageLatency() ? Load.CLOSED_LOOP : Load.SATURATING;
    }

    /** Returns a value, or NaN if it is missing. Every comparison with NaN is false, so a rule that needs it does not apply. */
    double get(final Counter counter) {
        return counters.getOrDefault(counter, Double.NaN);
    }

    /** Returns the counters of the link. */
    LinkLoad linkLoad() {
        return new LinkLoad(id -> Stream.of(Counter.values())
                .filter(counter -> counter.metric().id().equals(id))
                .mapToDouble(this::get)
                .findFirst()
                .orElse(Double.NaN));
    }

    /** Returns the sum of those values that are present. */
    double sum(final Counter... terms) {
        return Stream.of(terms).mapToDouble(this::get).filter(Double::isFinite).sum();
    }

    /** Returns the packets per message that were dropped anywhere. */
    double drops() {
        return pathDrops() + sum(Counter.SOCKET_DROPS);
    }

    /** Returns the packets per message that were dropped between the hosts. */
    double pathDrops() {
        return sum(Counter.LINK_DROPS, Counter.QUEUE_DROPS, Counter.NETWORK_DROPS);
    }

    /** Returns whether the row crossed a real path without a certain rate. An emulated link always counts its drops. */
    boolean hasUnknownLinkRate() {
        return Double.isNaN(get(Counter.LINK_UTILIZATION)) && Double.isNaN(get(Counter.LINK_DROPS));
    }

    /** Returns whether the row refutes the rate that was probed or specified, by sending far more. */
    boolean exceedsLinkRate() {
        return get(Counter.LINK_UTILIZATION) > MAX_LINK_UTILIZATION;
    }

    /** Returns whether the row refutes the RTT that was probed or specified, by a far lower latency. A fan-out may need only half of it. */
    boolean undercutsRoundTrip() {
        return get(Counter.MEDIAN_LATENCY) < MIN_LATENCY_IN_RTTS * get(Counter.RTT);
    }

    /** Returns the messages that are sent within one RTT; 0 without a delay. */
    double messagesPerRtt() {
        return sum(Counter.RTT) / get(Counter.MESSAGE_INTERVAL);
    }

    /** Returns whether the drops are those of a socket that its receiver did not read for long, and were retransmitted. */
    boolean overflowsInPauses() {
        return load == Load.SUSTAINED
                && sum(Counter.RTT) + pathDrops() == 0
                && get(Counter.RETRANSMISSIONS) > 0
                && get(Counter.PACKETS) <= MAX_PACKETS_OF_SMALL_MESSAGE
                && tail.valueNs() >= BUFFERED_MESSAGES * get(Counter.MESSAGE_INTERVAL);
    }

    /** Returns the fraction of the time in which an open loop had a message in flight. */
    double inFlightFraction() {
        return get(Counter.IN_FLIGHT_TIME) / get(Counter.MESSAGE_INTERVAL);
    }

    /** Returns whether one subscriber of a fan-out holds back the others. */
    boolean waitsForSubscriber() {
        return get(Counter.BLOCKING_QUEUE) > Metrics.MAX_STANDING_QUEUE || get(Counter.BLOCKED) >= 0.5;
    }

    /** Returns whether the server sends copies, which the client receives. */
    boolean isFanOut() {
        return get(Counter.SUBSCRIBERS) > 0;
    }

    /**
     * Returns the packets per RTT times the square root of the loss rate. It is 1.22 for a Reno flow that loss limits (Mathis
     * et al., 1997), and up to twice that here, because the packets include the ACKs.
     */
    double mathisConstant() {
        return messagesPerRtt() * Math.sqrt(drops() * get(Counter.PACKETS));
    }

    /** Returns a value with its unit. */
    String text(final Counter counter) {
        final double value = get(counter);
        return switch (counter.metric().unit()) {
            case "fraction" -> Math.round(100 * value) + "%";
            case "ns", "ns/op" -> NumberFormats.duration(value);
            case "B" -> Math.round(value / 1024) + " KiB";
            default -> NumberFormats.significant(value);
        };
    }
}
