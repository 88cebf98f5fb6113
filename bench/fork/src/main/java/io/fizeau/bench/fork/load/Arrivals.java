package io.fizeau.bench.fork.load;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.NumberParser;
import io.fizeau.results.run.OfferedRate;
import java.util.Optional;

/**
 * An arrival process and its mean rate, which determine the intended send times. Immutable.
 *
 * <ul> <li>{@code constant}: fixed intervals, dithered by 0.1%.
 *   <li>{@code poisson}: exponentially distributed intervals from a seed.
 *   <li>{@code burst:N}: N messages at once, followed by a gap that preserves the mean rate. </ul>
 *
 * @param pattern the arrival pattern.
 * @param burstSize the messages per burst for {@link ArrivalPattern#BURST}; otherwise 1.
 * @param ratePerSecond the mean rate, from {@link #MIN_RATE_PER_SECOND} to {@link #MAX_RATE_PER_SECOND}.
 * @param seed the seed for random intervals.
 * @param steps the steps whose mean that rate is; empty if it is constant.
 */
public record Arrivals(
        ArrivalPattern pattern, int burstSize, double ratePerSecond, long seed, Optional<OfferedRate> steps) {
    /** The maximum rate: an interval of 1 ns, the clock's resolution. */
    public static final double MAX_RATE_PER_SECOND = 1e9;

    /** The minimum rate. At a lower rate, a phase of any practical length would contain no message. */
    public static final double MIN_RATE_PER_SECOND = 1e-3;

    /** The maximum number of messages per burst. */
    public static final int MAX_BURST_SIZE = 1_000_000;

    /** An exponentially distributed interval exceeds this multiple of its mean once in 500 million intervals. */
    private static final int MAX_EXPONENTIAL_FACTOR = 20;

    private static final double NS_PER_SECOND = 1e9;

    private static final String BURST_PREFIX = "burst:";
    private static final String KNOWN_PATTERNS = "constant, poisson, burst:N (N messages at once)";

    /** Validates the arguments. */
    public Arrivals {
        if (!(ratePerSecond >= MIN_RATE_PER_SECOND) || ratePerSecond > MAX_RATE_PER_SECOND) {
            throw TransportException.badRequest("rate=" + NumberFormats.plain(ratePerSecond)
                    + " must be from 0.001 to 1000000000 messages per second (an"
                    + " interval of 1 ns)");
        }
        if (burstSize < 1 || burstSize > MAX_BURST_SIZE) {
            throw TransportException.badRequest("arrivals=burst:" + burstSize + " must be from 1 to " + MAX_BURST_SIZE);
        }
    }

    /** Creates a process with a constant rate. */
    public Arrivals(final ArrivalPattern pattern, final int burstSize, final double ratePerSecond, final long seed) {
        this(pattern, burstSize, ratePerSecond, seed, Optional.empty());
    }

    /** Like {@link #parse(String, double, long)}, with a rate that may have steps. */
    public static Arrivals parse(final String arrivals, final OfferedRate rate, final long seed) {
        final Arrivals atPeak = parse(arrivals, rate.peakPerSecond(), seed);
        return new Arrivals(
                atPeak.pattern,
                atPeak.burstSize,
                rate.meanPerSecond(),
                seed,
                Optional.of(rate).filter(OfferedRate::hasSteps));
    }

    /**
     * Parses a rate that may have steps, without a range check.
     *
     * @throws TransportException if the text is malformed.
     */
    public static OfferedRate parseOffered(final String text) {
        return text.contains("/") || text.contains(";")
                ? OfferedRate.parse(text)
                        .orElseThrow(() -> TransportException.badRequest(
                                "rate=" + text + " must be a rate such as 10k, or " + OfferedRate.STEPS_SYNTAX))
                : OfferedRate.constant(parseRate(text));
    }

    /**
     * Parses an arrival process.
     *
     * @param arrivals {@code constant}, {@code poisson} or {@code burst:N}.
     * @param seed the seed for random intervals.
     * @throws TransportException if the process is unknown or a value is out of range.
     */
    public static Arrivals parse(final String arrivals, final double ratePerSecond, final long seed) {
        if (arrivals.startsWith(BURST_PREFIX)) {
            try {
                final int burstSize = Integer.parseInt(arrivals.substring(BURST_PREFIX.length()));
                return new Arrivals(ArrivalPattern.BURST, burstSize, ratePerSecond, seed);
            } catch (final NumberFormatException e) {
                throw unknownPatternError(arrivals);
            }
        }
        return switch (arrivals) {
            case "constant" -> new Arrivals(ArrivalPattern.CONSTANT, 1, ratePerSecond, seed);
            case "poisson" -> new Arrivals(ArrivalPattern.POISSON, 1, ratePerSecond, seed);
            default -> throw unknownPatternError(arrivals);
        };
    }

    /**
     * Parses a rate in messages per second, without a range check.
     *
     * @param text a number with an optional suffix {@code k} or {@code M}, such as {@code 10k}.
     * @throws TransportException if the text is malformed.
     */
    public static double parseRate(final String text) {
        final double ratePerSecond = NumberParser.count(text);
        if (Double.isNaN(ratePerSecond)) {
            throw TransportException.badRequest(
                    "rate=" + text + " is not a rate in messages per second: use 10000, 10k or 1M");
        }
        return ratePerSecond;
    }

    /** Returns the maximum send interval. For a Poisson process, one in 500 million intervals is longer. */
    public long maxIntervalNs() {
        final double meanIntervals = switch (pattern) {
            case POISSON -> MAX_EXPONENTIAL_FACTOR;
            case BURST -> burstSize;
            case CONSTANT -> 1 + 1.0 / ConstantSchedule.DITHER_STEPS;
        };
        return (long) Math.ceil(meanIntervals * NS_PER_SECOND / ratePerSecond)
                + steps.map(OfferedRate::periodNs).orElse(0L);
    }

    /** Returns the rate of the fastest step, or else the constant one. */
    public double peakPerSecond() {
        return steps.map(OfferedRate::peakPerSecond).orElse(ratePerSecond);
    }

    /** Creates a send schedule for this process. */
    public SendSchedule newSchedule() {
        return steps.isPresent() ? new StepSchedule(newScheduleAtMeanRate(), steps.get()) : newScheduleAtMeanRate();
    }

    private SendSchedule newScheduleAtMeanRate() {
        return switch (pattern) {
            case CONSTANT -> new ConstantSchedule(1, ratePerSecond);
            case BURST -> new ConstantSchedule(burstSize, ratePerSecond);
            case POISSON -> new PoissonSchedule(ratePerSecond, seed);
        };
    }

    private static TransportException unknownPatternError(final String arrivals) {
        return TransportException.badRequest(
                "arrivals=" + arrivals + " is unknown: the known ones are " + KNOWN_PATTERNS);
    }

    /** A Poisson process: exponentially distributed intervals from a seed. */
    private static final class PoissonSchedule implements SendSchedule {
        private final double meanIntervalNs;
        private final long seed;
        private long phaseSeed;
        private long count;
        private double offsetNs;

        PoissonSchedule(final double ratePerSecond, final long seed) {
            this.meanIntervalNs = NS_PER_SECOND / ratePerSecond;
            this.seed = seed;
            restart(0);
        }

        @Override
        public void restart(final int phase) {
            phaseSeed = SplitMix64.mix(SplitMix64.mix(seed) ^ phase);
            count = 0;
            offsetNs = 0;
        }

        @Override
        public long nextOffsetNs() {
            offsetNs += SplitMix64.exponential(SplitMix64.mix(phaseSeed ^ count++), meanIntervalNs);
            return (long) offsetNs;
        }
    }

    /**
     * Equal intervals, with one message or a burst per interval. Offsets are computed from the start, so rounding
     * errors do not accumulate: they stay within 1 ns for 2<sup>53</sup> ns, over 100 days.
     *
     * <p>Intervals of single messages are dithered: 0.1% longer for 1000 steps, then 0.1% shorter. This prevents phase
     * locking with the host's timer interrupts.
     *
     * <p>The first message is scheduled after one mean interval, not at 0. Thus n messages take n intervals, and their
     * count divided by the elapsed time equals the rate.
     */
    private static final class ConstantSchedule implements SendSchedule {
        private static final int DITHER_STEPS = 1_000;

        private final int burstSize;
        private final double meanIntervalNs;
        private long step;
        private int remainingInBurst;

        ConstantSchedule(final int burstSize, final double ratePerSecond) {
            this.burstSize = burstSize;
            this.meanIntervalNs = NS_PER_SECOND / ratePerSecond;
            restart(0);
        }

        @Override
        public void restart(final int phase) {
            step = 0;
            remainingInBurst = burstSize;
        }

        @Override
        public long nextOffsetNs() {
            if (remainingInBurst == 0) {
                step++;
                remainingInBurst = burstSize;
            }
            remainingInBurst--;
            final long ditherStep = burstSize == 1 ? step % (2 * DITHER_STEPS) : 0;
            final double shift = (double) Math.min(ditherStep, 2 * DITHER_STEPS - ditherStep) / DITHER_STEPS;
            return (long) ((step * burstSize + 1 + shift) * meanIntervalNs);
        }
    }
}
