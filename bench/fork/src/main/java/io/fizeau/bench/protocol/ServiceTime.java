package io.fizeau.bench.protocol;

import io.fizeau.bench.common.usage.HandlerWaits;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.settings.Option;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;

/**
 * The simulated service time of the server per message, for comparing measurements with queueing models. The delivery
 * thread, or a worker, spins for that time. Immutable.
 *
 * <ul> <li>{@code none}: responds immediately.
 *   <li>{@code constant:1ms}: a fixed time.
 *   <li>{@code exponential:1ms}: exponentially distributed with this mean.
 *   <li>{@code bimodal:1ms/10ms}: 10 ms for a random 10% of the messages, and 1 ms for the rest.
 *   <li>{@code stall:200ms/1200ms}: responds immediately, except during the last 200 ms of every 1200 ms. </ul>
 *
 * <p>With the prefix {@code sleep:}, the thread blocks instead, as for a database. {@code sleep:5ms} is a constant time. Random times are deterministic per sequence number.
 */
public final class ServiceTime {
    /** No service time. */
    public static final ServiceTime NONE = new ServiceTime(Distribution.NONE, 0, 0, false);

    private static final String KNOWN_FORMS =
            "none, constant:1ms, exponential:1ms, bimodal:1ms/10ms, stall:200ms/1200ms; or, to block instead of spinning, sleep:5ms or sleep:exponential:5ms";
    private static final String SLEEP_PREFIX = "sleep:";
    private static final Option<Duration> DURATION_OPTION = Option.duration(
            "service",
            Duration.ofMillis(1),
            Duration.ofNanos(1),
            Duration.ofSeconds(10),
            "a duration within a service time");

    /** In a bimodal distribution, one in this many messages has the second of the two service times. */
    private static final int BIMODAL_ONE_IN = 10;

    private enum Distribution {
        NONE,
        CONSTANT,
        EXPONENTIAL,
        BIMODAL,
        STALL
    }

    private final Distribution distribution;
    private final long timeNs;
    private final long periodNs; // for a bimodal distribution, the second service time
    private final boolean isBlocking;
    private final long startNs = System.nanoTime();

    private ServiceTime(
            final Distribution distribution, final long timeNs, final long periodNs, final boolean isBlocking) {
        this.isBlocking = isBlocking;
        this.distribution = distribution;
        this.timeNs = timeNs;
        this.periodNs = periodNs;
    }

    /**
     * Parses a service time.
     *
     * @param text one of the forms in the class description; a duration is at most 10 s.
     * @throws TransportException if the text is invalid.
     */
    public static ServiceTime parse(final String text) {
        if (text.equals("none")) {
            return NONE;
        }
        final boolean isBlocking = text.startsWith(SLEEP_PREFIX);
        final String form = isBlocking ? text.substring(SLEEP_PREFIX.length()) : text;
        final int colonIndex = form.indexOf(':');
        final String durations = form.substring(colonIndex + 1);
        final String omittedName = isBlocking ? "constant" : "";
        return switch (colonIndex < 0 ? omittedName : form.substring(0, colonIndex)) {
            case "constant" -> new ServiceTime(Distribution.CONSTANT, parseNs(durations), 0, isBlocking);
            case "exponential" -> new ServiceTime(Distribution.EXPONENTIAL, parseNs(durations), 0, isBlocking);
            case "bimodal" -> parsePair(Distribution.BIMODAL, text, durations);
            case "stall" -> parsePair(Distribution.STALL, text, durations);
            default -> throw unknownFormError(text);
        };
    }

    /** Returns false for {@link #NONE}, and true otherwise. */
    public boolean isEnabled() {
        return distribution != Distribution.NONE;
    }

    /** Returns whether the thread blocks for the time, instead of spinning. */
    public boolean isBlocking() {
        return isBlocking;
    }

