package io.fizeau.transports.link.namespace;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.link.FanOutCounters;
import io.fizeau.transports.link.ImpairedHop;
import io.fizeau.transports.link.LinkPacket;
import io.fizeau.transports.link.impair.ImpairedPath;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PacketDisposition;
import io.fizeau.transports.link.impair.PacketSink;
import io.fizeau.transports.link.impair.PathCounts;
import io.fizeau.transports.link.impair.PlantedLoss;
import io.fizeau.transports.link.relay.LinkPaths;
import io.fizeau.transports.link.relay.PacketLog;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The switch between the server and the receivers of a fan-out. Each receiver has its own TUN device, because the kernel delivers a
 * multicast packet to all sockets that joined on one interface. So a copy can be lost for one receiver alone.
 *
 * <p>Receiver i has the address 10.91.i.1 and reaches the server at 10.91.i.2. The server sees it as 10.92.i.1, and the capture has
 * the server's view. Confined to the relay thread; does not allocate per packet.
 */
final class FanOutSwitch {
    static final String RECEIVER_ALIASES = "10.92.0.0/16";

    private static final int SERVER = 10 << 24 | 88 << 16 | 1 << 8 | 1;
    private static final int RECEIVER_NETWORK = 10 << 24 | 91 << 16;
    private static final int ALIAS_NETWORK = 10 << 24 | 92 << 16;

    private final TunDevice serverDevice;
    private final List<TunDevice> receiverDevices;
    private final boolean isShared;
    private final int observedReceiver;
    private final int firstImpairedReceiver;

    // One path if it is shared, and otherwise one for each receiver from the first impaired one on.
    private final ImpairedPath[] toReceivers;
    private final ImpairedPath[] toServer;

    private final PacketSink[] receiverSinks;
    private final PacketSink serverSink;
    private final PacketLog capture;
    private final PacketLog observed = new PacketLog();
    private final RetransmissionCounter retransmissions = new RetransmissionCounter();
    private final UnsafeBuffer copy = new UnsafeBuffer(ByteBuffer.allocateDirect(TunForwarder.PACKET_BYTES));
    private long sentPayloadBytes;
    private long observedBytes;
    private long lostDataPackets;

    /** Creates a switch that logs into {@code capture}. The caller keeps ownership of the devices. */
    FanOutSwitch(
            final TunDevice serverDevice,
            final List<TunDevice> receiverDevices,
            final Impairment impairment,
            final ImpairedHop hop,
            final PacketLog capture) {
        this.serverDevice = serverDevice;
        this.receiverDevices = List.copyOf(receiverDevices);
        this.capture = capture;
        this.isShared = hop == ImpairedHop.SHARED;
        this.observedReceiver = hop.observedReceiver(receiverDevices.size());
        this.firstImpairedReceiver = hop == ImpairedHop.ONE ? observedReceiver : 0;
        final int pathCount = hop == ImpairedHop.EACH ? receiverDevices.size() : 1;
        this.toReceivers = paths(impairment, LinkDirection.TO_CLIENT, pathCount);
        this.toServer = paths(impairment, LinkDirection.TO_SERVER, pathCount);
        this.serverSink = serverDevice::write;
        this.receiverSinks = new PacketSink[pathCount];
        Arrays.setAll(
                receiverSinks,
                index -> isShared ? (PacketSink) this::deliverToAll : sinkOf(firstImpairedReceiver + index));
    }

