package io.fizeau.results.diagnosis;

import static io.fizeau.results.diagnosis.Counter.BLOCKING_QUEUE;
import static io.fizeau.results.diagnosis.Counter.BYTES_PER_RTT;
import static io.fizeau.results.diagnosis.Counter.CLIENT_BUSY;
import static io.fizeau.results.diagnosis.Counter.CONNECTIONS;
import static io.fizeau.results.diagnosis.Counter.LINK_DROPS;
import static io.fizeau.results.diagnosis.Counter.LINK_UTILIZATION;
import static io.fizeau.results.diagnosis.Counter.MESSAGE_INTERVAL;
import static io.fizeau.results.diagnosis.Counter.PACKETS;
import static io.fizeau.results.diagnosis.Counter.QUEUE_DROPS;
import static io.fizeau.results.diagnosis.Counter.RTT;
import static io.fizeau.results.diagnosis.Counter.SERVER_BUSY;
import static io.fizeau.results.diagnosis.Counter.SOCKET_DROPS;
import static io.fizeau.results.diagnosis.Counter.UNREAD_BYTES;
import static io.fizeau.results.diagnosis.Counter.WINDOW;
import static io.fizeau.results.diagnosis.Counter.WINDOW_LIMITED;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.Saturation;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The rules that explain why a rate is not higher. Stateless. */
final class RateRules {
    /** The first rule that applies decides. Back pressure travels upstream, so the sender comes last. */
    static final List<Function<Evidence, Optional<Diagnosis>>> BY_PRECEDENCE = List.of(
            RateRules::linkRate,
            CommonRules::emulator,
            RateRules::slowSubscriber,
            RateRules::unreadSocket,
            RateRules::window,
            RateRules::loss,
            CommonRules::quota,
            CommonRules::cpuShortage,
            RateRules::socketOverflow,
            RateRules::ownLoop,
            RateRules::cacheCoherence,
            RateRules::server,
            CommonRules::generator,
            RateRules::client,
            RateRules::clientThreads);

    private static final double FULL_LINK = 0.9;

    /** A congestion window that backs off from a short queue leaves part of the link unused. */
    private static final double OVERFLOWING_LINK = 0.8;

    /** A receiver that updates its window after each half leaves that much unused, and the hosts add to the RTT. */
    private static final double MIN_USED_WINDOW = 0.45;

    private static final double FULL_WINDOW = 0.75;

    /** Just below what Aeron uses of its window. If the path's rate is unknown, a lower fraction can also mean a full link. */
    private static final double MIN_USED_WINDOW_OF_UNKNOWN_PATH = 0.7;

    /** A window stays closed during a retransmission, so under loss it can be the limit at this low a mean. */
    private static final double STALLED_WINDOW = 0.25;

    /** A sender that waits for TCP's window for this fraction of the time is held back by its receiver. */
    private static final double BACK_PRESSURED_TIME_FRACTION = 0.6;

    /** The RTTs beyond which a message has queued behind others, and not only waited for one retransmission. */
    private static final double QUEUED_RTTS = 3;

    /** Headers add to the bytes on the link. Beyond this, the window has grown. */
    private static final double MAX_USED_WINDOW = 1.25;

    /** The losses per RTT below which their repair takes little of the time. */
    private static final double RARE_LOSSES = 0.05;

    /** Loss does not explain a rate that is this far below the Mathis model. */
    private static final double MIN_MATHIS_CONSTANT = 0.3;

    /** The share of dropped packets from which timeouts set the rate. */
    private static final double HEAVY_LOSS = 0.02;

    private static final double MIN_UNREAD_BYTES = 32 << 10;

    /** From this share of the time per message, the harness's own work hides the cost of the transport. */
    private static final double HARNESS_SHARE = 0.5;

    /** Twice the window gives twice the rate if it is the only limit. A cluster that saturates below 85% of the window gains less than this. */
    private static final double MIN_WINDOW_GAIN = 1.7;

    /** A client that is idle for this much longer than its server waits for credits. Stalls alone cause less. */
    private static final double MIN_CLIENT_WAIT = 0.15;

    private static final double MIN_CORE_TO_CORE_FRACTION = 0.5;

    private RateRules() {}

    /** The nodes of a cluster have no counters, so only its client's window can be named. */
    static Diagnosis clientWindow(final Evidence row) {
        return new Diagnosis(
                row.get(Counter.WINDOW_GAIN) >= MIN_WINDOW_GAIN ? Bottleneck.CLIENT_WINDOW : Bottleneck.UNKNOWN,
                "doubling the commands in flight to " + Math.max(2, Math.round(row.get(Counter.CLIENT_WINDOW)))
                        + " multiplies the rate by " + row.text(Counter.WINDOW_GAIN));
    }

