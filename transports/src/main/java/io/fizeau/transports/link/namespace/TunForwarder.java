package io.fizeau.transports.link.namespace;

import io.fizeau.transports.link.impair.ImpairedPath;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PacketDisposition;
import io.fizeau.transports.link.impair.PacketSink;
import io.fizeau.transports.link.relay.LinkPaths;
import io.fizeau.transports.link.relay.PacketForwarder;
import io.fizeau.transports.link.relay.PacketLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads packets from the TUN device, passes them through the impaired paths and writes them back at their release time.
 * Confined to the relay thread.
 */
final class TunForwarder implements PacketForwarder, PacketSink {
    static final int PACKET_BYTES = 2048;

    /**
     * The IP and UDP headers are never corrupted. For TCP this covers the first 8 header bytes, and the TCP checksum detects
     * corruption of the remaining ones.
     */
    static final int PROTECTED_BYTES = 28;

    /** Ethernet header length, so that a rate means the same as for a tbf qdisc. */
    static final int FRAMING_BYTES = 14;
    /** The maximum number of packets read between two checks for packets to release. */
    private static final int BATCH_SIZE = 16;
    /** Spin time after the last packet and before the next release; roughly the cost of a sleep and wake-up. */
    private static final long SPIN_NS = 20_000;
    /** On a link with a longer delay, the relay leaves the CPU to client and server: it releases the packets of this time together. */
    private static final long MAX_COALESCING_NS = 100_000;

    private static final int DELAY_PER_COALESCING = 16;
    /** The maximum blocking time, which bounds the latency of requests from other threads. */
    private static final long MAX_WAIT_NS = 5_000_000;

    private final TunDevice device;
    private final UnsafeBuffer packet = new UnsafeBuffer(ByteBuffer.allocateDirect(PACKET_BYTES));
    private final PacketLog log = new PacketLog();
    private TunSelector selector;
    private @Nullable FanOutSwitch fanOut;
    private boolean isSleeping;
    private long readCount;
    private long foreignCount;

    private long lastWorkNs = System.nanoTime();

    TunForwarder(final TunDevice device) {
        this.device = device;
        this.selector = new TunSelector(List.of(device));
    }

    /** Replaces the paths between one client and the server with a switch, or restores them. */
    void setFanOut(final @Nullable FanOutSwitch newFanOut) {
        final List<TunDevice> devices = new ArrayList<>(newFanOut == null ? List.of() : newFanOut.receiverDevices());
        devices.add(device);
        selector = new TunSelector(devices);
        fanOut = newFanOut;
    }

    @Override
    public void onStart() {
        TunDevice.minimizeTimerSlack();
    }

    @Override
    public int forward(final LinkPaths paths) {
        if (fanOut != null) {
            return forwardThrough(fanOut);
        }
        int workCount = release(paths, System.nanoTime());
        for (int i = 0; i < BATCH_SIZE; i++) {
            final int length = device.read(packet.addressOffset(), PACKET_BYTES);
            if (length == TunDevice.NO_PACKET) {
                break;
            }
            readCount++;
            workCount++;
            final @Nullable ImpairedPath path = AddressReflector.path(packet, length, paths);
            if (path == null) {
                foreignCount++;
                continue;
            }
            final @Nullable LinkDirection direction = AddressReflector.direction(packet, length);
            AddressReflector.reflect(packet);
            final long nowNs = System.nanoTime();
            final PacketDisposition disposition = path.offer(nowNs, packet, 0, length);
            if (direction != null) {
                if (direction == LinkDirection.TO_SERVER) {
                    AddressReflector.undoReflect(
                            packet); // with the client's view, both directions form one conversation
                }
                log.record(nowNs, direction, disposition, packet, length);
            }
            if (path.nextReleaseNs() - nowNs <= 0) {
                path.poll(nowNs, this);
            }
        }
        return workCount;
    }

    private int forwardThrough(final FanOutSwitch target) {
        final List<TunDevice> receivers = target.receiverDevices();
        final long initialReadCount = readCount;
        selector.await(0);
        for (int port = 0; port <= receivers.size(); port++) {
            final boolean isServer = port == receivers.size();
            for (int i = 0; i < BATCH_SIZE && selector.isReadable(port); i++) {
                final int length = (isServer ? device : receivers.get(port)).read(packet.addressOffset(), PACKET_BYTES);
                if (length == TunDevice.NO_PACKET) {
                    break;
                }
                readCount++;
                final long nowNs = System.nanoTime();
                if (!(isServer
                        ? target.onServerPacket(packet, length, nowNs)
                        : target.onReceiverPacket(port, packet, length, nowNs))) {
                    foreignCount++;
                }
            }
        }
        return (int) (readCount - initialReadCount) + target.release(System.nanoTime());
    }

    @Override
    public boolean onPacket(final DirectBuffer buffer, final int offset, final int length) {
        return device.write(buffer, offset, length);
    }

    @Override
    public void idle(final int workCount, final LinkPaths paths) {
        final long nowNs = System.nanoTime();
        if (workCount > 0) {
            lastWorkNs = nowNs;
            return;
        }
        final long releaseNs = fanOut == null ? paths.nextReleaseNs(nowNs) : fanOut.nextReleaseNs(nowNs);
        final long timeToReleaseNs = releaseNs == Long.MAX_VALUE ? MAX_WAIT_NS : releaseNs - nowNs;
        final long minDelayNs = Math.min(
                paths.impairment().toServer().delayNs(),
                paths.impairment().toClient().delayNs());
        final long minSleepNs = Math.min(MAX_COALESCING_NS, minDelayNs / DELAY_PER_COALESCING);
        if (isSleeping != (minSleepNs > SPIN_NS)) {
            isSleeping = !isSleeping;
            TunDevice.setRealTimePriority(isSleeping); // a spinning real-time thread would starve client and server
        }
        if (isSleeping) {
            selector.await(Math.min(MAX_WAIT_NS, Math.max(minSleepNs, timeToReleaseNs)));
        } else if (timeToReleaseNs < SPIN_NS || nowNs - lastWorkNs < SPIN_NS) {
            Thread.onSpinWait();
        } else {
            selector.await(Math.min(MAX_WAIT_NS, timeToReleaseNs - SPIN_NS / 2));
        }
    }

    @Override
    public PacketLog log() {
        return log;
    }

    @Override
    public void onClose() {
        device.close();
    }

    /** Returns the total number of packets read. */
    long readCount() {
        return readCount;
    }

    /** Returns the number of packets read that belong to no path of the link. */
    long foreignCount() {
        return foreignCount;
    }

    private int release(final LinkPaths paths, final long nowNs) {
        int releasedCount =
                paths.toServer().poll(nowNs, this) + paths.toClient().poll(nowNs, this);
        for (int i = 0; i < paths.interNodePaths().size(); i++) {
            releasedCount += paths.interNodePaths().get(i).poll(nowNs, this);
        }
        return releasedCount;
    }
}
