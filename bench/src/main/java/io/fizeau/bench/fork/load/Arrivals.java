package io.fizeau.bench.fork.load;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.random.SplitMix64;
import java.util.Locale;

/**
 * How messages fall due: the process and its mean rate. Immutable.
 *
 * <table>
 * <caption>Text forms</caption>
 * <tr><td>{@code constant}</td><td>at intervals that are equal to a thousandth</td></tr>
 * <tr><td>{@code poisson}</td><td>at exponentially distributed intervals, from a seed</td></tr>
 * <tr><td>{@code burst:N}</td><td>N at once, and then none until the mean rate is kept</td></tr>
 * </table>
 *
 * @param pattern the pattern.
 * @param burst for {@link Pattern#BURST}, how many fall due at once; 1 for the others.
 * @param ratePerSecond messages a second in the mean, over 0 and at most {@link #MAX_RATE_PER_SECOND}.
 * @param seed what random intervals follow from.
 */
public record Arrivals(Pattern pattern, int burst, double ratePerSecond, long seed) {
    /** Beyond it the interval is shorter than a clock in nanoseconds can tell. */
    public static final double MAX_RATE_PER_SECOND = 1e9;

    /** Below it a phase of any length that a person would wait for has no message. */
    public static final double MIN_RATE_PER_SECOND = 1e-3;

    /** The most messages in one burst. */
    public static final int MAX_BURST = 1_000_000;

    /** An exponential interval is longer than so many times its mean once in 500 million. */
    private static final int LONGEST_EXPONENTIAL = 20;

    private static final double NS_PER_SECOND = 1e9;

    private static final String BURST_PREFIX = "burst:";
    private static final String KNOWN = "constant, poisson, burst:N (N messages at once)";

    /** What kind of pattern. */
    public enum Pattern {
        /** Equal intervals. */
        CONSTANT,
        /** Exponential intervals. */
        POISSON,
        /** Several at once. */
        BURST
    }

    /** Checks the limits. */
    public Arrivals {
        if (!(ratePerSecond >= MIN_RATE_PER_SECOND) || ratePerSecond > MAX_RATE_PER_SECOND) {
            throw TransportException.badRequest("rate=" + text(ratePerSecond)
                    + " must be from one message in 1000 s (0.001) to 1000000000 messages a second (an"
                    + " interval of 1 ns)");
        }
        if (burst < 1 || burst > MAX_BURST) {
            throw TransportException.badRequest("arrivals=burst:" + burst + " must be from 1 to " + MAX_BURST);
        }
    }

    /**
     * Reads the text forms.
     *
     * @param arrivals one of the text forms above.
     * @param ratePerSecond messages a second.
     * @param seed what random intervals follow from.
     * @throws TransportException if the process is unknown; the message lists the known ones.
     */
    public static Arrivals parse(final String arrivals, final double ratePerSecond, final long seed) {
        if (arrivals.startsWith(BURST_PREFIX)) {
            try {
                final int burst = Integer.parseInt(arrivals.substring(BURST_PREFIX.length()));
                return new Arrivals(Pattern.BURST, burst, ratePerSecond, seed);
            } catch (final NumberFormatException e) {
                throw unknown(arrivals);
            }
        }
        return switch (arrivals) {
            case "constant" -> new Arrivals(Pattern.CONSTANT, 1, ratePerSecond, seed);
            case "poisson" -> new Arrivals(Pattern.POISSON, 1, ratePerSecond, seed);
            default -> throw unknown(arrivals);
        };
    }

    /**
     * Reads a rate.
     *
     * @param text a number, or one with {@code k} or {@code M} behind it: {@code 10k} is 10 000.
     * @return messages a second, not checked against the limits.
     * @throws TransportException if it is no such number.
     */
    public static double parseRate(final String text) {
        final String lower = text.strip().toLowerCase(Locale.ROOT);
        final double factor = lower.endsWith("k") ? 1e3 : lower.endsWith("m") ? 1e6 : 1;
        final String digits = factor == 1 ? lower : lower.substring(0, lower.length() - 1);
        try {
            return Double.parseDouble(digits) * factor;
        } catch (final NumberFormatException e) {
            throw TransportException.badRequest(
                    "rate=" + text + " is no number of messages a second: write 10000, 10k or 1M", e);
        }
    }