    static Optional<Diagnosis> linkRate(final Evidence row) {
        final boolean overflows = row.get(QUEUE_DROPS) > row.get(LINK_DROPS);
        return Diagnosis.when(
                row.get(LINK_UTILIZATION) >= (overflows ? OVERFLOWING_LINK : FULL_LINK) && !row.exceedsLinkRate(),
                Bottleneck.LINK_RATE,
                "the link's utilisation is " + row.text(LINK_UTILIZATION)
                        + (overflows ? ", and it drops the excess" : ""));
    }

    private static Optional<Diagnosis> slowSubscriber(final Evidence row) {
        return Diagnosis.when(
                row.get(BLOCKING_QUEUE) > Metrics.MAX_STANDING_QUEUE && row.get(CLIENT_BUSY) < CommonRules.SATURATED,
                Bottleneck.RECEIVER,
                "the server waits for one subscriber");
    }

    /** A slow reader closes the receive window too, and one that blocks uses no CPU. But its socket is full. */
    private static Optional<Diagnosis> unreadSocket(final Evidence row) {
        return Diagnosis.when(
                row.get(WINDOW_LIMITED) >= BACK_PRESSURED_TIME_FRACTION
                        && row.sum(SERVER_BUSY) < CommonRules.SATURATED
                        && row.get(UNREAD_BYTES) >= Math.max(MIN_UNREAD_BYTES, 2 * row.sum(BYTES_PER_RTT)),
                Bottleneck.RECEIVER,
                row.text(UNREAD_BYTES) + " wait in the server's socket");
    }

    private static Optional<Diagnosis> window(final Evidence row) {
        if (!(row.get(RTT) > 0) || row.get(SERVER_BUSY) >= CommonRules.MAX_IDLE_BUSY_FRACTION) {
            return Optional.empty();
        }
        final boolean hasLosses = row.drops() * row.messagesPerRtt() >= RARE_LOSSES;
        final double used = row.get(BYTES_PER_RTT) / row.get(WINDOW);
        if (!hasLosses && isWindowOrLinkRate(row) && !(row.get(WINDOW_LIMITED) >= MIN_USED_WINDOW)) {
            return Optional.empty();
        }
        if ((row.get(CONNECTIONS) == 1 || row.isFanOut())
                && row.get(CLIENT_BUSY) < CommonRules.SATURATED
                && used >= (hasLosses ? FULL_WINDOW : MIN_USED_WINDOW)
                && used <= MAX_USED_WINDOW) {
            final double mbit = row.get(WINDOW) * Byte.SIZE * 1e3 / row.get(RTT);
            return Optional.of(new Diagnosis(
                    Bottleneck.WINDOW,
                    row.text(WINDOW) + " per " + row.text(RTT) + " allows " + NumberFormats.significant(mbit)
                            + " Mbit/s"
                            + (used < FULL_WINDOW ? "; the sender gets " + Math.round(100 * used) + "% of that" : "")));
        }
        // A slow server closes TCP's window too.
        return Diagnosis.when(
                row.get(SERVER_BUSY) >= 0 && row.get(WINDOW_LIMITED) >= (hasLosses ? FULL_WINDOW : MIN_USED_WINDOW),
                Bottleneck.WINDOW,
                "TCP waits for the receive window or its send buffer for " + row.text(WINDOW_LIMITED)
                        + " of the time, while the server is idle");
    }

    /** Returns whether the window and a link of unknown rate would explain a row equally well. */
    static boolean isWindowOrLinkRate(final Evidence row) {
        final double used = row.get(BYTES_PER_RTT) / row.get(WINDOW);
        return row.hasUnknownLinkRate() && used >= MIN_USED_WINDOW && used < MIN_USED_WINDOW_OF_UNKNOWN_PATH;
    }

    private static Optional<Diagnosis> loss(final Evidence row) {
        // A pacer or a window above TCP leaves the socket empty, however much the link drops.
        final boolean hasBacklog =
                row.get(Counter.UNSENT_BYTES) > 0 || row.get(Counter.FLIGHT_TIME) > QUEUED_RTTS * row.get(RTT);
        final boolean isHeavy = row.drops() >= HEAVY_LOSS * row.get(PACKETS);
        final boolean fitsModel = row.mathisConstant() >= MIN_MATHIS_CONSTANT;
        // Other protocols show no backlog, so only a declared window can be ruled out.
        final boolean hasOwnWindow = Double.isNaN(row.get(Counter.UNSENT_BYTES)) && row.get(WINDOW) > 0;
        final boolean explainsRate = hasBacklog ? isHeavy || fitsModel : hasOwnWindow && fitsModel;

        return Diagnosis.when(
                explainsRate
                        && !mayBeWindow(row)
                        && row.get(Counter.RETRANSMISSIONS) != 0
                        && row.get(CLIENT_BUSY) < CommonRules.MAX_IDLE_BUSY_FRACTION
                        && row.get(SERVER_BUSY) < CommonRules.MAX_IDLE_BUSY_FRACTION,
                Bottleneck.LOSS,
                CommonRules.lossText(row));
    }

