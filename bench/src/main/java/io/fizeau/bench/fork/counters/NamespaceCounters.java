package io.fizeau.bench.fork.counters;

import io.fizeau.core.host.ProtocolCounters;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.agrona.CloseHelper;

/**
 * The kernel's counters of this network namespace, summed over time slices. Other forks change them between the slices. A slice
 * boundary only copies the files: parsing them there would keep the JIT compiler busy. Not thread-safe.
 */
final class NamespaceCounters implements AutoCloseable {
    private final ProcFile snmp = new ProcFile(KernelTcpCounters.SNMP_FILE);
    private final ProcFile netstat = new ProcFile(KernelTcpCounters.NETSTAT_FILE);
    private final ProcFile devices = new ProcFile(NetworkDeviceCounters.DEVICES_FILE);

    /** The texts at the start and at the end of each slice. */
    private final List<ProcNetText> boundaries = new ArrayList<>();

    void clear() {
        boundaries.clear();
    }

    /** Starts or ends a slice. */
    void setRunning(final boolean shouldRun) {
        final boolean isRunning = boundaries.size() % 2 == 1;
        if (shouldRun == isRunning) {
            return;
        }
        boundaries.add(new ProcNetText(snmp.read(), netstat.read(), devices.read()));
    }

    CounterSet tcp() {
        return increase(text -> KernelTcpCounters.parse(text.snmp(), text.netstat()));
    }

    CounterSet udp() {
        return increase(text -> CounterSet.of(ProtocolCounters.parse(text.snmp(), "Udp")));
    }

    CounterSet sentBytes() {
        return increase(text -> NetworkDeviceCounters.sentBytes(text.devices()));
    }

    CounterSet sentPackets() {
        return increase(text -> NetworkDeviceCounters.sentPackets(text.devices()));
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
