package io.fizeau.bench.common.counters;

import io.fizeau.core.host.HostFiles;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;

/**
 * The traffic of all processes through one network device, from {@code /proc/net/dev}. The bytes are those on the wire, down to
 * Ethernet's header: the kernel counts the headers of a packet that it merges or segments only once, so the others are added.
 * Immutable.
 *
 * @param mtuBytes the device's MTU.
 */
public record DeviceTraffic(
        int mtuBytes, long rawReceivedBytes, long receivedPackets, long rawSentBytes, long sentPackets) {
    private static final int ETHERNET_HEADER_BYTES = 14;

    /** The headers of Ethernet, IPv4 and TCP with timestamps. */
    private static final int SEGMENT_HEADER_BYTES = 66;

    /** Returns the device that has an address; empty if there is none, or it is loopback, which carries both directions. */
    public static Optional<NetworkInterface> deviceOf(final InetAddress address) {
        try {
            final NetworkInterface device = NetworkInterface.getByInetAddress(address);
            return device == null || device.isLoopback() ? Optional.empty() : Optional.of(device);
        } catch (final SocketException e) {
            return Optional.empty();
        }
    }

    /** Returns the totals of a device; empty if the platform has none. */
    public static Optional<DeviceTraffic> read(final NetworkInterface device) {
        try {
            return parse(
                    HostFiles.ofThisHost().readText(NetworkDeviceCounters.DEVICES_FILE),
                    nameOf(device),
                    device.getMTU());
        } catch (final SocketException e) {
            return Optional.empty();
        }
    }

    /** An alias such as {@code eth0:1} has no counters of its own. */
    static String nameOf(final NetworkInterface device) {
        return device.getName().replaceFirst(":.*", "");
    }

    static Optional<DeviceTraffic> parse(final String text, final String name, final int mtuBytes) {
        final CounterSet receivedBytes = NetworkDeviceCounters.receivedBytes(text);
        return receivedBytes.values().containsKey(name)
                ? Optional.of(new DeviceTraffic(
                        mtuBytes,
                        (long) receivedBytes.get(name),
                        (long) NetworkDeviceCounters.receivedPackets(text).get(name),
                        (long) NetworkDeviceCounters.sentBytes(text).get(name),
                        (long) NetworkDeviceCounters.sentPackets(text).get(name)))
                : Optional.empty();
    }

    /** Returns the increase since an earlier reading. */
    public DeviceTraffic since(final DeviceTraffic start) {
        return new DeviceTraffic(
                mtuBytes,
                rawReceivedBytes - start.rawReceivedBytes,
                receivedPackets - start.receivedPackets,
                rawSentBytes - start.rawSentBytes,
                sentPackets - start.sentPackets);
    }

    /** Returns the received bytes on the wire. */
    public double receivedBytes() {
        return onWire(rawReceivedBytes, receivedPackets);
    }

    /** Returns the sent bytes on the wire. */
    public double sentBytes() {
        return onWire(rawSentBytes, sentPackets);
    }

    /** Returns the length of a full packet on the wire. */
    public int frameBytes() {
        return mtuBytes + ETHERNET_HEADER_BYTES;
    }

    /** Returns the bytes on the wire that a payload needs in full TCP segments. */
    public double withHeaders(final double payloadBytes) {
        return payloadBytes * frameBytes() / (frameBytes() - SEGMENT_HEADER_BYTES);
    }

    private double onWire(final long bytes, final long packets) {
        final double segments =
                (double) (bytes - packets * SEGMENT_HEADER_BYTES) / (frameBytes() - SEGMENT_HEADER_BYTES);
        return bytes + Math.max(0, segments - packets) * SEGMENT_HEADER_BYTES;
    }
}
