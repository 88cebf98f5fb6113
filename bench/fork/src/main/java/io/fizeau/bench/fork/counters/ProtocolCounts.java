package io.fizeau.bench.fork.counters;

import io.fizeau.bench.jmh.SecondaryMetric;
import java.util.List;

/**
 * The protocol counters of one iteration. Unknown values are NaN.
 *
 * @param metrics all counters as metrics.
 * @param retransmissions the segments or packets that client and server retransmitted.
 * @param spuriousRetransmissions the spurious retransmissions, as reported by the receiver (D-SACK for TCP).
 * @param naks the NAKs that the client sent.
 * @param answeredNaks the NAKs for which an Aeron sender of either side retransmitted one or more packets.
 * @param wireBytes the IP bytes that the network devices transmitted in both directions.
 * @param packets the packets that carried them.
 * @param socketDrops the datagrams that found a receive buffer full.
 * @param windowStalls how often an Aeron sender of either side reached the limit that its receiver had granted.
 * @param tcp the state of the TCP connection.
 */
public record ProtocolCounts(
        List<SecondaryMetric> metrics,
        double retransmissions,
        double spuriousRetransmissions,
        double naks,
        double answeredNaks,
        double wireBytes,
        double packets,
        double socketDrops,
        double windowStalls,
        TcpState tcp) {
    /** Copies the list. */
    public ProtocolCounts {
        metrics = List.copyOf(metrics);
    }
}
