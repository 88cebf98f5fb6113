package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramOutput;
import io.fizeau.transports.link.impair.ImpairedPath;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PacketSink;
import io.fizeau.transports.link.impair.PathLimits;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Two impaired paths between two addresses, driven by a {@link VirtualClock}. Datagrams to other addresses are only counted.
 */
final class SimulatedLink {
    private static final int MAX_DATAGRAM_BYTES = 1 << 16;

    /** The virtual time shared by the whole simulation. */
    static final class VirtualClock {
        long nowNs;
    }

    /** A handler for arriving datagrams. */
    interface ArrivalHandler {
        void onDatagram(DatagramBuffer memory, int length);
    }

    final InetSocketAddress client = new InetSocketAddress(InetAddress.getLoopbackAddress(), 40_000);
    final InetSocketAddress server = new InetSocketAddress(InetAddress.getLoopbackAddress(), 50_000);
    final Map<InetSocketAddress, Long> bytesToOtherAddresses = new HashMap<>();
    final Map<InetSocketAddress, Long> datagramsToOtherAddresses = new HashMap<>();

    private final VirtualClock clock;
    private final PathLimits limits;
    private ImpairedPath up;
    private ImpairedPath down;
    private final SeededRandom socketRandom;
    private final int socketFullPpm;
    private final int batchSize;
    private final DatagramBuffer receiveBuffer = DatagramBuffer.onHeap(MAX_DATAGRAM_BYTES);
    private final List<DatagramObserver> observers = new ArrayList<>();
    private final PacketSink toServer;
    private final PacketSink toClient;
    private boolean isUpCut;
    private boolean isDownCut;
    private int remainingInBatch;

    SimulatedLink(
            final SimulationSchedule schedule,
            final VirtualClock clock,
            final ArrivalHandler atServer,
            final ArrivalHandler atClient) {
        this.clock = clock;
        limits = schedule.limits();
        up = schedule.impairment().newPath(LinkDirection.TO_SERVER, limits);
        down = schedule.impairment().newPath(LinkDirection.TO_CLIENT, limits);
        socketRandom = new SeededRandom(schedule.seed() ^ 1);
        socketFullPpm = schedule.socketFullPpm();
        batchSize = schedule.batchSize();
        toServer = (buffer, offset, length) -> deliver(buffer, offset, length, atServer);
        toClient = (buffer, offset, length) -> deliver(buffer, offset, length, atClient);
    }

    void addObserver(final DatagramObserver observer) {
        observers.add(observer);
    }

    /** Starts or stops dropping all datagrams in one direction. */
    void cut(final LinkDirection direction, final boolean isCut) {
        if (direction == LinkDirection.TO_SERVER) {
            isUpCut = isCut;
        } else {
            isDownCut = isCut;
        }
    }

    /** Replaces the impairment. Datagrams in flight are lost. */
    void changeImpairment(final Impairment impairment) {
        up = impairment.newPath(LinkDirection.TO_SERVER, limits);
        down = impairment.newPath(LinkDirection.TO_CLIENT, limits);
    }

    ImpairedPath path(final LinkDirection direction) {
        return direction == LinkDirection.TO_SERVER ? up : down;
    }

    /** Returns the datagram output for one direction. */
    DatagramOutput out(final LinkDirection direction) {
        final InetSocketAddress peer = direction == LinkDirection.TO_SERVER ? server : client;
        return (to, memory, offset, length) -> {
            if (socketRandom.nextChancePpm(socketFullPpm)) {
                return false;
            }
            if (to.equals(peer)) {
                send(direction, memory.view(), offset, length);
            } else {
                bytesToOtherAddresses.merge(to, (long) length, Long::sum);
                datagramsToOtherAddresses.merge(to, 1L, Long::sum);
            }
            return true;
        };
    }

    private void send(final LinkDirection direction, final DirectBuffer buffer, final int offset, final int length) {
        for (int i = 0; i < observers.size(); i++) {
            observers.get(i).onDatagram(clock.nowNs, direction, buffer, offset, length);
        }
        if (!(direction == LinkDirection.TO_SERVER ? isUpCut : isDownCut)) {
            path(direction).offer(clock.nowNs, buffer, offset, length);
        }
    }

    /** Delivers one batch of due datagrams to the server. */
    void pollServer() {
        remainingInBatch = batchSize;
        up.poll(clock.nowNs, toServer);
    }

    void pollClient() {
        remainingInBatch = batchSize;
        down.poll(clock.nowNs, toClient);
    }

    private boolean deliver(
            final DirectBuffer buffer, final int offset, final int length, final ArrivalHandler arrival) {
        if (remainingInBatch == 0) {
            return false;
        }
        remainingInBatch--;
        receiveBuffer.view().putBytes(0, buffer, offset, length);
        arrival.onDatagram(receiveBuffer, length);
        return true;
    }

    boolean isEmpty() {
        return up.nextReleaseNs() == Long.MAX_VALUE && down.nextReleaseNs() == Long.MAX_VALUE;
    }
}
