package io.fizeau.bench.coordinator.probe;

import io.fizeau.transports.link.impair.LossModel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Measures one direction of a path with datagrams. Each delivered datagram releases at most {@value #STARTUP_GAIN} new ones, so the
 * flow cannot flood the path. It has three phases:
 *
 * <ol>
 * <li>The flow grows until the path holds no more, as in slow start.
 * <li>It keeps the bottleneck's queue full. The receiver's clock gives the rate, and the added delay gives the queue.
 * <li>If that has lost datagrams, a window that fills no queue gives the random loss.
 * </ol>
 *
 * <p>A round is the time in which the datagrams in flight are acknowledged. Used by one thread, once.
 */
final class UdpFlow {
    private static final int INITIAL_WINDOW = 10;
    private static final int MIN_WINDOW = 2;
    private static final int MAX_WINDOW = 1 << 15;
    private static final int MIN_ACKS_PER_ROUND = 32;
    private static final int MAX_PACKETS_PER_ACK = 8;

    /** The bursts of this gain need a queue of a third of the window, and those of doubling need a half. */
    private static final double STARTUP_GAIN = 1.5;

    /** Keeps a queue full at up to 15% of random loss. */
    private static final double FULL_QUEUE_GAIN = 1.2;

    /** The startup ends with a round that delivers less than this fraction more than the earlier ones, and loses more than it. */
    private static final double MIN_GROWTH = 0.1;

    /** Without loss, it ends after this many such rounds, as BBR's does. A full queue of the sender's own NIC drops nothing. */
    private static final int MAX_STALLED_ROUNDS = 3;

    /** A longer queue changes no derived window, so the flow does not fill it. */
    private static final int MAX_WINDOW_IN_BDP = 3;

    private static final int SPARE_WINDOW_BYTES = 160 << 10;
    private static final long MAX_QUEUE_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Shorter queues are those of the hosts. A policer has none. */
    private static final long MIN_QUEUE_DELAY_NS = TimeUnit.MICROSECONDS.toNanos(500);

    private static final int MIN_QUEUE_PACKETS = 4;

    /** The least time of each of the two measurements of the rate. */
    private static final long RATE_TIME_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Fits into the receiver's socket buffer, even at the limits of a stock kernel. */
    private static final int MAX_LOSS_WINDOW = 128;

    private static final double LOSS_WINDOW_IN_BDP = 0.75;
    private static final long MIN_LOSS_TIME_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long MAX_LOSS_TIME_NS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final int MIN_LOSSES = 3;
    private static final int ENOUGH_LOSSES = 25;

    private static final long MIN_ACK_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long BASE_TIME_LIMIT_NS = TimeUnit.SECONDS.toNanos(6);
    private static final int TIME_LIMIT_ROUND_TRIPS = 40;
    private static final double NS_PER_SECOND = 1e9;

    private final FlowSocket socket;
    private final long idleRoundTripNs;
    private final long deadlineNs;
    private final List<Long> roundTripsNs = new ArrayList<>();
    private double window = MAX_WINDOW; // the flow's thread writes this field and the following ones
    private double credit = INITIAL_WINDOW;
    private long completedSequence;
    private int unrequestedCount;
    private ProbeAck latest = new ProbeAck(-1, 0, 0, 0, 0);

    UdpFlow(final FlowSocket socket, final long idleRoundTripNs) {
        this.socket = socket;
        this.idleRoundTripNs = idleRoundTripNs;
        this.deadlineNs = socket.nanoTime() + BASE_TIME_LIMIT_NS + TIME_LIMIT_ROUND_TRIPS * idleRoundTripNs;
        this.completedSequence = socket.nextSequence() - 1;
    }

    /** Runs the flow, typically for one to three seconds. */
    FlowResult measure() throws IOException {
        startUp();
        round(FULL_QUEUE_GAIN);

        roundTripsNs.clear();
        final long startNs = socket.nanoTime();
        final long startBusyNs = socket.busyNs();
        final Span first = keepQueueFull();
        final Span second = keepQueueFull();
        final Span both = new Span(first.start, second.end);
        if (first.delivered() == 0 || second.delivered() == 0) {
            return FlowResult.NONE;
        }
        final double hostLoad =
                (double) (socket.busyNs() - startBusyNs) / (socket.nanoTime() - startNs) + both.receiverLoad();

        // Host stalls lengthen the longest RTTs, and a queue that is too long would make a derived window overflow it.
        roundTripsNs.sort(null);
        final long queueDelayNs = roundTripsNs.get(roundTripsNs.size() / 2) - idleRoundTripNs;
        final double queuePackets = queueDelayNs * both.packetsPerNs() - 1;
        final boolean hasQueue = queueDelayNs >= MIN_QUEUE_DELAY_NS && queuePackets >= MIN_QUEUE_PACKETS;
        final boolean isBottleneck = hasQueue
                && hostLoad < FlowResult.MAX_HOST_LOAD
                && FlowResult.agree(first.packetsPerNs(), second.packetsPerNs());
        final double lossWindow =
                LOSS_WINDOW_IN_BDP * both.packetsPerNs() * idleRoundTripNs + (isBottleneck ? queuePackets / 2 : 0);
        return new FlowResult(
                Math.round(both.packetsPerNs() * NS_PER_SECOND * socket.packetBytes() * Byte.SIZE),
                isBottleneck,
                hasQueue ? Math.round(queuePackets * socket.packetBytes()) : 0,
                both.lost() > 0 && lossWindow >= MIN_WINDOW ? randomLossPpm(lossWindow) : 0);
    }

    private void startUp() throws IOException {
        round(0); // its acknowledgement starts the count
        int stalledRounds = 0;
        long maxDelivered = 0;
        double maxPacketsPerNs = 0;
        while (!isLate()) {
            final Span round = round(STARTUP_GAIN);
            stalledRounds = round.delivered() < (1 + MIN_GROWTH) * maxDelivered ? stalledRounds + 1 : 0;
            final boolean overflows = stalledRounds > 0 && round.lost() > MIN_GROWTH * round.delivered();
            maxDelivered = Math.max(maxDelivered, round.delivered());
            maxPacketsPerNs = Math.max(
                    maxPacketsPerNs, (double) round.delivered() / Math.max(idleRoundTripNs, round.durationNs()));
            final double bdpPackets = maxPacketsPerNs * idleRoundTripNs;
            final double maxQueuePackets =
                    maxPacketsPerNs * Math.max(MAX_QUEUE_DELAY_NS, MAX_WINDOW_IN_BDP * idleRoundTripNs);
            final double ampleWindow =
                    MAX_WINDOW_IN_BDP * bdpPackets + (double) SPARE_WINDOW_BYTES / socket.packetBytes();
            window =
                    Math.max(INITIAL_WINDOW, Math.min(MAX_WINDOW, Math.min(ampleWindow, bdpPackets + maxQueuePackets)));
            if (overflows
                    || stalledRounds == MAX_STALLED_ROUNDS
                    || (1 + MIN_GROWTH) * (round.delivered() + round.lost()) >= window) {
                return;
            }
        }
    }

    private Span keepQueueFull() throws IOException {
        final ProbeAck start = latest;
        final long endNs = socket.nanoTime() + RATE_TIME_NS;
        do {
            round(FULL_QUEUE_GAIN);
        } while (socket.nanoTime() - endNs < 0 && !isLate());
        return new Span(start, latest);
    }

    private int randomLossPpm(final double lossWindow) throws IOException {
        window = Math.min(lossWindow, MAX_LOSS_WINDOW);
        round(STARTUP_GAIN);
        round(STARTUP_GAIN); // the queue has drained
        final ProbeAck start = latest;
        final long startNs = socket.nanoTime();
        Span span;
        do {
            span = new Span(start, round(STARTUP_GAIN).end);
        } while (span.lost() < ENOUGH_LOSSES
                && socket.nanoTime() - startNs < (span.lost() == 0 ? MIN_LOSS_TIME_NS : MAX_LOSS_TIME_NS)
                && !isLate());
        return span.lost() < MIN_LOSSES
                ? 0
                : (int) (LossModel.MILLION * span.lost() / (span.lost() + span.delivered()));
    }

    /**
     * Sends until a datagram of this round is acknowledged.
     *
     * @param gain the datagrams that each delivered one releases.
     */
    private Span round(final double gain) throws IOException {
        final ProbeAck start = latest;
        final long firstSequence = socket.nextSequence();
        while (latest.sequence() < firstSequence && !isLate()) {
            sendReleased();
            final Optional<ProbeAck> ack =
                    socket.receive(MIN_ACK_TIMEOUT_NS + 2 * Math.max(idleRoundTripNs, latest.roundTripNs()));
            if (ack.isEmpty()) {
                completedSequence = socket.nextSequence() - 1;
                credit = MIN_WINDOW;
            } else if (ack.get().sequence() > latest.sequence()) {
                // Credit that the window has held back must not add up to a burst.
                credit = Math.min(credit, 1) + gain * (ack.get().receivedCount() - latest.receivedCount());
                latest = ack.get();
                completedSequence = Math.max(completedSequence, latest.sequence());
                roundTripsNs.add(latest.roundTripNs());
            }
        }
        return new Span(start, latest);
    }

    /** Fewer acknowledgements than datagrams spare a slow reverse path. */
    private void sendReleased() throws IOException {
        for (long inFlight = socket.nextSequence() - 1 - completedSequence;
                credit >= 1 && inFlight + 1 <= window;
                inFlight++) {
            final boolean requestsAck =
                    unrequestedCount + 1 >= Math.min(MAX_PACKETS_PER_ACK, inFlight / MIN_ACKS_PER_ROUND);
            if (!socket.send(requestsAck)) {
                return;
            }
            unrequestedCount = requestsAck ? 0 : unrequestedCount + 1;
            credit--;
        }
    }

    private boolean isLate() {
        return socket.nanoTime() - deadlineNs > 0;
    }

    /** The datagrams between two acknowledgements. */
    private record Span(ProbeAck start, ProbeAck end) {
        long delivered() {
            return end.receivedCount() - start.receivedCount();
        }

        long lost() {
            return Math.max(0, end.sequence() - start.sequence() - delivered());
        }

        long durationNs() {
            return Math.max(1, end.receiverTimeNs() - start.receiverTimeNs());
        }

        double packetsPerNs() {
            return (double) delivered() / durationNs();
        }

        double receiverLoad() {
            return (double) (end.receiverBusyNs() - start.receiverBusyNs()) / durationNs();
        }
    }
}