    private static ImpairedPath[] paths(final Impairment impairment, final LinkDirection direction, final int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> LinkPaths.path(
                        impairment.withSeed(SplitMix64.mix(impairment.seed() + index)),
                        direction,
                        count,
                        TunForwarder.PROTECTED_BYTES,
                        TunForwarder.FRAMING_BYTES))
                .toArray(ImpairedPath[]::new);
    }

    static String receiverAddress(final int receiver) {
        return "10.91." + receiver + ".1";
    }

    static String serverAlias(final int receiver) {
        return "10.91." + receiver + ".2";
    }

    /** Returns the impaired paths of both directions. */
    List<ImpairedPath> paths() {
        return Stream.concat(Stream.of(toReceivers), Stream.of(toServer)).toList();
    }

    List<TunDevice> receiverDevices() {
        return receiverDevices;
    }

    /** Takes a packet of the server, or returns false if it is for no receiver. */
    boolean onServerPacket(final UnsafeBuffer packet, final int length, final long nowNs) {
        final boolean isMulticast = IpPacket.isMulticast(packet);
        final int receiver = receiverOf(packet);
        if (!IpPacket.isTcpOrUdp(packet, length)
                || (!isMulticast && (receiver < 0 || receiver >= receiverDevices.size()))) {
            return false;
        }
        sentPayloadBytes += length - IpPacket.payloadOffset(packet);
        retransmissions.onPacket(packet, length);
        if (isShared || !isMulticast) {
            final PacketDisposition disposition =
                    offer(isMulticast ? observedReceiver : receiver, packet, length, nowNs);
            capture.record(nowNs, LinkDirection.TO_CLIENT, disposition, packet, length);
            return true;
        }
        capture.record(nowNs, LinkDirection.TO_CLIENT, PacketDisposition.QUEUED, packet, length);
        for (int each = 0; each < receiverDevices.size(); each++) {
            final PacketDisposition disposition = offer(each, packet, length, nowNs);
            if (disposition != PacketDisposition.QUEUED) {
                // The source address of the copy names its receiver.
                capture.record(nowNs, LinkDirection.TO_CLIENT, disposition, copyFor(each, packet, 0, length), length);
            }
        }
        return true;
    }

    /** Takes a packet of a receiver, or returns false if the server has no use for it. Multicast reaches only the server. */
    boolean onReceiverPacket(final int receiver, final UnsafeBuffer packet, final int length, final long nowNs) {
        if (!IpPacket.isTcpOrUdp(packet, length)) {
            return false;
        }
        IpPacket.setAddresses(
                packet,
                ALIAS_NETWORK | receiver << 8 | 1,
                IpPacket.isMulticast(packet) ? IpPacket.destination(packet) : SERVER);
        PacketDisposition disposition = PacketDisposition.QUEUED;
        if (receiver < firstImpairedReceiver) {
            serverDevice.write(packet, 0, length);
        } else {
            disposition = toServer[pathIndex(receiver)].offer(nowNs, packet, 0, length);
        }
        capture.record(nowNs, LinkDirection.TO_SERVER, disposition, packet, length);
        return true;
    }

    private PacketDisposition offer(final int receiver, final UnsafeBuffer packet, final int length, final long nowNs) {
        if (receiver < firstImpairedReceiver) {
            deliver(receiver, packet, 0, length);
            return PacketDisposition.QUEUED;
        }
        final PacketDisposition disposition = toReceivers[pathIndex(receiver)].offer(
                nowNs, packet, 0, length, !isShared || receiver == observedReceiver);
        if (disposition.isDropped() && length >= LinkPacket.MIN_DATA_BYTES) {
            lostDataPackets++;
        }
        if (receiver == observedReceiver) {
            observedBytes += length;
            observed.record(nowNs, LinkDirection.TO_CLIENT, disposition, packet, length);
        }
        return disposition;
    }

    private int pathIndex(final int receiver) {
        return isShared ? 0 : receiver - firstImpairedReceiver;
    }

    private static int receiverOf(final DirectBuffer packet) {
        return (IpPacket.destination(packet) - ALIAS_NETWORK) >> 8;
    }

    private PacketSink sinkOf(final int receiver) {
        return (buffer, offset, length) -> deliver(receiver, buffer, offset, length);
    }

    private boolean deliverToAll(final DirectBuffer buffer, final int offset, final int length) {
        copy.putBytes(0, buffer, offset, IpPacket.MIN_HEADER_BYTES);
        if (!IpPacket.isMulticast(copy)) {
            return deliver(receiverOf(copy), buffer, offset, length);
        }
        for (int receiver = 0; receiver < receiverDevices.size(); receiver++) {
            deliver(receiver, buffer, offset, length);
        }
        return true;
    }

    private boolean deliver(final int receiver, final DirectBuffer buffer, final int offset, final int length) {
        return receiverDevices.get(receiver).write(copyFor(receiver, buffer, offset, length), 0, length);
    }

    private DirectBuffer copyFor(final int receiver, final DirectBuffer buffer, final int offset, final int length) {
        final int subnet = RECEIVER_NETWORK | receiver << 8;
        copy.putBytes(0, buffer, offset, length);
        IpPacket.setAddresses(copy, subnet | 2, IpPacket.isMulticast(copy) ? IpPacket.destination(copy) : subnet | 1);
        return copy;
    }

    /** Delivers the packets that are due, and returns their number. */
    int release(final long nowNs) {
        int count = 0;
        for (int i = 0; i < toReceivers.length; i++) {
            count += toReceivers[i].poll(nowNs, receiverSinks[i]) + toServer[i].poll(nowNs, serverSink);
        }
        return count;
    }

    long nextReleaseNs(final long nowNs) {
        long earliestNs = Long.MAX_VALUE;
        for (int i = 0; i < toReceivers.length; i++) {
            earliestNs = LinkPaths.earliest(nowNs, earliestNs, toReceivers[i].nextReleaseNs());
            earliestNs = LinkPaths.earliest(nowNs, earliestNs, toServer[i].nextReleaseNs());
        }
        return earliestNs;
    }

    void plant(final PlantedLoss loss) {
        Stream.of(toReceivers).forEach(path -> path.plant(loss));
    }

    /** Returns the packets towards the observed receiver. */
    PacketLog observed() {
        return observed;
    }

    PathCounts counts(final LinkDirection direction) {
        return Stream.of(direction == LinkDirection.TO_SERVER ? toServer : toReceivers)
                .map(ImpairedPath::counts)
                .reduce(PathCounts.ZERO, PathCounts::plus);
    }

    /** Returns the details of a report. The bytes of a direction are those of one path, so that they compare with its rate. */
    Map<String, Long> details(final long nowNs) {
        return Map.of(
                "toClient.bytes",
                toReceivers[0].sentBytes(nowNs),
                "toServer.bytes",
                toServer[0].sentBytes(nowNs),
                FanOutCounters.FLOW_BYTES,
                observedBytes,
                FanOutCounters.PAYLOAD_BYTES,
                sentPayloadBytes,
                FanOutCounters.LOST_DATA_PACKETS,
                lostDataPackets,
                FanOutCounters.RETRANSMISSIONS,
                retransmissions.count());
    }
}
