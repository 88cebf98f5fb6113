package io.fizeau.bench.fork.recovery;

import io.fizeau.bench.fork.load.DeliveryLog;
import io.fizeau.bench.fork.load.MessageTimes;
import io.fizeau.bench.fork.load.ScheduledLoad;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.LinkClient;
import io.fizeau.transports.link.LinkPacket;
import io.fizeau.transports.link.impair.PlantedLoss;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Measures one recovery at a time: it sends until the latency is steady, plants a loss, and goes on until the transport has
 * repaired it. Each loss within a stream hits a new connection, because congestion control remembers a loss for seconds.
 * Confined to the benchmark thread.
 */
public final class LossPlanter {
    /** The deliveries of one recovery, including its lead-in. */
    private static final int LOG_CAPACITY = 1 << 20;

    /** Enough for C1 to compile the path of a message. Interpreted, QUIC takes 2 ms per round trip. */
    private static final int WARM_UP_MESSAGES = 1000;

    private static final int WARM_UP_WINDOW_BYTES = 32 << 10;
    private static final long MAX_WARM_UP_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int CALIBRATION_MESSAGES = 5;
    private static final int MIN_STREAM_WINDOW = 16;
    private static final int REQUEST_WINDOW = 4;
    private static final int MAX_ATTEMPTS = 8;

    /** The fraction of a window's messages that must be on time. The others may have met a host stall. */
    private static final double STEADY_FRACTION = 0.75;

    private static final double STEADY_TOLERANCE = 0.1;
    private static final long MIN_TOLERANCE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /**
     * The time for asking the link for a loss, which blocks the sender. A round trip more passes before the loss, so that the messages
     * which that has delayed are not taken for its victims.
     */
    private static final long NOTICE_NS = TimeUnit.MILLISECONDS.toNanos(15);

    private final ScheduledLoad loop;
    private final LinkClient link;
    private final long deadlineNs;
    private final long intervalNs;
    private final DeliveryLog deliveries = new DeliveryLog(LOG_CAPACITY);
    private final MessageFootprint footprint;
    private final long maxSteadyLatencyNs;
    private final int streamWindowMessages;
    private final int warmUpWindowMessages;
    private boolean isConnectionWarm; // written by measure and reconnect

    /**
     * Warms up, and sends a few single messages to learn their packets and their latency.
     *
     * @param loop a loop with one connection and constant intervals.
     * @param jitterNs the link's maximum deviation from its round-trip time.
     * @param deadlineNs the longest wait for a steady state, and for a recovery.
     * @throws TransportException if a message has no response, or bypasses the link.
     */
    public LossPlanter(
            final ScheduledLoad loop,
            final LinkClient link,
            final int messageBytes,
            final long jitterNs,
            final long deadlineNs) {
        this.loop = loop;
        this.link = link;
        this.deadlineNs = deadlineNs;
        this.intervalNs = (long) Math.ceil(TimeUnit.SECONDS.toNanos(1) / loop.ratePerSecond());
        this.warmUpWindowMessages =
                Math.max(1, WARM_UP_WINDOW_BYTES / (messageBytes + MessageFootprint.MAX_HEADER_BYTES));
        loop.logDeliveriesInto(deliveries);
        loop.begin(MessageCheck.SEQUENCE);
        warmUp();
        for (int i = 0; i < CALIBRATION_MESSAGES; i++) {
            loop.sendWindowed(1);
            drain("a message without loss");
        }
        loop.finish();
        final List<MessageTimes> singles = deliveries.messages(0);
        // The median, because an unrelated packet can pass for a fragment.
        this.footprint = singles.stream()
                .map(message -> MessageFootprint.of(messageBytes, packetsOf(message), message.latencyNs() / 4))
                .sorted(Comparator.comparingInt(MessageFootprint::packets)
                        .thenComparingInt(MessageFootprint::dataBytes))
                .toList()
                .get(singles.size() / 2);
        final long roundTripNs =
                singles.stream().mapToLong(MessageTimes::latencyNs).min().orElseThrow();
        this.maxSteadyLatencyNs =
                roundTripNs + Math.max(MIN_TOLERANCE_NS, (long) (STEADY_TOLERANCE * roundTripNs)) + 2 * jitterNs;
        this.streamWindowMessages = (int) Math.max(MIN_STREAM_WINDOW, 2 * roundTripNs / intervalNs);
    }

