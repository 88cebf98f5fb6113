package io.fizeau.transports.consensus;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.datagram.session.DatagramTrace;
import io.fizeau.transports.datagram.session.DatagramTrace.Event;
import io.fizeau.transports.datagram.trace.NodeTraces;
import io.fizeau.transports.datagram.trace.TraceHeader;
import io.fizeau.transports.datagram.trace.TraceSettings;
import java.util.BitSet;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * What happens to the messages of a group's first clients, as traces for {@code fizeau show --trace}. A message has one piece for each member: its
 * copy. The sending end of the trace is the leader, the receiving one the other members. Used under the lock of the members.
 */
final class GroupTrace implements AutoCloseable {
    /** Entries whose messages are remembered, until the members have answered. */
    private static final int REMEMBERED = 4_096;

    private final NodeTraces traces;
    private final Packet packet;
    private final long group;
    private final Long2ObjectHashMap<TracedClient> clients = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<Message> byIndex = new Long2ObjectHashMap<>();

    private record TracedClient(DatagramTrace leader, DatagramTrace members, BitSet sent) {}

    private record Message(TracedClient client, long sequence) {
        long copy(final int member) {
            return sequence * TraceHeader.COPIES + member;
        }
    }

    private GroupTrace(final NodeTraces traces, final GroupSettings settings) {
        this.traces = traces;
        this.packet = new Packet(settings.maxMessageBytes());
        this.group = settings.group();
    }

    /** {@return a trace if this process is to leave traces in a directory} */
    static Optional<GroupTrace> open(final String layer, final GroupSettings settings, final NodeContext context) {
        final TraceSettings traces = TraceSettings.fromSystem();
        return traces.directory()
                .map(directory ->
                        new GroupTrace(new NodeTraces(traces, layer + TraceHeader.OF_GROUP, context), settings));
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
        final Message message = new Message(client(client), sequence);
        message.client.leader.record(System.nanoTime(), Event.ACCEPTED, sequence, message.copy(0), (int)
                message.copy(TraceHeader.COPIES - 1));
    }

    void onCommitted(final long client, final long sequence, final int length) {
        client(client).members.record(System.nanoTime(), Event.DELIVERED, sequence, -1, length);
    }

    void onSent(final int to, final DirectBuffer message, final int length) {
        if (packet.read(message, 0, length, group) && packet.type() == Packet.APPEND) {
            final long nowNs = System.nanoTime();
            long index = packet.first();
            for (int at = Packet.BODY; packet.hasEntry(at); at += Packet.ENTRY_HEADER + packet.entryBytes(at)) {
                final int bytes = packet.entryBytes(at);
                if (bytes > 0) {
                    final int content = at + Packet.ENTRY_HEADER;
                    final Message carried = new Message(
                            client(packet.bytes.getLong(content)), packet.bytes.getLong(content + Long.BYTES));
                    byIndex.put(index, carried);
                    byIndex.remove(index - REMEMBERED);
                    final int copy = (int) carried.copy(to);
                    final Event event = carried.client.sent.get(copy) ? Event.RESENT : Event.SENT;
                    carried.client.sent.set(copy);
                    carried.client.leader.record(nowNs, event, -1, copy, bytes);
                }
                index++;
            }
        }
    }

    void onReceived(final int member, final DirectBuffer message, final int offset, final int length) {
        if (!packet.read(message, offset, length, group)) {
            return;
        }
        final boolean isAnswer = packet.type() == Packet.ACK;
        long last = packet.last();
        if (packet.type() == Packet.APPEND) {
            last = packet.first() - 1;
            for (int at = Packet.BODY; packet.hasEntry(at); at += Packet.ENTRY_HEADER + packet.entryBytes(at)) {
                last++;
            }
        } else if (!isAnswer) {
            return;
        }
        final long nowNs = System.nanoTime();
        for (long index = packet.first(); index <= last; index++) {
            final Message carried = byIndex.get(index);
            if (carried != null && isAnswer) {
                carried.client.leader.record(nowNs, Event.ACKNOWLEDGED, -1, carried.copy(packet.sender()), 0);
            } else if (carried != null) {
                carried.client.members.record(nowNs, Event.RECEIVED, -1, carried.copy(member), 0);
            }
        }
    }

    @Override
    public void close() {
        traces.close();
    }
}
