package io.fizeau.bench.coordinator.sweep;

import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.plan.RunPlanner;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.fork.load.ResponseTracker;
import io.fizeau.core.error.TransportException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a sweep will do. Immutable.
 *
 * @param rows one row for each transport and size, at the first rate; the plan's rounds are not used, for how many steps a sweep takes
 *     follows from what it sees.
 * @param limits what is asked of the response times; may be empty.
 * @param fromPerSecond the first rate.
 * @param arrivals how messages fall due.
 * @param precision how narrow the brackets should become, as a share.
 * @param repeats how many forks decide about a rate.
 * @param probeTime the measured time of a fork, unless a percentile needs more.
 * @param jmhArguments what JMH is given beside the times.
 */
public record SweepPlan(
        RunPlan rows,
        List<SloLimit> limits,
        double fromPerSecond,
        String arrivals,
        double precision,
        int repeats,
        Duration probeTime,
        List<String> jmhArguments) {
    /** The typical duration of a probe's adaptive warm-up, for estimates. */
    private static final Duration WARMUP = Duration.ofSeconds(7);

    /** No probe is longer: what cannot be told by then is left open. */
    static final Duration LONGEST_PROBE = Duration.ofSeconds(12);

    /** The most forks that may decide about a rate. */
    public static final int MOST_REPEATS = 20;

    /** Checks the limits. */
    public SweepPlan {
        checkFrom(fromPerSecond);
        Arrivals.parse(arrivals, fromPerSecond, 0);
        if (repeats < 1 || repeats > MOST_REPEATS) {
            throw TransportException.badRequest(
                    "--rounds " + repeats + " is not allowed: it takes 1 to " + MOST_REPEATS + " forks for a rate");
        }
        if (probeTime.compareTo(LONGEST_PROBE) > 0) {
            throw TransportException.badRequest("--time " + probeTime.toSeconds() + "s is not allowed: it takes up to "
                    + LONGEST_PROBE.toSeconds() + "s");
        }
        limits = List.copyOf(limits);
        jmhArguments = List.copyOf(jmhArguments);
    }

    /**
     * Checks a first rate.
     *
     * @param ratePerSecond messages a second.
     * @return the same.
     * @throws TransportException if no schedule and no ledger could take it.
     */
    public static double checkFrom(final double ratePerSecond) {
        if (!(ratePerSecond > 0) || ratePerSecond > mostPerSecond(Duration.ofSeconds(1))) {
            throw TransportException.badRequest("--from "
                    + (Double.isFinite(ratePerSecond) ? Measures.plain(ratePerSecond) : Double.toString(ratePerSecond))
                    + " is not allowed: it takes more than 0 and at most "
                    + Measures.plain(mostPerSecond(Duration.ofSeconds(1))) + " messages a second");
        }
        return ratePerSecond;
    }

    /** The highest rate that an iteration can offer: so many messages can be told apart, and so finely can the clock. */
    static double mostPerSecond(final Duration time) {
        final long seconds = Math.max(1, (time.toMillis() + 999) / 1_000);
        return Math.min(Arrivals.MAX_RATE_PER_SECOND, Math.floor((double) ResponseTracker.MAX_MESSAGES / seconds));
    }

    /** A new search for each row. */
    RateSearch newSearch() {
        return new RateSearch(fromPerSecond, mostPerSecond(probeTime), precision, repeats);
    }

    /**
     * About how long it will take, before anything is known.
     *
     * @return the time.
     */
    public Duration estimate() {
        return probeCost(probeTime)
                .multipliedBy((long) newSearch().probesLeft() * rows.rows().size());
    }

    static Duration probeCost(final Duration measured) {
        return WARMUP.plus(measured).plus(RunPlanner.FORK_START);
    }

    /** Numbers as a person reads them while a sweep runs. */
    static final class Measures {
        private Measures() {}

        static String duration(final long ns) {
            if (ns < 1_000) {
                return String.format(Locale.ROOT, "%d ns", ns);
            }
            return ns < 1e6
                    ? String.format(Locale.ROOT, "%.1f us", ns / 1e3)
                    : String.format(Locale.ROOT, "%.1f ms", ns / 1e6);
        }

        /** Without an exponent and without zeros that say nothing: also how a rate is given to a benchmark. */
        static String plain(final double number) {
            return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
        }
    }

    /**
     * One limit that a user sets: a percentile of the response time, and what it may be at the most. Immutable.
     *
     * @param name such as {@code p99}.
     * @param percent such as 99; 100 for the maximum.
     * @param limitNs nanoseconds.
     * @param text as the user wrote it.
     */
    public record SloLimit(String name, double percent, long limitNs, String text) {
        /** A message that is lost counts as one that took the deadline, so a limit beyond it would let lost messages pass. */
        private static final long MOST_NS = 1_000_000_000;

        private static final List<String> KNOWN = List.of("p50", "p90", "p99", "p99.9", "p99.99", "max");
        private static final Map<String, Long> UNIT_NS =
                Map.of("ns", 1L, "us", 1_000L, "ms", 1_000_000L, "s", 1_000_000_000L);
        private static final Pattern FORM = Pattern.compile("([^=]*)=(\\d{1,12}(?:\\.\\d{1,9})?)(ns|us|ms|s)");

        /**
         * Reads limits.
         *
         * @param texts such as {@code p99=100us}.
         * @return the limits in the same order.
         * @throws TransportException if one is not understood, or a percentile is named twice.
         */
        public static List<SloLimit> parse(final List<String> texts) {
            final List<SloLimit> limits = new ArrayList<>();
            for (final String text : texts) {
                final SloLimit limit = parse(text);
                if (limits.stream().anyMatch(other -> other.name.equals(limit.name))) {
                    throw TransportException.badRequest("--slo names " + limit.name + " twice");
                }
                limits.add(limit);
            }
            return List.copyOf(limits);
        }

        /** Whether it is a limit to the longest response. */
        boolean isMax() {
            return percent == 100;
        }

        private static SloLimit parse(final String text) {
            final Matcher form = FORM.matcher(text);
            if (!form.matches()) {
                throw refused(
                        text, "it takes a percentile and a time with its unit (ns, us, ms or s), such as p99=100us");
            }
            final String name = form.group(1);
            if (!KNOWN.contains(name)) {
                throw refused(text, "the known percentiles are " + String.join(", ", KNOWN));
            }
            final double percent = name.equals("max") ? 100 : Double.parseDouble(name.substring(1));
            final BigDecimal ns =
                    new BigDecimal(form.group(2)).multiply(BigDecimal.valueOf(UNIT_NS.getOrDefault(form.group(3), 1L)));
            if (ns.signum() <= 0 || ns.compareTo(BigDecimal.valueOf(MOST_NS)) > 0) {
                throw refused(
                        text, "the time must be more than 0 and at most 1s, after which a message counts as late");
            }
            return new SloLimit(name, percent, ns.longValue(), text);
        }

        private static TransportException refused(final String text, final String why) {
            return TransportException.badRequest("--slo " + text + " is not allowed: " + why);
        }
    }
}
