package io.fizeau.bench.fork.counters;

import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.ProtocolCounters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the kernel's TCP has counted, in the network namespace of this process: {@code Tcp} of {@code /proc/net/snmp} (RFC 4022) and
 * {@code TcpExt} of {@code /proc/net/netstat}. It counts all connections of the namespace: over a link both ends of the measured
 * one and nothing else, without one whatever else runs on the host.
 */
public final class KernelTcp {
    /** What becomes a row, in the order to be shown. */
    public static final List<String> FIGURES = List.of(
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

    /** What a sender learned to have sent for nothing: duplicates that the receiver reported (RFC 2883, RFC 3708). */
    public static final String SPURIOUS = "TCPDSACKRecv";

    static final String SNMP = "/proc/net/snmp";
    static final String NETSTAT = "/proc/net/netstat";

    private KernelTcp() {}

    /**
     * Reads the counters.
     *
     * @param files the host's.
     * @return all of {@link #FIGURES} that this kernel has, or why there are none.
     */
    public static CounterSet read(final HostFiles files) {
        final String snmp = files.text(SNMP);
        if (!HostFiles.isKnown(snmp)) {
            return CounterSet.unavailable(snmp);
        }
        final Map<String, Long> all = new LinkedHashMap<>(ProtocolCounters.parse(snmp, "Tcp"));
        // A kernel without the extended ones still has the retransmissions.
        all.putAll(ProtocolCounters.parse(files.text(NETSTAT), "TcpExt"));
        final Map<String, Long> chosen = new LinkedHashMap<>();
        FIGURES.stream().filter(all::containsKey).forEach(figure -> chosen.put(figure, all.get(figure)));
        return chosen.isEmpty() ? CounterSet.unavailable(SNMP + " has no counters of Tcp") : CounterSet.of(chosen);
    }

    /**
     * How many bytes have left over each network device, in the network namespace of this process: {@code /proc/net/dev}. On a link
     * of one device that is both ways together, with the headers of IP and above, and with acknowledgements.
     */
    public static final class NetworkDevices {
        static final String DEVICES = "/proc/net/dev";
        private static final int SENT_BYTES = 8;

        private NetworkDevices() {}

        /**
         * Reads the counters.
         *
         * @param files the host's.
         * @return device to bytes sent, or why there are none.
         */
        public static CounterSet sentBytes(final HostFiles files) {
            final String text = files.text(DEVICES);
            if (!HostFiles.isKnown(text)) {
                return CounterSet.unavailable(text);
            }
            final Map<String, Long> sent = new LinkedHashMap<>();
            text.lines().forEach(line -> {
                final int colon = line.indexOf(':');
                final String[] fields = line.substring(colon + 1).strip().split("\\s+", -1);
                if (colon > 0
                        && fields.length > SENT_BYTES
                        && fields[SENT_BYTES].chars().allMatch(Character::isDigit)) {
                    sent.put(line.substring(0, colon).strip(), Long.parseLong(fields[SENT_BYTES]));
                }
            });
            return sent.isEmpty() ? CounterSet.unavailable(DEVICES + " names no device") : CounterSet.of(sent);
        }
    }
}
