package io.fizeau.results.diagnosis;

import static io.fizeau.results.diagnosis.CommonRules.DOMINANT_LATENCY_FRACTION;
import static io.fizeau.results.diagnosis.Counter.MEDIAN_LATENCY;
import static io.fizeau.results.diagnosis.Counter.MESSAGE_INTERVAL;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.RecordedStalls;
import io.fizeau.results.run.DisturbanceKind;
import io.fizeau.results.run.Samples;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/** The rules that explain why a percentile is so far above the median. Stateless. */
final class TailRules {
    /** The first rule that applies decides. A pause also causes drops, queues and schedule lag, so it comes first. */
    private static final List<Function<Evidence, Optional<Diagnosis>>> BY_PRECEDENCE = List.of(
            TailRules::jvmPauses,
            LatencyRules::rateDips,
            TailRules::largeMessages,
            LatencyRules::loss,
            TailRules::linkQueue,
            TailRules::stalls,
            TailRules::badSubscriber,
            TailRules::generator,
            TailRules::busyServer);

    private static final List<DisturbanceKind> JVM_PAUSES = List.of(
            DisturbanceKind.SERVER_GC,
            DisturbanceKind.CLIENT_GC,
            DisturbanceKind.SERVER_SAFEPOINT,
            DisturbanceKind.CLIENT_SAFEPOINT);

    /** The quantiles of a queue's delay, relative to those of an exponential distribution. ACKs lower the measured mean. */
    private static final double QUEUE_TOLERANCE = 1.5;

    /** A thread that shares its CPU waits for a few time slices of the scheduler. */
    private static final double MAX_RUN_QUEUE_WAIT_NS = 30e6;

    private TailRules() {}

    /** Returns the diagnosis of a row's tail, given that of its median. */
    static Diagnosis of(final Evidence row, final Diagnosis median) {
        final TailLatency tail = row.tail();
        if (row.get(MEDIAN_LATENCY) >= DOMINANT_LATENCY_FRACTION * tail.valueNs()) {
            return LatencyRules.rateDips(row).or(() -> LatencyRules.loss(row)).orElse(median);
        }
        return Diagnosis.first(BY_PRECEDENCE, row)
                .map(found -> new Diagnosis(found.bottleneck(), tail.name() + ": " + found.evidence()))
                .orElseGet(() -> extendsToTail(row, median.bottleneck()) ? median : unknown(tail, median.bottleneck()));
    }

    private static Diagnosis unknown(final TailLatency tail, final Bottleneck ofMedian) {
        return new Diagnosis(
                Bottleneck.UNKNOWN,
                tail.name() + ": no recorded pause, loss or queue explains " + NumberFormats.duration(tail.valueNs())
                        + (ofMedian == Bottleneck.UNKNOWN || ofMedian == Bottleneck.OFFERED_RATE
                                ? ""
                                : "; p50 is limited by " + ofMedian.label()));
    }

    /** Returns whether the cause of the median also explains a tail of this length. */
    private static boolean extendsToTail(final Evidence row, final Bottleneck ofMedian) {
        final boolean fitsQueue = excessNs(row) <= maxQueueDelayNs(row, row.get(MEDIAN_LATENCY));
        final boolean isSaturated = DoubleStream.of(
                        row.get(Counter.CLIENT_BUSY),
                        row.get(Counter.SERVER_BUSY),
                        row.get(Counter.PROCESS_CPU) / row.get(MESSAGE_INTERVAL))
                .anyMatch(busy -> busy >= CommonRules.SATURATED);
        return switch (ofMedian) {
            case OFFERED_RATE -> excessNs(row) <= LatencyRules.MAX_UNEXPLAINED_NS;
            case CPU_SHORTAGE -> excessNs(row) <= MAX_RUN_QUEUE_WAIT_NS;
            case CONNECTIONS, HARNESS -> fitsQueue;
            case WORKER_POOL -> fitsQueue || excessNs(row) * row.tail().fraction() <= row.get(Counter.WORKER_WAIT);
            case BLOCKED_RECEIVER -> fitsQueue || excessNs(row) <= maxQueueDelayNs(row, row.get(Counter.HANDLER_WAIT));
            case SENDER, RECEIVER, SYSTEM_CALLS, SERVER, CLIENT ->
                fitsQueue
                        && row.load() == Load.SUSTAINED
                        && (isSaturated
                                || row.waitsForSubscriber()
                                || LatencyRules.queueAtOneSide(row).isPresent());
            default -> false;
        };
    }

