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
            "library-threads",
            "rejects-garbage",
            "allocates");

    private static final Map<String, Double> UNIT_NS = Map.of("ns", 1.0, "us", 1e3, "ms", 1e6, "s", 1e9);
    private static final Pattern TIME = Pattern.compile("(\\d{1,12}(?:\\.\\d{1,9})?)(ns|us|ms|s)");
    private static final Map<String, Double> UNIT_MBIT = Map.of("kbit", 1e-3, "mbit", 1.0, "gbit", 1e3);
    private static final Pattern BANDWIDTH = Pattern.compile("(\\d{1,12}(?:\\.\\d{1,9})?)(kbit|mbit|gbit)");
    private static final Pattern DATA = Pattern.compile("text|ticks|[1-9]\\d{0,2}(\\.\\d{1,3})?");
    private static final Pattern SIZE = Pattern.compile("[1-9]\\d{0,7}");
    /** The max RTT of an emulated link, which also exceeds every open-loop deadline. */
    private static final double MAX_NS = 20e9;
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
     * @param rtt such as {@code 2ms}; empty for none.
     * @param loss such as {@code 1%}; empty for none.
     * @param limits such as {@code p99=5ms}.
     * @param guarantees such as {@code reliable}.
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
        if (!SIZE.matcher(size).matches()) {
            throw new ResultsException((size.isEmpty() ? "--size is missing" : "--size " + size + " is not allowed")
                    + ": it takes the message size in bytes, such as --size 256");
        }
        final Requirements requirements = new Requirements(
                rate.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(rate(rate)),
                Integer.parseInt(size),
                rtt.isEmpty() ? 0 : time("--rtt " + rtt, rtt, true),
                loss.isEmpty() ? 0 : loss(loss),
                Double.POSITIVE_INFINITY,
                "",
                limits(limits),
                guarantees(guarantees));
        return requirements.isImpaired()
                ? requirements.withBandwidth(requirements.bandwidthMbit(), requirements.data())
                : requirements;
    }

    /**
     * Returns the requirements with a bandwidth limit and payload type added.
     *
     * @param bandwidth such as {@code 100mbit}; empty for unlimited.
     * @param data the payload type, such as {@code text}; empty to ignore compression.
     * @throws ResultsException if a value is invalid.
     */
    public static Requirements withBandwidth(
            final Requirements requirements, final String bandwidth, final String data) {
        if (bandwidth.isEmpty() && data.isEmpty()) {
            return requirements;
        }
        final Matcher matcher = BANDWIDTH.matcher(bandwidth.toLowerCase(Locale.ROOT));
        final double mbit = matcher.matches()
                ? Double.parseDouble(matcher.group(1)) * UNIT_MBIT.getOrDefault(matcher.group(2), Double.NaN)
                : Double.NaN;
        if (!(mbit > 0)) {
            throw new ResultsException(
                    (bandwidth.isEmpty() ? "--data needs --bandwidth" : "--bandwidth " + bandwidth + " is not allowed")
                            + ": it takes the link bandwidth in kbit, mbit or gbit per second, such as"
                            + " --bandwidth 100mbit");
        }
        if (!data.isEmpty() && !DATA.matcher(data).matches()) {
            throw new ResultsException("--data " + data
                    + " is not allowed: it takes text, ticks, or a compression ratio, such as"
                    + " --data text");
        }
        return requirements.withBandwidth(mbit, data);
    }

    private static double rate(final String text) {
        final String lower = text.toLowerCase(Locale.ROOT);
        final double factor = lower.endsWith("k") ? 1e3 : lower.endsWith("m") ? 1e6 : 1;
        final double rate = number(factor == 1 ? lower : lower.substring(0, lower.length() - 1)) * factor;
        if (!(rate > 0 && rate <= MAX_RATE)) {
            throw new ResultsException(
                    "--rate " + text + " is not allowed: it takes messages per second, above 0 and up to"
                            + " 1000M, such as 10000, 10k or 1M");
        }
        return rate;
    }

    private static double loss(final String text) {
        final double lossFraction = fraction(text);
        if (!(lossFraction == 0 || (lossFraction >= MIN_LOSS && lossFraction < 1))) {
            throw new ResultsException(
                    "--loss " + text + " is not allowed: it takes the fraction of packets that is lost each"
                            + " way, 0 or from 0.0001% to below 100%, such as 1%");
        }
        return lossFraction;
    }

    private static double number(final String digits) {
        return digits.matches("\\d{1,12}(\\.\\d{1,9})?") ? Double.parseDouble(digits) : Double.NaN;
    }

    /** Parses {@code 1%} or {@code 0.01}; returns NaN for any other form. */
    static double fraction(final String text) {
        return text.endsWith("%") ? number(text.substring(0, text.length() - 1)) / 100 : number(text);
    }

    /** Parses a duration such as {@code 2ms}; returns NaN for any other form. */
    static double nanoseconds(final String text) {
        final Matcher matcher = TIME.matcher(text);
        return matcher.matches()
                ? Double.parseDouble(matcher.group(1)) * UNIT_NS.getOrDefault(matcher.group(2), 1.0)
                : Double.NaN;
    }

    private static double time(final String optionText, final String text, final boolean mayBeZero) {
        final double ns = nanoseconds(text);
        if (ns <= MAX_NS && (ns > 0 || mayBeZero)) {
            return ns;
        }
        throw new ResultsException(
                optionText + " is not allowed: it takes a time with its unit (ns, us, ms or s) up to 20s, such as 2ms");
    }

    private static List<MetricLimit> limits(final List<String> texts) {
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
            limits.add(new MetricLimit(metric.get(), time("--slo " + text, pair[1], false)));
        }
        return limits;
    }

    private static List<String> guarantees(final List<String> names) {
        for (final String name : names) {
            if (!GUARANTEES.contains(name)) {
                throw new ResultsException(
                        "--needs " + name + " is not a known guarantee; use one of: " + String.join(", ", GUARANTEES));
            }
        }
        return names.stream().distinct().toList();
    }
}
