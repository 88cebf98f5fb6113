package io.fizeau.transports.arq.selective;

import io.fizeau.transports.arq.stream.Pacer;
import io.fizeau.transports.arq.stream.RttEstimator;
import io.fizeau.transports.arq.stream.SegmentSender;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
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
 * The selective-repeat sender, which implements transmission, loss detection and probing. Section numbers in this class
 * refer to RFC 9002. A segment is unsent, in flight, lost or acknowledged. A segment is lost when the latest packet
 * that carried it is lost.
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
    private final byte[] segmentStates; // per queued segment
    private final CongestionControl congestionControl;
    private final RttEstimator rtt;
    private final ReorderingThresholds reorderingThresholds;
    private final int burstBytes;
    private final DatagramBuffer probeBuffer;

    private @Nullable Pacer pacer; // created on the first send, because its constructor needs the current time
    private boolean hasAcked;
    private int lostSegmentCount;
    private long lostSearchStart; // no earlier segment is lost
    private long bytesInFlight;
    private long largestAcked; // packet number
    private long lastAckedSentNs; // send time of the latest acknowledged packet
    private boolean isWindowLimited;
    private long lossDeadlineNs = ReliabilityProtocol.NEVER;
    private long probeTimerStartNs = ReliabilityProtocol.NEVER; // start of the probe timeout
    private int ptoCount; // consecutive probe timeouts
    private long pacingDeadlineNs = ReliabilityProtocol.NEVER;

    SelectiveSender(
            final ProtocolEnvironment environment,
            final SelectiveOptions options,
            final int payloadBytes,
            final SelectiveReceiver receiver) {
        super(environment, SelectiveCodec.DATA_HEADER_BYTES, payloadBytes);
        final ProtocolSettings settings = environment.settings();
        this.options = options;
        this.receiver = receiver;
        this.packets = new SentPackets(2 * queue.capacity() + 64, settings.initialSendSequence());
        this.latestPacket = new long[queue.capacity()];
        this.segmentStates = new byte[queue.capacity()];
        final long windowBytes = (long) settings.windowDatagrams() * settings.maxDatagramBytes();
        final long fixedWindowBytes = options.inFlightDatagrams() == 0
                ? windowBytes
                : (long) options.inFlightDatagrams() * settings.maxDatagramBytes();
        this.congestionControl =
                options.congestion().create(settings.maxDatagramBytes(), fixedWindowBytes, windowBytes);
        this.rtt = new RttEstimator(settings.initialRttNs());
        this.reorderingThresholds = new ReorderingThresholds(settings.initialSendSequence());
        this.burstBytes = BURST_DATAGRAMS * settings.maxDatagramBytes();
        this.probeBuffer = settings.allocate(DatagramHeaderCodec.HEADER_BYTES + SelectiveCodec.PROBE_BYTES);
        this.lostSearchStart = nextUnsent;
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
            final boolean isRetransmission = lostSegmentCount > 0;
            if (!isRetransmission && nextUnsent >= Math.min(queue.end(), credit)) {
                break;
            }
            final long segment = isRetransmission ? firstLost() : nextUnsent;
            final int bytes = SelectiveCodec.DATA_HEADER_BYTES + queue.length(segment);
            if (bytesInFlight > 0 && bytesInFlight + bytes > congestionControl.windowBytes()) {
                isWindowLimited = true;
                break;
            }
            if (options.isPaced()) {
                final Pacer currentPacer = getOrCreatePacer(nowNs);
                currentPacer.setRate(nowNs, congestionControl.pacingBytesPerSecond(rtt.smoothedNs()));
                final long sendNs = currentPacer.nextSendNs(nowNs, bytes);
                if (sendNs - nowNs > 0) {
                    pacingDeadlineNs = sendNs;
                    isWindowLimited = true; // pacing-limited is not application-limited (section 7.8)
                    break;
                }
            }
            hasMore = sendSegment(segment, nowNs);
        }
        if (bytesInFlight == 0) {
            // With nothing in flight, the timer runs only while credit is exhausted, in case the window update is lost.
            if (nextUnsent >= queue.end()) {
                probeTimerStartNs = ReliabilityProtocol.NEVER;
            } else if (probeTimerStartNs == ReliabilityProtocol.NEVER) {
                probeTimerStartNs = nowNs;
            }
        }
    }

    private Pacer getOrCreatePacer(final long nowNs) {
        Pacer currentPacer = pacer;
        if (currentPacer == null) {
            currentPacer = new Pacer(nowNs, Pacer.UNLIMITED, burstBytes);
            pacer = currentPacer;
        }
        return currentPacer;
    }

    private long firstLost() {
        while (segmentStates[index(lostSearchStart)] != LOST) {
            lostSearchStart++;
        }
        return lostSearchStart;
    }

    private boolean sendSegment(final long segment, final long nowNs) {
        if (!packets.hasCapacity()) {
            declareLost(packets.lowestTracked(), nowNs);
        }
        final int bodyOffset = queue.offset(segment) + DatagramHeaderCodec.HEADER_BYTES;
        final UnsafeBuffer view = queue.memory().view();
        final long packet = packets.nextPacketNumber();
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
        } else {
            counters.retransmitted++;
            if (segmentStates[index(segment)] == LOST) {
                lostSegmentCount--;
            }
        }
        latestPacket[index(segment)] = packet;
        segmentStates[index(segment)] = IN_FLIGHT;
        return true;
    }

    private void onSent(final long nowNs, final long segment, final int bytes) {
        packets.add(nowNs, segment, bytes);
        bytesInFlight += bytes;
        probeTimerStartNs = nowNs;
        congestionControl.onSent(nowNs, bytes, bytesInFlight);
        if (options.isPaced()) {
            getOrCreatePacer(nowNs).onSent(nowNs, bytes);
        }
    }

    /** Returns whether the packet number has been sent, so that an ACK of it is valid. */
    boolean wasSent(final long packetNumber) {
        return packetNumber < packets.nextPacketNumber();
    }

    /** Reads a truncated packet number and expands it to 64 bits. */
    long readPacketNumber(final DirectBuffer buffer, final int index) {
        return SequenceNumbers.read(buffer, index, packets.nextPacketNumber());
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
        for (long packet = Math.min(high, packets.nextPacketNumber() - 1); packet >= lowest; packet--) {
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
        packets.setState(packet, SentPackets.ACKNOWLEDGED);
        final long sentNs = packets.sentNs(packet);
        final int bytes = packets.bytes(packet);
        if (isLargest) {
            rtt.onSample(nowNs - sentNs, ackDelayNs, options.maxAckDelayNs());
        }
        reorderingThresholds.onAcknowledged(packet, nowNs - sentNs, rtt, options.granularityNs());
        if (!hasAcked || sentNs - lastAckedSentNs > 0) {
            hasAcked = true;
            lastAckedSentNs = sentNs;
        }
        ptoCount = 0;
        if (previousState == SentPackets.IN_FLIGHT) {
            bytesInFlight -= bytes;
            congestionControl.onAcknowledged(nowNs, bytes, sentNs, isWindowLimited, rtt);
        } else {
            congestionControl.onSpuriousLoss(nowNs, bytes, sentNs);
        }
        final long segment = packets.segment(packet);
        if (segment == SentPackets.NO_SEGMENT) {
            return;
        }
        final int slot = index(segment);
        if (segment < queue.first() || segmentStates[slot] == ACKNOWLEDGED) {
            counters.spurious++; // another packet had already delivered the segment
            return;
        }
        if (segmentStates[slot] == LOST) {
            lostSegmentCount--;
        }
        segmentStates[slot] = ACKNOWLEDGED;
    }

    /** Completes an ACK: releases acknowledged segments, detects losses and resumes sending. */
    void onAckEnd(final long nowNs) {
        final long first = firstUnacknowledged();
        if (first > queue.first()) {
            queue.release(first);
            lostSearchStart = Math.max(lostSearchStart, first);
        }
        reorderingThresholds.onAckEnd(largestAcked);
        detectLost(nowNs);
        if (bytesInFlight == 0) {
            probeTimerStartNs = ReliabilityProtocol.NEVER;
        }
        transmit(nowNs);
    }

    /** Detects lost packets (RFC 9002 section 6.1 and appendix A.10). */
    private void detectLost(final long nowNs) {
        lossDeadlineNs = ReliabilityProtocol.NEVER;
        final long lossDelayNs = reorderingThresholds.lossDelayNs(rtt, options.granularityNs());
        long lostBytes = 0;
        long earliestSentNs = 0;
        long latestSentNs = 0;
        for (long packet = packets.oldestInFlight(); packet < largestAcked; packet++) {
            if (packets.state(packet) != SentPackets.IN_FLIGHT) {
                continue;
            }
            final long sentNs = packets.sentNs(packet);
            if (packet <= largestAcked - reorderingThresholds.packetThreshold() || nowNs - sentNs >= lossDelayNs) {
                earliestSentNs = lostBytes == 0 ? sentNs : earliestSentNs;
                latestSentNs = sentNs;
                lostBytes += packets.bytes(packet);
                onLost(packet);
            } else if (lossDeadlineNs == ReliabilityProtocol.NEVER) {
                lossDeadlineNs = sentNs + lossDelayNs;
            }
        }
        if (lostBytes > 0) {
            reorderingThresholds.onLost(latestSentNs, nowNs);
            congestionControl.onLost(nowNs, lostBytes, latestSentNs);
            final long persistentCongestionDurationNs = PERSISTENT_CONGESTION_THRESHOLD
                    * rtt.probeTimeoutNs(options.granularityNs(), options.maxAckDelayNs());
            if (latestSentNs - earliestSentNs > persistentCongestionDurationNs
                    && (!hasAcked || lastAckedSentNs - earliestSentNs <= 0)) {
                congestionControl.onPersistentCongestion(nowNs);
                rtt.resetMinRtt();
            }
        }
    }

    private void declareLost(final long packet, final long nowNs) {
        onLost(packet);
        congestionControl.onLost(nowNs, packets.bytes(packet), packets.sentNs(packet));
    }

    private void onLost(final long packet) {
        packets.setState(packet, SentPackets.LOST);
        bytesInFlight -= packets.bytes(packet);
        final long segment = packets.segment(packet);
        if (segment == SentPackets.NO_SEGMENT || segment < queue.first()) {
            return;
        }
        final int slot = index(segment);
        if (latestPacket[slot] == packet && segmentStates[slot] == IN_FLIGHT) {
            segmentStates[slot] = LOST;
            lostSegmentCount++;
            lostSearchStart = Math.min(lostSearchStart, segment);
        }
    }

    @Override
    protected void onTimer(final long nowNs) {
        if (Deadlines.isDue(lossDeadlineNs, nowNs)) {
            detectLost(nowNs);
        } else if (Deadlines.isDue(probeDeadlineNs(), nowNs)) {
            ptoCount++;
            counters.timeouts++;
            sendProbes(nowNs);
        }
        transmit(nowNs);
    }

    /**
     * Sends the oldest and newest unacknowledged segments as probes, or a window probe if there are none (section
     * 6.2.4).
     */
    private void sendProbes(final long nowNs) {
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
            probeTimerStartNs = nowNs;
        }
    }

    private long firstUnacknowledged() {
        long segment = queue.first();
        while (segment < nextUnsent && segmentStates[index(segment)] == ACKNOWLEDGED) {
            segment++;
        }
        return segment;
    }

    private long lastUnacknowledged() {
        long segment = nextUnsent - 1;
        while (segmentStates[index(segment)] == ACKNOWLEDGED) {
            segment--;
        }
        return segment;
    }

    private void sendWindowProbe(final long nowNs) {
        if (!packets.hasCapacity()) {
            declareLost(packets.lowestTracked(), nowNs);
        }
        final UnsafeBuffer view = probeBuffer.view();
        view.putInt(
                DatagramHeaderCodec.HEADER_BYTES + SelectiveCodec.PACKET_NUMBER_OFFSET,
                (int) packets.nextPacketNumber(),
                ByteOrder.LITTLE_ENDIAN);
        view.putInt(
                DatagramHeaderCodec.HEADER_BYTES + SelectiveCodec.SEQUENCE_OFFSET,
                (int) nextUnsent,
                ByteOrder.LITTLE_ENDIAN);
        receiver.putCredit(view, DatagramHeaderCodec.HEADER_BYTES);
        final int bytes = DatagramHeaderCodec.HEADER_BYTES + SelectiveCodec.PROBE_BYTES;
        if (output.send(SelectiveCodec.PROBE, 0, probeBuffer, 0, bytes)) {
            onSent(nowNs, SentPackets.NO_SEGMENT, bytes);
            counters.probesSent++;
        } else {
            socketBlockedNs = nowNs;
        }
    }

    private long probeDeadlineNs() {
        if (probeTimerStartNs == ReliabilityProtocol.NEVER) {
            return ReliabilityProtocol.NEVER;
        }
        final long timeoutNs = rtt.probeTimeoutNs(options.granularityNs(), options.maxAckDelayNs());
        final long backedOffTimeoutNs = timeoutNs << Math.min(ptoCount, MAX_BACKOFF_COUNT);
        return probeTimerStartNs + Math.max(timeoutNs, Math.min(backedOffTimeoutNs, MAX_BACKOFF_NS));
    }

    @Override
    protected long timerDeadlineNs() {
        final long lossOrProbeDeadlineNs =
                lossDeadlineNs == ReliabilityProtocol.NEVER ? probeDeadlineNs() : lossDeadlineNs;
        return Deadlines.earlier(lossOrProbeDeadlineNs, pacingDeadlineNs);
    }

    RttEstimator rtt() {
        return rtt;
    }
}
