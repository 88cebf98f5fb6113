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
    private final Long2ObjectHashMap<PendingTrace> byIndex = new Long2ObjectHashMap<>();

    private record TracedClient(DatagramTrace leader, DatagramTrace followers, BitSet sent) {}

    private record PendingTrace(TracedClient client, long sequence) {
        long copy(final int nodeId) {
            return sequence * TraceHeader.MAX_REPLICAS + nodeId;
        }
    }

    private ClusterTrace(final NodeTraces traces, final ClusterSettings settings) {
        this.traces = traces;
        this.packet = new ConsensusPacket(settings.maxMessageBytes());
        this.clusterTag = settings.clusterTag();
    }

    /** Returns a trace if a trace directory is configured. */
    static Optional<ClusterTrace> open(final String layer, final ClusterSettings settings, final NodeContext context) {
        final TraceSettings traces = TraceSettings.fromSystemProperties();
        return traces.directory()
                .map(directory -> new ClusterTrace(
                        new NodeTraces(traces, layer + TraceHeader.CLUSTER_SUFFIX, context), settings));
    }

    private TracedClient client(final long id) {
        return clients.computeIfAbsent(id, ignored -> {
            final long name = SplitMix64.mix(System.nanoTime() + id);
            return new TracedClient(traces.open(name, true), traces.open(name, false), new BitSet());
        });
    }

    void onSessionRenewed(final long expiredClient, final long newClient) {
        clients.put(newClient, client(expiredClient));
    }

    void onAccepted(final long client, final long sequence) {
        final PendingTrace message = new PendingTrace(client(client), sequence);
        message.client.leader.record(System.nanoTime(), DatagramTraceEvent.ACCEPTED, sequence, message.copy(0), (int)
                message.copy(TraceHeader.MAX_REPLICAS - 1));
    }

    void onCommitted(final long client, final long sequence, final int length) {
        client(client).followers.record(System.nanoTime(), DatagramTraceEvent.DELIVERED, sequence, -1, length);
    }

    void onSent(final int to, final DirectBuffer message, final int length) {
        if (packet.read(message, 0, length, clusterTag) && packet.type() == ConsensusPacket.APPEND) {
            final long nowNs = System.nanoTime();
            long index = packet.first();
            for (int position = ConsensusPacket.HEADER_BYTES;
                    packet.hasEntry(position);
                    position += ConsensusPacket.ENTRY_HEADER_BYTES + packet.entryBytes(position)) {
                final int bytes = packet.entryBytes(position);
                if (bytes > 0) {
                    final int content = position + ConsensusPacket.ENTRY_HEADER_BYTES;
                    final PendingTrace traced = new PendingTrace(
                            client(packet.bytes.getLong(content)), packet.bytes.getLong(content + Long.BYTES));
                    byIndex.put(index, traced);
                    byIndex.remove(index - TRACKED_ENTRIES);
                    final int copy = (int) traced.copy(to);
                    final DatagramTraceEvent event =
                            traced.client.sent.get(copy) ? DatagramTraceEvent.RETRANSMITTED : DatagramTraceEvent.SENT;
                    traced.client.sent.set(copy);
                    traced.client.leader.record(nowNs, event, -1, copy, bytes);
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
        long last = packet.last();
        if (packet.type() == ConsensusPacket.APPEND) {
            last = packet.first() - 1;
            for (int position = ConsensusPacket.HEADER_BYTES;
                    packet.hasEntry(position);
                    position += ConsensusPacket.ENTRY_HEADER_BYTES + packet.entryBytes(position)) {
                last++;
            }
        } else if (!isAck) {
            return;
        }
        final long nowNs = System.nanoTime();
        for (long index = packet.first(); index <= last; index++) {
            final PendingTrace traced = byIndex.get(index);
            if (traced != null && isAck) {
                traced.client.leader.record(
                        nowNs, DatagramTraceEvent.ACKNOWLEDGED, -1, traced.copy(packet.sender()), 0);
            } else if (traced != null) {
                traced.client.followers.record(nowNs, DatagramTraceEvent.RECEIVED, -1, traced.copy(nodeId), 0);
            }
        }
    }

    @Override
    public void close() {
        traces.close();
    }
}