    private static Optional<Diagnosis> jvmPauses(final Evidence row) {
        final List<DisturbanceKind> kinds = JVM_PAUSES.stream()
                .filter(kind -> delayedFraction(row, kind) > 0)
                .sorted(Comparator.comparingDouble(kind -> -delayedFraction(row, kind)))
                .toList();
        if (!fillsTail(
                row,
                kinds.stream().mapToDouble(kind -> delayedFraction(row, kind)).sum())) {
            return Optional.empty();
        }
        return Optional.of(new Diagnosis(
                isGc(kinds.get(0)) ? Bottleneck.GC_PAUSES : Bottleneck.SAFEPOINTS,
                kinds.stream().map(kind -> pausesText(row, kind)).collect(Collectors.joining("; "))));
    }

    private static boolean isGc(final DisturbanceKind kind) {
        return kind == DisturbanceKind.SERVER_GC || kind == DisturbanceKind.CLIENT_GC;
    }

    private static String pausesText(final Evidence row, final DisturbanceKind kind) {
        final LongSummaryStatistics pauses = row.tail().disturbances(kind, longDelayNs(row));
        final boolean isServer = kind == DisturbanceKind.SERVER_GC || kind == DisturbanceKind.SERVER_SAFEPOINT;
        return NumberFormats.pluralize(pauses.getCount(), isGc(kind) ? "GC pause" : "safepoint pause") + " in the "
                + (isServer ? "server" : "client") + ", up to " + NumberFormats.duration((double) pauses.getMax());
    }

    /**
     * A message waits for a large one, or only for that part which is in the link's queue, if it has another connection. A large
     * message also overflows a short queue. But without random loss, that adds little to its serialisation.
     */
    private static Optional<Diagnosis> largeMessages(final Evidence row) {
        final double transmissionNs = row.get(Counter.MAX_TRANSMISSION_TIME);
        final boolean isQueuedOftenEnough = row.get(Counter.LINK_UTILIZATION) * row.get(Counter.QUEUE_DELAY)
                >= row.tail().fraction() * excessNs(row);
        return Diagnosis.when(
                transmissionNs >= longDelayNs(row)
                        && (excessNs(row) >= DOMINANT_LATENCY_FRACTION * transmissionNs || isQueuedOftenEnough)
                        && row.get(Counter.LINK_UTILIZATION) >= row.tail().fraction()
                        && row.sum(Counter.LINK_DROPS) == 0,
                Bottleneck.LINK_RATE,
                "the serialisation of a large message takes up to " + row.text(Counter.MAX_TRANSMISSION_TIME));
    }

    private static Optional<Diagnosis> linkQueue(final Evidence row) {
        return Diagnosis.when(
                excessNs(row) <= maxQueueDelayNs(row, row.get(Counter.QUEUE_DELAY)),
                Bottleneck.LINK_RATE,
                "packets spend a mean of " + row.text(Counter.QUEUE_DELAY) + " in the link's queues");
    }

    static boolean canStallsExplain(final Evidence row) {
        return fillsTail(row, delayedFraction(row, DisturbanceKind.HOST_STALL));
    }

