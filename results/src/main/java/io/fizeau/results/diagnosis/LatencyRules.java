package io.fizeau.results.diagnosis;

import static io.fizeau.results.diagnosis.Counter.BLOCKING_QUEUE;
import static io.fizeau.results.diagnosis.Counter.CLIENT_BUSY;
import static io.fizeau.results.diagnosis.Counter.KERNEL_TIME;
import static io.fizeau.results.diagnosis.Counter.LINK_UTILIZATION;
import static io.fizeau.results.diagnosis.Counter.MEDIAN_LATENCY;
import static io.fizeau.results.diagnosis.Counter.MESSAGE_INTERVAL;
import static io.fizeau.results.diagnosis.Counter.RETRANSMISSIONS;
import static io.fizeau.results.diagnosis.Counter.RTT;
import static io.fizeau.results.diagnosis.Counter.SERVER_BUSY;
import static io.fizeau.results.diagnosis.Counter.TRANSMISSION_TIME;
import static io.fizeau.results.diagnosis.Counter.USER_TIME;
import static io.fizeau.results.diagnosis.Counter.WAKE_UPS;
import static io.fizeau.results.diagnosis.Counter.WIRE_BYTES;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The rules that explain why a latency is not lower. Stateless. */
final class LatencyRules {
    /** The causes outside client and server. What the link adds is known exactly, so it comes first. */
    private static final List<Function<Evidence, Optional<Diagnosis>>> ENVIRONMENT = List.of(
            LatencyRules::rateDips,
            LatencyRules::loss,
            LatencyRules::lateTransfers,
            LatencyRules::linkRate,
            LatencyRules::linkDelay,
            LatencyRules::linkQueue,
            CommonRules::emulator,
            CommonRules::cpuShortage,
            CommonRules::generator);

    /** The first rule that applies decides. */
    static final List<Function<Evidence, Optional<Diagnosis>>> BY_PRECEDENCE = List.of(
            LatencyRules::environment,
            LatencyRules::cacheCoherence,
            LatencyRules::oneSide,
            LatencyRules::queueAtOneSide,
            row -> badSubscriber(row, 0.5).filter(found -> !dominates(row, workNs(row))),
            LatencyRules::window,
            LatencyRules::wakeUps,
            LatencyRules::systemCalls,
            LatencyRules::offeredRate);

    /** The initial congestion window of ten segments (RFC 6928). */
    private static final double INITIAL_WINDOW_BYTES = 14_600;

    /** The RTTs for which a message must wait for TCP's window, on average, to blame the window. */
    private static final double MIN_WINDOW_WAIT_RTTS = 0.6;

    /** The stalls per message from which most messages exceed the window that the receiver grants. */
    private static final double MIN_WINDOW_STALLS_PER_MESSAGE = 0.6;

    /** A wait of fewer RTTs is mostly the one RTT that every message needs. */
    private static final double MIN_FLIGHTS = 1 / 0.6;

    /** Slow start reaches 1 MB in seven RTTs, and so does the response. */
    private static final double MAX_FLIGHTS = 14;

    /** The fraction of a closed loop's time from which busy threads, and not waits, explain its latency. */
    private static final double DOMINANT_BUSY_FRACTION = 0.6;

    /** The probe moves one cache line each way. A transport may also move its positions, and a message may span two lines. */
    private static final double MIN_CORE_TO_CORE_FRACTION = 0.4;

    /** Empty polls in user mode can take more than half of the CPU time, although the kernel does the work. */
    private static final double MIN_KERNEL_SHARE = 0.4;

    /** Both sides pay for the transport. One is the limit if it has this many times the work of the other. */
    static final double ASYMMETRY = 3;

    /** A message that takes as long as the work for this many has waited in a queue. */
    private static final double MIN_QUEUED_MESSAGES = 3;

    /** Waking a thread on an idle virtual CPU takes up to this long. A longer wait is a timer. */
    private static final double MAX_WAKE_UP_NS = 100_000;

    /** Cold caches and polls that sleep can add this much to a latency. More than that has a cause. */
    static final double MAX_UNEXPLAINED_NS = 300_000;

    /** Fast retransmit needs an RTT and the next few messages, and the retransmission can be lost again. */
    private static final double MAX_RECOVERY_RTTS = 10;

    /** What a latency may exceed the measured work by, once and again per wake-up, before a timer such as Nagle's is suspected. */
    private static final double SLACK_NS = 50_000;

