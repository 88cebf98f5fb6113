package io.fizeau.transports.arq.selective;

import io.fizeau.transports.arq.stream.Pacer;
import io.fizeau.transports.arq.stream.RttEstimator;
import io.fizeau.transports.arq.stream.SegmentSender;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.session.Deadlines;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.SequenceNumbers;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Selective-repeat sender: transmission, loss detection and probing, with section numbers from RFC 9002. A segment is
 * unsent, in flight, lost or acknowledged. It is lost when its latest packet is lost.
 */
final class SelectiveSender extends SegmentSender {
    private static final byte IN_FLIGHT = 1;
    private static final byte LOST = 2;
    private static final byte ACKNOWLEDGED = 3;
    private static final int PERSISTENT_CONGESTION_THRESHOLD = 3; // kPersistentCongestionThreshold, section 7.6.1
    private static final int MAX_BACKOFF_COUNT = 16;
    private static final long MAX_BACKOFF_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int BURST_DATAGRAMS = 10; // section 7.7: no more than the initial window

    private final SelectiveOptions options;
    private final SelectiveReceiver receiver;
    private final SentPackets packets;
    private final long[] latestPacket; // per queued segment
    private final byte[] state; // per queued segment
    private final CongestionControl congestion;
    private final RttEstimator rtt;
    private final ReorderingThresholds reordering;
    private final int burstBytes;
    private final DatagramBuffer probe;

    private @Nullable Pacer pacer; // created on the first send, because it needs the time
    private boolean hasAcked;
    private int lostSegments;
    private long lostFrom; // no earlier segment is lost
    private long bytesInFlight;
    private long largestAcked; // packet number
    private long lastAckedSentNs; // send time of the latest acknowledged packet
    private boolean isWindowLimited;
    private long lossDeadlineNs = ReliabilityProtocol.NEVER;
    private long probeBaseNs = ReliabilityProtocol.NEVER; // start of the probe timeout
    private int ptoCount; // consecutive probe timeouts
    private long pacingDeadlineNs = ReliabilityProtocol.NEVER;

    SelectiveSender(
            final ProtocolEnvironment context,
            final SelectiveOptions options,
            final int payloadBytes,
            final SelectiveReceiver receiver) {
        super(context, SelectiveCodec.DATA_HEADER_BYTES, payloadBytes);
        final ProtocolSettings settings = context.settings();
        this.options = options;
        this.receiver = receiver;
        this.packets = new SentPackets(2 * queue.capacity() + 64, settings.initialSendSequence());
        this.latestPacket = new long[queue.capacity()];
        this.state = new byte[queue.capacity()];
        final long windowBytes = (long) settings.receiveCapacitySegments() * settings.maxDatagramBytes();
        final long fixedBytes = options.inFlightDatagrams() == 0
                ? windowBytes
                : (long) options.inFlightDatagrams() * settings.maxDatagramBytes();
        this.congestion = options.congestion().create(settings.maxDatagramBytes(), fixedBytes, windowBytes);
        this.rtt = new RttEstimator(settings.initialRttNs());
        this.reordering = new ReorderingThresholds(settings.initialSendSequence());
        this.burstBytes = BURST_DATAGRAMS * settings.maxDatagramBytes();
        this.probe = settings.allocate(DatagramHeaderCodec.HEADER_BYTES + SelectiveCodec.PROBE_BYTES);
        this.lostFrom = nextUnsent;
        this.largestAcked = nextUnsent - 1;
    }

    @Override
    protected long firstAppendable() {
        return nextUnsent;
    }

