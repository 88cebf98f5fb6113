package io.fizeau.bench.common.counters;

import io.fizeau.core.host.ProtocolCounters;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.agrona.CloseHelper;

/**
 * The kernel's counters of this network namespace, summed over time slices. Other forks change them between the slices. A slice
 * boundary only copies the files: parsing them there would keep the JIT compiler busy. Not thread-safe.
 */
public final class NamespaceCounters implements AutoCloseable {
    /** The name of the IP bytes in the result of {@link #sentFrom}. */
    public static final String BYTES = "bytes";

    /** The name of the packets in the result of {@link #sentFrom}. */
    public static final String PACKETS = "packets";

    private static final int ETHERNET_ADDRESS_BYTES = 6;
    private static final int ETHERNET_HEADER_BYTES = 14;

    private final ProcFile snmp = new ProcFile(KernelTcpCounters.SNMP_FILE);
    private final ProcFile netstat = new ProcFile(KernelTcpCounters.NETSTAT_FILE);
    private final ProcFile devices = new ProcFile(NetworkDeviceCounters.DEVICES_FILE);

    /** The texts at the start and at the end of each slice. */
    private final List<ProcNetText> boundaries = new ArrayList<>();

    /** Discards the slices so far. */
    public void clear() {
        boundaries.clear();
    }

    /** Starts or ends a slice. */
    public void setRunning(final boolean shouldRun) {
        final boolean isRunning = boundaries.size() % 2 == 1;
        if (shouldRun == isRunning) {
            return;
        }
        boundaries.add(new ProcNetText(snmp.read(), netstat.read(), devices.read()));
    }

    /** Returns the increase of the {@link KernelTcpCounters}. */
    public CounterSet tcp() {
        return increase(text -> KernelTcpCounters.parse(text.snmp(), text.netstat()));
    }

    /** Returns the increase of the counters of RFC 4113. */
    public CounterSet udp() {
        return increase(text -> CounterSet.of(ProtocolCounters.parse(text.snmp(), "Udp")));
    }

    /** Returns the transmitted bytes by device. */
    public CounterSet sentBytes() {
        return increase(text -> NetworkDeviceCounters.sentBytes(text.devices()));
    }

    /** Returns the transmitted packets by device. */
    public CounterSet sentPackets() {
        return increase(text -> NetworkDeviceCounters.sentPackets(text.devices()));
    }

    /**
     * Returns the {@link #PACKETS} that the device with an address has transmitted, and their {@link #BYTES}. Like those of
     * loopback and of an emulated link, the bytes exclude an Ethernet header.
     */
    public CounterSet sentFrom(final InetAddress address) {
        try {
            final Optional<NetworkInterface> device = DeviceTraffic.deviceOf(address);
            final String name = device.map(DeviceTraffic::nameOf).orElse("");
            final long packets = sentPackets().values().getOrDefault(name, 0L);
            if (device.isEmpty() || packets == 0) {
                return CounterSet.unavailable("no device sent packets from " + address.getHostAddress());
            }
            final byte[] hardwareAddress = device.get().getHardwareAddress();
            final boolean isEthernet = hardwareAddress != null && hardwareAddress.length == ETHERNET_ADDRESS_BYTES;
            final long bytes = sentBytes().values().getOrDefault(name, 0L);
            return CounterSet.of(
                    Map.of(PACKETS, packets, BYTES, isEthernet ? bytes - ETHERNET_HEADER_BYTES * packets : bytes));
        } catch (final SocketException e) {
            return CounterSet.unavailable("cannot list the network devices: " + e.getMessage());
        }
    }

    private CounterSet increase(final Function<ProcNetText, CounterSet> parser) {
        final Map<String, Long> sums = new LinkedHashMap<>();
        for (int end = 1; end < boundaries.size(); end += 2) {
            final CounterSet slice = parser.apply(boundaries.get(end)).since(parser.apply(boundaries.get(end - 1)));
            if (!slice.isAvailable()) {
                return slice;
            }
            slice.values().forEach((name, value) -> sums.merge(name, value, Long::sum));
        }
        return CounterSet.of(sums);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(snmp, netstat, devices);
    }

    private record ProcNetText(String snmp, String netstat, String devices) {}
}