    private LatencyRules() {}

    static Optional<Diagnosis> environment(final Evidence row) {
        return Diagnosis.first(ENVIRONMENT, row);
    }

    static Optional<Diagnosis> loss(final Evidence row) {
        final TailLatency tail = row.tail();
        if (row.get(RETRANSMISSIONS) == 0 && row.drops() >= tail.fraction() && tail.isCensored()) {
            return Optional.of(new Diagnosis(
                    Bottleneck.LOSS,
                    (row.get(Counter.SOCKET_DROPS) > row.pathDrops() ? "a full socket buffer" : "the link")
                            + " drops messages, and none is retransmitted"));
        }
        final double latencyNs = tail.isPresent() ? tail.valueNs() : row.get(MEDIAN_LATENCY);
        final double share = tail.isPresent() ? tail.fraction() : 0.5;
        final boolean isClosedLoop = row.load() == Load.CLOSED_LOOP;
        // The messages behind a lost one wait for its retransmission.
        final double delayedPerLoss = isClosedLoop ? 1 : Math.max(1, latencyNs / row.get(MESSAGE_INTERVAL));
        final double pathNs = row.sum(RTT)
                + Math.max(row.sum(TRANSMISSION_TIME), Math.min(row.sum(Counter.QUEUE_DELAY), row.sum(MEDIAN_LATENCY)));
        final double losslessNs = pathNs + workNs(row) + MAX_UNEXPLAINED_NS;
        if (!(row.drops() * delayedPerLoss >= share
                && row.get(RETRANSMISSIONS) != 0
                && !row.overflowsInPauses()
                && losslessNs < CommonRules.DOMINANT_LATENCY_FRACTION * latencyNs)) {
            return Optional.empty();
        }
        // Any long pause passes the test above, so something must also explain why recovery takes that long.
        final double timeouts = isClosedLoop || Double.isNaN(row.get(Counter.TIMEOUTS))
                ? row.drops()
                : row.get(Counter.TIMEOUTS) * delayedPerLoss;
        final boolean isExplained = latencyNs <= MAX_RECOVERY_RTTS * (pathNs + row.sum(MESSAGE_INTERVAL))
                || timeouts >= share
                || row.mathisConstant() >= 1;
        return Optional.of(
                isExplained
                        ? new Diagnosis(Bottleneck.LOSS, CommonRules.lossText(row))
                        : new Diagnosis(
                                Bottleneck.UNKNOWN,
                                "packets are lost, but their recovery does not explain so high a latency"));
    }

    /** A dip also overflows the queue, but the backlog would exist without that loss. */
    static Optional<Diagnosis> rateDips(final Evidence row) {
        final boolean isTail = row.tail().isPresent();
        final double latencyNs = isTail ? row.tail().valueNs() : row.get(MEDIAN_LATENCY);
        final double delayNs = row.get(isTail ? Counter.MAX_DIP_DELAY : Counter.MEDIAN_DIP_DELAY);
        return Diagnosis.when(
                row.sum(RTT) < CommonRules.DOMINANT_LATENCY_FRACTION * latencyNs
                        && row.sum(RTT) + delayNs >= CommonRules.DOMINANT_LATENCY_FRACTION * latencyNs,
                Bottleneck.LINK_RATE,
                "the rate at times falls below the load, which then waits for up to "
                        + row.text(Counter.MAX_DIP_DELAY));
    }

    private static Optional<Diagnosis> lateTransfers(final Evidence row) {
        return Diagnosis.when(
                row.linkLoad().distorts(row.get(Counter.LARGE_MESSAGE_LATENCY)),
                Bottleneck.HARNESS,
                "the link emulator adds over 10% to the latency of the largest messages");
    }

    private static Optional<Diagnosis> linkRate(final Evidence row) {
        return Diagnosis.when(
                dominates(row, row.get(TRANSMISSION_TIME)) && !dominates(row, row.get(RTT)) && !row.exceedsLinkRate(),
                Bottleneck.LINK_RATE,
                "serialisation takes " + row.text(TRANSMISSION_TIME) + " of a p50 of " + row.text(MEDIAN_LATENCY));
    }