    /**
     * Plants a loss in a phase of its own, and blocks until no message is in flight.
     *
     * @param packets the result of {@link LossPattern#parsePackets}.
     * @throws TransportException if the transport reaches no steady state or does not recover within the deadline, or the
     *     link does not apply the pattern.
     */
    public Recovery measure(final LossPattern pattern, final int packets) {
        if (pattern == LossPattern.TAIL && !isConnectionWarm) {
            // The timers must depend neither on another pattern's loss, nor on the RTT of a cold handshake.
            reconnect();
            loop.begin(MessageCheck.SEQUENCE);
            warmUp();
            loop.finish();
            isConnectionWarm = true;
        }
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            if (pattern != LossPattern.TAIL) {
                reconnect();
            }
            deliveries.clear();
            loop.begin(MessageCheck.SEQUENCE);
            final long firstNs = awaitSteadyState(pattern);
            final PlantedLoss loss;
            try {
                loss = pattern == LossPattern.TAIL ? loseTail(packets) : loseInStream(pattern, packets);
            } catch (final TransportException e) {
                // The run reports only the root cause, so this exception has none.
                final TransportException failure = failure("no recovery from a planted loss: " + e.getMessage());
                failure.setStackTrace(e.getStackTrace());
                throw failure;
            }
            final List<LinkPacket> observed = link.observedPackets(firstNs);
            loop.finish();
            final List<MessageTimes> messages = deliveries.messages(0).stream()
                    .filter(message -> message.intendedNs() >= firstNs)
                    .sorted(Comparator.comparingLong(MessageTimes::intendedNs))
                    .toList();
            final Optional<Recovery> recovery = new RecoveryAnalysis(footprint, loss, messages, observed).recovery();
            // A host stall may have disturbed the lead-in after it was found steady. On a busy host it always has,
            // so each repetition allows more.
            final long allowanceNs = MIN_TOLERANCE_NS * ((1L << attempt) - 1);
            if (recovery.isPresent() && recovery.get().roundTripNs() <= maxSteadyLatencyNs + allowanceNs) {
                return recovery.get();
            }
        }
        throw failure(
                MAX_ATTEMPTS + " losses in a row delayed no message by more than the latency's jitter: lower the rate");
    }

    private void reconnect() {
        loop.reconnect();
        loop.logDeliveriesInto(deliveries);
        isConnectionWarm = false;
    }

    private void warmUp() {
        final long startNs = System.nanoTime();
        for (int i = 0; i < WARM_UP_MESSAGES && System.nanoTime() - startNs < MAX_WARM_UP_NS; i++) {
            loop.sendWindowed(warmUpWindowMessages);
        }
        drain("a message without loss");
        deliveries.clear();
    }

    /**
     * Sends until a window of messages is as fast as a single one, which slow start prevents. Returns the
     * intended send time of the window's middle, because its first messages may still have been late.
     */
    private long awaitSteadyState(final LossPattern pattern) {
        final int windowMessages = pattern == LossPattern.TAIL ? REQUEST_WINDOW : streamWindowMessages;
        final long startNs = System.nanoTime();
        final long limitNs = deadlineNs
                + 2L * windowMessages * Math.max(intervalNs, pattern == LossPattern.TAIL ? maxSteadyLatencyNs : 0);
        while (System.nanoTime() - startNs < limitNs && deliveries.size() < LOG_CAPACITY / 2) {
            for (int i = 0; i < windowMessages / 2; i++) {
                loop.sendNext();
                if (pattern == LossPattern.TAIL) {
                    drain("a message without loss");
                }
            }
            final List<MessageTimes> window = deliveries.messages(Math.max(0, deliveries.size() - windowMessages));
            final long onTimeCount = window.stream()
                    .filter(message -> message.latencyNs() <= maxSteadyLatencyNs)
                    .count();
            if (window.size() >= windowMessages && onTimeCount >= STEADY_FRACTION * window.size()) {
                return window.get(window.size() / 2).intendedNs();
            }
        }
        throw failure(String.format(
                Locale.ROOT,
                "even without loss, the latency at %.0f msg/s stays above that of a single message: lower the rate, or use only -p pattern=tail",
                loop.ratePerSecond()));
    }

    private PlantedLoss loseTail(final int packets) {
        final PlantedLoss loss = footprint.loss(LossPattern.TAIL, packets, System.nanoTime());
        link.plant(loss);
        for (int i = 0; i < footprint.messagesFor(packets); i++) {
            loop.sendNext();
        }
        drain("the lost message");
        return loss;
    }

    private PlantedLoss loseInStream(final LossPattern pattern, final int packets) {
        final long startNs = loop.nextIntendedNs() + ((NOTICE_NS + maxSteadyLatencyNs) / intervalNs + 1) * intervalNs;
        // A schedule rounds its times, so the loss starts just before the message.
        final PlantedLoss loss = footprint.loss(pattern, packets, startNs - 1);
        link.plant(loss);
        // The stream goes on until the messages that may be hit have arrived; otherwise the loss would become a tail
        // loss.
        final long endNs = startNs + (packets + 1) * intervalNs;
        int sentCount = 0;
        while (loop.nextIntendedNs() < endNs) {
            sentCount += loop.nextIntendedNs() >= loss.startNs() ? 1 : 0;
            loop.sendNext();
        }
        int arrivedCount = 0;
        int index = 0;
        while (arrivedCount < sentCount) {
            if (System.nanoTime() - endNs > deadlineNs || deliveries.overflowCount() > 0) {
                throw noResponse("the lost message");
            }
            loop.sendNext();
            for (final MessageTimes message : deliveries.messages(index)) {
                index++;
                arrivedCount += message.intendedNs() >= loss.startNs() && message.intendedNs() < endNs ? 1 : 0;
            }
        }
        drain("a message after the loss");
        return loss;
    }

    private List<LinkPacket> packetsOf(final MessageTimes message) {
        final List<LinkPacket> observed = link.observedPackets(message.intendedNs()).stream()
                .filter(packet -> packet.timeNs() < message.arrivalNs())
                .toList();
        if (observed.isEmpty()) {
            throw failure("the link cannot apply the pattern: the transport's messages bypass it");
        }
        return observed;
    }

    private void drain(final String subject) {
        if (!loop.drain()) {
            throw noResponse(subject);
        }
    }

    private TransportException noResponse(final String subject) {
        loop.checkLoss();
        return failure(subject + " had no response within the deadline of " + TimeUnit.NANOSECONDS.toMillis(deadlineNs)
                + " ms (-p deadline)");
    }

    private static TransportException failure(final String message) {
        return new TransportException(RecoveryAction.FAIL_BENCHMARK, message);
    }
}
