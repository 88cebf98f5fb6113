package io.fizeau.bench.fork.recovery;

import io.fizeau.bench.fork.load.MessageTimes;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.SequenceEvent;
import io.fizeau.results.run.SequenceEventKind;
import io.fizeau.transports.link.LinkPacket;
import io.fizeau.transports.link.impair.PacketDisposition;
import io.fizeau.transports.link.impair.PlantedLoss;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Derives a {@link Recovery} from the records of the client and of the link. Immutable.
 *
 * @param messages the messages from a loss-free lead-in to the end of the recovery, by intended send time.
 * @param packets the packets to the server from the first of these messages on.
 */
record RecoveryAnalysis(
        MessageFootprint footprint, PlantedLoss loss, List<MessageTimes> messages, List<LinkPacket> packets) {
    private static final long NS_PER_US = 1000;
    private static final double UPPER_QUARTILE = 0.75;

    /**
     * Returns the recovery; empty if the loss delayed no message, because it hit a packet without a new one.
     *
     * @throws TransportException if the link did not apply the loss.
     */
    Optional<Recovery> recovery() {
        final PacketDisposition planted = loss.isReordered() ? PacketDisposition.HELD_BACK : PacketDisposition.PLANTED;
        final List<LinkPacket> hits = packets.stream()
                .filter(packet -> packet.disposition() == planted)
                .toList();
        final int expectedHits = loss.isReordered() ? 1 : loss.packets();
        if (hits.size() != expectedHits) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    "the link did not apply the pattern: it hit " + hits.size() + " of " + expectedHits
                            + " packets of at least " + loss.dataBytes() + " B");
        }
        final long firstHitNs = hits.get(0).timeNs();
        final long lastHitNs = loss.isReordered()
                ? lastOvertakingNs(firstHitNs)
                : hits.get(hits.size() - 1).timeNs();
        final int leadInCount = (int) messages.stream()
                .filter(message -> message.intendedNs() < loss.startNs())
                .count();
        final long roundTripNs = medianLatencyNs(messages.subList(0, leadInCount));
        final long jitterNs = latencyNs(messages.subList(0, leadInCount), UPPER_QUARTILE) - roundTripNs;
        // The highest latency of more messages than the packets can have carried would be that of the host's stalls.
        final long passedNs = Math.min(loss.startNs(), lastPassedNs(firstHitNs));
        return messages.stream()
                .filter(message -> message.intendedNs() >= passedNs && message.intendedNs() <= lastHitNs)
                .max(Comparator.comparingLong(MessageTimes::latencyNs))
                // A repair must cross the link after the loss, so an earlier response did not need the packet.
                .filter(peak ->
                        peak.latencyNs() > roundTripNs + jitterNs && peak.arrivalNs() - firstHitNs > roundTripNs / 2)
                .map(peak -> new Recovery(
                        peak.latencyNs() - roundTripNs,
                        roundTripNs,
                        jitterNs,
                        delayedMessages(peak, roundTripNs, lastHitNs),
                        extraBytes(leadInCount),
                        events(leadInCount, firstHitNs)));
    }

    /** Returns the time of the last data packet before the loss. A message that was due by then has usually passed. */
    private long lastPassedNs(final long firstHitNs) {
        return packets.stream()
                .filter(packet -> packet.timeNs() < firstHitNs && packet.lengthBytes() >= loss.dataBytes())
                .mapToLong(LinkPacket::timeNs)
                .max()
                .orElse(loss.startNs());
    }

    /** The packets that overtake are hit too: a receiver without a reorder buffer discards them. */
    private long lastOvertakingNs(final long heldNs) {
        return packets.stream()
                .filter(packet -> packet.timeNs() > heldNs && packet.lengthBytes() >= loss.followingBytes())
                .limit(loss.packets())
                .mapToLong(LinkPacket::timeNs)
                .reduce(heldNs, Math::max);
    }

    static long medianLatencyNs(final List<MessageTimes> sample) {
        return latencyNs(sample, 0.5);
    }

    private static long latencyNs(final List<MessageTimes> sample, final double quantile) {
        return sample.stream().mapToLong(MessageTimes::latencyNs).sorted().toArray()[(int) (quantile * sample.size())];
    }

    private int delayedMessages(final MessageTimes peak, final long roundTripNs, final long lastHitNs) {
        int count = 0;
        for (final MessageTimes message : messages) {
            final boolean isBlocked =
                    message.intendedNs() + roundTripNs < peak.arrivalNs() && message.arrivalNs() >= peak.arrivalNs();
            // Without ordering, another message of a burst may be repaired first.
            final boolean isHit = message.intendedNs() >= loss.startNs()
                    && message.intendedNs() <= lastHitNs
                    && message.latencyNs() > (roundTripNs + peak.latencyNs()) / 2;
            if (isBlocked || isHit) {
                count++;
            }
        }
        return count;
    }

    private long extraBytes(final int leadInCount) {
        long leadInBytes = 0;
        long laterBytes = 0;
        for (final LinkPacket packet : packets) {
            if (packet.timeNs() < loss.startNs()) {
                leadInBytes += footprint.payloadBytes(packet);
            } else {
                laterBytes += footprint.payloadBytes(packet);
            }
        }
        return Math.max(0, laterBytes - leadInBytes * (messages.size() - leadInCount) / leadInCount);
    }

    private List<SequenceEvent> events(final int leadInCount, final long originNs) {
        final List<SequenceEvent> events = new ArrayList<>();
        long sentBytes = 0;
        for (final LinkPacket packet : packets) {
            final boolean isHit = packet.disposition() != PacketDisposition.QUEUED;
            if (packet.timeNs() >= loss.startNs() && (isHit || packet.lengthBytes() >= footprint.dataBytes())) {
                sentBytes += footprint.payloadBytes(packet);
                final SequenceEventKind hit =
                        packet.disposition().isDropped() ? SequenceEventKind.DROPPED : SequenceEventKind.HELD_BACK;
                events.add(new SequenceEvent(
                        isHit ? hit : SequenceEventKind.PACKET, (packet.timeNs() - originNs) / NS_PER_US, sentBytes));
            }
        }
        for (int i = leadInCount; i < messages.size(); i++) {
            events.add(new SequenceEvent(
                    SequenceEventKind.RESPONSE,
                    (messages.get(i).arrivalNs() - originNs) / NS_PER_US,
                    (i - leadInCount + 1L) * footprint.messageBytes()));
        }
        return events;
    }
}