    private static Optional<Diagnosis> linkDelay(final Evidence row) {
        // The copies of a fan-out cross the link in one direction.
        final double delayNs = row.get(RTT) / (row.isFanOut() && row.get(Counter.RELAY_BUSY) >= 0 ? 2 : 1);
        return Diagnosis.when(
                dominates(row, delayNs) && !row.undercutsRoundTrip(), Bottleneck.LINK_DELAY, roundTripsText(row));
    }

    /** The mean is over packets, so a few large messages can raise it far above what the median message meets. */
    private static Optional<Diagnosis> linkQueue(final Evidence row) {
        final double queueNs = row.get(Counter.QUEUE_DELAY);
        // A link that is seldom busy has no queue. A trace makes a single packet wait for its delivery opportunity.
        final boolean isSeldomBusy = row.get(Counter.LINK_UTILIZATION) < CommonRules.MAX_UNQUEUED_LINK_UTILIZATION;
        return Diagnosis.when(
                queueNs > row.sum(TRANSMISSION_TIME)
                        && dominates(row, row.sum(RTT) + queueNs)
                        && row.get(MEDIAN_LATENCY) >= CommonRules.DOMINANT_LATENCY_FRACTION * queueNs,
                isSeldomBusy ? Bottleneck.LINK_RATE : Bottleneck.LINK_QUEUE,
                "packets spend a mean of " + row.text(Counter.QUEUE_DELAY) + " in the link's queues, of a p50 of "
                        + row.text(MEDIAN_LATENCY));
    }

    /** A thread that waits for a cache line counts as busy, so this rule precedes that of a busy side. */
    private static Optional<Diagnosis> cacheCoherence(final Evidence row) {
        return Diagnosis.when(
                row.load() == Load.CLOSED_LOOP && row.get(Counter.CORE_TO_CORE) >= MIN_CORE_TO_CORE_FRACTION,
                Bottleneck.CACHE_COHERENCE,
                "the core-to-core latency (round trip) is " + row.text(Counter.CORE_TO_CORE) + " of p50");
    }

    private static Optional<Diagnosis> oneSide(final Evidence row) {
        final boolean isServer = row.get(SERVER_BUSY) > row.get(CLIENT_BUSY);
        final double busy = row.get(isServer ? SERVER_BUSY : CLIENT_BUSY);
        final boolean isMainPart = row.load() == Load.CLOSED_LOOP
                ? busy >= DOMINANT_BUSY_FRACTION
                : busy >= CommonRules.SATURATED
                        || (dominates(row, busy * row.get(MESSAGE_INTERVAL))
                                && row.get(MEDIAN_LATENCY) > MAX_UNEXPLAINED_NS / 2);
        return CommonRules.side(
                row, isServer, isMainPart && busy >= ASYMMETRY * row.get(isServer ? CLIENT_BUSY : SERVER_BUSY));
    }

    /** A side that is idle between the bursts of an open loop can still be saturated during each. */
    static Optional<Diagnosis> queueAtOneSide(final Evidence row) {
        final boolean isServer = RateRules.queuesBeyondClient(row);
        return Diagnosis.when(
                CommonRules.isSaturatedInFlight(row, isServer)
                        && row.get(MEDIAN_LATENCY)
                                >= Math.max(MIN_QUEUED_MESSAGES * workNs(row), MAX_UNEXPLAINED_NS / 2),
                isServer ? Bottleneck.RECEIVER : Bottleneck.SENDER,
                CommonRules.inFlightText(row));
    }

    /** Applies if at least a fraction of a fan-out's messages waits for one subscriber. */
    static Optional<Diagnosis> badSubscriber(final Evidence row, final double fraction) {
        return Diagnosis.when(
                row.get(Counter.BLOCKED) >= fraction && row.sum(RTT, TRANSMISSION_TIME) == 0,
                Bottleneck.RECEIVER,
                "head-of-line blocking: " + row.text(Counter.BLOCKED) + " of the messages wait behind one subscriber");
    }