    /** Sends retransmissions first, then new segments. */
    @Override
    public void transmit(final long nowNs) {
        socketBlockedNs = ReliabilityProtocol.NEVER;
        isWindowLimited = false;
        pacingDeadlineNs = ReliabilityProtocol.NEVER;
        boolean hasMore = true;
        while (hasMore) {
            final boolean isRetransmission = lostSegments > 0;
            if (!isRetransmission && nextUnsent >= Math.min(queue.end(), credit)) {
                break;
            }
            final long segment = isRetransmission ? firstLost() : nextUnsent;
            final int bytes = SelectiveCodec.DATA_HEADER_BYTES + queue.length(segment);
            if (bytesInFlight > 0 && bytesInFlight + bytes > congestion.windowBytes()) {
                isWindowLimited = true;
                break;
            }
            if (options.isPaced()) {
                final Pacer currentPacer = pacer(nowNs);
                currentPacer.setRate(nowNs, congestion.pacingBytesPerSecond(rtt.smoothedNs()));
                final long sendNs = currentPacer.nextSendNs(nowNs, bytes);
                if (sendNs - nowNs > 0) {
                    pacingDeadlineNs = sendNs;
                    isWindowLimited = true; // pacing-limited is not application-limited (section 7.8)
                    break;
                }
            }
            hasMore = sendSegment(segment, nowNs);
        }
        if (bytesInFlight == 0 && ptoCount == 0) {
            // With nothing in flight, the timer runs only while credit is exhausted, in case the window update is lost.
            if (nextUnsent >= queue.end()) {
                probeBaseNs = ReliabilityProtocol.NEVER;
            } else if (probeBaseNs == ReliabilityProtocol.NEVER) {
                probeBaseNs = nowNs;
            }
        }
    }

    private Pacer pacer(final long nowNs) {
        Pacer currentPacer = pacer;
        if (currentPacer == null) {
            currentPacer = new Pacer(nowNs, Pacer.UNLIMITED, burstBytes);
            pacer = currentPacer;
        }
        return currentPacer;
    }

    private long firstLost() {
        while (state[index(lostFrom)] != LOST) {
            lostFrom++;
        }
        return lostFrom;
    }

    private boolean sendSegment(final long segment, final long nowNs) {
        if (!packets.hasCapacity()) {
            forceLoss(packets.lowest(), nowNs);
        }
        final int bodyOffset = queue.offset(segment) + DatagramHeaderCodec.HEADER_BYTES;
        final UnsafeBuffer view = queue.memory().view();
        final long packet = packets.next();
        view.putInt(bodyOffset + SelectiveCodec.PACKET_NUMBER_OFFSET, (int) packet, ByteOrder.LITTLE_ENDIAN);
        view.putInt(bodyOffset + SelectiveCodec.SEQUENCE_OFFSET, (int) segment, ByteOrder.LITTLE_ENDIAN);
        final int flags = receiver.putPiggybackedAck(view, bodyOffset, nowNs);
        final int payloadBytes = queue.length(segment);
        final int bytes = SelectiveCodec.DATA_HEADER_BYTES + payloadBytes;
        if (!output.send(SelectiveCodec.DATA, flags, queue.memory(), queue.offset(segment), bytes)) {
            socketBlockedNs = nowNs;
            return false;
        }
        if (flags != 0) {
            receiver.onAckPiggybacked();
        }
        onSent(nowNs, segment, bytes);
        if (segment == nextUnsent) {
            nextUnsent++;
            counters.sent++;
            trace.record(nowNs, DatagramTraceEvent.SENT, packet, segment, payloadBytes);
        } else {
            counters.retransmitted++;
            trace.record(nowNs, DatagramTraceEvent.RETRANSMITTED, packet, segment, payloadBytes);
            if (state[index(segment)] == LOST) {
                lostSegments--;
            }
        }
        latestPacket[index(segment)] = packet;
        state[index(segment)] = IN_FLIGHT;
        return true;
    }

    private void onSent(final long nowNs, final long segment, final int bytes) {
        packets.add(nowNs, segment, bytes);
        bytesInFlight += bytes;
        probeBaseNs = nowNs;
        congestion.onSent(nowNs, bytes, bytesInFlight);
        if (options.isPaced()) {
            pacer(nowNs).onSent(nowNs, bytes);
        }
    }

    /** Returns whether the packet number has been sent, so that an ACK of it is valid. */
    boolean wasSent(final long largest) {
        return largest < packets.next();
    }

    /** Reads a truncated packet number and expands it to 64 bits. */
    long readPacketNumber(final DirectBuffer buffer, final int index) {
        return SequenceNumbers.read(buffer, index, packets.next());
    }

    void onCredit(final int truncatedCredit) {
        final long newCredit = SequenceNumbers.expand(truncatedCredit, credit);
        // Ignore credit that no valid peer could have granted.
        if (newCredit > credit && newCredit < nextUnsent + 2L * queue.capacity()) {
            credit = newCredit;
        }
    }

