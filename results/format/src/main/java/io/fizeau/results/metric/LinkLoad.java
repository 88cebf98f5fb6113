package io.fizeau.results.metric;

import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.function.ToDoubleFunction;

/**
 * The load of the path, emulated or real, during a fork's measurement. Every predicate is false for a fork without these metrics.
 *
 * @param scores returns the score of a secondary result, by its label.
 */
public record LinkLoad(ToDoubleFunction<String> scores) {
    /** The fraction of the time in which the emulator's thread had packets to forward. */
    public static final Metric RELAY_BUSY = Metrics.fraction("link:relayBusy");

    /** The fraction of the bytes to whose modelled transfer time the emulator added over 10%, or that among the largest messages if it is higher; absent without a delay. */
    public static final Metric LATE_TRANSFERS = Metrics.fraction("link:lateTransfers");

    /** The time that the emulator added to those transfers; absent unless they are most. */
    public static final Metric ADDED_DELAY = Metric.descriptive("link:addedDelay", "ns");

    /** The packets per message that the emulated link lost regardless of its load. */
    public static final Metric DROPS = Metric.descriptive("link:drops.norm", "#/op");

    /** The fraction of its capacity that the busier direction used; absent if the rate is unlimited or uncertain. */
    public static final Metric UTILIZATION = Metrics.fraction("link:utilization");

    /** The mean time of a packet in the bottleneck, summed over both directions. */
    public static final Metric QUEUE_DELAY = Metric.descriptive("link:queueDelay", "ns");

    /** The goodput of a bulk TCP flow beside the measured messages; absent without one. */
    public static final Metric BACKGROUND_GOODPUT = Metric.descriptive("background:goodput", "Mbit/s");

    /** The bytes of the busier direction per RTT. */
    public static final Metric BYTES_PER_RTT = Metric.descriptive("link:bytesPerRtt", "B");

    /** The most that the transport can have in flight on a connection; absent if that is unknown. */
    public static final Metric WINDOW = Metric.descriptive("link:window", "B");

    /** The {@link #RELAY_BUSY} above which the emulator delays packets. */
    public static final double MAX_RELAY_BUSY = 0.75;

    /** The {@link #LATE_TRANSFERS} above which the emulator distorts a latency. Host stalls alone delay fewer. */
    public static final double MAX_LATE_TRANSFERS = 0.5;

    /** The {@link #UTILIZATION} from which the rate limit is the bottleneck. */
    public static final double FULL_UTILIZATION = 0.95;

    private static final double MAX_ADDED_FRACTION = 0.1;

    /** Returns one of the metrics above. */
    public double get(final Metric metric) {
        return scores.applyAsDouble(metric.id());
    }

    /** Returns whether the fork used an emulated link, or a network with a delay or a known rate. */
    public boolean isPresent() {
        return get(RELAY_BUSY) >= 0 || get(UTILIZATION) >= 0 || get(BYTES_PER_RTT) > 0;
    }

    /** Returns whether the rate limit was the bottleneck. */
    public boolean isFull() {
        return get(UTILIZATION) >= FULL_UTILIZATION;
    }

    /** Returns whether the emulator's thread was the bottleneck, and not the rate limit. */
    public boolean isRelayLimited() {
        return !isFull() && get(RELAY_BUSY) > MAX_RELAY_BUSY;
    }

    /**
     * Returns whether the emulator added over 10% to most transfer times, and that is also over 10% of a latency. It need not limit a
     * rate. A fork without {@link #ADDED_DELAY} is judged by the transfer times alone.
     *
     * @param latencyNs the median of the messages that make the largest transfers.
     */
    public boolean distorts(final double latencyNs) {
        return get(LATE_TRANSFERS) > MAX_LATE_TRANSFERS && !(get(ADDED_DELAY) <= MAX_ADDED_FRACTION * latencyNs);
    }
}
