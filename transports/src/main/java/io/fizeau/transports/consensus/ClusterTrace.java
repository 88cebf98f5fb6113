package io.fizeau.transports.consensus;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.datagram.session.DatagramTrace;
import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.trace.NodeTraces;
import io.fizeau.transports.datagram.trace.TraceHeader;
import io.fizeau.transports.datagram.trace.TraceSettings;
import java.util.BitSet;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Traces the replication of the first clients' messages for {@code fizeau show --trace}. Each node's replica of a
 * message is traced as one segment, with the leader as sender and the followers as receiver. Guarded by the cluster
 * lock.
 */
final class ClusterTrace implements AutoCloseable {
    /** The number of recent entries that are tracked to match ACKs with messages. */
    private static final int TRACKED_ENTRIES = 4_096;

    private final NodeTraces traces;
    private final ConsensusPacket packet;
    private final long clusterTag;
    private final Long2ObjectHashMap<TracedClient> clients = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<TracedMessage> messagesByIndex = new Long2ObjectHashMap<>();

    private record TracedClient(DatagramTrace leader, DatagramTrace followers, BitSet sentSegments) {}

    private record TracedMessage(TracedClient client, long sequence) {
        long replicaSegment(final int nodeId) {
            return sequence * TraceHeader.MAX_REPLICAS + nodeId;
        }
    }

    private ClusterTrace(final NodeTraces traces, final ClusterSettings settings) {
        this.traces = traces;
        this.packet = new ConsensusPacket(settings.maxMessageBytes());
        this.clusterTag = settings.clusterTag();
    }

    /** Returns a trace if a trace directory is configured. */
    static Optional<ClusterTrace> open(
            final String layerName, final ClusterSettings settings, final NodeContext context) {
        final TraceSettings traceSettings = TraceSettings.fromSystemProperties();
        return traceSettings
                .directory()
                .map(directory -> new ClusterTrace(
                        new NodeTraces(traceSettings, layerName + TraceHeader.CLUSTER_SUFFIX, context), settings));
    }

    private TracedClient getOrCreateClient(final long clientId) {
        return clients.computeIfAbsent(clientId, ignored -> {
            final long traceId = SplitMix64.mix(System.nanoTime() + clientId);
            return new TracedClient(traces.open(traceId, true), traces.open(traceId, false), new BitSet());
        });
    }

    void onSessionRenewed(final long expiredClientId, final long newClientId) {
        clients.put(newClientId, getOrCreateClient(expiredClientId));
    }

    void onAccepted(final long clientId, final long sequence) {
        final TracedMessage message = new TracedMessage(getOrCreateClient(clientId), sequence);
        message.client.leader.record(
                System.nanoTime(), DatagramTraceEvent.ACCEPTED, sequence, message.replicaSegment(0), (int)
                        message.replicaSegment(TraceHeader.MAX_REPLICAS - 1));
    }

    void onCommitted(final long clientId, final long sequence, final int length) {
        getOrCreateClient(clientId)
                .followers
                .record(System.nanoTime(), DatagramTraceEvent.DELIVERED, sequence, -1, length);
    }

    void onSent(final int targetNodeId, final DirectBuffer message, final int length) {
        if (packet.read(message, 0, length, clusterTag) && packet.type() == ConsensusPacket.APPEND) {
            final long nowNs = System.nanoTime();
            long index = packet.first();
            for (int position = ConsensusPacket.HEADER_BYTES;
                    packet.hasEntry(position);
                    position += ConsensusPacket.ENTRY_HEADER_BYTES + packet.entryBytes(position)) {
                final int entryBytes = packet.entryBytes(position);
                if (entryBytes > 0) {
                    final int contentOffset = position + ConsensusPacket.ENTRY_HEADER_BYTES;
                    final TracedMessage tracedMessage = new TracedMessage(
                            getOrCreateClient(packet.buffer.getLong(contentOffset)),
                            packet.buffer.getLong(contentOffset + Long.BYTES));
                    messagesByIndex.put(index, tracedMessage);
                    messagesByIndex.remove(index - TRACKED_ENTRIES);
                    final int segment = (int) tracedMessage.replicaSegment(targetNodeId);
                    final DatagramTraceEvent event = tracedMessage.client.sentSegments.get(segment)
                            ? DatagramTraceEvent.RETRANSMITTED
                            : DatagramTraceEvent.SENT;
                    tracedMessage.client.sentSegments.set(segment);
                    tracedMessage.client.leader.record(nowNs, event, -1, segment, entryBytes);
                }
                index++;
            }
        }
    }

    void onReceived(final int nodeId, final DirectBuffer message, final int offset, final int length) {
        if (!packet.read(message, offset, length, clusterTag)) {
            return;
        }
        final boolean isAck = packet.type() == ConsensusPacket.ACK;
        long lastIndex = packet.last();
        if (packet.type() == ConsensusPacket.APPEND) {
            lastIndex = packet.first() - 1;
            for (int position = ConsensusPacket.HEADER_BYTES;
                    packet.hasEntry(position);
                    position += ConsensusPacket.ENTRY_HEADER_BYTES + packet.entryBytes(position)) {
                lastIndex++;
            }
        } else if (!isAck) {
            return;
        }
        final long nowNs = System.nanoTime();
        for (long index = packet.first(); index <= lastIndex; index++) {
            final TracedMessage tracedMessage = messagesByIndex.get(index);
            if (tracedMessage != null && isAck) {
                tracedMessage.client.leader.record(
                        nowNs, DatagramTraceEvent.ACKNOWLEDGED, -1, tracedMessage.replicaSegment(packet.sender()), 0);
            } else if (tracedMessage != null) {
                tracedMessage.client.followers.record(
                        nowNs, DatagramTraceEvent.RECEIVED, -1, tracedMessage.replicaSegment(nodeId), 0);
            }
        }
    }

    @Override
    public void close() {
        traces.close();
    }
}
