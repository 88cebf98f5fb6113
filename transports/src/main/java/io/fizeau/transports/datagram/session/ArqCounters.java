package io.fizeau.transports.datagram.session;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reliability protocol counters, summed over the connections of a node. Written by the polling thread; other threads
 * may read slightly stale values.
 */
@SuppressWarnings("PublicField") // counted on the hot path by the classes of this protocol
public final class ArqCounters {
    /** Data datagrams sent for the first time. */
    public long sent;
    /** Retransmitted data datagrams. */
    public long retransmitted;
    /**
     * Spurious retransmissions: the peer also received the data from another transmission or recovered it by FEC. The
     * count is based on the peer's feedback, so it is updated with a delay.
     */
    public long spurious;
    /** Duplicate data datagrams received. */
    public long duplicate;
    /** Data datagrams accepted by the receiver. */
    public long received;
    /**
     * Data datagrams dropped because they were outside the receive window, or out of order for a protocol that cannot
     * reorder.
     */
    public long outOfWindow;
    /** Standalone ACKs sent. */
    public long acksSent;
    /** NAKs sent. */
    public long naksSent;
    /** Retransmission timeouts (RTO) or probe timeouts (PTO). */
    public long timeouts;
    /** FEC repair datagrams sent. */
    public long repairsSent;
    /** Data datagrams recovered by FEC. */
    public long recovered;
    /** Heartbeats and window probes sent. */
    public long probesSent;
    /** Sends that the socket did not accept. */
    public long socketBackPressured;

    /** Creates zeroed counters. */
    public ArqCounters() {}

    /** Returns a snapshot of the counters by label, in declaration order. */
    public Map<String, Long> values() {
        final Map<String, Long> values = new LinkedHashMap<>();
        values.put("sent", sent);
        values.put("retransmitted", retransmitted);
        values.put("spurious", spurious);
        values.put("duplicate", duplicate);
        values.put("received", received);
        values.put("outOfWindow", outOfWindow);
        values.put("acksSent", acksSent);
        values.put("naksSent", naksSent);
        values.put("timeouts", timeouts);
        values.put("repairsSent", repairsSent);
        values.put("recovered", recovered);
        values.put("probesSent", probesSent);
        values.put("socketBackPressured", socketBackPressured);
        return values;
    }
}
