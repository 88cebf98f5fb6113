package io.fizeau.bench.common.counters;

import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.ProtocolCounters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the kernel's TCP counters for this process's network namespace: {@code Tcp} in {@code /proc/net/snmp} (RFC
 * 4022) and {@code TcpExt} in {@code /proc/net/netstat}. The counters cover all connections in the namespace. With an
 * emulated link, the namespace contains only the two sides of the measured connection. Without a link, the counters
 * include all traffic of the host.
 */
public final class KernelTcpCounters {
    /** The reported counters, in display order. */
    public static final List<String> COUNTER_NAMES = List.of(
            "OutSegs",
            "RetransSegs",
            "InErrs",
            "InCsumErrors",
            "TCPFastRetrans",
            "TCPSlowStartRetrans",
            "TCPLostRetransmit",
            "TCPTimeouts",
            "TCPLossProbes",
            "TCPLossProbeRecovery",
            "TCPSackRecovery",
            "TCPDSACKRecv",
            "TCPSpuriousRTOs",
            "TCPDSACKUndo",
            "TCPFullUndo",
            "TCPLossUndo",
            "TCPSACKReorder",
            "TCPTSReorder");

    /** The counter of spurious retransmissions: D-SACKs received (RFC 2883, RFC 3708). */
    public static final String SPURIOUS_RETRANSMISSIONS = "TCPDSACKRecv";

    /** The file with the counters of RFC 4022. */
    public static final String SNMP_FILE = "/proc/net/snmp";

    static final String NETSTAT_FILE = "/proc/net/netstat";

    private KernelTcpCounters() {}

    /** Returns those of {@link #COUNTER_NAMES} that this kernel provides, or the reason why they are unavailable. */
    public static CounterSet read(final HostFiles files) {
        return parse(files.readText(SNMP_FILE), files.readText(NETSTAT_FILE));
    }

    static CounterSet parse(final String snmp, final String netstat) {
        if (!HostFiles.isAvailable(snmp)) {
            return CounterSet.unavailable(snmp);
        }
        final Map<String, Long> allCounters = new LinkedHashMap<>(ProtocolCounters.parse(snmp, "Tcp"));
        // A kernel without TcpExt still counts retransmissions.
        allCounters.putAll(ProtocolCounters.parse(netstat, "TcpExt"));
        final Map<String, Long> selectedCounters = new LinkedHashMap<>();
        COUNTER_NAMES.stream()
                .filter(allCounters::containsKey)
                .forEach(name -> selectedCounters.put(name, allCounters.get(name)));
        return selectedCounters.isEmpty()
                ? CounterSet.unavailable(SNMP_FILE + " has no counters of Tcp")
                : CounterSet.of(selectedCounters);
    }
}