    private static Optional<Diagnosis> stalls(final Evidence row) {
        if (!canStallsExplain(row)) {
            return Optional.empty();
        }
        // Most hosts have stalls, so they must also account for half of the messages that were that slow.
        final double percent = 100 * Math.max(0.5, 1 - 2 * delayedFraction(row, DisturbanceKind.HOST_STALL));
        final boolean isMainCause =
                Samples.percentile(row.tail().samples(), percent) <= row.get(MEDIAN_LATENCY) + longDelayNs(row);
        final boolean isHost = row.tail().hostFractionOfStalls() >= 0.5;
        final LongSummaryStatistics stalls = row.tail().disturbances(DisturbanceKind.HOST_STALL, longDelayNs(row));
        return Diagnosis.when(
                        isMainCause,
                        isHost ? Bottleneck.HOST_STALLS : Bottleneck.UNKNOWN,
                        NumberFormats.pluralize(stalls.getCount(), "stall") + ", up to "
                                + NumberFormats.duration((double) stalls.getMax())
                                + (isHost
                                        ? ""
                                        : ", while the JVMs' own threads, such as the JIT compilers, competed for the CPUs"))
                .map(found -> CommonRules.ofWaitForCpu(row, found));
    }

    /** A stall also leaves the slow or lossy subscriber behind the others. */
    private static Optional<Diagnosis> badSubscriber(final Evidence row) {
        return LatencyRules.badSubscriber(row, row.tail().fraction()).filter(found -> !canStallsExplain(row));
    }

    /** Stalls cause the schedule lag of a row that records them. */
    private static Optional<Diagnosis> generator(final Evidence row) {
        final TailLatency tail = row.tail();
        return Diagnosis.when(
                        tail.scheduleLagNs() >= DOMINANT_LATENCY_FRACTION * tail.valueNs()
                                && tail.forks().stream().allMatch(fork -> Double.isNaN(RecordedStalls.fraction(fork))),
                        Bottleneck.HARNESS,
                        "the load generator is " + NumberFormats.duration(tail.scheduleLagNs()) + " late")
                .map(found -> CommonRules.ofWaitForCpu(row, found));
    }

    /**
     * Applies to a handler that is sometimes slow. Any other cause would leave the server idle with messages in flight, and a pause
     * that delays a fraction of the messages lasts at least that fraction of the time.
     */
    private static Optional<Diagnosis> busyServer(final Evidence row) {
        if (!CommonRules.isSaturatedInFlight(row, true)
                || !(row.get(Counter.SERVER_BUSY) >= LatencyRules.ASYMMETRY * row.get(Counter.CLIENT_BUSY))) {
            return Optional.empty();
        }
        final double idleInFlight = row.inFlightFraction() - row.get(Counter.SERVER_BUSY);
        final double slowFraction = row.tail().fractionAbove(row.get(MEDIAN_LATENCY) + longDelayNs(row));
        return Diagnosis.when(
                idleInFlight <= DOMINANT_LATENCY_FRACTION * slowFraction,
                Bottleneck.RECEIVER,
                CommonRules.inFlightText(row));
    }

    /** Returns the fraction of the messages to which the disturbances of a kind added {@link #longDelayNs} or more. */
    private static double delayedFraction(final Evidence row, final DisturbanceKind kind) {
        final LongSummaryStatistics pauses = row.tail().disturbances(kind, longDelayNs(row));
        if (pauses.getCount() == 0 || row.tail().messageCount() == 0) {
            return 0;
        }
        // A closed loop has one message in flight. In an open loop, each arrival waits for the rest of the pause.
        final double messages = row.load() == Load.CLOSED_LOOP
                ? (double) pauses.getCount()
                : (pauses.getSum() - pauses.getCount() * longDelayNs(row)) / row.get(MESSAGE_INTERVAL);
        return messages / row.tail().messageCount();
    }

    /** The backlog after a pause delays further messages, so the pause itself need not fill the whole tail. */
    private static boolean fillsTail(final Evidence row, final double delayedFraction) {
        return delayedFraction >= DOMINANT_LATENCY_FRACTION * row.tail().fraction();
    }

    private static double maxQueueDelayNs(final Evidence row, final double meanNs) {
        return -QUEUE_TOLERANCE * Math.log(row.tail().fraction()) * meanNs;
    }

    /** Returns the delay that dominates the tail's excess over the median. */
    private static double longDelayNs(final Evidence row) {
        return DOMINANT_LATENCY_FRACTION * excessNs(row);
    }

    private static double excessNs(final Evidence row) {
        return row.tail().valueNs() - row.get(MEDIAN_LATENCY);
    }
}