    /** Returns the service time of a message; 0 for a stall, which depends on the clock instead. */
    public long serviceTimeNs(final long sequence) {
        return switch (distribution) {
            case NONE, STALL -> 0;
            case CONSTANT -> timeNs;
            case BIMODAL -> Math.floorMod(SplitMix64.mix(sequence), BIMODAL_ONE_IN) == 0 ? periodNs : timeNs;
            case EXPONENTIAL -> (long) SplitMix64.exponential(SplitMix64.mix(sequence), (double) timeNs);
        };
    }

    /** Returns the mean of {@link #serviceTimeNs}. */
    public double meanNs() {
        return switch (distribution) {
            case NONE, STALL -> 0;
            case CONSTANT, EXPONENTIAL -> timeNs;
            case BIMODAL -> timeNs + (double) (periodNs - timeNs) / BIMODAL_ONE_IN;
        };
    }

    /** Returns the mean residual service time, E[S^2] / 2E[S], which sets the waiting time of an M/G/1 queue. */
    public double meanResidualNs() {
        return switch (distribution) {
            case NONE, STALL -> 0;
            case CONSTANT -> timeNs / 2.0;
            case EXPONENTIAL -> timeNs;
            case BIMODAL ->
                ((BIMODAL_ONE_IN - 1.0) * timeNs * timeNs + (double) periodNs * periodNs)
                        / BIMODAL_ONE_IN
                        / (2 * meanNs());
        };
    }

    /**
     * Spins or blocks for the service time of a message.
     *
     * @param limitNs the longest time.
     * @param hasOwnThread whether the message has a thread that no other waits for.
     */
    void serve(final long sequence, final long limitNs, final boolean hasOwnThread) {
        final long nowNs = System.nanoTime();
        final long durationNs = Math.min(
                limitNs, distribution == Distribution.STALL ? remainingStallNs(nowNs) : serviceTimeNs(sequence));
        if (!isBlocking && hasOwnThread && distribution != Distribution.STALL) {
            useCpu(durationNs);
        } else if (!isBlocking) {
            spinUntil(nowNs + durationNs);
        } else if (hasOwnThread) {
            HandlerWaits.block(durationNs);
        } else {
            HandlerWaits.blockDelivery(durationNs);
        }
    }

    /** A pool can have more threads than CPUs. By the wall clock, those without a CPU would finish their work too. */
    private static void useCpu(final long durationNs) {
        final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        final long endCpuNs = threads.getCurrentThreadCpuTime() + durationNs;
        for (long remainingNs = durationNs;
                remainingNs > 0;
                remainingNs = endCpuNs - threads.getCurrentThreadCpuTime()) {
            spinUntil(System.nanoTime() + remainingNs);
        }
    }

    private static void spinUntil(final long endNs) {
        while (System.nanoTime() - endNs < 0) {
            Thread.onSpinWait();
        }
    }

    private long remainingStallNs(final long nowNs) {
        final long periodOffsetNs = (nowNs - startNs) % periodNs;
        return periodOffsetNs < periodNs - timeNs ? 0 : periodNs - periodOffsetNs;
    }

    private static ServiceTime parsePair(final Distribution distribution, final String text, final String durations) {
        final int slashIndex = durations.indexOf('/');
        if (slashIndex < 0) {
            throw unknownFormError(text);
        }
        final long firstNs = parseNs(durations.substring(0, slashIndex));
        final long secondNs = parseNs(durations.substring(slashIndex + 1));
        if (distribution == Distribution.STALL && firstNs >= secondNs) {
            throw TransportException.badRequest("service=" + text + ": a stall must be shorter than its period");
        }
        return new ServiceTime(distribution, firstNs, secondNs, text.startsWith(SLEEP_PREFIX));
    }

    private static long parseNs(final String text) {
        return DURATION_OPTION.parse(text).toNanos();
    }

    private static TransportException unknownFormError(final String text) {
        return TransportException.badRequest("service=" + text + " must have one of these forms: " + KNOWN_FORMS);
    }
}