    /** Processes one ACK range, with inclusive bounds. */
    void onAckRange(final long low, final long high, final long largest, final long ackDelayNs, final long nowNs) {
        final long lowest = Math.max(low, packets.oldestUnresolved());
        for (long packet = Math.min(high, packets.next() - 1); packet >= lowest; packet--) {
            final byte previousState = packets.state(packet);
            if (previousState == SentPackets.IN_FLIGHT || previousState == SentPackets.LOST) {
                onAcknowledged(packet, previousState, packet == largest, ackDelayNs, nowNs);
            }
        }
        largestAcked = Math.max(largestAcked, largest);
    }

    private void onAcknowledged(
            final long packet,
            final byte previousState,
            final boolean isLargest,
            final long ackDelayNs,
            final long nowNs) {
        packets.state(packet, SentPackets.ACKNOWLEDGED);
        final long sentNs = packets.sentNs(packet);
        final int bytes = packets.bytes(packet);
        if (isLargest) {
            rtt.onSample(nowNs - sentNs, ackDelayNs, options.maxAckDelayNs());
        }
        reordering.onAcknowledged(packet, nowNs - sentNs, rtt, options.granularityNs());
        if (!hasAcked || sentNs - lastAckedSentNs > 0) {
            hasAcked = true;
            lastAckedSentNs = sentNs;
        }
        ptoCount = 0;
        if (previousState == SentPackets.IN_FLIGHT) {
            bytesInFlight -= bytes;
            congestion.onAcknowledged(nowNs, bytes, sentNs, isWindowLimited, rtt);
        } else {
            congestion.onSpuriousLoss(nowNs, bytes, sentNs);
        }
        final long segment = packets.segment(packet);
        if (segment == SentPackets.NO_SEGMENT) {
            return;
        }
        final int slot = index(segment);
        if (segment < queue.first() || state[slot] == ACKNOWLEDGED) {
            counters.spurious++; // another packet had already delivered the segment
            return;
        }
        if (state[slot] == LOST) {
            lostSegments--;
        }
        state[slot] = ACKNOWLEDGED;
        trace.record(nowNs, DatagramTraceEvent.ACKNOWLEDGED, packet, segment, queue.length(segment));
    }

    /** Completes an ACK: releases acknowledged segments, detects losses and resumes sending. */
    void onAckEnd(final long nowNs) {
        final long first = firstUnacknowledged();
        if (first > queue.first()) {
            queue.release(first);
            lostFrom = Math.max(lostFrom, first);
        }
        reordering.onAckEnd(largestAcked);
        detectLost(nowNs);
        if (bytesInFlight == 0) {
            probeBaseNs = ReliabilityProtocol.NEVER;
        }
        transmit(nowNs);
    }

    /** Detects lost packets (RFC 9002 section 6.1 and appendix A.10). */
    private void detectLost(final long nowNs) {
        lossDeadlineNs = ReliabilityProtocol.NEVER;
        final long lossDelayNs = reordering.lossDelayNs(rtt, options.granularityNs());
        long lostBytes = 0;
        long earliestNs = 0;
        long latestNs = 0;
        for (long packet = packets.oldestInFlight(); packet < largestAcked; packet++) {
            if (packets.state(packet) != SentPackets.IN_FLIGHT) {
                continue;
            }
            final long sentNs = packets.sentNs(packet);
            if (packet <= largestAcked - reordering.packetThreshold() || nowNs - sentNs >= lossDelayNs) {
                earliestNs = lostBytes == 0 ? sentNs : earliestNs;
                latestNs = sentNs;
                lostBytes += packets.bytes(packet);
                onLost(packet, nowNs);
            } else if (lossDeadlineNs == ReliabilityProtocol.NEVER) {
                lossDeadlineNs = sentNs + lossDelayNs;
            }
        }
        if (lostBytes > 0) {
            reordering.onLost(latestNs, nowNs);
            congestion.onLost(nowNs, lostBytes, latestNs);
            final long persistentNs = PERSISTENT_CONGESTION_THRESHOLD
                    * rtt.probeTimeoutNs(options.granularityNs(), options.maxAckDelayNs());
            if (latestNs - earliestNs > persistentNs && (!hasAcked || lastAckedSentNs - earliestNs <= 0)) {
                congestion.onPersistentCongestion(nowNs);
                rtt.resetMinRtt();
            }
        }
    }