    /** A message that exceeds a window needs further round trips, in which link and hosts are idle. */
    private static Optional<Diagnosis> window(final Evidence row) {
        final double waitNs = row.get(MEDIAN_LATENCY) - row.sum(TRANSMISSION_TIME) - workNs(row);
        final double flights = waitNs / row.get(RTT);
        final double maxFlights = Math.min(MAX_FLIGHTS, 1 + row.get(WIRE_BYTES) / INITIAL_WINDOW_BYTES);
        // A timer adds idle time too, so a counter must point to a window.
        final boolean restartsSlowStart =
                row.get(MESSAGE_INTERVAL) > row.get(Counter.RTO) && row.load() == Load.SUSTAINED;
        final boolean isWindowSmall = exceedsWindow(row);
        return Diagnosis.when(
                (restartsSlowStart || isWindowSmall)
                        && dominates(row, waitNs)
                        && row.sum(SERVER_BUSY) < CommonRules.MAX_IDLE_BUSY_FRACTION
                        && row.drops() == 0
                        && row.sum(LINK_UTILIZATION) < CommonRules.MAX_UNQUEUED_LINK_UTILIZATION
                        && flights >= MIN_FLIGHTS
                        && flights <= maxFlights,
                Bottleneck.WINDOW,
                roundTripsText(row)
                        + (isWindowSmall
                                ? ", and a message exceeds the window"
                                : ", after an idle time that restarts slow start"));
    }

    /** Returns whether most messages are longer than the flow control window. */
    static boolean exceedsWindow(final Evidence row) {
        return row.get(Counter.WINDOW_LIMITED) * row.get(MESSAGE_INTERVAL) >= MIN_WINDOW_WAIT_RTTS * row.get(RTT)
                || row.get(Counter.WINDOW_STALLS) >= MIN_WINDOW_STALLS_PER_MESSAGE
                || (row.get(Counter.WINDOW) > 0 && row.get(Counter.WINDOW) < row.get(WIRE_BYTES));
    }

    private static Optional<Diagnosis> wakeUps(final Evidence row) {
        final double intervalNs = row.get(MESSAGE_INTERVAL);
        return Diagnosis.when(
                row.load() == Load.CLOSED_LOOP
                        && row.get(WAKE_UPS) >= CommonRules.FREQUENT_WAKE_UPS_PER_MESSAGE
                        && intervalNs <= MAX_WAKE_UP_NS * row.get(WAKE_UPS)
                        && row.sum(RTT) == 0
                        && row.get(USER_TIME) < CommonRules.DOMINANT_LATENCY_FRACTION * intervalNs
                        && row.get(SERVER_BUSY) < CommonRules.SATURATED,
                Bottleneck.WAKE_UPS,
                "threads block and wake " + row.text(WAKE_UPS) + " times per round trip");
    }

    /** The two sides overlap: a send returns only after its peer has the message. So half of their CPU time can fill a round trip. */
    private static Optional<Diagnosis> systemCalls(final Evidence row) {
        final double kernelShare = row.get(KERNEL_TIME) / row.sum(KERNEL_TIME, USER_TIME);
        return Diagnosis.when(
                row.load() == Load.CLOSED_LOOP
                        && kernelShare >= MIN_KERNEL_SHARE
                        && kernelShare * (row.get(CLIENT_BUSY) + row.get(SERVER_BUSY)) >= DOMINANT_BUSY_FRACTION,
                Bottleneck.SYSTEM_CALLS,
                Math.round(100 * kernelShare) + "% of the CPU time is in the kernel");
    }

    static Optional<Diagnosis> offeredRate(final Evidence row) {
        return Diagnosis.when(
                row.load() == Load.SUSTAINED
                        && row.get(MEDIAN_LATENCY)
                                <= Math.min(
                                        MAX_UNEXPLAINED_NS + (row.isFanOut() ? workNs(row) : 0),
                                        workNs(row) + SLACK_NS * (1 + row.sum(WAKE_UPS)))
                        && row.sum(BLOCKING_QUEUE) <= Metrics.MAX_STANDING_QUEUE,
                Bottleneck.OFFERED_RATE,
                "the schedule is met and no queue grows; " + CommonRules.busyText(row));
    }

    private static boolean dominates(final Evidence row, final double timeNs) {
        return timeNs >= CommonRules.DOMINANT_LATENCY_FRACTION * row.get(MEDIAN_LATENCY);
    }

    /** Returns the busy time of both sides per message. */
    private static double workNs(final Evidence row) {
        return row.sum(CLIENT_BUSY, SERVER_BUSY) * row.get(MESSAGE_INTERVAL);
    }

    private static String roundTripsText(final Evidence row) {
        return "p50 is " + NumberFormats.significant(row.get(MEDIAN_LATENCY) / row.get(RTT)) + " RTTs of "
                + row.text(RTT);
    }
}
