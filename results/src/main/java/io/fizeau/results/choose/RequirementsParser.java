package io.fizeau.results.choose;

import io.fizeau.results.run.ResultsException;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses requirements from the values of command-line options. Stateless. */
public final class RequirementsParser {
    /** The guarantees, as {@code fizeau list} and the manifests name them. */
    static final List<String> GUARANTEES = List.of(
            "reliable",
            "ordered",
            "boundaries",
            "connected",
            "duplex",
            "flow-controlled",
            "encrypted",
            "authenticated",
            "cross-process",
            "cross-host",
            "blocking-delivery",
            "blocking-send",
            "polled-per-connection",
            "concurrent-send",
            "thread-confined",
            "library-threads",
            "rejects-garbage",
            "allocates");

    private static final Map<String, Double> UNIT_NS = Map.of("ns", 1.0, "us", 1e3, "ms", 1e6, "s", 1e9);
    private static final Pattern TIME_PATTERN = Pattern.compile("(\\d{1,12}(?:\\.\\d{1,9})?)(ns|us|ms|s)");
    private static final Map<String, Double> UNIT_MBIT = Map.of("kbit", 1e-3, "mbit", 1.0, "gbit", 1e3);
    private static final Pattern BANDWIDTH_PATTERN = Pattern.compile("(\\d{1,12}(?:\\.\\d{1,9})?)(kbit|mbit|gbit)");
    private static final Pattern DATA_PATTERN = Pattern.compile("text|ticks|[1-9]\\d{0,2}(\\.\\d{1,3})?");
    private static final Pattern SIZE_PATTERN = Pattern.compile("[1-9]\\d{0,7}");
    /** The maximum RTT of an emulated link, which also exceeds every open-loop deadline. */
    private static final double MAX_TIME_NS = 20e9;
    /** The resolution of an emulated link's loss rate. */
    private static final double MIN_LOSS = 1e-6;

    private static final double MAX_RATE = 1e9;

    private static final List<Metric> LIMITED_METRICS = Stream.concat(
                    Metrics.PERCENTILES.stream().map(Metrics::percentile),
                    Stream.of(Metrics.CLIENT_CPU, Metrics.SERVER_CPU))
            .toList();

    private RequirementsParser() {}

    /**
     * Parses the requirements. A network with delay or loss implies the {@code cross-host} guarantee.
     *
     * @param rate the messages per second, such as {@code 100k}; empty for a closed loop.
     * @param size the message size in bytes, such as {@code 256}.
     * @param rtt the round-trip time, such as {@code 2ms}; empty for none.
     * @param loss the packet loss, such as {@code 1%}; empty for none.
     * @param limits the metric limits, such as {@code p99=5ms}.
     * @param guarantees the required guarantees, such as {@code reliable}.
     * @throws ResultsException if a value is invalid, or neither a rate nor a limit is given.
     */
    public static Requirements parse(
            final String rate,
            final String size,
            final String rtt,
            final String loss,
            final List<String> limits,
            final List<String> guarantees) {
        if (rate.isEmpty() && limits.isEmpty()) {
            throw new ResultsException(
                    "no performance requirement: give --rate, --slo or both, such as --rate 10k --slo p99=5ms;"
                            + " the guarantees of each transport are in 'fizeau list'");
        }
        if (!SIZE_PATTERN.matcher(size).matches()) {
            throw new ResultsException((size.isEmpty() ? "--size is missing" : "--size " + size + " is not allowed")
                    + ": it takes the message size in bytes, such as --size 256");
        }
        final Requirements requirements = new Requirements(
                rate.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(parseRate(rate)),
                Integer.parseInt(size),
                rtt.isEmpty() ? 0 : parseTimeNs("--rtt " + rtt, rtt, true),
                loss.isEmpty() ? 0 : parseLoss(loss),
                Double.POSITIVE_INFINITY,
                "",
                parseLimits(limits),
                parseGuarantees(guarantees));
        return requirements.isImpaired()
                ? requirements.withBandwidth(requirements.bandwidthMbit(), requirements.dataType())
                : requirements;
    }