    /** A server that has the capacity for an open loop still loses what a burst or a pause leaves no room for in its socket. */
    private static Optional<Diagnosis> socketOverflow(final Evidence row) {
        return Diagnosis.when(
                row.get(Counter.FLIGHT_TIME) >= 0
                        && row.get(SOCKET_DROPS) > Math.max(Saturation.MAX_OVERFLOW, row.pathDrops())
                        && row.get(Counter.RETRANSMISSIONS) == 0
                        && row.get(SERVER_BUSY) < CommonRules.MAX_IDLE_BUSY_FRACTION
                        && row.get(CLIENT_BUSY) < CommonRules.MAX_IDLE_BUSY_FRACTION,
                Bottleneck.LOSS,
                CommonRules.lossText(row));
    }

    static boolean mayBeWindow(final Evidence row) {
        return row.get(WINDOW) > 0 && row.get(BYTES_PER_RTT) >= STALLED_WINDOW * row.get(WINDOW);
    }

    private static Optional<Diagnosis> ownLoop(final Evidence row) {
        return Diagnosis.when(
                row.get(Counter.HARNESS_TIME) >= HARNESS_SHARE * row.get(MESSAGE_INTERVAL),
                Bottleneck.HARNESS,
                row.text(MESSAGE_INTERVAL) + " per message is near the " + row.text(Counter.HARNESS_TIME)
                        + " that Fizeau needs to write and check one");
    }

    /** A thread that waits for a cache line counts as busy, so this rule precedes those of a busy side. */
    private static Optional<Diagnosis> cacheCoherence(final Evidence row) {
        return Diagnosis.when(
                row.get(Counter.CORE_TO_CORE) >= MIN_CORE_TO_CORE_FRACTION,
                Bottleneck.CACHE_COHERENCE,
                "a message took " + row.text(Counter.CORE_TO_CORE)
                        + " less time while the core-to-core latency was low");
    }

    /** A server that finds a few messages in every poll is never idle either. It is the limit only if it holds the client back. */
    private static Optional<Diagnosis> server(final Evidence row) {
        final boolean holdsBack = queuesBeyondClient(row)
                || row.get(CLIENT_BUSY) < Math.max(CommonRules.SATURATED, row.get(SERVER_BUSY) - MIN_CLIENT_WAIT)
                || row.get(WINDOW_LIMITED) >= BACK_PRESSURED_TIME_FRACTION
                || row.get(SOCKET_DROPS) >= HEAVY_LOSS * row.get(PACKETS);
        return CommonRules.side(row, true, row.get(SERVER_BUSY) >= CommonRules.SATURATED && holdsBack);
    }

    private static Optional<Diagnosis> client(final Evidence row) {
        return CommonRules.side(
                row,
                false,
                row.get(CLIENT_BUSY) >= CommonRules.SATURATED
                        && !queuesBeyondClient(row)
                        && row.sum(WINDOW_LIMITED) < BACK_PRESSURED_TIME_FRACTION);
    }

    /** A sending thread and its library's writer can take turns, so that neither is saturated. */
    private static Optional<Diagnosis> clientThreads(final Evidence row) {
        return Diagnosis.when(
                row.get(Counter.CLIENT_THREADS_BUSY) >= CommonRules.SATURATED
                        && row.get(SERVER_BUSY) < CommonRules.MAX_IDLE_BUSY_FRACTION
                        && !row.isFanOut()
                        && row.sum(RTT) == 0
                        && row.sum(WINDOW_LIMITED) < BACK_PRESSURED_TIME_FRACTION,
                Bottleneck.SENDER,
                "the sending thread and its library's threads are " + row.text(Counter.CLIENT_THREADS_BUSY)
                        + " busy together, the server " + row.text(SERVER_BUSY));
    }

    /** Returns whether the backlog of an open loop consists of messages that the client has sent. */
    static boolean queuesBeyondClient(final Evidence row) {
        return row.get(Counter.FLIGHT_TIME) >= CommonRules.DOMINANT_LATENCY_FRACTION * row.get(Counter.MEDIAN_LATENCY);
    }
}