    private void forceLoss(final long packet, final long nowNs) {
        onLost(packet, nowNs);
        congestion.onLost(nowNs, packets.bytes(packet), packets.sentNs(packet));
    }

    private void onLost(final long packet, final long nowNs) {
        packets.state(packet, SentPackets.LOST);
        bytesInFlight -= packets.bytes(packet);
        final long segment = packets.segment(packet);
        if (segment == SentPackets.NO_SEGMENT || segment < queue.first()) {
            return;
        }
        trace.record(nowNs, DatagramTraceEvent.LOST, packet, segment, queue.length(segment));
        final int slot = index(segment);
        if (latestPacket[slot] == packet && state[slot] == IN_FLIGHT) {
            state[slot] = LOST;
            lostSegments++;
            lostFrom = Math.min(lostFrom, segment);
        }
    }

    @Override
    protected void onTime(final long nowNs) {
        if (Deadlines.isDue(lossDeadlineNs, nowNs)) {
            detectLost(nowNs);
        } else if (Deadlines.isDue(probeDeadlineNs(), nowNs)) {
            ptoCount++;
            counters.timeouts++;
            trace.record(nowNs, DatagramTraceEvent.TIMEOUT, -1, queue.first(), ptoCount);
            probe(nowNs);
        }
        transmit(nowNs);
    }

    /**
     * Sends the oldest and newest unacknowledged segments as probes, or a window probe if there are none (section
     * 6.2.4).
     */
    private void probe(final long nowNs) {
        final long oldest = firstUnacknowledged();
        if (oldest < nextUnsent) {
            final long newest = lastUnacknowledged();
            if (sendSegment(oldest, nowNs) && newest > oldest) {
                sendSegment(newest, nowNs);
            }
        } else {
            sendWindowProbe(nowNs);
        }
        if (socketBlockedNs != ReliabilityProtocol.NEVER) {
            probeBaseNs = nowNs;
        }
    }

    private long firstUnacknowledged() {
        long segment = queue.first();
        while (segment < nextUnsent && state[index(segment)] == ACKNOWLEDGED) {
            segment++;
        }
        return segment;
    }

    private long lastUnacknowledged() {
        long segment = nextUnsent - 1;
        while (state[index(segment)] == ACKNOWLEDGED) {
            segment--;
        }
        return segment;
    }

    private void sendWindowProbe(final long nowNs) {
        if (!packets.hasCapacity()) {
            forceLoss(packets.lowest(), nowNs);
        }
        final UnsafeBuffer view = probe.view();
        view.putInt(
                DatagramHeaderCodec.HEADER_BYTES + SelectiveCodec.PACKET_NUMBER_OFFSET,
                (int) packets.next(),
                ByteOrder.LITTLE_ENDIAN);
        view.putInt(
                DatagramHeaderCodec.HEADER_BYTES + SelectiveCodec.SEQUENCE_OFFSET,
                (int) nextUnsent,
                ByteOrder.LITTLE_ENDIAN);
        receiver.putCredit(view, DatagramHeaderCodec.HEADER_BYTES);
        final int bytes = DatagramHeaderCodec.HEADER_BYTES + SelectiveCodec.PROBE_BYTES;
        if (output.send(SelectiveCodec.PROBE, 0, probe, 0, bytes)) {
            onSent(nowNs, SentPackets.NO_SEGMENT, bytes);
            counters.probesSent++;
        } else {
            socketBlockedNs = nowNs;
        }
    }

    private long probeDeadlineNs() {
        if (probeBaseNs == ReliabilityProtocol.NEVER) {
            return ReliabilityProtocol.NEVER;
        }
        final long timeoutNs = rtt.probeTimeoutNs(options.granularityNs(), options.maxAckDelayNs());
        final long backedOffNs = timeoutNs << Math.min(ptoCount, MAX_BACKOFF_COUNT);
        return probeBaseNs + Math.max(timeoutNs, Math.min(backedOffNs, MAX_BACKOFF_NS));
    }

    @Override
    protected long timerDeadlineNs() {
        final long timerNs = lossDeadlineNs == ReliabilityProtocol.NEVER ? probeDeadlineNs() : lossDeadlineNs;
        return Deadlines.earlier(timerNs, pacingDeadlineNs);
    }

    RttEstimator rtt() {
        return rtt;
    }
}