    /**
     * Returns the requirements with a bandwidth limit and payload type added.
     *
     * @param bandwidth the link bandwidth, such as {@code 100mbit}; empty for unlimited.
     * @param data the payload type, such as {@code text}; empty to ignore compression.
     * @throws ResultsException if a value is invalid.
     */
    public static Requirements withBandwidth(
            final Requirements requirements, final String bandwidth, final String data) {
        if (bandwidth.isEmpty() && data.isEmpty()) {
            return requirements;
        }
        final Matcher matcher = BANDWIDTH_PATTERN.matcher(bandwidth.toLowerCase(Locale.ROOT));
        final double mbit = matcher.matches()
                ? Double.parseDouble(matcher.group(1)) * UNIT_MBIT.getOrDefault(matcher.group(2), Double.NaN)
                : Double.NaN;
        if (!(mbit > 0)) {
            throw new ResultsException(
                    (bandwidth.isEmpty() ? "--data needs --bandwidth" : "--bandwidth " + bandwidth + " is not allowed")
                            + ": it takes the link bandwidth in kbit, mbit or gbit per second, such as"
                            + " --bandwidth 100mbit");
        }
        if (!data.isEmpty() && !DATA_PATTERN.matcher(data).matches()) {
            throw new ResultsException("--data " + data
                    + " is not allowed: it takes text, ticks, or a compression ratio, such as"
                    + " --data text");
        }
        return requirements.withBandwidth(mbit, data);
    }

    private static double parseRate(final String text) {
        final String lowerCaseText = text.toLowerCase(Locale.ROOT);
        final double factor = lowerCaseText.endsWith("k") ? 1e3 : lowerCaseText.endsWith("m") ? 1e6 : 1;
        final double rate =
                parseNumber(factor == 1 ? lowerCaseText : lowerCaseText.substring(0, lowerCaseText.length() - 1))
                        * factor;
        if (!(rate > 0 && rate <= MAX_RATE)) {
            throw new ResultsException(
                    "--rate " + text + " is not allowed: it takes messages per second, above 0 and up to"
                            + " 1000M, such as 10000, 10k or 1M");
        }
        return rate;
    }

    private static double parseLoss(final String text) {
        final double lossFraction = parseFraction(text);
        if (!(lossFraction == 0 || (lossFraction >= MIN_LOSS && lossFraction < 1))) {
            throw new ResultsException(
                    "--loss " + text + " is not allowed: it takes the fraction of packets that is lost each"
                            + " way, 0 or from 0.0001% to below 100%, such as 1%");
        }
        return lossFraction;
    }

    private static double parseNumber(final String digits) {
        return digits.matches("\\d{1,12}(\\.\\d{1,9})?") ? Double.parseDouble(digits) : Double.NaN;
    }

    /** Parses {@code 1%} or {@code 0.01}; returns NaN for any other form. */
    static double parseFraction(final String text) {
        return text.endsWith("%") ? parseNumber(text.substring(0, text.length() - 1)) / 100 : parseNumber(text);
    }

    /** Parses a duration such as {@code 2ms}; returns NaN for any other form. */
    static double parseNanos(final String text) {
        final Matcher matcher = TIME_PATTERN.matcher(text);
        return matcher.matches()
                ? Double.parseDouble(matcher.group(1)) * UNIT_NS.getOrDefault(matcher.group(2), 1.0)
                : Double.NaN;
    }

    private static double parseTimeNs(final String optionText, final String text, final boolean isZeroAllowed) {
        final double ns = parseNanos(text);
        if (ns <= MAX_TIME_NS && (ns > 0 || isZeroAllowed)) {
            return ns;
        }
        throw new ResultsException(
                optionText + " is not allowed: it takes a time with its unit (ns, us, ms or s) up to 20s, such as 2ms");
    }

    private static List<MetricLimit> parseLimits(final List<String> texts) {
        final List<MetricLimit> limits = new ArrayList<>();
        for (final String text : texts) {
            final String[] pair = text.split("=", 2);
            final Optional<Metric> metric = LIMITED_METRICS.stream()
                    .filter(known -> pair.length == 2 && known.id().equals(pair[0]))
                    .findFirst();
            if (metric.isEmpty()) {
                throw new ResultsException("--slo " + text + " is not allowed: it takes a metric and a time, such as"
                        + " p99=5ms; the metrics are "
                        + String.join(
                                ", ", LIMITED_METRICS.stream().map(Metric::id).toList()));
            }
            if (limits.stream().anyMatch(other -> other.metric().equals(metric.get()))) {
                throw new ResultsException("--slo names " + pair[0] + " twice");
            }
            limits.add(new MetricLimit(metric.get(), parseTimeNs("--slo " + text, pair[1], false)));
        }
        return limits;
    }

    private static List<String> parseGuarantees(final List<String> names) {
        for (final String name : names) {
            if (!GUARANTEES.contains(name)) {
                throw new ResultsException(
                        "--needs " + name + " is not a known guarantee; use one of: " + String.join(", ", GUARANTEES));
            }
        }
        return names.stream().distinct().toList();
    }
}
