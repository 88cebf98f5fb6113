package io.fizeau.transports.datagram.node;

import java.util.LinkedHashMap;
import java.util.Map;

/** A node that exposes datagram counters. Thread-safe. */
public interface DatagramCounterSource {
    /**
     * Returns a snapshot of the counters by name, summed over all connections and listeners since the node opened,
     * including closed ones. See {@link io.fizeau.transports.datagram.session.ArqCounters} and {@link
     * io.fizeau.transports.datagram.session.SessionResources.DatagramDropCounters}.
     */
    Map<String, Long> datagramCounters();

    /**
     * Returns a snapshot of the counters summed over all open datagram nodes in this process, including those below a
     * layer or with internal threads. The map is empty if there are none.
     */
    static Map<String, Long> processTotals() {
        final Map<String, Long> sums = new LinkedHashMap<>();
        DatagramNode.openNodes()
                .forEach(node -> node.datagramCounters().forEach((name, value) -> sums.merge(name, value, Long::sum)));
        return sums;
    }
}
