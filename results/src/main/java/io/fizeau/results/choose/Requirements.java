package io.fizeau.results.choose;

import io.fizeau.results.document.Fields;
import io.fizeau.results.document.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The requirements for a transport. {@link RequirementsParser} creates and validates them.
 *
 * @param ratePerSecond the message rate, or empty for a closed loop with one message in flight.
 * @param sizeBytes the message size, including the header.
 * @param rttNs the RTT of the network; 0 for none.
 * @param lossFraction the fraction of packets lost in each direction.
 * @param bandwidthMbit the link bandwidth in Mbit/s; infinite if unlimited.
 * @param dataType the kind of payload, as the compression suite names it; empty to ignore compression.
 * @param limits the upper limits, at most one for each metric.
 * @param guarantees the required guarantees, as {@code fizeau list} names them.
 */
public record Requirements(
        OptionalDouble ratePerSecond,
        int sizeBytes,
        double rttNs,
        double lossFraction,
        double bandwidthMbit,
        String dataType,
        List<MetricLimit> limits,
        List<String> guarantees) {
    private static final double BITS_PER_MBIT = 1e6;

    /** Returns a copy with a bandwidth limit, which also requires {@code cross-host}. */
    Requirements withBandwidth(final double mbit, final String dataType) {
        final List<String> requiredGuarantees = Stream.concat(guarantees.stream(), Stream.of("cross-host"))
                .distinct()
                .toList();
        return new Requirements(
                ratePerSecond, sizeBytes, rttNs, lossFraction, mbit, dataType, limits, requiredGuarantees);
    }

    /** Returns the uncompressed payload rate; 0 for a closed loop. */
    double requiredMbit() {
        return ratePerSecond.orElse(0) * sizeBytes * Byte.SIZE / BITS_PER_MBIT;
    }

    /** Returns whether the network has delay or loss. */
    public boolean isImpaired() {
        return rttNs > 0 || lossFraction > 0;
    }

    /** Returns a one-line description. */
    public String text() {
        final List<String> parts = new ArrayList<>();
        ratePerSecond.ifPresentOrElse(
                rate -> parts.add(NumberFormats.count(rate) + "/s of " + sizeBytes + " B"),
                () -> parts.add(sizeBytes + " B, closed loop"));
        if (rttNs > 0) {
            parts.add("rtt " + NumberFormats.duration(rttNs));
        }
        if (lossFraction > 0) {
            parts.add("loss " + NumberFormats.percent(lossFraction) + " each way");
        }
        if (Double.isFinite(bandwidthMbit)) {
            parts.add("a link of " + NumberFormats.significant(bandwidthMbit) + " Mbit/s");
        }
        if (!dataType.isEmpty()) {
            parts.add("data " + dataType);
        }
        limits.forEach(limit -> parts.add(limit.toString()));
        parts.addAll(guarantees);
        return String.join(", ", parts);
    }

    Fields fields() {
        final Fields limitsNs = new Fields();
        limits.forEach(limit -> limitsNs.with(limit.metric().id(), limit.limitNs()));
        return new Fields()
                .with("ratePerSecond", ratePerSecond.orElse(Double.NaN))
                .with("sizeBytes", sizeBytes)
                .with("rttNs", rttNs)
                .with("loss", lossFraction)
                .with("bandwidthMbit", bandwidthMbit)
                .with("data", dataType)
                .with("limitsNs", limitsNs)
                .with("guarantees", guarantees);
    }
}