    /**
     * For how long no message may fall due without anything being wrong.
     *
     * @return nanoseconds; of a Poisson process a time that it exceeds once in 500 million intervals.
     */
    public long longestIntervalNs() {
        final double meanIntervals = switch (pattern) {
            case POISSON -> LONGEST_EXPONENTIAL;
            case BURST -> burst;
            case CONSTANT -> 1 + 1.0 / ConstantSchedule.SWING;
        };
        return (long) Math.ceil(meanIntervals * NS_PER_SECOND / ratePerSecond);
    }

    /** A schedule of these arrivals. */
    public Schedule newSchedule() {
        return switch (pattern) {
            case CONSTANT -> new ConstantSchedule(1, ratePerSecond);
            case BURST -> new ConstantSchedule(burst, ratePerSecond);
            case POISSON -> new PoissonSchedule(ratePerSecond, seed);
        };
    }

    private static TransportException unknown(final String arrivals) {
        return TransportException.badRequest("arrivals=" + arrivals + " is unknown: the known ones are " + KNOWN);
    }

    private static String text(final double rate) {
        return rate == Math.rint(rate) && Math.abs(rate) < 1e15 ? Long.toString((long) rate) : Double.toString(rate);
    }

    /** A Poisson process: intervals are exponentially distributed, drawn from a seed. */
    private static final class PoissonSchedule implements Schedule {
        private final double meanIntervalNs;
        private final long seed;
        private long stream;
        private long count;
        private double offsetNs;

        PoissonSchedule(final double ratePerSecond, final long seed) {
            this.meanIntervalNs = NS_PER_SECOND / ratePerSecond;
            this.seed = seed;
            restart(0);
        }

        @Override
        public void restart(final int phase) {
            stream = SplitMix64.mix(SplitMix64.mix(seed) ^ phase);
            count = 0;
            offsetNs = 0;
        }

        @Override
        public long nextOffsetNs() {
            offsetNs += SplitMix64.exponential(SplitMix64.mix(stream ^ count++), meanIntervalNs);
            return (long) offsetNs;
        }
    }

    /**
     * Equal intervals, with one message or several at each. Each offset is computed from the start, so that no rounding adds up: for
     * 2<sup>53</sup> ns, over a hundred days, it is within a nanosecond of the true one.
     *
     * <p>Intervals of single messages are a thousandth longer than the mean for a thousand steps, and then a thousandth shorter. So the schedule
     * does not keep step with the timer interrupts of the host, which would otherwise meet the same part of each interval.
     *
     * <p>The first message falls due after the mean time between two messages, not at 0. So n messages take n intervals, and their number
     * over the time until the last one is the rate; from 0 on they would take n - 1.
     */
    private static final class ConstantSchedule implements Schedule {
        private static final int SWING = 1_000;

        private final int burst;
        private final double meanIntervalNs;
        private long step;
        private int leftInBurst;

        ConstantSchedule(final int burst, final double ratePerSecond) {
            this.burst = burst;
            this.meanIntervalNs = NS_PER_SECOND / ratePerSecond;
            restart(0);
        }

        @Override
        public void restart(final int phase) {
            step = 0;
            leftInBurst = burst;
        }

        @Override
        public long nextOffsetNs() {
            if (leftInBurst == 0) {
                step++;
                leftInBurst = burst;
            }
            leftInBurst--;
            final long swung = burst == 1 ? step % (2 * SWING) : 0;
            final double shift = (double) Math.min(swung, 2 * SWING - swung) / SWING;
            return (long) ((step * burst + 1 + shift) * meanIntervalNs);
        }
    }

    /**
     * When messages fall due, counted from the start. It never asks a clock and never whether the last message came back: so it is
     * never moved to what a clock said after a wait, and a message that leaves late is counted from when it was due.
     *
     * <p>Used by one thread.
     *
     * @implSpec The offsets never fall, and are the same each time after {@link #restart(int)} with the same phase.
     */
    public interface Schedule {
        /**
         * Starts anew.
         *
         * @param phase a number that tells phases apart: a random schedule draws others in another phase.
         */
        void restart(int phase);

        /**
         * When the next message falls due.
         *
         * @return nanoseconds since the start of the schedule, at least those of the message before it.
         */
        long nextOffsetNs();
    }
}
