package io.fizeau.bench.fork.counters;

import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.ProtocolCounters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the kernel's TCP counters for this process's network namespace: {@code Tcp} in {@code /proc/net/snmp} (RFC
 * 4022) and {@code TcpExt} in {@code /proc/net/netstat}. They cover all connections in the namespace: with a link, only
 * both sides of the measured connection; without one, all traffic of the host.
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
    public static final String SPURIOUS = "TCPDSACKRecv";

    static final String SNMP = "/proc/net/snmp";
    static final String NETSTAT = "/proc/net/netstat";

    private KernelTcpCounters() {}

    /** Returns those of {@link #COUNTER_NAMES} that this kernel provides, or the reason why they are unavailable. */
    public static CounterSet read(final HostFiles files) {
        final String snmp = files.text(SNMP);
        if (!HostFiles.isKnown(snmp)) {
            return CounterSet.unavailable(snmp);
        }
        final Map<String, Long> all = new LinkedHashMap<>(ProtocolCounters.parse(snmp, "Tcp"));
        // A kernel without TcpExt still counts retransmissions.
        all.putAll(ProtocolCounters.parse(files.text(NETSTAT), "TcpExt"));
        final Map<String, Long> selected = new LinkedHashMap<>();
        COUNTER_NAMES.stream().filter(all::containsKey).forEach(name -> selected.put(name, all.get(name)));
        return selected.isEmpty() ? CounterSet.unavailable(SNMP + " has no counters of Tcp") : CounterSet.of(selected);
    }
}
